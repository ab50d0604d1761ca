package tocsin.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import tocsin.alert.Places;
import tocsin.integration.TextLimit;
import tocsin.labels.Labels;

/// Cleans and shortens users' text.
final class Lines {
  private static final int MAX_VALUE = 120;
  private static final int MAX_LABELS = 700;

  /// Control characters, and changes of the writing direction.
  private static final String UNPRINTABLE = "\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069";

  private static final Pattern GAP = Pattern.compile("[ " + UNPRINTABLE + "]+");
  private static final Pattern CONTROL = Pattern.compile("[" + UNPRINTABLE + "&&[^\\t]]");

  private Lines() {}

  /// One line of at most `max` characters.
  static String one(String text, int max) {
    return cut(GAP.matcher(text).replaceAll(" ").strip(), max);
  }

  /// The lines of a text with their indentation, and at most one empty line in a row.
  static List<String> split(String text) {
    var lines = new ArrayList<String>();
    for (String written : text.lines().toList()) {
      String line = CONTROL.matcher(written).replaceAll(" ").stripTrailing();
      if (!line.isEmpty() || (!lines.isEmpty() && !lines.getLast().isEmpty())) {
        lines.add(line);
      }
    }
    if (!lines.isEmpty() && lines.getLast().isEmpty()) {
      lines.removeLast();
    }
    return lines;
  }

  static String cut(String text, int max) {
    return new TextLimit(max, TextLimit.Unit.UTF16).cut(text);
  }

  /// A label's value, or a name.
  static String value(String text) {
    return one(text, MAX_VALUE);
  }

  static String place(Labels alert) {
    return value(Places.text(alert));
  }

  static String labels(Labels labels) {
    var line = new StringJoiner(" · ");
    labels.forEachLabel((name, value) -> line.add(name + "=" + value(value)));
    return one(line.toString(), MAX_LABELS);
  }
}
