package tocsin.notify.plan;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;

/// The contents of a possible notification.
///
/// @param alerts sorted, each firing or resolved at `at`
/// @param unsent the firing alerts that the notification log does not have
/// @param late alerts that resolved before their firing notification was delivered. They are
///   resolved here and firing in `alerts`
/// @param overflow the number of late alerts beyond the limit, which are not sent as firing
/// @param omitted alerts that are left out
/// @param despite what mutes the resolved alerts that are included to close an incident
public record Selection(
    List<Alert> alerts,
    Set<Fingerprint> firing,
    Set<Fingerprint> resolved,
    Set<Fingerprint> unsent,
    List<Alert> late,
    int overflow,
    Omitted omitted,
    Set<String> despite,
    Instant at) {
  /// No alerts.
  public static final Selection EMPTY =
      new Selection(
          List.of(),
          Set.of(),
          Set.of(),
          Set.of(),
          List.of(),
          0,
          new Omitted(Set.of(), Set.of(), Set.of()),
          Set.of(),
          Instant.EPOCH);

  /// Alerts that a notification leaves out, but that matter to the notification log.
  ///
  /// @param stillNotified firing alerts outside the pending flushes that remain notified
  /// @param keepOpen firing alerts that still need their resolution, and keep an incident open
  /// @param mutedResolved notified alerts whose resolution is muted
  /// @param stillResolved resolved alerts that a part lacks, and that need no further notification
  /// @param withheld firing alerts that a part lacks
  public record Omitted(
      Set<Fingerprint> stillNotified,
      Set<Fingerprint> keepOpen,
      Set<Fingerprint> mutedResolved,
      Set<Fingerprint> stillResolved,
      Set<Fingerprint> withheld) {
    /// Those of a whole notification.
    public Omitted(
        Set<Fingerprint> stillNotified, Set<Fingerprint> keepOpen, Set<Fingerprint> mutedResolved) {
      this(stillNotified, keepOpen, mutedResolved, Set.of(), Set.of());
    }
  }

  /// The fingerprints of alerts, in their order.
  public static Set<Fingerprint> ids(List<Alert> alerts) {
    Set<Fingerprint> ids = LinkedHashSet.newLinkedHashSet(alerts.size());
    alerts.forEach(alert -> ids.add(alert.fingerprint()));
    return ids;
  }

  /// The alerts that are presented as firing.
  public List<Alert> firingAlerts() {
    return alerts.stream().filter(alert -> !alert.isResolved(at)).toList();
  }

  /// Whether every alert has in fact resolved.
  public boolean isAllResolved() {
    return firing.size() == late.size();
  }
}
