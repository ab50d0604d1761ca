package tocsin.server.member.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.cluster.ClusterTiming;
import tocsin.cluster.ClusterView;
import tocsin.cluster.PeerChannel;
import tocsin.history.HistoryReplication;
import tocsin.loop.EventLoop;
import tocsin.mesh.Links;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshClusterView;
import tocsin.mesh.MeshTiming;
import tocsin.mesh.MeshView;
import tocsin.mesh.Reachability;
import tocsin.mesh.Settling;
import tocsin.mesh.wire.Lane;
import tocsin.server.configs.HistorySchema;
import tocsin.server.member.environment.Connection;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MapLogs;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.StartException;
import tocsin.server.member.environment.Work;
import tocsin.server.shadow.MemberModes;
import tocsin.storage.otlp.OtlpReceiver;
import tocsin.storage.replication.SampleReplication;

/// The mesh of a member: its name, its links, its maps and their logs.
public final class MeshPart {
  private static final Logger LOG = LoggerFactory.getLogger(MeshPart.class);
  private static final String TENANT_GROUPS = "tenant-groups";

  /// Every member has these, but one of 0.9.0 still asks its peers for them.
  private static final Set<String> FOR_0_9_0 = Set.of("own-hosts", "event-records");

  /// The capability of members that report how their files differ from what they run.
  public static final String FILE_DIFFERENCES = "file-differences";

  /// The capability of members that give the current values of their rules' alerts.
  public static final String ALERT_VALUES = "alert-values";

  /// The capability of members that compare their faults with a peer's.
  public static final String FAULT_REPORTS = "fault-reports";

  /// The capability of members that take the trace context of alerts while their tracing is on.
  public static final String TRACE_CONTEXT = "trace-context";

  /// The channel on which members tell each other the targets of Prometheus replicas.
  public static final String SOURCE_DEFAULTS = "source-defaults";

  private static final Duration MISSING_AFTER = ClusterTiming.DEFAULT.syncTimeout();
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration HEARD_WITHIN = ClusterTiming.DEFAULT.ackTimeout().multipliedBy(2);

  /// In a large cluster, a member compares its maps with only a few peers at first.
  private static final int ENOUGH_PEERS = 3;

  private final MemberSettings settings;
  private final Environment environment;
  private final Connection connection;
  private final Links links;
  private final MissingPeers missing;
  private final MapLogs logs;
  private final Mesh mesh;
  private final ClockProblems clocks;
  private final PeersLacking withoutTenantGroups;
  private volatile boolean settled;
  private volatile Duration waitedForPeers = Duration.ZERO;

  private MeshPart(
      MemberSettings settings, Environment environment, MapLogs logs, Connection connection) {
    this.settings = settings;
    this.environment = environment;
    this.logs = logs;
    this.connection = connection;
    links = connection.links();
    missing = new MissingPeers(links);
    mesh =
        environment.opened(
            "mesh",
            new Mesh(
                links,
                logs,
                MeshTiming.defaults(),
                environment.registry(),
                Optional.of(environment.clock())));
    clocks = new ClockProblems(environment.clock());
    mesh.whenInformed(clocks::logChanges);
    withoutTenantGroups =
        new PeersLacking(peer -> links.supports(peer, TENANT_GROUPS), connection::isConnected);
    settled = !expectsPeers();
  }

  /// Joins the cluster, unless clustering is off.
  public static MeshPart open(MemberSettings settings, Environment environment)
      throws StartException, InterruptedException {
    MapLogs logs = environment.openLogs();
    return new MeshPart(settings, environment, logs, environment.join(capabilities(settings)));
  }

  private static Set<String> capabilities(MemberSettings settings) {
    var capabilities =
        new HashSet<String>(
            Set.of(
                Mesh.REPAIR_ROUNDS,
                HistoryReplication.CAPABILITY,
                SOURCE_DEFAULTS,
                FILE_DIFFERENCES,
                ALERT_VALUES,
                FAULT_REPORTS,
                TRACE_CONTEXT));
    capabilities.addAll(FOR_0_9_0);
    if (!settings.shadowMode()) {
      capabilities.add(Alertmanagers.RELAY_CAPABILITY);
    }
    if (settings.hasTenants()) {
      capabilities.add(TENANT_GROUPS);
    }
    capabilities.addAll(MemberModes.capabilities(settings.shadowMode()));
    if (settings.ingestion().replication().isPresent()) {
      capabilities.add(SampleReplication.CAPABILITY);
    }
    if (settings.ingestion().sharesDeltas()) {
      capabilities.add(OtlpReceiver.DELTA_CAPABILITY);
    }
    return capabilities;
  }

