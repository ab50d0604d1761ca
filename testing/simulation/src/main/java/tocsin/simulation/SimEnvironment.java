package tocsin.simulation;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import tocsin.alert.Alert;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.cluster.PeerChannel;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.durable.PendingWrites;
import tocsin.history.History;
import tocsin.history.MemoryHistory;
import tocsin.labels.Labels;
import tocsin.loop.BlockingScheduler;
import tocsin.loop.EventLoop;
import tocsin.memory.MemoryBudget;
import tocsin.mesh.ClusterClock;
import tocsin.oncall.CalendarSchema;
import tocsin.oncall.Calendars;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.rules.AlertSink;
import tocsin.server.member.environment.Connection;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MapLogs;
import tocsin.server.member.environment.Outputs;
import tocsin.server.member.environment.StartException;
import tocsin.server.member.environment.Work;
import tocsin.server.shadow.AlertmanagerClient;
import tocsin.testkit.Skewed;

/// The environment of one simulated process. Its loops and threads are all tasks of [#process].
///
/// The replicated maps are on a simulated disk, and the history is in memory. The sample store uses
/// real files.
final class SimEnvironment implements Environment, Outputs {
  private static final int EVENTS = 10_000;
  private static final long HEAP = 256 << 20;

  final Skewed process;
  final SimCpu cpu;
  final SimThreads threads;
  final MemoryHistory history = new MemoryHistory(EVENTS);

  final String name;
  private final Optional<Alertmanagers> alertmanagerClient;
  private final ClusterClock clock;
  private final SimCluster cluster;
  private final SimDisk disk;
  private final RandomGenerator random;
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final MemoryBudget memory = new MemoryBudget(MemoryBudget.defaultFor(HEAP), Map.of());
  private final List<AutoCloseable> components = new ArrayList<>();
  private int sends;

  SimEnvironment(String name, SimCluster cluster, SimDisk disk, RandomGenerator random) {
    this.name = name;
    this.cluster = cluster;
    this.disk = disk;
    this.random = random;
    process = new Skewed(cluster.time, cluster.setup.skews.getOrDefault(name, Duration.ZERO));
    clock = new ClusterClock(process::now, process::monotonicNanos);
    cpu = new SimCpu(process, clock);
    threads = new SimThreads(cpu.loop());
    alertmanagerClient = cluster.setup.alertmanagerClient.apply(this);
  }

  @Override
  public <T extends AutoCloseable> T opened(String component, T opened) {
    components.addFirst(opened);
    return opened;
  }

  /// Closes every component in reverse order, as a server does, and ends the process. It blocks.
  void shutDown() throws Exception {
    for (AutoCloseable component : components) {
      component.close();
    }
    process.die();
  }

  @Override
  public ClusterClock clock() {
    return clock;
  }

  @Override
  public long monotonicNanos() {
    return process.monotonicNanos();
  }

  @Override
  public EventLoop loop(String loop, int limit) {
    return cpu.loop();
  }

  @Override
  public Executor executor(String executor, Work work) {
    return switch (work) {
      case NOTIFICATIONS -> this::send;
      case EVALUATIONS ->
          task ->
              process.after(
                  cluster.setup.evaluationTime.apply(random), () -> threads.execute(task));
      case IO, CONFIGURATION -> threads;
    };
  }

  /// Delays a request. If the member crashes meanwhile, the request may still arrive.
  private void send(Runnable request) {
    sends++;
    Duration usual =
        Duration.ofMillis(1 + random.nextLong(cluster.receiver.maxLatency().toMillis()));
    Duration way = cluster.setup.requestTimes.getOrDefault(name, usual);
    boolean hadLeft = random.nextBoolean();
    cluster.time.after(
        way,
        () -> {
          if (hadLeft || !process.isDead()) {
            cluster.receiver.serve(way, request);
          }
        });
  }

