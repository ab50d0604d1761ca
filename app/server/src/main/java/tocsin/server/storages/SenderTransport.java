package tocsin.server.storages;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import tocsin.http.HttpSender;
import tocsin.storage.remote.Transport;

/// A transport configured by an `http_config`.
public final class SenderTransport implements Transport {
  private final HttpSender sender;

  /// Wraps a sender.
  public SenderTransport(HttpSender sender) {
    this.sender = sender;
  }

  @Override
  public Answer post(URI target, Map<String, String> headers, byte[] body, Duration timeout)
      throws IOException {
    return ask(new HttpSender.Request("POST", target, body, headers, timeout));
  }

  /// Sends a request with any method.
  public Answer ask(HttpSender.Request request) throws IOException {
    try {
      HttpSender.Whole whole = sender.query(request);
      return new Answer(whole.status(), whole.contentType(), whole.retryAfter(), whole.body());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
