package tocsin.server.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Interrupts a request's thread at the timeout, which ends waits for a loop or a storage. The
/// response is 503 unless one has already begun.
final class Deadlines {
  private final Duration timeout;

  Deadlines(Duration timeout) {
    this.timeout = timeout;
  }

  void run(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    Deadline deadline = start();
    try (deadline) {
      chain.doFilter(request, response);
    } finally {
      if (deadline.isExceeded()) {
        sendTimeout(response);
      }
    }
  }

  /// Starts the timeout of the current thread's request.
  Deadline start() {
    var deadline = new Deadline();
    if (timeout.isPositive()) {
      deadline.timer =
          ForkJoinPool.commonPool()
              .schedule(deadline::expire, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
    return deadline;
  }

  /// The body of the response to a request that timed out.
  String message() {
    return "Exceeded configured timeout of " + timeout + ".\n";
  }

  /// Interrupts one thread, unless that thread closes it first.
  static final class Deadline implements AutoCloseable {
    private final Thread thread = Thread.currentThread();
    private final AtomicBoolean decided = new AtomicBoolean();
    private volatile boolean exceeded;
    private @Nullable Future<?> timer;

    private void expire() {
      if (decided.compareAndSet(false, true)) {
        thread.interrupt();
        exceeded = true;
      }
    }

    boolean isExceeded() {
      return exceeded;
    }

    @Override
    public void close() {
      if (timer == null) {
        return;
      }
      if (decided.compareAndSet(false, true)) {
        timer.cancel(false);
        return;
      }
      // The interrupt must not reach this thread's next request.
      while (!exceeded) {
        Thread.onSpinWait();
      }
      Thread.interrupted();
    }
  }

  private void sendTimeout(HttpServletResponse response) throws IOException {
    if (response.isCommitted()) {
      return;
    }
    response.reset();
    response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
    response.setContentType("text/plain; charset=utf-8");
    response.getWriter().write(message());
  }
}
