package tocsin.server.member.environment;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import tocsin.durable.PendingWrites;
import tocsin.history.History;
import tocsin.loop.BlockingScheduler;
import tocsin.loop.EventLoop;
import tocsin.memory.MemoryBudget;
import tocsin.mesh.ClusterClock;

/// Everything outside a member: time, threads, randomness, peers, the disk and receivers. The
/// server provides the real ones, and the simulation provides its own. Thread-safe.
///
/// What the environment opens for a member is closed with the member's components, in reverse
/// order.
public interface Environment {
  /// Closes a component when the member stops, and returns it.
  <T extends AutoCloseable> T opened(String name, T component);

  /// The wall clock, which the loops read too.
  ClusterClock clock();

  /// A time that never decreases. Only differences between its values have a meaning.
  long monotonicNanos();

  /// Starts an event loop.
  ///
  /// @param limit the number of tasks that may wait
  EventLoop loop(String name, int limit);

  /// Starts an executor that runs each task at once, on a thread that may block.
  Executor executor(String name, Work work);

  /// Starts threads for a protocol that blocks. The caller closes them.
  BlockingScheduler scheduler(String name);

  /// Blocks until `event` is done or the timeout has passed, and returns whether it is done. A
  /// member has no other way to wait for a length of time.
  boolean await(CompletableFuture<?> event, Duration timeout) throws InterruptedException;

  /// Blocks for a length of time.
  default void sleep(Duration length) throws InterruptedException {
    var _ = await(new CompletableFuture<>(), length);
  }

  /// A source of randomness, for any thread.
  RandomGenerator random();

  /// A new identifier that no other member will choose.
  UUID newId();

  /// The member's metrics.
  PrometheusRegistry registry();

  /// The memory that the member may use.
  MemoryBudget memory();

  /// The largest size of the heap, in bytes.
  long maxHeap();

  /// Tracks the writes of the sample store to its WAL.
  default PendingWrites walWrites() {
    return new PendingWrites(this::monotonicNanos);
  }

  /// The process's CPU limit in millicores, if it has one.
  OptionalInt cpuLimit();

  /// Whether the heap is full, whatever the budget says. One thread calls it, and it may pause the
  /// process to find out.
  boolean isHeapFull();

  /// Connects the member to its peers.
  ///
  /// @param capabilities the optional protocols to announce
  Connection join(Set<String> capabilities) throws StartException, InterruptedException;

  /// Opens the storage of the replicated maps.
  MapLogs openLogs() throws StartException;

  /// Opens the alert history. The member has joined its peers by then.
  History openHistory() throws StartException;

  /// Where notifications and alerts go.
  Outputs outputs();
}
