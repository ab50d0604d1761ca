package tocsin.storage.ha;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.reason.Reason;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.rules.SampleSink;
import tocsin.storage.head.RefusedSeriesException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Elects one replica of each Prometheus pair, and shares the result with the other members.
/// Thread-safe.
///
/// No write waits for agreement. Two members may briefly accept different replicas, which adds
/// samples to the same series and so doubles nothing. For the same reason, a series is stored
/// whenever its sender is in doubt. [SenderDirectory] finds the sender, and [Elections] has the
/// rules of failover.
public final class HaTracker {
    private static final Logger LOG = LoggerFactory.getLogger(HaTracker.class);
    private static final List<String> COMMON_REPLICA_LABELS =
            List.of("prometheus_replica", "__replica__");
    private static final int MAX_LABEL_CHARACTERS = 1024;

    /// How many of a request's first senders each later one is compared with.
    private static final int MAX_COMPARED_SENDERS = 64;

    private final HaSettings settings;
    private final EventLoop loop;
    private final Elections elections;
    private final SenderDirectory directory;
    private final Map<String, String> standbys = new ConcurrentHashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();
    private final StandbyStaleMarkers staleMarkers;
    private final Counter dropped;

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
        ReplicatedMap<String, Election> shared = replication.open(new ElectionSchema(), loop);
        elections = new Elections(settings.failoverTimeout(), shared, loop, registry);
        directory = new SenderDirectory(loop::monotonicNanos, registry);
        dropped =
                Counter.builder()
                        .name("tocsin_ha_deduplicated_series_total")
                        .help(
                                "Series entries of write requests dropped because their replica is"
                                        + " not elected.")
                        .register(registry);
        shared.forEach(elections::learn);
        shared.watch((pair, before, after) -> {
            if (after.isEmpty()) {
                elections.forget(pair);
                standbys.remove(pair);
                return;
            }
            elections.learn(pair, after.get());
            String replica = after.get().replica();
            if (before.isPresent() && !before.get().replica().equals(replica)) {
                store.accept(staleMarkers.of(pair, replica, loop.monotonicNanos()));
            }
        });
    }

    /// Returns the filter for one request whose samples all count as current.
    public ReplicaFilter filter() {
        return filter(loop.now().toEpochMilli(), Optional.empty());
    }

    /// Returns the filter for one request, whose reader must pass each sample to
    /// [ReplicaFilter#reconsider]. It also detects a replica that lags, and counts dropped samples.
    public ReplicaFilter timedFilter() {
        return timedFilter(Optional.empty());
    }

    /// Like [#timedFilter()], for a sender that may have a scope. Each team has its own elections.
    public ReplicaFilter timedFilter(Optional<Scope> sender) {
        return filter(Elections.UNKNOWN, sender);
    }

    private ReplicaFilter filter(long assumedTimestamp, Optional<Scope> sender) {
        return settings.replicaLabel().isEmpty()
                ? new UnconfiguredFilter()
                : new ElectingFilter(assumedTimestamp, sender.map(Scope::label).orElse(null));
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

    /// Whether to store the series that have one set of cluster and replica labels, in one request.
    private final class Decision {
        final Sender sender;

        /// The real senders, if the cluster labels were scraped.
        final List<Sender> origins;

        /// The pair to which dropped samples are attributed.
        final String pair;

        boolean sawUp;
        private long decidedFor;
        private boolean stored;

        Decision(Sender sender, List<Sender> origins, long timestamp)
                throws RefusedSeriesException {
            this.sender = sender;
            this.origins = origins;
            pair = origins.stream().map(Sender::pair).sorted().findFirst().orElse(sender.pair());
            decide(timestamp);
        }

        boolean isStored() {
            return stored;
        }

        void update(long timestamp) throws RefusedSeriesException {
            if (timestamp != decidedFor) {
                decide(timestamp);
            }
        }

        /// A series with several possible senders is stored if any of them is elected.
        private void decide(long timestamp) throws RefusedSeriesException {
            decidedFor = timestamp;
            if (!origins.isEmpty()) {
                stored = SenderDirectory.isTruncated(origins) || anyWouldStore(origins, timestamp);
                return;
            }
            stored =
                    elections.offer(sender, timestamp)
                            || anyWouldStore(directory.possibleOrigins(sender), timestamp);
            if (!stored) {
                warnOfThirdReplica(pair, elections.elected(pair), sender.replica());
            }
        }

        private boolean anyWouldStore(List<Sender> senders, long timestamp) {
            return senders.stream().anyMatch(each -> elections.wouldStore(each, timestamp));
        }
    }

    /// Finds the sender of each series in a request, and applies its pair's election.
    private final class ElectingFilter implements ReplicaFilter {
        private final long assumedTimestamp;
        private final Map<List<String>, Decision> decisions = new HashMap<>();
        private final List<Sender> senders = new ArrayList<>();

        /// The decision for the current series; null if it has no replica label.
        private @Nullable Decision current;

        private boolean declined;

        /// The label of the sender's scope; null if it has none.
        private final @Nullable String teamLabel;

        ElectingFilter(long assumedTimestamp, @Nullable String teamLabel) {
            this.assumedTimestamp = assumedTimestamp;
            this.teamLabel = teamLabel;
        }

        private Sender sender(UnaryOperator<String> labelValue) {
            return Sender.of(
                    settings, teamLabel == null ? "" : labelValue.apply(teamLabel), labelValue);
        }

        @Override
        public boolean accept(SeriesLabels labels) throws RefusedSeriesException {
            current = null;
            String replica = labels.value(settings.replicaLabel());
            if (replica.isEmpty()) {
                return true;
            }
            Decision decision = decision(labels, replica);
            current = decision;
            declined = !decision.isStored();
            if (declined) {
                dropped.inc();
            } else {
                labels.remove(settings.replicaLabel());
            }
            return !declined;
        }

        private Decision decision(SeriesLabels labels, String replica)
                throws RefusedSeriesException {
            var key = new ArrayList<String>();
            key.add(replica);
            if (teamLabel != null) {
                key.add(labels.value(teamLabel));
            }
            settings.clusterLabels().forEach(name -> key.add(labels.value(name)));
            Decision decision = decisions.get(key);
            boolean firstUp =
                    (decision == null || !decision.sawUp)
                            && labels.value(Labels.METRIC_NAME).equals("up");
            if (decision == null || firstUp) {
                Sender sender = decision == null ? observe(labels) : decision.sender;
                if (firstUp) {
                    directory.observeUp(sender);
                }
                decision = new Decision(sender, origins(sender), assumedTimestamp);
                decision.sawUp = firstUp;
                decisions.put(key, decision);
            }
            return decision;
        }

        private Sender observe(SeriesLabels labels) throws RefusedSeriesException {
            Sender sender = sender(labels::value);
            if (sender.pair().length() + sender.replica().length() > MAX_LABEL_CHARACTERS) {
                throw new RefusedSeriesException(
                        Reason.SERIES_LIMIT,
                        "the HA cluster and replica labels exceed "
                                + MAX_LABEL_CHARACTERS
                                + " characters");
            }
            directory.observe(sender, senders);
            if (senders.size() < MAX_COMPARED_SENDERS) {
                senders.add(sender);
            }
            return sender;
        }

        /// Pairs may use the same replica names. Then only the request can say which one it is
        /// from.
        private List<Sender> origins(Sender sender) {
            List<Sender> known = directory.origins(sender);
            List<Sender> present = known.stream().filter(senders::contains).toList();
            return present.isEmpty() ? known : present;
        }

        @Override
        public boolean reconsider(SeriesLabels labels, long timestamp)
                throws RefusedSeriesException {
            Decision decision = current;
            if (decision == null) {
                return false;
            }
            decision.update(timestamp);
            if (!declined) {
                return false;
            }
            if (!decision.isStored()) {
                elections.countDropped(decision.pair);
                return false;
            }
            declined = false;
            labels.remove(settings.replicaLabel());
            return true;
        }

        @Override
        public void declinedStaleMarker(Labels series, long timestamp) {
            Sender sender = sender(series::get);
            Labels stored = series.toBuilder().set(settings.replicaLabel(), "").build();
            List<Sender> origins = origins(sender);
            // With several possible senders, one pair's failover could end another pair's series.
            if (origins.size() <= 1) {
                String pair = origins.isEmpty() ? sender.pair() : origins.getFirst().pair();
                staleMarkers.add(pair, sender.replica(), stored, timestamp, loop.monotonicNanos());
            }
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
