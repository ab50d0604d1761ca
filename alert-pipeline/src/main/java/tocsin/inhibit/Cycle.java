package tocsin.inhibit;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.alert.Severity;
import tocsin.labels.Labels;

/// Alerts that inhibit each other, and that no other alert inhibits. One of them is exempt, or
/// nobody would be notified.
///
/// A *marker* is never part of a cycle: an alert that exists only to inhibit, as for maintenance.
/// Its targets stay inhibited, as under a silence.
public record Cycle(List<Alert> members, Alert chosen) {
  /// The most severe first.
  public static final Comparator<Alert> BY_SEVERITY =
      Comparator.comparingInt(alert -> Severity.rank(alert.labels().get("severity")));

  /// The most severe first, and then the oldest. It is the same on all members.
  public static final Comparator<Alert> ORDER =
      BY_SEVERITY.thenComparing(Alert::startsAt).thenComparing(Alert::fingerprint);

  private static final Set<String> MARKER_SEVERITIES = Set.of("info", "informational", "none");

  /// Whether the severity alone makes an alert a marker.
  public static boolean hasMarkerSeverity(Labels alert) {
    return MARKER_SEVERITIES.contains(alert.get("severity").toLowerCase(Locale.ROOT));
  }

  /// Whether an alert that joins a cycle is sent although another one has been chosen.
  public static boolean supersedes(Alert joining, Alert chosen) {
    return Severity.of(joining.labels()).isUrgent() && !Severity.of(chosen.labels()).isUrgent();
  }

  /// Whether this is the alert that the cycle does not inhibit.
  public boolean exempts(Labels alert) {
    return chosen.labels().equals(alert);
  }
}
