package tocsin.server.environment;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.ClusterTiming;
import tocsin.cluster.PeerChannel;
import tocsin.mesh.Links;
import tocsin.mesh.atomix.AtomixLinks;
import tocsin.mesh.atomix.AtomixSettings;
import tocsin.mesh.atomix.MeshException;
import tocsin.mesh.swim.SwimTiming;
import tocsin.mesh.wire.Admission;
import tocsin.mesh.wire.Lane;
import tocsin.net.FreePort;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.server.flags.HostPort;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.Connection;
import tocsin.server.member.environment.StartException;

/// The connection to a member's peers, over Atomix.
///
/// @param foundOriginal completes with the address of the member that this one is a clone of
record MeshConnection(Links links, Optional<String> address, CompletionStage<String> foundOriginal)
    implements Connection {
  private static final Logger LOG = LoggerFactory.getLogger(MeshConnection.class);
  private static final Duration LOOK_UP_EVERY = Duration.ofSeconds(5);

  /// Joins the cluster, unless clustering is off.
  static MeshConnection open(
      Options.Cluster cluster,
      DataDirectory home,
      Set<String> capabilities,
      BooleanSupplier hasLogin,
      Lifecycle lifecycle,
      PrometheusRegistry registry)
      throws StartException, InterruptedException {
    String name = cluster.name().orElse(home.name());
    Optional<AtomixSettings> settings = settings(cluster, name, home, hasLogin, lifecycle);
    Duration silenceTimeout =
        ClusterTiming.DEFAULT.withPeerTimeout(cluster.timing().peerTimeout()).silenceTimeout();
    Links links =
        settings.isPresent()
            ? lifecycle.opened(
                "links", join(refusals(registry), settings.get(), capabilities, silenceTimeout))
            : new LoneLinks(name);
    var foundOriginal = new CompletableFuture<String>();
    if (links instanceof AtomixLinks joined && cluster.name().isEmpty()) {
      watchForOriginal(joined, settings.orElseThrow(), foundOriginal);
    }
    return new MeshConnection(
        links,
        settings
            .map(AtomixSettings::advertise)
            .map(own -> new HostPort(own.getHostString(), own.getPort()).toString()),
        foundOriginal);
  }

  private static void watchForOriginal(
      AtomixLinks links, AtomixSettings settings, CompletableFuture<String> found) {
    var clones =
        new CloneDetector(text(settings.advertise()), settings.lastAddress(), System::nanoTime);
    links.watchNamesakes(other -> {
      if (clones.isClone(other)) {
        found.complete(other);
      }
    });
  }

  private static String text(InetSocketAddress address) {
    return address.getHostString() + ":" + address.getPort();
  }

  @Override
  public Optional<PeerChannel> channel(String capability, Lane lane) {
    return links instanceof AtomixLinks cluster
        ? Optional.of(cluster.channel(capability, lane))
        : Optional.empty();
  }

  @Override
  public boolean isConnected(String peer) {
    return links instanceof AtomixLinks cluster && cluster.isConnected(peer);
  }

  /// A problem for each process that calls, and is not admitted. They raise no alarm, or anyone who
  /// reaches the port could page.
  List<Problem> shutOut() {
    if (!(links instanceof AtomixLinks cluster)) {
      return List.of();
    }
    return cluster.shutOut().stream()
        .map(peer -> Problem.quiet(ProblemKind.PEER_SHUT_OUT, peer.cause(), peer.advice()))
        .toList();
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
        cluster
            .advertise()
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
    Optional<InetAddress> found =
        PrivateAddress.choose(
            HostNetwork.read(cluster.peers()), cluster.security().publicAddress());
    if (found.isEmpty() && !cluster.peers().isEmpty()) {
      throw new StartException(
          "no private IP found, explicit advertise addr not provided:"
              + " name one with --cluster.advertise-address");
    }
    InetAddress chosen = found.orElse(InetAddress.getLoopbackAddress());
    LOG.atInfo()
        .addKeyValue("address", new HostPort(chosen.getHostAddress(), port))
        .log("Chose the address to advertise to peers");
    return new InetSocketAddress(chosen, port);
  }

  /// Empty if clustering is off.
  private static Optional<AtomixSettings> settings(
      Options.Cluster cluster,
      String name,
      DataDirectory home,
      BooleanSupplier hasLogin,
      Lifecycle lifecycle)
      throws StartException {
    if (cluster.listen().isEmpty()) {
      return Optional.empty();
    }
    InetSocketAddress listen = listen(cluster.listen().get());
    InetSocketAddress advertise = advertise(cluster, listen);
    Options.Timing timing = cluster.timing();
    KnownMembersFile known =
        lifecycle.opened(
            "known members", KnownMembersFile.open(home.folder(), name, InstantSource.system()));
    var settings =
        new AtomixSettings(
            name,
            cluster.label(),
            listen,
            advertise,
            home.movedTo(text(advertise)),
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
            MeshTrust.of(cluster.security(), listen.getAddress(), hasLogin.getAsBoolean()),
            new Admission(hasLogin, known.members()));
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

  private static AtomixLinks join(
      Consumer<String> refusals,
      AtomixSettings settings,
      Set<String> capabilities,
      Duration silenceTimeout)
      throws StartException, InterruptedException {
    try {
      return AtomixLinks.join(refusals, settings, capabilities, silenceTimeout);
    } catch (MeshException e) {
      throw new StartException(String.valueOf(e.getMessage()), e);
    }
  }
}
