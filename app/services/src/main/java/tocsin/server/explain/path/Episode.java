package tocsin.server.explain.path;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;

/// One period in which an alert fired, or in which its rule had it as pending.
///
/// @param end empty if it had not ended by the time that is explained

public record Episode(Labels labels, Instant start, Optional<Instant> end, boolean isPending) {
  /// An alert that starts this close to the end of a similar one has replaced it.
  private static final Duration REPLACED_WITHIN = Duration.ofMinutes(5);

  /// The episode whose place an alert took: it ended closest to the alert's start, and differs in
  /// one label.
  static Optional<Episode> replacedBy(Labels alert, Instant start, List<Episode> candidates) {
    return candidates.stream()
        .filter(other -> other.endedAround(start))
        .filter(other -> other.labels.get(Labels.ALERT_NAME).equals(alert.get(Labels.ALERT_NAME)))
        .filter(other -> ShortForms.differing(alert, other.labels).size() == 1)
        .min(Comparator.comparing(other -> Duration.between(start, other.end.orElseThrow()).abs()));
  }

  private boolean endedAround(Instant time) {
    if (end.isEmpty()) {
      return false;
    }
    Duration gap = Duration.between(time, end.get());
    return gap.abs().compareTo(REPLACED_WITHIN) < 0
        && gap.compareTo(Duration.between(start, time)) < 0;
  }

  boolean firesAt(Instant at) {
    return !isPending && !start.isAfter(at) && end.map(at::isBefore).orElse(true);
  }
}
