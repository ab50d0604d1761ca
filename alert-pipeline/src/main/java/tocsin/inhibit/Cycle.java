package tocsin.inhibit;

import java.util.Comparator;
import java.util.List;
import tocsin.alert.Alert;
import tocsin.alert.Severity;
import tocsin.labels.Labels;

/// Alerts that inhibit each other, and that no other alert inhibits. One of them is exempt, or
/// nobody would be notified.
public record Cycle(List<Alert> members, Alert chosen) {
  /// The most severe first.
  public static final Comparator<Alert> BY_SEVERITY =
      Comparator.comparingInt(alert -> Severity.rank(alert.labels().get("severity")));

  /// The most severe first, and then the oldest. It is the same on all members.
  public static final Comparator<Alert> ORDER =
      BY_SEVERITY.thenComparing(Alert::startsAt).thenComparing(Alert::fingerprint);

  /// Whether this is the alert that the cycle does not inhibit.
  public boolean exempts(Labels alert) {
    return chosen.labels().equals(alert);
  }
}
