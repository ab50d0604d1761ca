package tocsin.storage.ha;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.PeerChannel;
import tocsin.labels.Labels;
import tocsin.labels.ReplicaLabels;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.reason.Reason;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.rules.SampleSink;
import tocsin.storage.ha.ReplicaTargets.Scrape;
import tocsin.storage.head.RefusedSeriesException;

/// Elects one replica of each Prometheus pair, and shares the result with the other members.
/// Thread-safe.
///
/// No write waits for agreement. Two members may briefly accept different replicas, which adds
/// samples to the same series and so doubles nothing. For the same reason, a series is stored
/// whenever its sender is in doubt. [SenderDirectory] finds the sender, and [Elections] has the
/// rules of failover.
///
/// Senders with the label of `--ha-tracker.replica-label` are *declared* replicas. Those with one
/// of the [DefaultReplicaLabels] may be agents with targets of their own, so a standby's sample is
/// dropped only if [ReplicaTargets] finds it redundant.
///
/// A loopback target is another machine on each replica, so all are stored. A second, slower
/// election decides whose keeps its `instance`; the others get [ReplicaLabels#onOwnHost].
public final class HaTracker {
  private static final Logger LOG = LoggerFactory.getLogger(HaTracker.class);
  private static final int MAX_LABEL_CHARACTERS = 1024;

  /// How many of a request's first senders each later one is compared with.
  private static final int MAX_COMPARED_SENDERS = 64;

  /// Precedes the name of a pair in the election for loopback targets.
  private static final String HOSTS = "loopback";

  /// Outlasts a restart of Prometheus, after which another machine's counters would continue the
  /// series. It is below the lookback, so that the series never looks absent.
  private static final Duration HOSTS_TIMEOUT = Duration.ofMinutes(3);

  private final HaSettings settings;
  private final EventLoop loop;
  private final Elections elections;
  private final Elections hosts;
  private final SenderDirectory directory;
  private final Map<String, String> standbys = new ConcurrentHashMap<>();
  private final AtomicBoolean warned = new AtomicBoolean();
  private final StandbyStaleMarkers staleMarkers;
  private final Counter dropped;
  private final DefaultReplicaLabels defaults;
  private final Peers peers;
  private final ReplicaTargets targets;
  private final TargetExchange exchange;
  private final SharedRequests sharedRequests = new SharedRequests();

  /// Whether an election shows that the cluster has used the default labels before.
  private volatile boolean usedDefaults;

  /// The other members.
  ///
  /// @param channel is empty if clustering is off
  /// @param areMet whether this member has stopped waiting for them
  public record Peers(Optional<PeerChannel> channel, BooleanSupplier areMet) {
    /// For a member that is alone.
    public static final Peers NONE = new Peers(Optional.empty(), () -> true);
  }

  /// Opens the replicated map. Call this on `loop`.
  ///
  /// @param store takes the stale markers that a newly elected replica sent as a standby; must not
  ///   block
  public HaTracker(
      HaSettings settings,
      Replication replication,
      Peers peers,
      EventLoop loop,
      Consumer<List<SampleSink.Sample>> store,
      PrometheusRegistry registry) {
    staleMarkers = new StandbyStaleMarkers(settings.failoverTimeout().multipliedBy(3));
    this.settings = settings;
    this.loop = loop;
    this.peers = peers;
    defaults = settings.defaultLabels();
    targets = new ReplicaTargets(settings.failoverTimeout(), loop::monotonicNanos, registry);
    exchange = new TargetExchange(targets, peers.channel(), loop, settings.failoverTimeout());
    ReplicatedMap<String, Election> shared = replication.open(ElectionSchema.MAP, loop);
    elections = new Elections(settings.failoverTimeout(), shared, loop, registry);
    hosts = new Elections(HOSTS_TIMEOUT, shared, loop, new PrometheusRegistry());
    directory = new SenderDirectory(loop::monotonicNanos, registry);
    dropped =
        Counter.builder()
            .name("tocsin_ha_deduplicated_series_total")
            .help(
                "Series entries of write requests dropped because their replica is"
                    + " not elected.")
            .register(registry);
    shared.forEach(this::learn);
    shared.watch((pair, before, after) -> {
      if (after.isEmpty()) {
        elections.forget(pair);
        hosts.forget(pair);
        standbys.remove(pair);
        return;
      }
      learn(pair, after.get());
      String replica = after.get().replica();
      if (before.isPresent() && !before.get().replica().equals(replica)) {
        store.accept(staleMarkers.of(pair, replica, loop.monotonicNanos()));
      }
    });
  }

