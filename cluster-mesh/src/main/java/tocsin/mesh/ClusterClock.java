package tocsin.mesh;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import tocsin.duration.Instants;

/// A member's wall time: that of its system clock, unless that is over a minute from the time of a
/// majority of the live members. It is then the majority's. Thread-safe.
///
/// Each clock is described by its *origin*: its time minus this process's monotonic time. A step of
/// the system clock changes only its own origin. So the step is seen at the first reading after it,
/// and the wrong time reaches no alert, timer or sample.
///
/// One peer is no majority. But if it agrees with the time that this member had before its clock
/// jumped ahead, that time is kept. A member without peers always uses its system clock.
public final class ClusterClock implements InstantSource {
  private static final long TOLERANCE_MILLIS = Instants.WRONG_CLOCK.toMillis();

  /// Following a smaller change of the majority's origin would only copy network jitter.
  private static final long JITTER_MILLIS = 1_000;

  private final InstantSource system;
  private final LongSupplier monotonicNanos;
  private volatile Map<String, Long> peerOrigins = Map.of();
  private volatile Optional<Agreement> agreement = Optional.empty();

  /// @param outvoted whether the system clock is not among those that agree
  private record Agreement(long origin, boolean outvoted) {
    /// A clock that hovers at the limit must not make the time jump back and forth.
    long tolerance() {
      return outvoted ? TOLERANCE_MILLIS / 2 : TOLERANCE_MILLIS;
    }
  }

  /// A clock that follows the system's, until a [Mesh] gives it the times of peers.
  public ClusterClock(InstantSource system, LongSupplier monotonicNanos) {
    this.system = system;
    this.monotonicNanos = monotonicNanos;
  }

  @Override
  public Instant instant() {
    Instant now = system.instant();
    Optional<Agreement> agreed = agreement;
    if (agreed.isEmpty()) {
      return now;
    }
    Instant expected =
        Instant.ofEpochMilli(agreed.get().origin()).plusNanos(monotonicNanos.getAsLong());
    return Math.abs(now.toEpochMilli() - expected.toEpochMilli()) > agreed.get().tolerance()
        ? expected
        : now;
  }

  /// How far the system clock is ahead of the majority's time, while that is used in its place.
  public Optional<Duration> error() {
    return agreement
        .filter(Agreement::outvoted)
        .map(agreed -> Duration.ofMillis(ownOrigin() - agreed.origin()));
  }

  /// How far the live peers' system clocks are ahead of this time, for those that are far from it.
  public Map<String, Duration> peerErrors() {
    long used = origin(millis(), monotonicNanos.getAsLong());
    var errors = new TreeMap<String, Duration>();
    peerOrigins.forEach((peer, origin) -> {
      if (Math.abs(origin - used) > TOLERANCE_MILLIS) {
        errors.put(peer, Duration.ofMillis(origin - used));
      }
    });
    return errors;
  }

  Instant systemTime() {
    return system.instant();
  }

  static long origin(long wallMillis, long monotonicNanos) {
    return wallMillis - Math.floorDiv(monotonicNanos, 1_000_000);
  }

  private long ownOrigin() {
    return origin(system.millis(), monotonicNanos.getAsLong());
  }

  /// Finds the majority's time again. Calls must not overlap.
  ///
  /// @param origins those of the live peers whose time is known
  /// @param members the number of live members, with this one
  void vote(Map<String, Long> origins, int members) {
    peerOrigins = origins;
    List<Long> peers = List.copyOf(origins.values());
    long own = ownOrigin();
    long tolerance = agreement.map(Agreement::tolerance).orElse(TOLERANCE_MILLIS);
    if (members > 1 && 2 * (1 + near(peers, own, tolerance)) > members) {
      agreement = Optional.of(new Agreement(own, false));
      return;
    }
    List<Long> earlier =
        agreement
            .filter(last -> last.outvoted() || own > last.origin())
            .map(last -> List.of(last.origin()))
            .orElse(List.of());
    List<Long> votes = Stream.concat(peers.stream(), earlier.stream()).toList();
    agreement =
        peers.stream()
            .filter(peer -> 2 * near(votes, peer, TOLERANCE_MILLIS) > members)
            .max(Comparator.naturalOrder())
            .map(peer -> near(earlier, peer, JITTER_MILLIS) > 0 ? earlier.getFirst() : peer)
            .map(origin -> new Agreement(origin, true));
  }

  private static long near(List<Long> origins, long origin, long tolerance) {
    return origins.stream().filter(each -> Math.abs(each - origin) <= tolerance).count();
  }
}
