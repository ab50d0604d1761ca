package tocsin.config.rules;

import com.google.common.net.PercentEscaper;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.duration.FractionalDuration;
import tocsin.gotemplate.Escapes;
import tocsin.gotemplate.Humanize;
import tocsin.gotemplate.TextFunctions;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.GoFunction;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Layouts;
import tocsin.gotemplate.value.Times;
import tocsin.gotemplate.value.Value;
import tocsin.rules.ExpressionLink;
import tocsin.rules.group.AlertVariables;

/// The variables and functions that vmalert adds to Prometheus's templates.
final class VmalertTemplates {
  static final String PREAMBLE =
      "{{$expr := .Expr}}{{$for := .For}}{{$activeAt := .ActiveAt}}{{$interval :=" + " .Interval}}";

  private static final Pattern VARIABLE =
      Pattern.compile("(\\$(expr|for|activeAt|interval)|\\.(Expr|For|ActiveAt|Interval))\\b");
  private static final GoType DATA =
      GoType.struct(
              "alert",
              List.of(
                  "Labels",
                  "ExternalLabels",
                  "ExternalURL",
                  "Value",
                  "Expr",
                  "For",
                  "ActiveAt",
                  "Interval"))
          .build();
  private static final PercentEscaper PATH = new PercentEscaper("-_.~$&+=:@", false);

  private VmalertTemplates() {}

  static boolean usesVariables(String template) {
    return VARIABLE.matcher(template).find();
  }

  /// Adds the current alert's variables to Prometheus's fields.
  static Value data(Value[] fields) {
    AlertVariables alert = AlertVariables.current();
    Stream<Value> added =
        Stream.of(
            Value.of(alert.expression()),
            Value.of(alert.holdFor()),
            alert.activeAt().map(Times::of).orElse(Times.ZERO),
            Value.of(alert.interval()));
    return Value.Struct.of(DATA, Stream.concat(Arrays.stream(fields), added).toArray(Value[]::new));
  }

  static Map<String, GoFunction> functions() {
    return Map.of(
        "queryEscape",
        TextFunctions.of(ExpressionLink::escape),
        "pathEscape",
        TextFunctions.of(VmalertTemplates::pathEscape),
        "jsonEscape",
        TextFunctions.of(text -> '"' + quotesEscape(text) + '"'),
        "quotesEscape",
        TextFunctions.of(VmalertTemplates::quotesEscape),
        "crlfEscape",
        TextFunctions.of(text -> text.replace("\n", "\\n").replace("\r", "\\r")),
        "htmlEscape",
        TextFunctions.of(text -> Escapes.html(text).replace("&#34;", "&quot;")),
        "formatTime",
        GoFunction.of(VmalertTemplates::formatTime, GoType.STRING, GoType.ANY),
        "parseDurationTime",
        GoFunction.of(args -> duration(TextFunctions.text(args[0])), GoType.STRING));
  }

  /// Takes a layout and a Unix time in seconds.
  private static Value formatTime(Value[] args) throws FunctionException {
    Instant time = Humanize.instant(Humanize.number(args[1]));
    return Value.of(Layouts.format(time.atZone(ZoneOffset.UTC), TextFunctions.text(args[0])));
  }

  /// Encoding first replaces half of a surrogate pair, which the escaper would refuse.
  private static String pathEscape(String text) {
    return PATH.escape(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
  }

  /// The content of a JSON string.
  private static String quotesEscape(String text) {
    var escaped = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      int named = "\"\\\n\r\t\b\f".indexOf(next);
      if (named >= 0) {
        escaped.append('\\').append("\"\\nrtbf".charAt(named));
      } else if (next < ' ' || next == '<' || next == '\'') {
        escaped.append("\\u").append(HexFormat.of().toHexDigits(next));
      } else {
        escaped.append(next);
      }
    }
    return escaped.toString();
  }

  /// A number without a unit is in seconds.
  private static Value duration(String text) throws FunctionException {
    try {
      return Value.of(
          FractionalDuration.parseSigned(text.matches("-?[\\d.]+") ? text + "s" : text));
    } catch (IllegalArgumentException e) {
      throw new FunctionException(String.valueOf(e.getMessage()));
    }
  }
}
