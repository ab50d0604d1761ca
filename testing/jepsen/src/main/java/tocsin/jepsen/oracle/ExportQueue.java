package tocsin.jepsen.oracle;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Exports at a fixed rate, and delivers the requests in order, however long each takes.
final class ExportQueue implements AutoCloseable {
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService queue = Executors.newSingleThreadExecutor();
  private final LoadBalancer balancer;

  ExportQueue(LoadBalancer balancer) {
    this.balancer = balancer;
  }

  void every(Duration period, Runnable export) {
    var _ = timer.scheduleAtFixedRate(export, 0, period.toNanos(), TimeUnit.NANOSECONDS);
  }

  void add(LoadBalancer.Request request) {
    queue.execute(() -> balancer.deliver(request));
  }

  @Override
  public void close() {
    timer.close();
    queue.shutdown();
  }
}
