package tocsin.webhook;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import tocsin.http.HttpSender;
import tocsin.http.Secret;
import tocsin.http.UnsendableException;
import tocsin.integration.Json;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.Structured;
import tocsin.integration.Urls;
import tocsin.integration.WebhookBody;
import tocsin.integration.WordingException;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// Posts version 4 of Alertmanager's webhook payload. Every member sends the same `Idempotency-Key`
/// for the same event.
///
/// @param maxAlerts the maximum number of alerts; 0 for all
/// @param payload a custom body
/// @param lastUrl the URL before templating; with `url_file`, as the last attempt read it
record Webhook(
    HttpSender sender,
    Secret url,
    long maxAlerts,
    Duration timeout,
    Optional<Structured> payload,
    String externalUrl,
    AtomicReference<String> lastUrl)
    implements Previewable {
  @Override
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of(
        "Payload",
        payload.isPresent()
            ? "A payload of your own is not shown, because it can contain a credential."
            : new String(
                new WebhookBody(request.notification(), maxAlerts, 0, externalUrl).bytes("4"),
                StandardCharsets.UTF_8));
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException {
    Notification notification = request.notification();
    String target = url.reveal();
    lastUrl.set(target);
    if (target.contains("{{")) {
      target = render.exact(target);
    }
    if (target.isBlank()) {
      throw new UnsendableException("webhook URL is empty after templating");
    }
    var body = new WebhookBody(notification, maxAlerts, request.context().withheld(), externalUrl);
    var headers = new HashMap<>(request.traceHeaders());
    headers.put("Content-Type", "application/json");
    headers.put("Idempotency-Key", notification.idempotencyKey());
    var post =
        new HttpSender.Request("POST", Urls.of(target), bytes(body, render), headers, timeout);
    return body.noted(SendResults.judge(sender.send(post)));
  }

  @Override
  public String targetTemplate() {
    return Objects.requireNonNull(lastUrl.get());
  }

  private byte[] bytes(WebhookBody body, Renderer render) throws WordingException {
    return payload.isPresent()
        ? Json.encode(payload.get().renderPayload(render.forPayload(body)))
        : body.bytes("4");
  }
}
