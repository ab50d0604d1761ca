package tocsin.incidentio;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Cut;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.Json;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.Urls;
import tocsin.integration.WebhookBody;
import tocsin.labels.Labels;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// Posts a webhook payload to an incident.io alert source.
record IncidentIo(
    HttpSender sender,
    Secret url,
    long maxAlerts,
    Duration timeout,
    String externalUrl,
    Map<String, String> metadata)
    implements Previewable {
  private static final int MAX_ANNOTATION_BYTES = 4_096;
  private static final int MAX_BYTES = 512 * 1024;

  @Override
  public boolean mayReorderEvents() {
    return true;
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of(
        "Payload, without metadata",
        new String(
            new WebhookBody(request.notification(), maxAlerts, 0, externalUrl).bytes("1"),
            StandardCharsets.UTF_8));
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws IOException, InterruptedException {
    Notification notification = request.notification();
    var whole = new WebhookBody(notification, maxAlerts, request.context().withheld(), externalUrl);
    Map<String, String> values = metadata(render.forPayload(whole));
    byte[] body = whole.bytes("1", values);
    boolean tooLarge = body.length > MAX_BYTES;
    if (tooLarge) {
      render.report(Cause.TRUNCATED, "the event exceeds 512 KiB");
      values.replaceAll((_, value) -> Cut.toBytes(value, MAX_ANNOTATION_BYTES));
      body = shortened(request, values);
    }
    HttpResponse response = sender.send(Request.json(Urls.of(url), body, timeout));
    SendResult result = SendResults.judge(response, details(response), "");
    return tooLarge ? result : whole.noted(result);
  }

  private Map<String, String> metadata(Renderer render) {
    var values = new TreeMap<String, String>(Labels.BYTE_ORDER);
    metadata.forEach((key, template) -> values.put(key, render.text(template)));
    return values;
  }

  /// Shortens long annotations, then halves the number of alerts until the event fits.
  private byte[] shortened(SendRequest request, Map<String, String> values) {
    Notification notification = request.notification();
    Notification ordered =
        notification.with(
            byImportance(notification).map(IncidentIo::withShortAnnotations).toList());
    long count =
        maxAlerts > 0 ? Math.min(maxAlerts, ordered.alerts().size()) : ordered.alerts().size();
    byte[] body;
    do {
      body =
          new WebhookBody(ordered, count, request.context().withheld(), externalUrl)
              .bytes("1", values);
      count /= 2;
    } while (body.length > MAX_BYTES && count > 0);
    return body;
  }

  /// Firing alerts come first, so that truncation cannot resolve the incident. Among them, one
  /// alert of each name comes first.
  private static Stream<Alert> byImportance(Notification notification) {
    Set<String> names = new HashSet<>();
    var first = new ArrayList<Alert>();
    var rest = new ArrayList<Alert>();
    for (Alert alert : notification.alerts()) {
      boolean newName =
          !alert.isResolved(notification.now()) && names.add(alert.labels().get("alertname"));
      (newName ? first : rest).add(alert);
    }
    rest.sort(Comparator.comparing(alert -> alert.isResolved(notification.now())));
    return Stream.concat(first.stream(), rest.stream());
  }

  private static Alert withShortAnnotations(Alert alert) {
    var annotations = new HashMap<>(alert.annotations().toMap());
    annotations.replaceAll((_, value) -> Cut.toBytes(value, MAX_ANNOTATION_BYTES));
    return new Alert(
        alert.labels(),
        Labels.of(annotations),
        alert.startsAt(),
        alert.endsAt(),
        alert.updatedAt(),
        alert.generatorUrl(),
        alert.timedOut(),
        alert.offsets());
  }

  private static String details(HttpResponse response) {
    Map<String, Object> reply = Json.object(response.body());
    if (reply.isEmpty()) {
      return response.body();
    }
    String errors =
        reply.get("errors") instanceof List<?> list
            ? list.stream().map(String::valueOf).collect(Collectors.joining(", "))
            : "";
    return Stream.of(Json.text(reply, "message"), Json.text(reply, "error"), errors)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(": "));
  }
}
