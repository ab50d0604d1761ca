package tocsin.server.wiring;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.cluster.ClusterTiming;
import tocsin.cluster.ClusterView;
import tocsin.cluster.PeerChannel;
import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.durable.RecordLog;
import tocsin.history.HistoryReplication;
import tocsin.loop.EventLoop;
import tocsin.mesh.Links;
import tocsin.mesh.LogStores;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshClusterView;
import tocsin.mesh.MeshTiming;
import tocsin.mesh.MeshView;
import tocsin.mesh.Settling;
import tocsin.mesh.atomix.AtomixLinks;
import tocsin.mesh.atomix.AtomixSettings;
import tocsin.mesh.atomix.MeshException;
import tocsin.mesh.swim.SwimTiming;
import tocsin.mesh.wire.Lane;
import tocsin.ports.FreePort;
import tocsin.replica.Replication;
import tocsin.server.api.alertmanager.ClusterStatus;
import tocsin.server.configs.HistorySchema;
import tocsin.server.flags.HostPort;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.StartException;
import tocsin.server.metrics.ClusterMetrics;
import tocsin.server.migration.KnownPeers;
import tocsin.server.shadow.MemberModes;
import tocsin.storage.otlp.OtlpReceiver;
import tocsin.storage.replication.SampleReplication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/// The mesh of a member: its name, its links, its maps and their logs.
public final class MeshPart {
    private static final Logger LOG = LoggerFactory.getLogger(MeshPart.class);
    private static final String SCOPES = "scopes";
    private static final Duration MISSING_AFTER = ClusterTiming.DEFAULT.syncTimeout();
    private static final Duration LOOK_UP_EVERY = Duration.ofSeconds(5);
    private static final Duration LOOK_EVERY = Duration.ofMillis(50);
    private static final Duration HEARD_WITHIN = ClusterTiming.DEFAULT.ackTimeout().multipliedBy(2);

    /// In a large cluster, a member compares its maps with only a few peers at first.
    private static final int ENOUGH_PEERS = 3;

    private final Links links;
    private final Mesh mesh;
    private final Options.Cluster options;
    private final String address;
    private final Map<String, DurableLog> logs;
    private volatile boolean settled;

    private MeshPart(
            Links links,
            Mesh mesh,
            Options.Cluster options,
            String address,
            Map<String, DurableLog> logs) {
        this.logs = logs;
        this.links = links;
        this.mesh = mesh;
        this.options = options;
        this.address = address;
    }

    /// Joins the cluster, unless clustering is off.
    public static MeshPart open(
            Options options, DataDirectory home, Lifecycle lifecycle, PrometheusRegistry registry)
            throws StartException, InterruptedException {
        String name = options.cluster().name().orElse(home.name());
        DiskThread disk = lifecycle.opened("disk", new DiskThread("disk"));
        Options.Cluster cluster = options.cluster();
        Optional<AtomixSettings> settings = settings(cluster, name, home);
        Links links =
                settings.isPresent()
                        ? lifecycle.opened(
                                "links",
                                join(refusals(registry), settings.get(), capabilities(options)))
                        : new LoneLinks(name);
        String address =
                settings.map(AtomixSettings::advertise)
                        .map(own -> new HostPort(own.getHostString(), own.getPort()).toString())
                        .orElse("");
        Map<String, DurableLog> logs = new ConcurrentSkipListMap<>();
        LastAliveMarker lastAliveMarker = lifecycle.opened("pulse", lastAliveMarker(home));
        Path state = home.folder().resolve("state");
        var mesh =
                lifecycle.opened(
                        "mesh",
                        new Mesh(
                                links,
                                stores(state, disk, logs, lastAliveMarker),
                                MeshTiming.defaults(),
                                registry));
        var metrics = new ClusterMetrics(registry);
        metrics.members(links, cluster.listen().isPresent());
        metrics.logs(logs);
        return new MeshPart(links, mesh, cluster, address, logs);
    }

    private static LastAliveMarker lastAliveMarker(DataDirectory home) throws StartException {
        try {
            return LastAliveMarker.begin(home.folder());
        } catch (IOException e) {
            throw new StartException("cannot read " + home.folder() + ": " + e, e);
        }
    }

    private static LogStores stores(
            Path state,
            DiskThread disk,
            Map<String, DurableLog> logs,
            LastAliveMarker lastAliveMarker) {
        return new LogStores() {
            @Override
            public RecordLog open(String map) throws IOException {
                var log = DurableLog.open(state.resolve(map), disk);
                logs.put(map, log);
                return log;
            }

            @Override
            public long lastAlive() {
                return lastAliveMarker.before();
            }
        };
    }

