package tocsin.alert;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tocsin.labels.Labels;

/// The common values of the `severity` label. Decides the colour and order in messages, and how
/// urgent an alarm may be.
public enum Severity {
  CRITICAL,
  WARNING,
  INFO,
  OTHER;

  private static final List<String> CRITICAL_VALUES =
      words("p0 sev0 fatal emergency disaster critical crit page p1 sev1 major error high");
  private static final List<String> WARNING_VALUES =
      words("p2 sev2 warning warn medium minor ticket task notify");
  private static final List<String> INFO_VALUES =
      words("p3 sev3 low notice p4 sev4 info informational fyi p5 sev5 debug none");

  /// Most severe first. The empty text stands for every value that is not listed.
  private static final List<String> ORDER =
      Stream.of(CRITICAL_VALUES, List.of(""), WARNING_VALUES, INFO_VALUES)
          .flatMap(List::stream)
          .toList();

  private static List<String> words(String text) {
    return List.of(text.split(" "));
  }

  public static Severity of(Labels labels) {
    return of(labels.get("severity"));
  }

  public static Severity of(String value) {
    String word = value.toLowerCase(Locale.ROOT);
    if (CRITICAL_VALUES.contains(word)) {
      return CRITICAL;
    }
    if (WARNING_VALUES.contains(word)) {
      return WARNING;
    }
    return INFO_VALUES.contains(word) ? INFO : OTHER;
  }

  /// Lower for a more severe value. An unknown value may be urgent, and so comes before a warning.
  public static int rank(String value) {
    int index = ORDER.indexOf(value.toLowerCase(Locale.ROOT));
    return index < 0 ? ORDER.indexOf("") : index;
  }

  /// Whether an alert may need an immediate response. Only a known low severity rules that out.
  public boolean isUrgent() {
    return this == CRITICAL || this == OTHER;
  }

  /// The CSS class.
  public String style() {
    return name().toLowerCase(Locale.ROOT);
  }
}
