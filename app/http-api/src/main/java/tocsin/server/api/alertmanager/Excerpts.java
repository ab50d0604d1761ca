package tocsin.server.api.alertmanager;

import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;

/// Shortens a client's text for error messages.
final class Excerpts {
  private static final int CHARS = 60;
  private static final int LABELS = 6;

  private Excerpts() {}

  /// Truncates text with an ellipsis, without splitting a surrogate pair.
  static String cut(String text, int chars) {
    if (text.length() <= chars) {
      return text;
    }
    int end = Character.isHighSurrogate(text.charAt(chars - 1)) ? chars - 1 : chars;
    return text.substring(0, end) + "…";
  }

  static String quoted(String text) {
    return Quoting.quote(cut(text, CHARS));
  }

  /// The first few labels in PromQL syntax, starting with the alert name.
  static String labels(Labels labels) {
    var text = new StringBuilder("{");
    int shown = 0;
    if (labels.has(Labels.ALERT_NAME)) {
      append(text, Labels.ALERT_NAME, labels.get(Labels.ALERT_NAME));
      shown++;
    }
    for (int i = 0; i < labels.size() && shown < LABELS; i++) {
      if (!labels.name(i).equals(Labels.ALERT_NAME)) {
        append(text, labels.name(i), labels.value(i));
        shown++;
      }
    }
    int more = labels.size() - shown;
    return text.append(more > 0 ? ", … " + more + " more}" : "}").toString();
  }

  private static void append(StringBuilder text, String name, String value) {
    String cut = cut(name, CHARS);
    text.append(text.length() > 1 ? ", " : "")
        .append(LabelNames.isLegacy(cut) ? cut : Quoting.quote(cut))
        .append('=')
        .append(quoted(value));
  }
}