    private static InetSocketAddress listen(HostPort wanted) throws StartException {
        int port = wanted.port() == 0 ? freePort() : wanted.port();
        String host = wanted.isEveryInterface() ? "0.0.0.0" : wanted.host();
        var address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new StartException("--cluster.listen-address: no address for host " + host);
        }
        return address;
    }

    private static int freePort() throws StartException {
        try {
            return FreePort.find();
        } catch (UncheckedIOException e) {
            throw new StartException("--cluster.listen-address: " + e.getMessage(), e);
        }
    }

    private static InetSocketAddress advertise(Options.Cluster cluster, InetSocketAddress listen)
            throws StartException {
        int port =
                cluster.advertise()
                        .map(HostPort::port)
                        .filter(named -> named != 0)
                        .orElse(listen.getPort());
        Optional<String> host =
                cluster.advertise().map(HostPort::host).filter(named -> !named.isEmpty());
        if (host.isPresent()) {
            return new InetSocketAddress(host.get(), port);
        }
        if (!listen.getAddress().isAnyLocalAddress()) {
            return new InetSocketAddress(listen.getAddress(), port);
        }
        Optional<InetAddress> found = PrivateAddress.find(cluster.security().publicAddress());
        if (found.isEmpty() && !cluster.peers().isEmpty()) {
            throw new StartException(
                    "no private IP found, explicit advertise addr not provided:"
                            + " name one with --cluster.advertise-address");
        }
        return new InetSocketAddress(found.orElse(InetAddress.getLoopbackAddress()), port);
    }

    /// Empty if clustering is off.
    private static Optional<AtomixSettings> settings(
            Options.Cluster cluster, String name, DataDirectory home) throws StartException {
        if (cluster.listen().isEmpty()) {
            return Optional.empty();
        }
        InetSocketAddress listen = listen(cluster.listen().get());
        InetSocketAddress advertise = advertise(cluster, listen);
        Options.Timing timing = cluster.timing();
        var settings =
                new AtomixSettings(
                        name,
                        cluster.label(),
                        listen,
                        advertise,
                        home.movedTo(advertise.getHostString() + ":" + advertise.getPort()),
                        cluster.peers(),
                        new SwimTiming(
                                timing.probeInterval(),
                                timing.probeTimeout(),
                                timing.gossipInterval(),
                                timing.pushPullInterval(),
                                timing.reconnectInterval(),
                                timing.reconnectTimeout()),
                        LOOK_UP_EVERY,
                        timing.resolveTimeout(),
                        timing.tcpTimeout(),
                        MeshTrust.of(cluster.security(), listen.getAddress()));
        return Optional.of(settings);
    }

    private static Consumer<String> refusals(PrometheusRegistry registry) {
        Counter refused =
                Counter.builder()
                        .name("tocsin_mesh_wire_refused_total")
                        .help("Mesh connections and messages that were rejected or dropped.")
                        .labelNames("reason")
                        .register(registry);
        // Exported from the start, so that an alert on its increase sees the first rejection.
        refused.initLabelValues("version");
        return reason -> refused.labelValues(reason).inc();
    }

    private static Set<String> capabilities(Options options) {
        var capabilities =
                new HashSet<String>(
                        Set.of(Mesh.CONFLICT_REPLIES, HistoryReplication.CAPABILITY, SCOPES));
        capabilities.addAll(MemberModes.capabilities(options.shadow().enabled()));
        if (options.replication().enabled()) {
            capabilities.add(SampleReplication.CAPABILITY);
        }
        if (OtlpIngestion.sharesDeltas(options)) {
            capabilities.add(OtlpReceiver.DELTA_CAPABILITY);
        }
        return capabilities;
    }

    private static AtomixLinks join(
            Consumer<String> refusals, AtomixSettings settings, Set<String> capabilities)
            throws StartException, InterruptedException {
        try {
            return AtomixLinks.join(refusals, settings, capabilities);
        } catch (MeshException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Calls back from another thread once this member is in sync and has waited for its configured
    /// peers, or after the settle timeout.
    public void whenSettled(Runnable then, BooleanSupplier stopped) {
        Thread.ofVirtual()
                .name("settle")
                .start(() -> {
                    try {
                        waitUntilSettled(stopped);
                    } catch (InterruptedException e) {
                        return;
                    }
                    settled = true;
                    warnOfMissingPeers();
                    if (!stopped.getAsBoolean()) {
                        then.run();
                    }
                });
    }

    /// Members that never meet each send every notification.
    private void warnOfMissingPeers() {
        int met = links.peers().size();
        if (met < links.named()) {
            LOG.atWarn()
                    .addKeyValue("named", links.named())
                    .addKeyValue("met", met)
                    .addKeyValue("peers", options.peers())
                    .log(
                            "Some peers in --cluster.peer did not respond; connecting will be"
                                    + " retried");
        }
    }

    private void waitUntilSettled(BooleanSupplier stopped) throws InterruptedException {
        boolean expected = options.listen().isPresent() && !options.peers().isEmpty();
        if (!expected) {
            return;
        }
        var settling = new Settling(MISSING_AFTER, options.timing().settleTimeout());
        long started = System.nanoTime();
        while (!stopped.getAsBoolean()) {
            Duration passed = Duration.ofNanos(System.nanoTime() - started);
            int inSight = links.peers().size();
            boolean inStep = inSight > 0 && mesh.isInStep() && hasStoredConfiguration();
            if (settling.isOver(passed, links.named(), inSight, inStep)) {
                return;
            }
            Thread.sleep(LOOK_EVERY);
        }
    }

    /// Whether the peers' stored rules and routes have arrived. Without them, this member would
    /// misroute alerts. The mesh does not wait for that map, because older members lack it.
    private boolean hasStoredConfiguration() {
        List<MeshView.Peer> peers =
                mesh.view().maps().stream()
                        .filter(map -> map.name().equals(HistorySchema.NAME))
                        .flatMap(map -> map.peers().stream())
                        .filter(peer -> links.supports(peer.name(), SCOPES))
                        .toList();
        return peers.stream().filter(MeshView.Peer::inStep).count()
                >= Math.min(peers.size(), ENOUGH_PEERS);
    }

    /// Whether this member has stopped waiting for the state of its peers.
    boolean isSettled() {
        return settled;
    }

    /// This member's name, even if clustering is off.
    String self() {
        return links.self();
    }

    /// Opens a channel to the peers that announce a capability. Empty if clustering is off.
    Optional<PeerChannel> channel(String capability, Lane lane) {
        return links instanceof AtomixLinks cluster
                ? Optional.of(cluster.channel(capability, lane))
                : Optional.empty();
    }

    /// The live peers whose release does not know scopes.
    List<String> peersWithoutScopes() {
        return links.peers().stream()
                .map(peer -> peer.name())
                .filter(peer -> !links.supports(peer, SCOPES))
                .toList();
    }

    /// The maps that members share.
    public Replication replication() {
        return mesh;
    }

    /// Waits a limited time until all live peers have the writes of a loop's maps.
    public void awaitHeard(EventLoop loop) throws InterruptedException {
        long started = System.nanoTime();
        while (System.nanoTime() - started < HEARD_WITHIN.toNanos()
                && !CompletableFuture.supplyAsync(() -> mesh.isHeard(loop), loop).join()) {
            Thread.sleep(LOOK_EVERY);
        }
    }

    /// The live members, for use on `loop`.
    public ClusterView cluster(EventLoop loop) {
        return new MeshClusterView(links, mesh, loop);
    }

    /// The current disk error, if any.
    public Optional<String> trouble() {
        return logs.values().stream().flatMap(log -> log.trouble().stream()).findFirst();
    }

    /// The state of members and maps.
    public MeshView inDetail() {
        return mesh.view();
    }

    /// Members that failed, or that were configured and never joined.
    int unreachablePeers() {
        return Math.max(links.failed(), links.named() - links.peers().size());
    }

    /// The cluster as the API shows it.
    public ClusterStatus view() {
        if (options.listen().isEmpty()) {
            return ClusterStatus.DISABLED;
        }
        var peers = new ArrayList<ClusterStatus.Peer>();
        peers.add(new ClusterStatus.Peer(links.self(), address));
        links.peers()
                .forEach(peer -> peers.add(new ClusterStatus.Peer(peer.name(), peer.address())));
        peers.sort(java.util.Comparator.comparing(ClusterStatus.Peer::name));
        return new ClusterStatus(links.self(), settled ? "ready" : "settling", peers);
    }

    Map<String, Iterable<byte[]>> snapshot() {
        return mesh.snapshot();
    }

    MemberModes modes(EventLoop loop, boolean shadow, Path directory) {
        IntSupplier unreachable = this::unreachablePeers;
        if (options.listen().isPresent() && options.peers().isEmpty()) {
            var known = new KnownPeers(directory);
            Runnable observe = () -> known.observe(links.peers().size());
            links.watch(observe);
            observe.run();
            unreachable = () -> Math.max(unreachablePeers(), known.most() - links.peers().size());
        }
        return new MemberModes(cluster(loop), links::supports, unreachable, shadow);
    }
}
