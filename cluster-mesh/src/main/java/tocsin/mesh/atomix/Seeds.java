package tocsin.mesh.atomix;

import io.atomix.cluster.BootstrapService;
import io.atomix.cluster.Node;
import io.atomix.cluster.discovery.NodeDiscoveryConfig;
import io.atomix.cluster.discovery.NodeDiscoveryEvent;
import io.atomix.cluster.discovery.NodeDiscoveryEventListener;
import io.atomix.cluster.discovery.NodeDiscoveryProvider;
import io.atomix.utils.event.AbstractListenerManager;
import io.atomix.utils.net.Address;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Resolves the configured peers every few seconds, so that a pod with a new address is found
/// again. A name stands for all its addresses.
final class Seeds extends AbstractListenerManager<NodeDiscoveryEvent, NodeDiscoveryEventListener>
    implements NodeDiscoveryProvider {
  private static final Logger LOG = LoggerFactory.getLogger(Seeds.class);

  private final List<String> seeds;
  private final InetSocketAddress listen;
  private final Duration between;
  private final Duration resolveTimeout;
  private final Set<String> complainedOf = ConcurrentHashMap.newKeySet();
  private final long begunNanos = System.nanoTime();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("mesh-seeds").daemon(true).factory());
  private volatile Map<String, Node> nodes = Map.of();
  private volatile Named named = new Named(Set.of(), Set.of());
  private volatile @Nullable Future<?> lookUps;

  /// The seeds at the last lookup, without this member's advertised address.
  ///
  /// @param all the addresses, and the names that do not resolve. A name with IPv4 and IPv6
  ///   addresses has only the former, because `localhost` is one member
  /// @param local those that stand for this member unless another one answers there
  record Named(Set<String> all, Set<String> local) {}

  /// Resolves the seeds periodically, and logs each one that stays unresolvable.
  Seeds(List<String> seeds, InetSocketAddress listen, Duration between, Duration resolveTimeout) {
    this.listen = listen;
    this.seeds = seeds;
    this.between = between;
    this.resolveTimeout = resolveTimeout;
  }

  @Override
  public Set<Node> getNodes() {
    return Set.copyOf(nodes.values());
  }

  Named named() {
    return named;
  }

  @Override
  public CompletableFuture<Void> join(BootstrapService bootstrap, Node self) {
    lookUp(self);
    lookUps =
        timer.scheduleWithFixedDelay(
            () -> lookUp(self), between.toMillis(), between.toMillis(), TimeUnit.MILLISECONDS);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<Void> leave(Node self) {
    Future<?> running = lookUps;
    if (running != null) {
      running.cancel(true);
    }
    timer.shutdownNow();
    return CompletableFuture.completedFuture(null);
  }

  private void lookUp(Node self) {
    Map<String, Node> found = new HashMap<>();
    Set<String> members = new HashSet<>();
    for (String seed : seeds) {
      try {
        members.addAll(lookUp(seed, found));
      } catch (UnknownHostException e) {
        members.add(seed);
        unknown(seed);
      }
    }
    Set<String> own = addresses(self.address());
    found.values().stream()
        .filter(node -> own.contains(node.id().id()))
        .map(node -> node.id().id())
        .toList()
        .forEach(id -> {
          found.remove(id);
          members.remove(id);
        });
    Set<String> local =
        found.values().stream()
            .filter(node -> isLocal(node.address()))
            .map(node -> node.id().id())
            .collect(Collectors.toUnmodifiableSet());
    named = new Named(Set.copyOf(members), local);
    Map<String, Node> before = nodes;
    nodes = Map.copyOf(found);
    found.forEach((text, node) -> {
      if (!before.containsKey(text)) {
        post(new NodeDiscoveryEvent(NodeDiscoveryEvent.Type.JOIN, node));
      }
    });
    before.forEach((text, node) -> {
      if (!found.containsKey(text)) {
        post(new NodeDiscoveryEvent(NodeDiscoveryEvent.Type.LEAVE, node));
      }
    });
  }

  /// A member cannot always answer under its own name, which Debian resolves to 127.0.1.1: it may
  /// listen on another address, and its certificate is not for that one.
  private boolean isLocal(Address seed) {
    if (seed.port() != listen.getPort()) {
      return false;
    }
    InetAddress bound = listen.getAddress();
    try {
      InetAddress address = InetAddress.getByName(seed.host());
      return address.equals(bound)
          || (address.isLoopbackAddress() && !bound.isLoopbackAddress())
          || (bound.isAnyLocalAddress() && NetworkInterface.getByInetAddress(address) != null);
    } catch (IOException _) {
      return false;
    }
  }

  /// The addresses under which this member may appear among the seeds.
  private static Set<String> addresses(Address self) {
    var found = new HashMap<String, Node>();
    try {
      lookUp(self.host() + ":" + self.port(), found);
    } catch (UnknownHostException e) {
      return Set.of(self.host() + ":" + self.port());
    }
    return found.keySet();
  }

  /// Adds a seed's addresses to `found`, and returns those that count as members.
  private static List<String> lookUp(String seed, Map<String, Node> found)
      throws UnknownHostException {
    int colon = seed.lastIndexOf(':');
    int port = Integer.parseInt(seed.substring(colon + 1));
    var four = new ArrayList<String>();
    var six = new ArrayList<String>();
    String host = seed.substring(0, colon).replaceAll("^\\[|]$", "");
    for (InetAddress address : InetAddress.getAllByName(host)) {
      String text = address.getHostAddress() + ":" + port;
      (address instanceof Inet4Address ? four : six).add(text);
      found.put(
          text,
          Node.builder()
              .withId(text)
              .withAddress(Address.from(address.getHostAddress(), port))
              .build());
    }
    return four.isEmpty() ? six : four;
  }

  private void unknown(String seed) {
    if (System.nanoTime() - begunNanos >= resolveTimeout.toNanos() && complainedOf.add(seed)) {
      LOG.atWarn()
          .addKeyValue("peer", seed)
          .log("Resolving a peer's name failed; it will be retried");
    }
  }

  @Override
  public NodeDiscoveryConfig config() {
    return new ExistingInstance(this);
  }

  /// Atomix recreates the provider from its configuration, so this returns the existing instance.
  private static final class ExistingInstance extends NodeDiscoveryConfig
      implements NodeDiscoveryProvider.Type<NodeDiscoveryConfig> {
    private final Seeds seeds;

    private ExistingInstance(Seeds seeds) {
      this.seeds = seeds;
    }

    @Override
    public NodeDiscoveryProvider.Type<NodeDiscoveryConfig> getType() {
      return this;
    }

    @Override
    public NodeDiscoveryProvider newProvider(NodeDiscoveryConfig config) {
      return seeds;
    }

    @Override
    public String name() {
      return "seeds";
    }
  }
}
