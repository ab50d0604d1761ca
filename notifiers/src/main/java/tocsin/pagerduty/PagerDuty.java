package tocsin.pagerduty;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.http.UnsendableException;
import tocsin.integration.Cut;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.GroupHash;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.Structured;
import tocsin.integration.WordingException;
import tocsin.layout.Layout;
import tocsin.layout.MessageProvider;
import tocsin.layout.Preview;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Retryable;

/// Triggers and resolves one incident for each group. The group's hash is the deduplication key, so
/// a repeated event is harmless.
record PagerDuty(
    HttpSender sender, Target target, Event event, Duration timeout, Optional<Layout> layout)
    implements MessageProvider {
  private static final Set<String> SEVERITIES = Set.of("critical", "error", "warning", "info");
  private static final int FIELD_RUNES = 1024;
  private static final int MAX_BYTES = 512_000;
  private static final String TOO_LARGE =
      "Custom details have been removed because the original event exceeds the"
          + " maximum size of 512KB";

  /// The endpoints and keys.
  ///
  /// @param serviceKey selects Events API v1 if present
  record Target(URI url, URI v1Url, Optional<Secret> routingKey, Optional<Secret> serviceKey) {}

  /// The templates of an event.
  record Event(
      MessageField client,
      MessageField clientUrl,
      MessageField description,
      String severity,
      MessageField source,
      String kind,
      String component,
      String group,
      Structured details,
      List<Image> images,
      List<Link> links) {
    /// Copies the lists.
    Event {
      images = List.copyOf(images);
      links = List.copyOf(links);
    }
  }

  /// An image.
  record Image(String src, String alt, String href) {}

  /// A link.
  record Link(String href, String text) {}

  @Override
  public boolean mayReorderEvents() {
    return true;
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException {
    Notification notification = request.notification();
    String action = notification.isFiring() ? "trigger" : "resolve";
    String key = GroupHash.of(notification);
    Map<String, Object> details = event.details().renderMap(render);
    String summary = title(request, render);
    if (target.serviceKey().isPresent()) {
      String service = key(target.serviceKey().get(), "service", render);
      return classify(
          true,
          post(
              target.v1Url(),
              v1Event(render, service, key, action).with("description", summary),
              details,
              "details",
              render));
    }
    Secret routing = target.routingKey().orElse(Secret.of(""));
    JsonObject object =
        v2Event(render, key(routing, "routing", render), key, action)
            .with("payload", payload(render, summary).map());
    HttpResponse response = post(target.url(), object, details, "payload", render);
    // PagerDuty does not publish its rules for links and images, so only its response can tell.
    if (response.status() == 400 && object.map().keySet().removeAll(Set.of("links", "images"))) {
      String error = details(response);
      response = post(target.url(), object, details, "payload", render);
      if (response.isSuccess()) {
        render.report(Cause.INVALID_CONTENT, "event sent without links and images: " + error);
      }
    }
    return classify(false, response);
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of(title(request, render), "");
  }

  private String title(SendRequest request, Renderer render) {
    return Cut.toRunes(
        Layout.incidentTitle(layout, request, event.description(), render), FIELD_RUNES);
  }

  private static String key(Secret secret, String what, Renderer render)
      throws WordingException, IOException {
    String key = render.exact(secret.reveal()).strip();
    if (key.isEmpty()) {
      throw new UnsendableException(what + " key cannot be empty");
    }
    return key;
  }

  private JsonObject v1Event(Renderer render, String service, String key, String action) {
    var object =
        new JsonObject()
            .with("service_key", service)
            .with("incident_key", key)
            .with("event_type", action)
            .with("description", "")
            .with("event_action", "")
            .with("payload", null);
    return action.equals("trigger") ? client(object, render) : object;
  }

  private JsonObject client(JsonObject object, Renderer render) {
    return object
        .some("client", render.text(event.client()))
        .some("client_url", render.text(event.clientUrl()));
  }

  private JsonObject v2Event(Renderer render, String routing, String key, String action) {
    var images = new ArrayList<Object>();
    for (Image image : event.images()) {
      String src = render.text(image.src()).strip();
      if (!src.isEmpty()) {
        images.add(
            new JsonObject()
                .with("src", src)
                .with("alt", render.text(image.alt()))
                .with("href", render.text(image.href()))
                .map());
      }
    }
    var links = new ArrayList<Object>();
    for (Link link : event.links()) {
      String href = render.text(link.href()).strip();
      if (!href.isEmpty()) {
        links.add(new JsonObject().with("href", href).with("text", render.text(link.text())).map());
      }
    }
    var object =
        new JsonObject()
            .with("routing_key", routing)
            .with("dedup_key", key)
            .with("event_action", action)
            .with("payload", null);
    return client(object, render).some("images", images).some("links", links);
  }

  private JsonObject payload(Renderer render, String summary) {
    String severity = render.text(event.severity()).strip().toLowerCase(Locale.ROOT);
    if (!severity.isEmpty() && !SEVERITIES.contains(severity)) {
      render.report(
          Cause.INVALID_CONTENT,
          "severity must be critical, error, warning or info, found " + severity);
    }
    return new JsonObject()
        .with("summary", summary)
        .with("source", Cut.toRunes(render.required(event.source()), FIELD_RUNES))
        .with("severity", SEVERITIES.contains(severity) ? severity : "error")
        .some("class", Cut.toRunes(render.text(event.kind()), FIELD_RUNES))
        .some("component", Cut.toRunes(render.text(event.component()), FIELD_RUNES))
        .some("group", Cut.toRunes(render.text(event.group()), FIELD_RUNES));
  }

  private HttpResponse post(
      URI url, JsonObject object, Map<String, Object> details, String place, Renderer render)
      throws IOException, InterruptedException {
    byte[] body = with(object, details, place).bytes();
    if (body.length > MAX_BYTES) {
      render.report(Cause.TRUNCATED, "the event exceeds 512 KB");
      body = with(object, Map.of("error", TOO_LARGE, "alerts", render.summary()), place).bytes();
    }
    return sender.send(Request.json(url, body, timeout));
  }

  private static JsonObject with(JsonObject object, Map<String, Object> details, String place) {
    if (place.equals("details")) {
      return object.some("details", details);
    }
    var payload = new JsonObject();
    Json.object(object.map().get(place)).forEach(payload::with);
    return object.with(place, payload.some("custom_details", details).map());
  }

  private static SendResult classify(boolean v1, HttpResponse response) {
    if (v1 && response.status() == 403) {
      return new Retryable(
          SendResults.pause(response), FailureReason.RATE_LIMITED, "unexpected status code 403");
    }
    return SendResults.judge(response, details(response), "");
  }

  private static String details(HttpResponse response) {
    Map<String, Object> reply = Json.object(response.body());
    if (reply.isEmpty()) {
      return response.body();
    }
    String errors =
        reply.get("errors") instanceof List<?> list
            ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
            : "";
    String message = Json.text(reply, "message");
    return errors.isEmpty() ? message : message + ": " + errors;
  }
}