  private void learn(String pair, Election election) {
    (pair.startsWith(HOSTS) ? hosts : elections).learn(pair, election);
    if (settings.replicaLabel().isEmpty()) {
      usedDefaults = true;
      exchange.start();
    }
  }

  /// Whether the [DefaultReplicaLabels] are in effect. Before the cluster's first election, a
  /// member that still waits for its peers keeps the labels. It learns each replica's targets
  /// meanwhile, so that a standby's samples do not enter the series of the elected replica.
  public boolean usesDefaultLabels() {
    return usedDefaults || peers.areMet().getAsBoolean();
  }

  /// Which jobs have come in the same requests.
  public SharedRequests sharedRequests() {
    return sharedRequests;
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
    return new ElectingFilter(assumedTimestamp, sender.map(Scope::label).orElse(null));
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
    final HaReplica sender;

    /// The real senders, if the cluster labels were scraped.
    final List<HaReplica> origins;

    /// The pair to which dropped samples are attributed.
    final String pair;

    /// Whether the flag names the sender's replica label.
    final boolean declared;

    /// Whether its series are compared one by one, because it is not known to send `up`.
    final boolean lacksUp;

    /// The replica whose loopback targets keep their `instance`.
    final String hostOwner;

    boolean sawUp;
    private long decidedFor;
    private boolean stored;

    Decision(HaReplica sender, boolean declared, List<HaReplica> origins, long timestamp)
        throws RefusedSeriesException {
      this.sender = sender;
      this.declared = declared;
      this.origins = origins;
      pair = origins.stream().map(HaReplica::pair).sorted().findFirst().orElse(sender.pair());
      lacksUp = !declared && !targets.sendsUp(pair, sender.replica());
      decide(timestamp);
      hostOwner = electHostOwner();
    }

    /// Only the elected replica can become the owner.
    private String electHostOwner() throws RefusedSeriesException {
      var candidate = new HaReplica(HOSTS + pair, sender.replica(), sender.team());
      if (sender.replica().equals(elections.elected(pair))
          || sender.replica().equals(hosts.elected(candidate.pair()))) {
        hosts.offer(candidate, loop.now().toEpochMilli());
      }
      return hosts.elected(candidate.pair());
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
      if (!stored && declared) {
        warnOfThirdReplica(pair, elections.elected(pair), sender.replica());
      }
    }

    private boolean anyWouldStore(List<HaReplica> senders, long timestamp) {
      return senders.stream().anyMatch(each -> elections.wouldStore(each, timestamp));
    }
  }

  /// The part of a [Scrape] that the labels of `up` give.
  private record Target(String pair, String replica, long address, long labels) {
    Scrape at(long timestamp, boolean ended) {
      return new Scrape(pair, replica, address, labels, timestamp, ended);
    }
  }

  /// Finds the sender of each series in a request, and applies its pair's election.
  private final class ElectingFilter implements ReplicaFilter {
    private final long assumedTimestamp;
    private final Map<List<String>, Decision> decisions = new HashMap<>();
    private final List<HaReplica> senders = new ArrayList<>();
    private final long receivedMillis = loop.now().toEpochMilli();

    /// The decision for the current series; null if it has no replica label.
    private @Nullable Decision current;

    private boolean declined;

    /// The target of the current series, if it is the `up` of an undeclared replica, or that sends
    /// none.
    private @Nullable Target up;

    /// The target of the request's first stored `up`.
    private OptionalLong firstTarget = OptionalLong.empty();

    /// The timestamp up to which the current series may be dropped, if it is a standby's.
    private OptionalLong coveredUntil = OptionalLong.empty();

    /// [#usesDefaultLabels], as of the first series that has such a label.
    private @Nullable Boolean usesDefaults;

    /// The label of the sender's scope; null if it has none.
    private final @Nullable String teamLabel;

