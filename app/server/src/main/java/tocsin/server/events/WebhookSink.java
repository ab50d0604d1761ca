package tocsin.server.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import tocsin.config.alertmanager.EventOutput;
import tocsin.http.HttpSender;

/// Posts events, and retries with exponential backoff.
record WebhookSink(EventOutput.Webhook settings, HttpSender sender) implements EventSink {
  private static final long MAX_BACKOFF_MILLIS = 30_000;

  @Override
  public void write(List<byte[]> events) throws IOException, InterruptedException {
    byte[] body =
        settings.batch().isEmpty()
            ? events.getFirst()
            : events.stream()
                .map(event -> new String(event, UTF_8))
                .collect(Collectors.joining(",", "[", "]"))
                .getBytes(UTF_8);
    long backoff = settings.backoff().toMillis();
    for (int attempt = 1; ; attempt++) {
      try {
        post(body);
        return;
      } catch (IOException e) {
        if (attempt >= settings.attempts()) {
          throw e;
        }
      }
      Thread.sleep(backoff);
      backoff = Math.min(2 * backoff, MAX_BACKOFF_MILLIS);
    }
  }

  private void post(byte[] body) throws IOException, InterruptedException {
    var response = sender.send(HttpSender.Request.json(settings.url(), body, settings.timeout()));
    if (!response.isSuccess()) {
      throw new IOException("HTTP status " + response.status());
    }
  }
}