  /// Calls back after each step that wrote to a map or sent a notification, with what it did.
  void watch(BiConsumer<Long, List<String>> listener) {
    process.watch(step -> {
      var what = new ArrayList<>(disk.touched());
      if (sends > 0) {
        what.add("send");
        sends = 0;
      }
      if (!what.isEmpty()) {
        listener.accept(step, what);
      }
    });
  }

  @Override
  public BlockingScheduler scheduler(String scheduler) {
    return threads;
  }

  @Override
  public boolean await(CompletableFuture<?> event, Duration timeout) {
    return threads.await(event, timeout);
  }

  @Override
  public RandomGenerator random() {
    return cluster.setup.hasJitter ? random : () -> Long.MIN_VALUE;
  }

  @Override
  public UUID newId() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  @Override
  public PrometheusRegistry registry() {
    return registry;
  }

  @Override
  public MemoryBudget memory() {
    return memory;
  }

  @Override
  public long maxHeap() {
    return HEAP;
  }

  @Override
  public PendingWrites walWrites() {
    return disk.walWrites(threads);
  }

  @Override
  public OptionalInt cpuLimit() {
    return OptionalInt.empty();
  }

  @Override
  public boolean isHeapFull() {
    return false;
  }

  @Override
  public Connection join(Set<String> capabilities) {
    int named = cluster.setup.knowsClusterSize ? cluster.names().size() - 1 : 0;
    cluster.announced.put(name, capabilities);
    SimNetwork.Port port = cluster.network.plug(name, process);
    if (cluster.setup.detectsFailures) {
      port.detectFailures(cluster.names(), cpu.loop(), new Random(random.nextLong()));
      opened("links", port::leave);
    }
    return new SimConnection(port, named, cluster.announced);
  }

  @Override
  public MapLogs openLogs() {
    return disk;
  }

  @Override
  public History openHistory() {
    return history;
  }

  @Override
  public Outputs outputs() {
    return this;
  }

  @Override
  public PipelineConfig notifiers(AlertmanagerFile.Read routing) {
    return cluster.setup.notifiers.apply(name, routing);
  }

  @Override
  public AlertSink alertmanagers() {
    return alertmanagerClient.map(SimEnvironment::sinkOf).orElse(cluster.setup.alertmanagers);
  }

  private static AlertSink sinkOf(Alertmanagers client) {
    return new AlertSink() {
      @Override
      public void accept(List<Alert> alerts) {
        client.send(alerts, Labels.EMPTY);
      }

      @Override
      public void acceptMissed(List<Alert> incidents) {
        client.sendMissed(incidents, Labels.EMPTY);
      }
    };
  }

  @Override
  public void relayAlertsThrough(PeerChannel peers) {
    alertmanagerClient.ifPresent(client -> client.relayThrough(peers));
  }

  /// A download runs as one step, because a simulated thread must not wait for a real socket.
  @Override
  public Calendars.Loader calendars() {
    return (feed, location, from, until) -> {
      var download = new CompletableFuture<CalendarSchema.Content>();
      process.execute(() -> {
        try {
          download.complete(cluster.setup.calendars.load(feed, location, from, until));
        } catch (IOException | InterruptedException e) {
          download.completeExceptionally(e);
        }
      });
      threads.await(download, Duration.ofMinutes(1));
      if (download.isCompletedExceptionally()) {
        throw new IOException(download.exceptionNow().getMessage());
      }
      return download.resultNow();
    };
  }

  @Override
  public AlertmanagerClient shadowedAlertmanager() throws StartException {
    throw new StartException("a simulation has no Alertmanager to follow");
  }

  @Override
  public History observing(History events) {
    return events;
  }

  @Override
  public void attach(EventLoop loop, AlertPipeline pipeline) {
    // There is no event recorder.
  }

  @Override
  public <T> CompletableFuture<T> ingest(List<Alert> alerts, Supplier<CompletableFuture<T>> store) {
    return store.get();
  }
}