    ElectingFilter(long assumedTimestamp, @Nullable String teamLabel) {
      this.assumedTimestamp = assumedTimestamp;
      this.teamLabel = teamLabel;
    }

    private HaReplica sender(String label, UnaryOperator<String> labelValue) {
      String team = teamLabel == null ? "" : labelValue.apply(teamLabel);
      return HaReplica.of(settings, label, team, labelValue);
    }

    @Override
    public boolean accept(SeriesLabels labels) throws RefusedSeriesException {
      boolean isStored = isStored(labels);
      if (isStored && labels.isUp()) {
        long target = SharedRequests.idOf(labels.decoded());
        firstTarget = OptionalLong.of(firstTarget.orElse(target));
        sharedRequests.note(target, firstTarget.getAsLong());
      }
      return isStored;
    }

    private boolean isStored(SeriesLabels labels) throws RefusedSeriesException {
      current = null;
      up = null;
      String label = settings.replicaLabelOf(defaults, labels::value);
      if (label.isEmpty()) {
        return true;
      }
      boolean declared = label.equals(settings.replicaLabel());
      if (!declared && !usesDefaults()) {
        // With its targets known, a standby is dropped from the moment the labels go.
        if (labels.isUp()) {
          HaReplica sender = sender(label, labels::value);
          up = isTooLong(sender) ? null : target(sender.pair(), sender, labels);
        }
        return true;
      }
      Decision decision;
      try {
        decision = decision(labels, label, declared);
      } catch (RefusedSeriesException e) {
        if (declared) {
          throw e;
        }
        // The user has not asked for elections, so their limits must not cost samples.
        defaults.removeFrom(labels);
        return true;
      }
      current = decision;
      if (!declared && labels.isUp()) {
        up = target(decision.pair, decision.sender, labels);
      } else if (decision.lacksUp && !decision.sawUp) {
        long hash = defaults.removeFrom(labels.decoded()).fingerprintBits();
        up = new Target(decision.pair, decision.sender.replica(), hash, hash);
      }
      coveredUntil = OptionalLong.empty();
      declined = !keepsOwnHost(decision, labels) && isRedundant(decision, labels, assumedTimestamp);
      if (declined) {
        dropped.inc();
      } else {
        removeReplica(decision, labels);
      }
      return !declined;
    }

    /// Whether the series is of a loopback target, and must be stored for that reason. It gets its
    /// replica's `instance` if another's may have the plain one: the counters of two machines in
    /// one series would page.
    private boolean keepsOwnHost(Decision decision, SeriesLabels labels) {
      String replica = decision.sender.replica();
      String owner = decision.hostOwner;
      if (owner.equals(replica) && decision.isStored()) {
        return false;
      }
      Optional<String> instance = ReplicaLabels.onOwnHost(labels.value("instance"), replica);
      if (instance.isPresent() && !owner.equals(replica)) {
        long address = up == null ? address(labels) : up.address();
        if (decision.declared || !targets.isAlone(decision.pair, replica, owner, address)) {
          labels.set("instance", instance.get());
        }
      }
      return instance.isPresent();
    }

    private boolean usesDefaults() {
      if (usesDefaults == null) {
        usesDefaults = usesDefaultLabels();
        exchange.start();
      }
      return usesDefaults;
    }

    private Target target(String pair, HaReplica sender, SeriesLabels labels) {
      long hash = ReplicaTargets.hash(defaults.removeFrom(labels.decoded()).toString());
      return new Target(pair, sender.replica(), address(labels), hash);
    }

    private static boolean isTooLong(HaReplica sender) {
      return sender.pair().length() + sender.replica().length() > MAX_LABEL_CHARACTERS;
    }

    private static long address(SeriesLabels labels) {
      return ReplicaTargets.hash(labels.value("job") + '\0' + labels.value("instance"));
    }

    private void removeReplica(Decision decision, SeriesLabels labels) {
      if (decision.declared) {
        labels.remove(settings.replicaLabel());
      } else {
        defaults.removeFrom(labels);
      }
    }

    private boolean isRedundant(Decision decision, SeriesLabels labels, long timestamp) {
      if (decision.isStored()) {
        return false;
      }
      if (decision.declared) {
        return true;
      }
      if (coveredUntil.isEmpty()) {
        coveredUntil = OptionalLong.of(coveredUntil(decision, labels));
      }
      long until = coveredUntil.getAsLong();
      return until != ReplicaTargets.NEVER && atMostNow(timestamp) <= until;
    }

