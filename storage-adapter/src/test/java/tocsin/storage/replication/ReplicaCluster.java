package tocsin.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tocsin.cluster.PeerChannel;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.promql.source.SourceException;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.local.Contents;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.testkit.Await;

/// Real stores that replicate over an in-process network, which tests can break.
final class ReplicaCluster implements AutoCloseable {
  static final Instant NOW = Instant.parse("2026-01-10T00:50:00Z");
  private static final ReplicationSettings SETTINGS =
      new ReplicationSettings(
          Duration.ofMillis(20),
          Duration.ofSeconds(30),
          Duration.ofMillis(5),
          Duration.ofSeconds(30),
          64 << 10,
          0);

  private final Path folder;
  private final Random random = new Random(1);
  private final Map<String, Member> members = new ConcurrentHashMap<>();
  private final Map<String, Function<byte[], CompletableFuture<byte[]>>> handlers =
      new ConcurrentHashMap<>();

  /// A member that the others consider dead, and that considers them dead.
  volatile String isolated = "";

  /// Two members that consider each other dead.
  volatile Set<String> unlinked = Set.of();

  /// Requests that fail although both members are live.
  volatile Predicate<Request> dropped = _ -> false;

  record Request(String from, String to, int type) {}

  record Member(
      LocalStore store,
      SampleReplication replication,
      MemoryPool series,
      PrometheusRegistry registry) {
    /// The value of `tocsin_sample_replication_<name>_total`.
    double count(String name) {
      return registry.scrape().stream()
          .filter(
              metric -> metric.getMetadata().getName().equals("tocsin_sample_replication_" + name))
          .map(metric -> ((CounterSnapshot) metric).getDataPoints().getFirst().getValue())
          .findFirst()
          .orElseThrow();
    }
  }

  ReplicaCluster(Path folder) {
    this.folder = folder;
  }

  Member get(String name) {
    return members.get(name);
  }

  void start(String... names) throws IOException {
    for (String name : names) {
      var registry = new PrometheusRegistry();
      var budget = new MemoryBudget(10 << 20, Map.of());
      var store =
          LocalStore.openChecked(StoreSettings.of(folder.resolve(name)), registry, random, budget);
      var channel = new Channel(name);
      var replication =
          SampleReplication.start(
              store,
              new SampleReplication.Peers(name, channel, channel, false),
              SETTINGS,
              () -> NOW,
              random,
              registry);
      members.put(name, new Member(store, replication, budget.pool(MemoryUse.SERIES), registry));
      replication.membershipSettled();
    }
  }

  void stop(String name) throws IOException {
    handlers.remove(name);
    Member member = members.remove(name);
    member.replication().close();
    member.store().close();
  }

  void wipe(String name) throws IOException {
    stop(name);
    BlockFolders.remove(folder.resolve(name));
  }

  Map<String, String> contents(String name) throws SourceException {
    return Contents.of(get(name).store());
  }

  /// Waits until every member is complete and has exactly these samples.
  void awaitContents(Map<String, String> expected) throws Exception {
    for (String name : members.keySet()) {
      eventually(() -> {
        assertThat(contents(name)).as(name).isEqualTo(expected);
        assertThat(get(name).replication().status().isComplete())
            .as("%s: %s", name, get(name).replication().status())
            .isTrue();
      });
    }
  }

  static void eventually(Await.Assertions assertions) {
    Await.eventually(Duration.ofSeconds(30), assertions);
  }

  @Override
  public void close() throws IOException {
    for (String name : members.keySet()) {
      stop(name);
    }
  }

  private final class Channel implements PeerChannel {
    private final String self;

    Channel(String self) {
      this.self = self;
    }

    @Override
    public Set<String> peers() {
      return handlers.keySet().stream()
          .filter(peer -> !peer.equals(self) && !peer.equals(isolated) && !self.equals(isolated))
          .filter(peer -> !unlinked.equals(Set.of(self, peer)))
          .collect(Collectors.toSet());
    }

    @Override
    public CompletableFuture<byte[]> request(String peer, byte[] content, Duration timeout) {
      var request = new Request(self, peer, content[0]);
      return transmit(request, content)
          .thenCompose(bytes -> handlers.get(peer).apply(bytes))
          .thenCompose(response -> transmit(request, response));
    }

    private CompletableFuture<byte[]> transmit(Request request, byte[] bytes) {
      return peers().contains(request.to()) && !dropped.test(request)
          ? CompletableFuture.completedFuture(bytes)
          : CompletableFuture.failedFuture(new IOException("dropped"));
    }

    @Override
    public void serve(Function<byte[], CompletableFuture<byte[]>> handler) {
      handlers.put(self, handler);
    }
  }
}
