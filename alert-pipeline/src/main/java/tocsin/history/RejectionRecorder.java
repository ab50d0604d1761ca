package tocsin.history;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.reason.Reason;

/// Writes rejections to the history, without letting a flood fill it. Thread-safe.
///
/// In each [#PERIOD], a label set is recorded once for each reason. After [#MAX_PER_NAME] label
/// sets of one name, one event stands for the rest of that name; after [#MAX_EVENTS] in all, only
/// the first of a name is still recorded by itself. After [#MAX_NAMES] names, one event for each
/// reason stands for all others.
public final class RejectionRecorder {
  /// How often a rejection that goes on is recorded again.
  public static final Duration PERIOD = Duration.ofMinutes(5);

  static final int MAX_PER_NAME = 10;
  static final int MAX_NAMES = 100;
  static final int MAX_EVENTS = 100;

  /// @param name a hash, because rejected names may be long
  private record Key(Reason reason, int name) {}

  private final Consumer<Event> history;
  private final Supplier<Instant> clock;
  private final String nameLabel;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Key, Set<Fingerprint>> recorded = new HashMap<>();
  private final Set<Reason> overflowed = new HashSet<>();
  private final Set<Key> summarised = new HashSet<>();
  private int events;
  private Instant periodStart = Instant.EPOCH;

  /// @param nameLabel the label that holds the name of an alert or a metric
  public RejectionRecorder(Consumer<Event> history, Supplier<Instant> clock, String nameLabel) {
    this.history = history;
    this.clock = clock;
    this.nameLabel = nameLabel;
  }

  /// Records the rejection of one alert or series, or of a whole request if there are no labels.
  public void add(Reason reason, Labels labels, String message) {
    add(reason, labels, !labels.isEmpty(), message);
  }

  /// Records a rejection of which only the name is known.
  public void addByName(Reason reason, String name, String message) {
    add(reason, Labels.of(nameLabel, name), false, message);
  }

  private void add(Reason reason, Labels labels, boolean exact, String message) {
    Instant now = clock.get();
    lock.lock();
    try {
      if (Duration.between(periodStart, now).abs().compareTo(PERIOD) >= 0) {
        periodStart = now;
        recorded.clear();
        overflowed.clear();
        summarised.clear();
        events = 0;
      }
      admit(new Rejection(now, reason, labels, exact, message))
          .map(Rejection::event)
          .ifPresent(history);
    } finally {
      lock.unlock();
    }
  }

  private Optional<Rejection> admit(Rejection rejection) {
    var key = new Key(rejection.reason(), rejection.labels().get(nameLabel).hashCode());
    if (!recorded.containsKey(key) && recorded.size() >= MAX_NAMES) {
      return overflowed.add(rejection.reason())
          ? Optional.of(summary(rejection, Labels.EMPTY))
          : Optional.empty();
    }
    Set<Fingerprint> seen = recorded.computeIfAbsent(key, _ -> new HashSet<>());
    if (summarised.contains(key) || !seen.add(rejection.labels().fingerprint())) {
      return Optional.empty();
    }
    events++;
    if (seen.size() > (events > MAX_EVENTS ? 1 : MAX_PER_NAME)) {
      summarised.add(key);
      return Optional.of(summary(rejection, rejection.labels().retain(Set.of(nameLabel))));
    }
    return Optional.of(rejection);
  }

  private static Rejection summary(Rejection first, Labels labels) {
    return new Rejection(
        first.at(),
        first.reason(),
        labels,
        false,
        first.message() + " (one of too many to record)");
  }
}
