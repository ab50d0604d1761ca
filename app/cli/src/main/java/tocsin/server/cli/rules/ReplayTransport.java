package tocsin.server.cli.rules;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tocsin.http.HttpSender;
import tocsin.memory.MemoryLimitException;
import tocsin.storage.remote.RemoteErrors;
import tocsin.storage.remote.Transport;

/// Gives up on a server that keeps failing. A replay would otherwise wait for it at each of its
/// thousands of evaluations, or add to its overload.
final class ReplayTransport implements Transport {
  /// More than it takes a replay to shrink a request that was too large.
  private static final int MAX_FAILURES = 8;

  private final HttpSender sender;
  private final Runnable onUnauthorized;
  private final Map<String, Failures> byServer = new ConcurrentHashMap<>();

  private record Failures(int inARow, String reason) {}

  ReplayTransport(HttpSender sender, Runnable onUnauthorized) {
    this.sender = sender;
    this.onUnauthorized = onUnauthorized;
  }

  @Override
  public Answer post(URI target, Map<String, String> headers, byte[] body, Duration timeout)
      throws IOException {
    String server = Transport.shown(target);
    Failures before = byServer.getOrDefault(server, new Failures(0, ""));
    if (before.inARow() >= MAX_FAILURES) {
      throw new IOException(before.reason() + " (no longer asked in this replay)");
    }
    try {
      HttpSender.Whole response =
          sender.query(new HttpSender.Request("POST", target, body, headers, timeout));
      int status = response.status();
      if (status == 401) {
        onUnauthorized.run();
      }
      if (status / 100 == 2 || isAboutOneQuery(response)) {
        byServer.remove(server);
      } else {
        String reason = RemoteErrors.describe(status, response.body());
        byServer.put(server, new Failures(before.inARow() + 1, reason));
      }
      return new Answer(status, response.contentType(), response.retryAfter(), response.body());
    } catch (IOException e) {
      if (!(e.getCause() instanceof MemoryLimitException)) {
        byServer.put(server, new Failures(before.inARow() + 1, RemoteErrors.describe(e)));
      }
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /// The status alone does not show it: VictoriaMetrics responds with 400 to a wrong path.
  private static boolean isAboutOneQuery(HttpSender.Whole response) {
    return (response.status() == 400 || response.status() == 422)
        && RemoteErrors.isPrometheusError(response.body());
  }
}
