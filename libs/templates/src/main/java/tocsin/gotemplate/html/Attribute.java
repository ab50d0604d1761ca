package tocsin.gotemplate.html;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/// Classifies attributes by the language of their value.
enum Attribute {
  PLAIN(""),
  SCRIPT_TYPE(""),
  STYLE("style"),
  SRCSET("srcset"),
  HANDLER("on.*"),
  URL(
      """
      action | archive | background | cite | classid | codebase | data | formaction | href
      | icon | longdesc | manifest | poster | profile | usemap | xmlns
      | (?!src(?:doc|lang)$) .* (?:src|ur[il]) .*
      """);

  private static final Pattern PREFIX = Pattern.compile("^(?:data-|[^:]*:)");
  private static final Pattern SIMPLE_NAME = Pattern.compile("[a-z0-9]+");

  /// Plain attributes that change how a document loads or submits.
  private static final Pattern SENSITIVE =
      Pattern.compile(
          """
          (?x) async | challenge | charset | content | crossorigin | defer | form | keytype
          | language | pattern | rel | sandbox | srcdoc | type | value
          | (?:form)? (?:enctype|method|novalidate)
          """);

  private final Pattern names;

  Attribute(String names) {
    this.names = Pattern.compile("(?sx)" + names);
  }

  static Attribute named(String lowerCase) {
    String local =
        lowerCase.startsWith("xmlns:") ? "xmlns" : PREFIX.matcher(lowerCase).replaceFirst("");
    return Arrays.stream(values())
        .filter(kind -> kind.names.matcher(local).matches())
        .findFirst()
        .orElse(PLAIN);
  }

  /// Allows data to name only harmless attributes.
  static String checkName(String text) {
    String name = text.toLowerCase(Locale.ROOT);
    boolean harmless =
        SIMPLE_NAME.matcher(name).matches()
            && named(name) == PLAIN
            && !SENSITIVE.matcher(name).matches();
    return harmless ? name : Encoding.REJECTED;
  }

  Content content() {
    return switch (this) {
      case PLAIN, SCRIPT_TYPE -> new Content.Plain();
      case STYLE -> Style.START;
      case HANDLER -> Script.START;
      case URL, SRCSET -> new Content.Url(this == SRCSET, UrlProgress.EMPTY);
    };
  }
}
