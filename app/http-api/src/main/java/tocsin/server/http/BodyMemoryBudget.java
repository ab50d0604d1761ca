package tocsin.server.http;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryUse;
import tocsin.metering.RequestMemory;

/// Charges request bodies to the memory budget as they are read, and then what is parsed from them.
/// A request has one lease for both, which shows whether it can ever fit. Posted alerts have their
/// own pool, so that a flood of samples or queries cannot block them.
final class BodyMemoryBudget {
  /// Bodies up to this size, such as silences, come from the reserve and are never rejected.
  static final int FREE_BYTES = 16 << 10;

  /// The size of a parsed body, relative to its bytes.
  private static final int EXPANSION = 2;

  private static final int ALERT_EXPANSION = 4;

  /// Twice the largest body that any route admits.
  private static final long MAX_DISCARDED_BYTES = 128 << 20;

  private final MemoryBudget budget;
  private final Gauge bodyBytes;
  private final Gauge alertBytes;
  private final Gauge incomplete;

  BodyMemoryBudget(MemoryBudget budget, PrometheusRegistry metrics) {
    this.budget = budget;
    bodyBytes =
        gauge(
            metrics,
            "tocsin_http_body_bytes",
            "Body bytes of requests in progress, except alert posts.");
    alertBytes =
        gauge(metrics, "tocsin_http_alert_body_bytes", "Body bytes of alert posts in progress.");
    incomplete =
        gauge(
            metrics,
            "tocsin_http_unread_post_bytes",
            "Bytes received of request bodies that have not been read to the end.");
  }

  private static Gauge gauge(PrometheusRegistry metrics, String name, String help) {
    return Gauge.builder().name(name).help(help).withoutExemplars().register(metrics);
  }

  Account account() {
    return new Account(budget.pool(MemoryUse.REQUESTS).lease(), EXPANSION, bodyBytes);
  }

  /// An account for posted alerts.
  Account priorityAccount() {
    return new Account(budget.pool(MemoryUse.ALERT_REQUESTS).lease(), ALERT_EXPANSION, alertBytes);
  }

  /// The bytes charged for one request. Closing it releases them.
  final class Account implements AutoCloseable {
    private final MemoryLease memory;
    private final int expansion;
    private final Gauge inProgress;
    private final RequestMemory parsed;
    private long read;
    private long charged;
    private @Nullable InputStream unfinished;
    private long incompleteBytes;

    private Account(MemoryLease memory, int expansion, Gauge inProgress) {
      this.memory = memory;
      this.parsed = new RequestMemory(memory::grow);
      this.expansion = expansion;
      this.inProgress = inProgress;
    }

    /// Runs a request's handler, and charges what it parses.
    <T, X extends Throwable> T call(ScopedValue.CallableOp<T, X> handler) throws X {
      return parsed.call(handler);
    }

    /// Accounts for the result of a read, and returns it.
    private int count(int length) {
      if (length < 0) {
        endOfBody();
        return length;
      }
      read += length;
      incompleteBytes += length;
      incomplete.inc(length);
      inProgress.inc(length);
      if (read > FREE_BYTES && !parsed.isSuspended()) {
        memory.grow(expansion * (read - charged));
        charged = read;
      }
      return length;
    }

    /// Reads the rest of a body that is being refused. If it stayed unread, the connection would be
    /// reset before the sender has seen the status, and the sender would retry.
    void discardRest() {
      InputStream body = unfinished;
      if (body == null || read == 0) {
        return;
      }
      endOfBody();
      memory.close();
      try {
        new BoundedInput(body, MAX_DISCARDED_BYTES).transferTo(OutputStream.nullOutputStream());
      } catch (IOException _) {
        // The sender has gone, or its connection will be closed.
      }
    }

    /// Discards the rest of the body before an error response begins.
    HttpServletResponse discardingOnError(HttpServletResponse response) {
      return new HttpServletResponseWrapper(response) {
        @Override
        public void setStatus(int status) {
          if (status >= SC_BAD_REQUEST) {
            discardRest();
          }
          super.setStatus(status);
        }
      };
    }

    private void endOfBody() {
      unfinished = null;
      incomplete.dec((double) incompleteBytes);
      incompleteBytes = 0;
    }

    HttpServletRequest metered(HttpServletRequest request) {
      return new HttpServletRequestWrapper(request) {
        @Override
        public ServletInputStream getInputStream() throws IOException {
          return servletStream(super.getInputStream());
        }
      };
    }

    InputStream metered(InputStream body) {
      unfinished = body;
      return new InputStream() {
        @Override
        public int read() throws IOException {
          int octet = body.read();
          count(octet < 0 ? -1 : 1);
          return octet;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
          return count(body.read(into, from, length));
        }
      };
    }

    private ServletInputStream servletStream(ServletInputStream body) {
      unfinished = body;
      return new ServletInputStream() {
        @Override
        public boolean isFinished() {
          return body.isFinished();
        }

        @Override
        public boolean isReady() {
          return body.isReady();
        }

        @Override
        public void setReadListener(ReadListener listener) {
          body.setReadListener(listener);
        }

        @Override
        public int read() throws IOException {
          int octet = body.read();
          count(octet < 0 ? -1 : 1);
          return octet;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
          return count(body.read(into, from, length));
        }
      };
    }

    @Override
    public void close() {
      endOfBody();
      inProgress.dec((double) read);
      memory.close();
    }
  }
}
