package tocsin.gotemplate.html;

import java.util.List;
import tocsin.gotemplate.value.Format;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.JsonText;
import tocsin.gotemplate.value.Value;

/// One step that makes a value safe for a [Position].
enum Encoding {
  HTML,
  RCDATA,
  QUOTED,
  UNQUOTED,
  ATTRIBUTE_NAME,
  OMIT,
  URL_SCHEME,
  URL,
  URL_PARAMETER,
  SRCSET,
  CSS_VALUE,
  CSS_STRING,
  JS_VALUE,
  JS_STRING,
  JS_TEMPLATE,
  JS_REGEX;

  /// Alertmanager's placeholder for a value that cannot be made safe.
  static final String REJECTED = "ZgotmplZ";

  String functionName() {
    return "_encode_" + name();
  }

  /// Whether a built-in function that the template calls itself can replace this step.
  boolean isCoveredBy(String builtIn) {
    return switch (builtIn) {
      case "html" -> this == HTML || this == RCDATA || this == QUOTED;
      case "urlquery" -> this == URL || this == URL_PARAMETER;
      default -> false;
    };
  }

  String apply(Value value) throws FunctionException {
    String text = this == JS_VALUE ? json(value) : text(value);
    boolean markup = value.type() == SafeTypes.HTML;
    boolean url = value.type() == SafeTypes.URL;
    return switch (this) {
      case HTML -> markup ? text : Characters.html(text, false);
      case RCDATA -> Characters.html(text, markup);
      case QUOTED -> Characters.html(markup ? MarkupScanner.textOf(text) : text, markup);
      case UNQUOTED -> Characters.unquoted(markup ? MarkupScanner.textOf(text) : text, markup);
      case ATTRIBUTE_NAME -> Attribute.checkName(text);
      case OMIT -> "";
      case URL_SCHEME -> url ? text : UrlEncoding.checkScheme(text);
      case URL -> UrlEncoding.whole(text);
      case URL_PARAMETER -> url ? UrlEncoding.whole(text) : UrlEncoding.parameter(text);
      case SRCSET -> url ? UrlEncoding.whole(text).replace(",", "%2c") : UrlEncoding.srcset(text);
      case CSS_VALUE -> CssText.checkValue(text);
      case CSS_STRING -> CssText.encode(text);
      case JS_VALUE -> text;
      case JS_STRING -> Characters.script(text, "`", "");
      case JS_TEMPLATE -> Characters.script(text, "`${}", "");
      case JS_REGEX -> text.isEmpty() ? "(?:)" : Characters.script(text, "", "$()*-.?[]^{|}");
    };
  }

  private static String text(Value value) throws FunctionException {
    return value instanceof Value.Nothing ? "" : Format.sprint(List.of(dereference(value)));
  }

  static Value dereference(Value value) {
    return value instanceof Value.Struct(GoType type, _, List<Value> fields)
        ? new Value.Struct(type, type, fields)
        : value;
  }

  /// Numbers and keywords get spaces, so that they cannot merge with a neighbouring token.
  private static String json(Value value) {
    var stringer = value.type().stringer();
    try {
      String json =
          JsonText.of(
              stringer == null || value instanceof Value.Time
                  ? value
                  : Value.of(stringer.apply(value)));
      return "\"[{".indexOf(json.charAt(0)) >= 0 ? json : " " + json + " ";
    } catch (FunctionException e) {
      return " /* " + e.getMessage() + " */null ";
    }
  }
}
