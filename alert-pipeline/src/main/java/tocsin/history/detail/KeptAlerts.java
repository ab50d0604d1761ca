package tocsin.history.detail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tocsin.labels.Fingerprint;

/// Which alerts a payload had, when `max_alerts` left some out.
///
/// @param listed the `count` kept alerts, or none if there are too many to list
public record KeptAlerts(int count, int all, List<Fingerprint> listed) {
  private static final int MAX_LISTED = 200;

  /// The alerts that were kept of `all`.
  public static KeptAlerts of(List<Fingerprint> kept, int all) {
    return new KeptAlerts(kept.size(), all, kept.size() > MAX_LISTED ? List.of() : kept);
  }

  /// Whether the payload is known to lack an alert.
  public boolean leftOut(Fingerprint alert) {
    return listed.size() == count && !listed.contains(alert);
  }

  /// What was kept of some alerts; empty unless one of them is known to be left out.
  public Optional<KeptAlerts> among(List<Fingerprint> alerts) {
    List<Fingerprint> kept = alerts.stream().filter(alert -> !leftOut(alert)).toList();
    return kept.size() == alerts.size() ? Optional.empty() : Optional.of(of(kept, alerts.size()));
  }

  /// A copy that has only the counts.
  public KeptAlerts unlisted() {
    return new KeptAlerts(count, all, List.of());
  }

  String text() {
    return "; max_alerts kept %d of %d alerts".formatted(count, all)
        + (listed.isEmpty() ? "" : " [kept " + fingerprints() + "]");
  }

  private String fingerprints() {
    return listed.stream().map(Fingerprint::toString).collect(Collectors.joining(" "));
  }
}