    private long coveredUntil(Decision decision, SeriesLabels labels) {
      String standby = decision.sender.replica();
      String elected = elections.elected(decision.pair);
      if (up != null && up.address() == up.labels()) {
        return targets.seriesCoveredUntil(decision.pair, standby, elected, up.labels());
      }
      return labels.value("instance").isEmpty() && up == null
          ? targets.allCoveredUntil(decision.pair, standby, elected)
          : targets.coveredUntil(decision.pair, standby, elected, address(labels));
    }

    private long atMostNow(long timestamp) {
      return Math.min(timestamp, receivedMillis);
    }

    private Decision decision(SeriesLabels labels, String label, boolean declared)
        throws RefusedSeriesException {
      var key = new ArrayList<String>();
      key.add(label);
      key.add(labels.value(label));
      if (teamLabel != null) {
        key.add(labels.value(teamLabel));
      }
      settings.clusterLabels().forEach(name -> key.add(labels.value(name)));
      Decision decision = decisions.get(key);
      boolean firstUp = (decision == null || !decision.sawUp) && labels.isUp();
      if (decision == null || firstUp) {
        HaReplica sender = decision == null ? observe(label, labels) : decision.sender;
        if (firstUp) {
          directory.observeUp(sender);
        }
        decision = new Decision(sender, declared, origins(sender), assumedTimestamp);
        decision.sawUp = firstUp;
        decisions.put(key, decision);
      }
      return decision;
    }

    private HaReplica observe(String label, SeriesLabels labels) throws RefusedSeriesException {
      HaReplica sender = sender(label, labels::value);
      if (isTooLong(sender)) {
        throw new RefusedSeriesException(
            Reason.SERIES_LIMIT,
            "the HA cluster and replica labels exceed " + MAX_LABEL_CHARACTERS + " characters");
      }
      directory.observe(sender, senders);
      if (senders.size() < MAX_COMPARED_SENDERS) {
        senders.add(sender);
      }
      return sender;
    }

    /// Pairs may use the same replica names. Then only the request can say which one it is from.
    private List<HaReplica> origins(HaReplica sender) {
      List<HaReplica> known = directory.origins(sender);
      List<HaReplica> present = known.stream().filter(senders::contains).toList();
      return present.isEmpty() ? known : present;
    }

    @Override
    public boolean reconsider(SeriesLabels labels, long timestamp) throws RefusedSeriesException {
      observeScrape(timestamp, false);
      Decision decision = current;
      if (decision == null) {
        return false;
      }
      decision.update(timestamp);
      if (!declined) {
        return false;
      }
      if (isRedundant(decision, labels, timestamp)) {
        elections.countDropped(decision.pair);
        return false;
      }
      declined = false;
      removeReplica(decision, labels);
      return true;
    }

    private void observeScrape(long timestamp, boolean ended) {
      if (up != null) {
        targets.observe(up.at(atMostNow(timestamp), ended));
        coveredUntil = OptionalLong.empty();
      }
    }

    @Override
    public void sawStaleMarker(long timestamp) {
      observeScrape(timestamp, true);
    }

    @Override
    public boolean hasOtherWriter() {
      Decision decision = current;
      if (decision == null || decision.declared) {
        return false;
      }
      String replica = decision.sender.replica();
      return !elections.elected(decision.pair).equals(replica)
          || directory.hasOtherReplica(decision.sender)
          || targets.hasOtherReplica(decision.pair, replica);
    }

    @Override
    public void declinedStaleMarker(Labels series, long timestamp) {
      HaReplica sender = sender(settings.replicaLabelOf(series), series::get);
      Labels stored = settings.stored(series);
      List<HaReplica> origins = origins(sender);
      // With several possible senders, one pair's failover could end another pair's series.
      if (origins.size() <= 1) {
        String pair = origins.isEmpty() ? sender.pair() : origins.getFirst().pair();
        staleMarkers.add(pair, sender.replica(), stored, timestamp, loop.monotonicNanos());
      }
    }
  }
}