  /// Blocks until a condition on the number of configured peers holds, or for as long as missing
  /// peers are awaited. [#awaitSettled] counts that time too.
  public void awaitPeers(IntPredicate met) throws InterruptedException {
    long started = environment.monotonicNanos();
    while (expectsPeers()
        && !met.test(links.named())
        && waitedForPeers.compareTo(MISSING_AFTER) < 0) {
      environment.sleep(POLL_INTERVAL);
      waitedForPeers = Duration.ofNanos(environment.monotonicNanos() - started);
    }
  }

  private boolean expectsPeers() {
    return address().isPresent() && !settings.cluster().peers().isEmpty();
  }

  /// The last step of a member's wait for its peers.
  @FunctionalInterface
  public interface Preparation {
    /// Blocks until the member may evaluate and notify.
    ///
    /// @param limit what is left of the settle timeout
    void run(Duration limit) throws InterruptedException;
  }

  /// Blocks until this member is in sync and has waited for its configured peers, or until the
  /// settle timeout.
  public void awaitSettled(Preparation preparation) throws InterruptedException {
    Duration timeout = settings.cluster().settleTimeout();
    long started = environment.monotonicNanos() - waitedForPeers.toNanos();
    if (expectsPeers()) {
      awaitState(started, timeout);
    }
    preparation.run(timeout.minusNanos(environment.monotonicNanos() - started));
    settled = true;
    warnOfMissingPeers();
  }

  /// Peers count as missing only after this member has had the CPU time to look for them.
  private void awaitState(long started, Duration timeout) throws InterruptedException {
    Duration late = Duration.ZERO;
    while (true) {
      long now = environment.monotonicNanos();
      var settling = new Settling(missingAfter(timeout).plus(late), timeout);
      if (isOver(settling, Duration.ofNanos(now - started))) {
        return;
      }
      environment.sleep(POLL_INTERVAL);
      late = late.plusNanos(environment.monotonicNanos() - now).minus(POLL_INTERVAL);
    }
  }

  /// A peer that has accepted a connection is running, however slowly. Without its state, a member
  /// with an empty disk would notify every firing alert, even a silenced one.
  private Duration missingAfter(Duration settleTimeout) {
    if (!links.peers().isEmpty() || !links.isConnecting()) {
      return MISSING_AFTER;
    }
    return isFirstStart() ? settleTimeout : ClusterTiming.DEFAULT.silenceTimeout();
  }

  private boolean isOver(Settling settling, Duration passed) {
    int live = links.peers().size();
    boolean inSync = live > 0 && mesh.isInSync() && hasStoredConfiguration();
    return settling.isOver(passed, links.named(), live, inSync);
  }

  /// Members that never meet each send every notification.
  private void warnOfMissingPeers() {
    int met = links.peers().size();
    if (met < links.named()) {
      LOG.atWarn()
          .addKeyValue("named", links.named())
          .addKeyValue("met", met)
          .addKeyValue("peers", settings.cluster().peers())
          .log("Some peers in --cluster.peer did not respond; connecting will be" + " retried");
    }
  }

  /// Whether the peers' stored rules and routes have arrived. Without them, this member would
  /// misroute alerts. The mesh does not wait for that map.
  private boolean hasStoredConfiguration() {
    List<MeshView.Peer> peers =
        mesh.view().maps().stream()
            .filter(map -> map.name().equals(HistorySchema.MAP.name()))
            .flatMap(map -> map.peers().stream())
            .filter(peer -> connection.isConnected(peer.name()))
            .toList();
    return peers.stream().filter(MeshView.Peer::inSync).count()
        >= Math.min(peers.size(), ENOUGH_PEERS);
  }

