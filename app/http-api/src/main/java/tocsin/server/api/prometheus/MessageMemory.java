package tocsin.server.api.prometheus;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.metering.RequestMemory;
import tocsin.server.http.BoundedInput;

/// Reserves memory for protobuf messages while they are decompressed and processed.
public final class MessageMemory {
  /// The size limit of a message, compressed or not.
  static final int MAX_BYTES = 32 * 1024 * 1024;

  private static final int BUFFER_BYTES = 16 << 10;

  /// A slower sender would keep memory from others.
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  private final MemoryPool pool;
  private final Gauge reserved;

  /// Reserves from the budget for requests.
  public MessageMemory(MemoryBudget budget, PrometheusRegistry metrics) {
    pool = budget.pool(MemoryUse.REQUESTS);
    reserved =
        Gauge.builder()
            .name("tocsin_http_message_bytes")
            .help("Memory of remote write, remote read and OTLP requests in progress.")
            .withoutExemplars()
            .register(metrics);
  }

  Lease lease() {
    return new Lease();
  }

  /// The memory of one message.
  final class Lease implements AutoCloseable {
    private final MemoryLease memory = pool.lease();

    private Lease() {}

    void take(long bytes) {
      memory.grow(bytes);
      reserved.inc((double) bytes);
    }

    /// Reads a whole body, which takes twice its size while the buffer grows. It is charged only
    /// here: with a second lease, a body that can never fit would seem to wait for another request.
    ///
    /// @throws BoundedInput.TooLong if it exceeds [#MAX_BYTES]
    byte[] read(InputStream sent) throws IOException {
      try (var _ = RequestMemory.uncharged()) {
        return readCharging(sent);
      }
    }

    private byte[] readCharging(InputStream sent) throws IOException {
      var body = new BoundedInput(sent, MAX_BYTES);
      var all = new ByteArrayOutputStream(BUFFER_BYTES);
      byte[] part = new byte[BUFFER_BYTES];
      long started = System.nanoTime();
      for (int length = body.read(part); length >= 0; length = body.read(part)) {
        if (System.nanoTime() - started > READ_TIMEOUT.toNanos()) {
          throw new RejectedExecutionException("the request body arrived too slowly");
        }
        take(2L * length);
        all.write(part, 0, length);
      }
      return all.toByteArray();
    }

    @Override
    public void close() {
      reserved.dec((double) memory.size());
      memory.close();
    }
  }
}
