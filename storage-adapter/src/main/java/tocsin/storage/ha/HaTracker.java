package tocsin.storage.ha;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.rules.SampleSink;
import tocsin.storage.head.RefusedSeriesException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Elects one replica of each Prometheus pair, and shares the result with the other members.
/// Thread-safe.
///
/// No write waits for agreement. Two members may briefly accept different replicas, which adds
/// samples to the same series and so doubles nothing.
public final class HaTracker {
    private static final Logger LOG = LoggerFactory.getLogger(HaTracker.class);
    private static final List<String> COMMON_REPLICA_LABELS =
            List.of("prometheus_replica", "__replica__");
    private static final int MAX_PAIRS = 10_000;
    private static final int MAX_LABEL_CHARACTERS = 1024;
    private static final int HEARTBEATS_PER_TIMEOUT = 6;

    private final HaSettings settings;
    private final ReplicatedMap<String, Election> shared;
    private final EventLoop loop;
    private final Map<String, Observed> elections = new ConcurrentHashMap<>();
    private final Map<String, String> standbys = new ConcurrentHashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();
    private final StandbyStaleMarkers staleMarkers;
    private final Counter dropped;
    private final Counter failovers;

    /// An election and when this member learned of it. Timeouts count from then, so clock skew is
    /// harmless.
    private record Observed(Election election, long nanos) {}

    /// Opens the replicated map. Call this on `loop`.
    ///
    /// @param store takes the stale markers that a newly elected replica sent as a standby; must
    ///   not block
    public HaTracker(
            HaSettings settings,
            Replication replication,
            EventLoop loop,
            Consumer<List<SampleSink.Sample>> store,
            PrometheusRegistry registry) {
        staleMarkers = new StandbyStaleMarkers(settings.failoverTimeout().multipliedBy(3));
        this.settings = settings;
        this.loop = loop;
        shared = replication.open(new ElectionSchema(), loop);
        dropped =
                Counter.builder()
                        .name("tocsin_ha_deduplicated_series_total")
                        .help(
                                "Series entries of write requests dropped because their replica is"
                                        + " not elected.")
                        .register(registry);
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
                        elections.forEach((pair, observed) ->
                                callback.call(1, pair, observed.election().replica())))
                .register(registry);
        shared.forEach(this::observe);
        shared.watch((pair, before, after) -> {
            if (after.isEmpty()) {
                elections.remove(pair);
                standbys.remove(pair);
                return;
            }
            observe(pair, after.get());
            String replica = after.get().replica();
            if (before.isPresent() && !before.get().replica().equals(replica)) {
                store.accept(staleMarkers.of(pair, replica, loop.monotonicNanos()));
            }
        });
    }

    private void observe(String pair, Election election) {
        elections.merge(
                pair,
                new Observed(election, loop.monotonicNanos()),
                (known, next) -> election.compareTo(known.election()) > 0 ? next : known);
    }

    /// Returns the filter for one request.
    public ReplicaFilter filter() {
        return settings.replicaLabel().isEmpty() ? new UnconfiguredFilter() : new ElectingFilter();
    }

    private boolean isElected(String pair, String replica) throws RefusedSeriesException {
        if (pair.length() + replica.length() > MAX_LABEL_CHARACTERS) {
            throw new RefusedSeriesException(
                    "the HA cluster and replica labels exceed "
                            + MAX_LABEL_CHARACTERS
                            + " characters");
        }
        if (elections.size() >= MAX_PAIRS && !elections.containsKey(pair)) {
            throw new RefusedSeriesException(
                    "the limit of "
                            + MAX_PAIRS
                            + " HA pairs is reached; check --ha-tracker.cluster-label");
        }
        Observed before = elections.get(pair);
        Observed after = elections.compute(pair, (_, known) -> next(pair, known, replica));
        if (!after.equals(before)) {
            loop.execute(() -> {
                var _ = shared.put(pair, after.election());
            });
        }
        String elected = after.election().replica();
        if (!elected.equals(replica)) {
            warnOfThirdReplica(pair, elected, replica);
        }
        return elected.equals(replica);
    }

    private Observed next(String pair, @Nullable Observed known, String replica) {
        long now = loop.monotonicNanos();
        if (known == null) {
            return new Observed(new Election(1, replica, loop.now()), now);
        }
        Election current = known.election();
        boolean elected = current.replica().equals(replica);
        if (now - known.nanos()
                < settings.failoverTimeout().toNanos() / (elected ? HEARTBEATS_PER_TIMEOUT : 1)) {
            return known;
        }
        if (!elected) {
            failovers.inc();
            LOG.atInfo()
                    .addKeyValue("pair", pair)
                    .addKeyValue("from", current.replica())
                    .addKeyValue("to", replica)
                    .log("The elected Prometheus replica stopped sending; failing over");
        }
        Instant seen = Collections.max(List.of(loop.now(), current.lastSeen().plusMillis(1)));
        return new Observed(new Election(current.epoch() + (elected ? 0 : 1), replica, seen), now);
    }

    private void warnOfThirdReplica(String pair, String elected, String standby) {
        String other = standbys.put(pair, standby);
        if (other != null
                && !other.equals(standby)
                && !other.equals(elected)
                && !warned.getAndSet(true)) {
            LOG.atWarn()
                    .addKeyValue("pair", pair)
                    .addKeyValue("replicas", List.of(elected, other, standby))
                    .log(
                            "More than two replicas have the same cluster labels, and only one is"
                                    + " stored. If they scrape different targets, set"
                                    + " --ha-tracker.cluster-label");
        }
    }

    /// Decides once for each sender in a request.
    private final class ElectingFilter implements ReplicaFilter {
        private final Map<List<String>, Boolean> decisions = new HashMap<>();

        @Override
        public boolean accept(SeriesLabels labels) throws RefusedSeriesException {
            String replica = labels.value(settings.replicaLabel());
            if (replica.isEmpty()) {
                return true;
            }
            var sender = new ArrayList<String>();
            sender.add(replica);
            settings.clusterLabels().forEach(name -> sender.add(labels.value(name)));
            Boolean accepted = decisions.get(sender);
            if (accepted == null) {
                accepted = isElected(pair(labels::value), replica);
                decisions.put(sender, accepted);
            }
            if (accepted) {
                labels.remove(settings.replicaLabel());
            } else {
                dropped.inc();
            }
            return accepted;
        }

        @Override
        public void declinedStaleMarker(Labels series, long timestamp) {
            String label = settings.replicaLabel();
            staleMarkers.add(
                    pair(series::get),
                    series.get(label),
                    series.toBuilder().set(label, "").build(),
                    timestamp,
                    loop.monotonicNanos());
        }

        private String pair(UnaryOperator<String> labelValue) {
            var pair = new LabelsBuilder();
            settings.clusterLabels().forEach(name -> pair.set(name, labelValue.apply(name)));
            return pair.build().toString();
        }
    }

    /// Stores everything, and warns once of a pair. External labels are on every series, so one is
    /// enough to check.
    private final class UnconfiguredFilter implements ReplicaFilter {
        private boolean checked;

        @Override
        public boolean accept(SeriesLabels labels) {
            if (!checked) {
                checked = true;
                for (String name : COMMON_REPLICA_LABELS) {
                    if (!labels.value(name).isEmpty() && !warned.getAndSet(true)) {
                        LOG.atWarn()
                                .addKeyValue("label", name)
                                .log(
                                        "Samples have a replica label, so an HA pair will be"
                                            + " counted twice. Set --ha-tracker.replica-label={} to"
                                            + " deduplicate it",
                                        name);
                    }
                }
            }
            return true;
        }
    }
}
