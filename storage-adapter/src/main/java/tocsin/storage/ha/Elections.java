package tocsin.storage.ha;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.EventLoop;
import tocsin.reason.Reason;
import tocsin.replica.ReplicatedMap;
import tocsin.storage.head.RefusedSeriesException;

/// The elected replica of each pair, and the rules for replacing it. Thread-safe.
///
/// A standby takes over when the elected replica has been silent for the failover timeout, or when
/// its sample is current and more than the timeout ahead of the elected replica's newest. An old
/// sample that is so far ahead is stored without a failover: two replicas that send their backlogs
/// overtake each other, and each failover would leave a gap.
///
/// So a sample is dropped only if the elected replica has sent one that is at most the timeout
/// older.
final class Elections {
  /// The timestamp of a series whose samples have not been read yet.
  static final long UNKNOWN = Long.MIN_VALUE;

  private static final Logger LOG = LoggerFactory.getLogger(Elections.class);
  private static final int MAX_PAIRS = 10_000;
  private static final int HEARTBEATS_PER_TIMEOUT = 6;

  /// Older samples count as this old, so that a backfill does not make an election expire.
  private static final long MAX_AGE_MILLIS = Duration.ofHours(12).toMillis();

  private final Duration timeout;
  private final ReplicatedMap<String, Election> shared;
  private final EventLoop loop;
  private final Map<String, State> states = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> dropped = new ConcurrentHashMap<>();
  private final Counter failovers;

  /// An election as this member knows it.
  ///
  /// @param nanos when this member learned of it. Silence counts from then, so clock skew is
  ///   harmless
  /// @param newest the replica's newest timestamp, which may be ahead of the election's
  /// @param published false until the timestamp of a newly elected replica is known
  private record State(Election election, long nanos, long newest, boolean published) {}

  /// Why a standby takes over.
  private enum Failover {
    SILENT("stopped sending"),
    LAGGING("lags behind its twin"),
    /// Version 0.2.0 held one election for all shards.
    OTHER_SHARD("belongs to another shard");

    final String text;

    Failover(String text) {
      this.text = text;
    }
  }

  Elections(
      Duration timeout,
      ReplicatedMap<String, Election> shared,
      EventLoop loop,
      PrometheusRegistry registry) {
    this.timeout = timeout;
    this.shared = shared;
    this.loop = loop;
    failovers =
        Counter.builder()
            .name("tocsin_ha_failovers_total")
            .help("Failovers between Prometheus replicas that this member started.")
            .register(registry);
    GaugeWithCallback.builder()
        .name("tocsin_ha_elected_replica")
        .help("1 for the elected replica of each Prometheus pair.")
        .labelNames("pair", "replica")
        .callback(callback ->
            states.forEach((pair, state) -> callback.call(1, pair, state.election().replica())))
        .register(registry);
    CounterWithCallback.builder()
        .name("tocsin_ha_dropped_samples_total")
        .help("Samples acknowledged and dropped because their replica is not elected.")
        .labelNames("pair")
        .callback(
            callback -> dropped.forEach((pair, count) -> callback.call(count.doubleValue(), pair)))
        .register(registry);
  }

  /// Takes an election from the replicated map.
  ///
  /// The first one of a pair may have been on disk, or on a peer, for long. Only its own time can
  /// say for how long the replica has been silent.
  void learn(String pair, Election election) {
    long now = loop.monotonicNanos();
    long seen = election.lastSeen().toEpochMilli();
    long age = Math.clamp(loop.now().toEpochMilli() - seen, 0, timeout.toMillis());
    dropped.putIfAbsent(pair, new LongAdder());
    states.merge(
        pair,
        new State(election, now - Duration.ofMillis(age).toNanos(), seen, true),
        (known, _) ->
            election.compareTo(known.election()) > 0
                ? new State(election, now, seen, true)
                : known);
  }

  void forget(String pair) {
    states.remove(pair);
    dropped.remove(pair);
  }

  void countDropped(String pair) {
    LongAdder count = dropped.get(pair);
    if (count != null) {
      count.increment();
    }
  }

  /// The elected replica, or the empty string.
  String elected(String pair) {
    State state = states.get(pair);
    return state == null ? "" : state.election().replica();
  }

