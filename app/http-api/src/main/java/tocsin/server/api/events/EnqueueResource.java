package tocsin.server.api.events;

import com.fasterxml.jackson.annotation.JsonProperty;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.alert.AlertPool.Description;
import tocsin.alert.EventLabels;
import tocsin.config.web.Role;
import tocsin.events.EventSender;
import tocsin.labels.Labels;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// PagerDuty's Events API v2, at its own paths. The routing key takes the place of a login.
@Path("/v2")
@Scoped(Scoping.SHARED)
@RequiresRole(Role.VIEWER)
public final class EnqueueResource {
  private static final int MAX_BYTES = 512 << 10;
  private static final int MAX_DEDUP_KEY = 255;
  private static final int MAX_LINKS = 20;
  private static final String KEY_HEADER = "X-Routing-Key";

  /// Finds the key in a body that is too large or no JSON, so that its refusal can be reported.
  private static final Pattern KEY_IN_TEXT =
      Pattern.compile("\"routing_key\"\\s*+:\\s*+\"([^\"]++)\"");

  private final EventSenders senders;

  public EnqueueResource(EventSenders senders) {
    this.senders = senders;
  }

  private record Accepted(
      String status, String message, @JsonProperty("dedup_key") String dedupKey) {}

  private record Refused(String status, String message, List<String> errors) {}

  private interface Request {
    /// Returns the key of the alert.
    String apply() throws InterruptedException;
  }

  @POST
  @Path("enqueue")
  public Response enqueue(InputStream body, @HeaderParam(KEY_HEADER) @DefaultValue("") String key)
      throws IOException, InterruptedException {
    byte[] bytes = body.readNBytes(MAX_BYTES + 1);
    return answer(() -> apply(parse(bytes, key), key));
  }

  /// A change is no alert, so nothing is stored. Flux sends one after every success.
  @POST
  @Path("change/enqueue")
  public Response change(InputStream body, @HeaderParam(KEY_HEADER) @DefaultValue("") String key)
      throws IOException, InterruptedException {
    byte[] bytes = body.readNBytes(MAX_BYTES + 1);
    return answer(() -> {
      var _ = sender(EventJson.parse(bytes, MAX_BYTES), key);
      return "";
    });
  }

  private static Response answer(Request request) throws InterruptedException {
    try {
      return JsonAnswer.of(202, new Accepted("success", "Event processed", request.apply()));
    } catch (IllegalArgumentException e) {
      return JsonAnswer.of(
          400,
          new Refused(
              "invalid event", "Event object is invalid", List.of(String.valueOf(e.getMessage()))));
    } catch (EventRefusal e) {
      return JsonAnswer.of(
          e.status,
          new Refused(
              "event not processed", "Try again later", List.of(String.valueOf(e.getMessage()))));
    }
  }

  private EventJson parse(byte[] bytes, String header) {
    try {
      return EventJson.parse(bytes, MAX_BYTES);
    } catch (IllegalArgumentException e) {
      var found = KEY_IN_TEXT.matcher(new String(bytes, StandardCharsets.UTF_8));
      senders
          .withKey(found.find() ? found.group(1) : header)
          .ifPresent(sender -> senders.refused(sender, Labels.EMPTY, e));
      throw e;
    }
  }

  /// Kibana has the key only in a header.
  private EventSender sender(EventJson event, String header) {
    String key =
        header.isBlank() ? event.required("routing_key") : event.textOr("routing_key", header);
    return senders
        .withKey(key)
        .orElseThrow(
            () -> event.invalid("routing_key", "is not the key of an entry in event_senders"));
  }

  private String apply(EventJson event, String header) throws InterruptedException {
    EventSender sender = sender(event, header);
    String action = event.node().path("event_action").asText("").toLowerCase(Locale.ROOT);
    if (!action.equals("resolve") && !action.equals("acknowledge")) {
      return trigger(sender, event);
    }
    String key = dedupKey(event, event.required("dedup_key"));
    senders.requireAlertsOfPeers();
    senders.apply(events ->
        action.equals("resolve") ? events.resolve(sender, key) : events.acknowledge(sender, key));
    return key;
  }

  private static String dedupKey(EventJson event, String key) {
    if (key.codePointCount(0, key.length()) > MAX_DEDUP_KEY) {
      throw event.invalid("dedup_key", "has more than " + MAX_DEDUP_KEY + " characters");
    }
    return key;
  }

  private String trigger(EventSender sender, EventJson event) throws InterruptedException {
    // What has been read before an error says how urgent the lost alert was.
    var labels = new HashMap<String, String>();
    try {
      EventJson payload = event.object("payload");
      boolean isNewKey = event.text("dedup_key").isBlank();
      String key =
          isNewKey ? UUID.randomUUID().toString() : dedupKey(event, event.text("dedup_key"));
      labels.put(EventLabels.DEDUP_KEY, key);
      labels.put("instance", payload.textOr("source", sender.name()));
      labels.put("severity", severity(payload));
      for (String name : List.of("component", "group", "class")) {
        labels.put(name, payload.text(name));
      }
      var _ = event.oneOf("event_action", "trigger", "acknowledge", "resolve");
      Description alert =
          senders.alertOf(
              sender,
              Labels.of(labels),
              annotations(event, payload.textOr("summary", sender.name() + " reports " + key)),
              event.text("client_url"));
      senders.admit(events -> events.trigger(sender, alert, isNewKey));
      return key;
    } catch (IllegalArgumentException e) {
      senders.refused(sender, Labels.of(labels), e);
      throw e;
    }
  }

  private static String severity(EventJson payload) {
    return payload.text("severity").isBlank()
        ? "critical"
        : payload.oneOf("severity", "critical", "error", "warning", "info");
  }

  private static Labels annotations(EventJson event, String summary) {
    Labels annotations =
        Labels.of(
            "summary",
            summary,
            "description",
            event.object("payload").printed("custom_details"),
            "client",
            event.text("client"));
    List<String> links =
        Stream.concat(
                event.list("links").stream().map(each -> each.text("href")),
                event.list("images").stream().map(each -> each.text("src")))
            .toList();
    for (int i = 0; i < Math.min(links.size(), MAX_LINKS); i++) {
      annotations = annotations.with("link_" + (i + 1), links.get(i));
    }
    return annotations;
  }
}
