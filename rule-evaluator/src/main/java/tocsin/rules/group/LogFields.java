package tocsin.rules.group;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.labels.Labels;

/// The names of log fields, which may have characters that their labels do not.
public final class LogFields {
  private static final Pattern NOT_IN_LABEL = Pattern.compile("\\W");

  /// Any text between two quotes, so that a stray quote outside an action hides nothing.
  private static final Pattern QUOTED = Pattern.compile("[\"`]([^\"`]++)(?=[\"`])");

  private LogFields() {}

  /// `k8s_pod` for `k8s.pod`.
  public static String labelName(String field) {
    return NOT_IN_LABEL.matcher(field).replaceAll("_");
  }

  /// Adds the fields that a template quotes, as in `index $labels "k8s.pod"`. Adding all would make
  /// a template that lists the labels show them twice.
  public static Labels withFieldsOf(String template, Labels labels) {
    Labels all = labels;
    Matcher quoted = QUOTED.matcher(template);
    while (quoted.find()) {
      String label = labelName(quoted.group(1));
      if (labels.has(label)) {
        all = all.with(quoted.group(1), labels.get(label));
      }
    }
    return all;
  }
}
