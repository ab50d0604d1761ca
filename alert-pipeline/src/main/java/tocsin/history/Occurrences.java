package tocsin.history;

import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tocsin.labels.Fingerprint;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;

/// Pairs the starts and ends of alerts in the history.
public final class Occurrences {
  private static final Set<Event.Kind> KINDS =
      EnumSet.of(
          Event.Kind.RECEIVED, Event.Kind.RESOLVED, Event.Kind.EXPIRED, Event.Kind.ACKNOWLEDGED);

  private final Map<Fingerprint, Occurrence> firing = new LinkedHashMap<>();
  private final MemoryLease memory;
  private final Consumer<Occurrence> found;
  private long heldBytes;

  private Occurrences(MemoryLease memory, Consumer<Occurrence> found) {
    this.memory = memory;
    this.found = found;
  }

  /// Passes on each occurrence in `range` as it ends, and then those that have not ended.
  ///
  /// @throws tocsin.memory.MemoryLimitException if too many fire at once
  public static void read(
      EventStore store, EventQuery range, MemoryPool pool, Consumer<Occurrence> found) {
    try (MemoryLease memory = pool.lease()) {
      var reader = new Occurrences(memory, found);
      store.oldest(range.kinds(KINDS::contains)).forEach(stored -> reader.add(stored.event()));
      reader.firing.values().forEach(found);
    }
  }

  private void add(Event event) {
    Fingerprint alert = event.alerts().getFirst();
    EventData.Lifetime times = lifetime(event);
    times.expiredAt().ifPresent(at -> end(alert, at, true));
    switch (event.kind()) {
      case RECEIVED -> start(alert, event, times);
      case RESOLVED -> {
        start(alert, event, times);
        end(alert, event.at(), false);
      }
      case ACKNOWLEDGED ->
          firing.computeIfPresent(alert, (_, open) -> open.acknowledged(event.at()));
      default -> {}
    }
  }

  private static EventData.Lifetime lifetime(Event event) {
    return event.data() instanceof EventData.Lifetime times
        ? times
        : new EventData.Lifetime(
            event.at(),
            event.kind() == Event.Kind.EXPIRED ? Optional.of(event.at()) : Optional.empty(),
            true);
  }

  private void start(Fingerprint alert, Event event, EventData.Lifetime times) {
    if (!firing.containsKey(alert)) {
      var open =
          new Occurrence(
              event.labels(),
              times.startsAt(),
              event.at(),
              Optional.empty(),
              false,
              times.fromRule(),
              Optional.empty());
      firing.put(alert, open);
      heldBytes += open.heapBytes();
      memory.grow(Math.max(0, heldBytes - memory.size()));
    }
  }

  /// An end before the start belongs to an earlier occurrence, and was recorded late by a peer.
  private void end(Fingerprint alert, Instant at, boolean expired) {
    Occurrence open = firing.get(alert);
    if (open != null && !at.isBefore(open.receivedAt())) {
      firing.remove(alert);
      heldBytes -= open.heapBytes();
      found.accept(open.ended(at, expired));
    }
  }
}
