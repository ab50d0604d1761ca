package tocsin.outbox;

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The deliveries that wait for a permit. Within a [Priority], targets take turns, and the
/// deliveries of one target are first in, first out.
final class WaitingList<V> {
  private final Map<Priority, SequencedMap<Target<V>, SequencedMap<V, Instant>>> lists =
      new EnumMap<>(Priority.class);
  private final Map<V, Position<V>> positions = new HashMap<>();

  /// Where a delivery waits.
  record Position<V>(V delivery, Target<V> target, Priority priority, Instant since) {}

  /// Adds a delivery, or moves it if its target or priority has changed.
  void put(V delivery, Target<V> target, Priority priority, Instant now) {
    Position<V> old = positions.get(delivery);
    if (old != null && old.target().equals(target) && old.priority() == priority) {
      return;
    }
    remove(delivery);
    Instant since = old == null ? now : old.since();
    positions.put(delivery, new Position<>(delivery, target, priority, since));
    list(priority).computeIfAbsent(target, _ -> new LinkedHashMap<>()).put(delivery, since);
  }

  void setFiring(V delivery, boolean firing) {
    Position<V> old = positions.get(delivery);
    if (old != null) {
      put(delivery, old.target(), Priority.of(firing, old.priority().isRetry()), old.since());
    }
  }

  void remove(V delivery) {
    Position<V> old = positions.remove(delivery);
    if (old != null) {
      list(old.priority())
          .computeIfPresent(
              old.target(),
              (_, deliveries) -> {
                deliveries.remove(delivery);
                return deliveries.isEmpty() ? null : deliveries;
              });
    }
  }

  /// The first delivery of a priority whose target may send.
  Optional<Position<V>> first(Priority priority, Predicate<Target<V>> maySend) {
    for (var waiting : list(priority).entrySet()) {
      if (maySend.test(waiting.getKey())) {
        V delivery = waiting.getValue().firstEntry().getKey();
        return Optional.of(Objects.requireNonNull(positions.get(delivery)));
      }
    }
    return Optional.empty();
  }

  /// Moves the target of a delivery behind the others of its priority.
  void endTurn(Position<V> served) {
    var targets = list(served.priority());
    SequencedMap<V, Instant> deliveries = targets.get(served.target());
    if (deliveries != null) {
      targets.putLast(served.target(), deliveries);
    }
  }

  /// The deliveries of a target, most urgent first.
  Iterator<V> inOrder(Target<V> target) {
    return listsOf(target)
        .map(list -> list.keySet().stream())
        .reduce(Stream.empty(), Stream::concat)
        .iterator();
  }

  /// Whether a delivery of the target has been waiting since `limit` or longer.
  boolean hasWaitedSince(Target<V> target, Instant limit) {
    return listsOf(target).anyMatch(list -> !list.firstEntry().getValue().isAfter(limit));
  }

  int size() {
    return positions.size();
  }

  private Stream<SequencedMap<V, Instant>> listsOf(Target<V> target) {
    return lists.values().stream()
        .flatMap(targets -> Optional.ofNullable(targets.get(target)).stream());
  }

  private SequencedMap<Target<V>, SequencedMap<V, Instant>> list(Priority priority) {
    return lists.computeIfAbsent(priority, _ -> new LinkedHashMap<>());
  }
}
