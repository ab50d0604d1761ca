package tocsin.server.environment;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tocsin.history.History;
import tocsin.loop.BlockingScheduler;
import tocsin.loop.EventLoop;
import tocsin.loop.LoopThread;
import tocsin.memory.MemoryBudget;
import tocsin.mesh.ClusterClock;
import tocsin.problem.Detector;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.Member;
import tocsin.server.member.environment.Connection;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MapLogs;
import tocsin.server.member.environment.Outputs;
import tocsin.server.member.environment.StartException;
import tocsin.server.member.environment.Work;
import tocsin.server.metrics.ClusterMetrics;

/// The real environment: this process's threads and clock, its sockets and its data directory.
public final class ProcessEnvironment implements Environment {
  /// Well above the members' own metrics.
  private static final int MANY_SERIES = 20_000;

  private final Options options;
  private final ClusterClock clock = new ClusterClock(InstantSource.system(), System::nanoTime);
  private final DataDirectory home;
  private final Lifecycle lifecycle;
  private final PrometheusRegistry registry;
  private final Outputs outputs;
  private final MemoryBudget memory;
  private final BooleanSupplier hasLogin;
  private final ClusterMetrics clusterMetrics;
  private final RandomGenerator random = new SecureRandom();
  private final BooleanSupplier heapIsFull = HeapPressure.ofThisProcess();
  private final Runnable trimHeap = HeapTrimmer.ofThisProcess();
  private final CompletableFuture<Void> renamed = new CompletableFuture<>();
  private volatile @Nullable MeshConnection connection;
  private volatile @Nullable StoredHistory history;
  private volatile @Nullable DiskLogs logs;

  /// An environment whose components close with `lifecycle`.
  ///
  /// @param hasLogin whether the HTTP port is restricted now, so that the cluster port must be too
  public ProcessEnvironment(
      Options options,
      DataDirectory home,
      MemoryBudget memory,
      Outputs outputs,
      BooleanSupplier hasLogin,
      Lifecycle lifecycle,
      PrometheusRegistry registry) {
    this.options = options;
    this.home = home;
    this.hasLogin = hasLogin;
    this.memory = memory;
    this.outputs = outputs;
    this.lifecycle = lifecycle;
    this.registry = registry;
    clusterMetrics = new ClusterMetrics(registry);
  }

  @Override
  public <T extends AutoCloseable> T opened(String name, T component) {
    return lifecycle.opened(name, component);
  }

  @Override
  public ClusterClock clock() {
    return clock;
  }

  @Override
  public long monotonicNanos() {
    return System.nanoTime();
  }

  @Override
  public EventLoop loop(String name, int limit) {
    return opened(name + " loop", new LoopThread(name, limit, clock));
  }

  @Override
  public Executor executor(String name, Work work) {
    return WorkThreads.open(name, work, lifecycle);
  }

  @Override
  public BlockingScheduler scheduler(String name) {
    return BlockingScheduler.onPlatformThreads(name + "-");
  }

  @Override
  public boolean await(CompletableFuture<?> event, Duration timeout) throws InterruptedException {
    try {
      event.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | CancellationException | TimeoutException _) {
      return event.isDone();
    }
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public UUID newId() {
    return UUID.randomUUID();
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
  public OptionalInt cpuLimit() {
    return CpuLimit.read(Path.of("/"));
  }

  @Override
  public long maxHeap() {
    return Runtime.getRuntime().maxMemory();
  }

  @Override
  public boolean isHeapFull() {
    trimHeap.run();
    return heapIsFull.getAsBoolean();
  }

  @Override
  public Connection join(Set<String> capabilities) throws StartException, InterruptedException {
    var joined =
        MeshConnection.open(options.cluster(), home, capabilities, hasLogin, lifecycle, registry);
    clusterMetrics.members(joined.links(), joined.address().isPresent());
    connection = joined;
    var _ = joined.foundOriginal().thenAccept(this::giveUpName);
    return joined;
  }

  private void giveUpName(String original) {
    Thread.startVirtualThread(() -> {
      if (home.giveUpName(original)) {
        renamed.complete(null);
      }
    });
  }

  /// Reports the processes that the cluster port does not admit.
  public Detector shutOutPeers() {
    return _ -> Objects.requireNonNull(connection).shutOut();
  }

  /// Completes if this member is a clone, and has given up its name.
  public CompletionStage<Void> renamed() {
    return renamed;
  }

  @Override
  public MapLogs openLogs() throws StartException {
    logs = new DiskLogs(home, lifecycle, clusterMetrics);
    return logs;
  }

  /// Records for the next start whether the member has neither rules nor samples to speak of. Call
  /// it whenever rules are loaded.
  public void recordWorkOf(Member member) {
    var _ =
        Objects.requireNonNull(logs)
            .marker()
            .judgeWorkBy(() ->
                member.config().current().rules().isEmpty()
                    && member.config().teams().inForce().groups().isEmpty()
                    && member.store().store().seriesCount() < MANY_SERIES);
  }

  @Override
  public History openHistory() throws StartException {
    var opened =
        StoredHistory.open(options, Objects.requireNonNull(connection), clock, lifecycle, registry);
    history = opened;
    return opened.disk();
  }

  /// The history that the member has opened.
  public StoredHistory history() {
    return Objects.requireNonNull(history);
  }

  @Override
  public Outputs outputs() {
    return outputs;
  }
}