  /// Whether this member has stopped waiting for the state of its peers. A member without
  /// configured peers never waits, so it has settled before its first request arrives.
  public boolean isSettled() {
    return settled;
  }

  /// This member's name, even if clustering is off.
  public String self() {
    return links.self();
  }

  /// Adds a listener for changes of the live peers. It must not block.
  public void watchPeers(Runnable listener) {
    links.watch(listener);
  }

  /// Opens a channel to the peers that announce a capability. Empty if clustering is off.
  public Optional<PeerChannel> channel(String capability, Lane lane) {
    return connection.channel(capability, lane);
  }

  /// Whether as many peers are live as `--cluster.peer` names.
  public boolean hasMetConfiguredPeers() {
    return links.peers().size() >= links.named();
  }

  /// Whether every live peer gives tenants their own groups.
  public boolean peersFormTenantGroups() {
    return withoutTenantGroups.among(peers().stream().map(Links.Peer::name).toList()).isEmpty();
  }

  /// The maps that members share.
  public Mesh replication() {
    return mesh;
  }

  /// Waits a limited time until all live peers have the writes of a loop's maps. A slow cluster
  /// gets longer, or it would repeat the last notifications of a member that stops.
  public void awaitHeard(EventLoop loop) throws InterruptedException {
    long started = environment.monotonicNanos();
    ClusterView view = cluster(loop);
    var roundTrip =
        CompletableFuture.supplyAsync(() -> view.longestLag().plus(view.backlog()), loop);
    if (!environment.await(roundTrip, ClusterTiming.DEFAULT.drainTimeout())) {
      return;
    }
    Duration limit =
        Collections.min(
            List.of(
                HEARD_WITHIN.plus(roundTrip.join().multipliedBy(2)),
                ClusterTiming.DEFAULT.drainTimeout()));
    while (environment.monotonicNanos() - started < limit.toNanos()
        && !CompletableFuture.supplyAsync(() -> mesh.isHeard(loop), loop).join()) {
      environment.sleep(POLL_INTERVAL);
    }
  }

  /// The live members, for use on `loop`.
  public MeshClusterView cluster(EventLoop loop) {
    return new MeshClusterView(links, mesh, loop);
  }

  /// A sentence for each live member whose clock is wrong.
  public List<String> clockProblems() {
    return clocks.current();
  }

  /// Whether no process has run on this member's data before.
  public boolean isFirstStart() {
    return logs.lastAlive() == 0;
  }

  /// The error that keeps the maps from being written, if any.
  public Optional<String> diskError() {
    return logs.error();
  }

  /// Whether some of the stored state was unreadable at the start.
  public boolean hasLostRecords() {
    return logs.hasLostRecords();
  }

  /// The state of members and maps.
  public MeshView inDetail() {
    return mesh.view();
  }

  /// The peers that run, but cannot be reached.
  public Reachability reachability() {
    return missing.reachability();
  }

  /// The peers with which this member exchanges no state, also if others keep them live.
  public int unreachablePeers() {
    return missing.unreachable();
  }

  /// The members that should be live, and are not.
  public List<Links.Absent> absentPeers() {
    return links.absent();
  }

  /// Whether a connection to a member is open, whether or not that member is live.
  public boolean isConnected(String peer) {
    return connection.isConnected(peer);
  }

  /// The advertised `host:port`; empty if clustering is off.
  public Optional<String> address() {
    return connection.address();
  }

  /// The live members other than this one.
  public List<Links.Peer> peers() {
    return links.peers();
  }

  /// The log records of all maps, by name.
  public Map<String, Iterable<byte[]>> snapshot() {
    return mesh.snapshot();
  }

  /// The members that notify or are in shadow mode, for use on `loop`.
  public MemberModes modes(EventLoop loop) {
    IntSupplier unreachable = missing::absent;
    if (address().isPresent() && settings.cluster().peers().isEmpty()) {
      var known =
          new KnownPeers(settings.directory(), environment.executor("known-peers", Work.IO));
      Runnable observe = () -> known.observe(links.peers().size());
      links.watch(observe);
      observe.run();
      unreachable = () -> Math.max(missing.absent(), known.most() - links.peers().size());
    }
    return new MemberModes(cluster(loop), links::supports, unreachable, settings.shadowMode());
  }
}
