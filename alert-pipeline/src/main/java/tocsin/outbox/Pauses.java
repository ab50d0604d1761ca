package tocsin.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;

/// The replicated pauses and outages of destinations. Confined to the loop of its map.
public final class Pauses {
  private final ReplicatedMap<IntegrationId, Pause> map;

  /// This member's pauses of targets, whose entries a peer may overwrite.
  private final Map<IntegrationId, Pause> ownTargets = new HashMap<>();

  private final Set<IntegrationId> down = new HashSet<>();

  /// Wraps the recovered map.
  public Pauses(ReplicatedMap<IntegrationId, Pause> map) {
    this.map = map;
    map.forEach((place, pause) -> index(place, pause.down()));
    map.watch((place, _, after) -> index(place, after.filter(Pause::down).isPresent()));
  }

  private void index(IntegrationId place, boolean isDown) {
    if (isDown) {
      down.add(place);
    } else {
      down.remove(place);
    }
  }

  /// Whether any entry is [down][Pause#down]. In a healthy cluster, none is.
  public boolean isAnyDown() {
    return !down.isEmpty();
  }

  /// Adds a listener for local and replicated changes.
  public void listen(BiConsumer<IntegrationId, Pause> listener) {
    map.watch((place, _, after) -> after.ifPresent(pause -> listener.accept(place, pause)));
  }

  /// Visits all entries.
  public void forEach(BiConsumer<IntegrationId, Pause> visitor) {
    map.forEach(visitor);
  }

  /// The state of a destination.
  public Optional<Pause> of(IntegrationId place) {
    return map.get(place);
  }

  /// Whether a member has written the state of a destination.
  public boolean isFrom(IntegrationId place, String member) {
    return map.versioned(place).filter(each -> each.stamp().member().equals(member)).isPresent();
  }

  /// Replaces the state of a destination.
  public void write(IntegrationId place, Pause pause) {
    map.put(place, pause);
  }

  /// Pauses one target of a templated destination.
  public void pauseTarget(IntegrationId place, String target, Instant now, Duration pause) {
    var own = new Pause(now, now.plus(pause), false);
    ownTargets.values().removeIf(each -> each.until().isBefore(now));
    ownTargets.put(place.withTarget(target), own);
    write(place.withTarget(target), own);
  }

  /// The remaining pause of one target, or zero. A pause is ignored if it was written before
  /// `since`, or by a clock that is far ahead.
  ///
  /// @param ofPeer how long a pause holds a member that was not asked for it
  public Duration targetPause(
      IntegrationId place,
      String target,
      String self,
      Duration ofPeer,
      Instant since,
      Instant now) {
    IntegrationId key = place.withTarget(target);
    Pause own = ownTargets.get(key);
    Optional<Pause> shared = of(key).map(pause -> isFrom(key, self) ? pause : pause.atMost(ofPeer));
    return Stream.concat(Stream.ofNullable(own), shared.stream())
        .filter(pause ->
            pause.at().isAfter(since) && pause.at().isBefore(now.plus(Replication.CLOCKS_APART)))
        .map(pause -> Duration.between(now, pause.end(pause.at())))
        .filter(Duration::isPositive)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }
}