  /// Reports a sample of a sender, which may elect it, and returns whether to store the sample.
  boolean offer(HaReplica sender, long timestamp) throws RefusedSeriesException {
    checkCapacity(sender.pair());
    long time = bounded(timestamp);
    State after = states.compute(sender.pair(), (_, known) -> next(known, sender, time));
    return after.election().replica().equals(sender.replica()) || isAhead(after, time);
  }

  /// Whether [#offer] would store the sample. This elects nobody.
  boolean wouldStore(HaReplica sender, long timestamp) {
    State state = states.get(sender.pair());
    long time = bounded(timestamp);
    return state == null
        || state.election().replica().equals(sender.replica())
        || isAhead(state, time)
        || failover(state, sender, time) != null;
  }

  private void checkCapacity(String pair) throws RefusedSeriesException {
    if (states.size() < MAX_PAIRS || states.containsKey(pair)) {
      return;
    }
    // These have sent no sample, and are not in the replicated map that expires the others.
    states.forEach((other, state) -> {
      if (!state.published()) {
        forget(other);
      }
    });
    if (states.size() >= MAX_PAIRS) {
      throw new RefusedSeriesException(
          Reason.SERIES_LIMIT,
          "the limit of " + MAX_PAIRS + " HA pairs is reached; check --ha-tracker.cluster-label");
    }
  }

  private long bounded(long timestamp) {
    if (timestamp == UNKNOWN) {
      return UNKNOWN;
    }
    long now = loop.now().toEpochMilli();
    return Math.clamp(timestamp, now - MAX_AGE_MILLIS, now);
  }

  private State next(@Nullable State known, HaReplica sender, long time) {
    if (known == null) {
      dropped.putIfAbsent(sender.pair(), new LongAdder());
      return advance(elect(1, sender), sender, time);
    }
    Election current = known.election();
    if (current.replica().equals(sender.replica())) {
      return advance(known, sender, time);
    }
    Failover reason = failover(known, sender, time);
    if (reason == null) {
      return known;
    }
    failovers.inc();
    LOG.atInfo()
        .addKeyValue("pair", sender.pair())
        .addKeyValue("from", current.replica())
        .addKeyValue("to", sender.replica())
        .log("The elected Prometheus replica {}; failing over", reason.text);
    return advance(elect(current.epoch() + 1, sender), sender, time);
  }

  private State elect(long epoch, HaReplica sender) {
    var election = new Election(epoch, sender.replica(), Instant.EPOCH);
    return new State(election, loop.monotonicNanos(), UNKNOWN, false);
  }

  private @Nullable Failover failover(State state, HaReplica standby, long time) {
    if (loop.monotonicNanos() - state.nanos() >= timeout.toNanos()) {
      return Failover.SILENT;
    }
    if (isAhead(state, time) && loop.now().toEpochMilli() - time <= timeout.toMillis()) {
      return Failover.LAGGING;
    }
    return standby.sharesShardWith(state.election().replica()) ? null : Failover.OTHER_SHARD;
  }

  private boolean isAhead(State state, long time) {
    return state.published() && time > state.newest() + timeout.toMillis();
  }

  /// Notes a sample of the elected replica, and sends the other members a heartbeat if one is due.
  private State advance(State state, HaReplica sender, long time) {
    if (time == UNKNOWN) {
      return state;
    }
    Election current = state.election();
    long newest = Math.max(state.newest(), time);
    long seen = current.lastSeen().toEpochMilli();
    long now = loop.monotonicNanos();
    if (state.published()
        && now - state.nanos() < timeout.toNanos() / HEARTBEATS_PER_TIMEOUT
        && newest - seen < Math.max(1, timeout.toMillis() / HEARTBEATS_PER_TIMEOUT)) {
      return new State(current, state.nanos(), newest, true);
    }
    var heartbeat =
        new Election(
            current.epoch(), current.replica(), Instant.ofEpochMilli(Math.max(newest, seen + 1)));
    loop.execute(() -> {
      var _ = shared.put(sender.pair(), heartbeat);
    });
    return new State(heartbeat, now, newest, true);
  }
}
