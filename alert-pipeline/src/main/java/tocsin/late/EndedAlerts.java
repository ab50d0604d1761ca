package tocsin.late;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.late.hidden.Occurrences;
import tocsin.late.hold.Lifetime;
import tocsin.late.hold.Period;
import tocsin.late.missed.BacklogEntry;

/// Remembers when the sources of inhibitions fired. The alert store has only the last occurrence of
/// an alert, and forgets that too. At the limit, the oldest are forgotten.
final class EndedAlerts {
  private static final int LIMIT = 20_000;
  private static final Duration RETENTION = Duration.ofDays(1);

  private final SequencedMap<BacklogEntry.Key, Lifetime> ended = new LinkedHashMap<>();

  /// Remembers an alert if it has ended.
  void observe(Alert alert, Instant now) {
    if (!alert.isResolved(now)) {
      return;
    }
    ended.putLast(BacklogEntry.Key.of(alert), Lifetime.of(alert));
    trim(now);
  }

  /// Adds the recorded occurrences of an alert that this process has not seen.
  void recall(Labels alert, Occurrences recorded, Instant now) {
    for (Occurrences.Occurrence each : recorded.sent()) {
      Period time = each.time();
      ended.putIfAbsent(
          BacklogEntry.Key.of(alert, time.start()), new Lifetime(alert, time.start(), time.end()));
    }
    trim(now);
  }

  private void trim(Instant now) {
    Instant oldest = now.minus(RETENTION);
    while (ended.size() > LIMIT
        || (!ended.isEmpty() && ended.firstEntry().getValue().end().isBefore(oldest))) {
      ended.pollFirstEntry();
    }
  }

  void forEach(Consumer<Lifetime> each) {
    ended.values().forEach(each);
  }

  Map<Labels, List<Lifetime>> of(Set<Labels> alerts) {
    return ended.values().stream()
        .filter(each -> alerts.contains(each.labels()))
        .collect(Collectors.groupingBy(Lifetime::labels));
  }

  int size() {
    return ended.size();
  }
}
