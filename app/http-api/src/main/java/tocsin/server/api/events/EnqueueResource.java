package tocsin.server.api.events;

import com.fasterxml.jackson.annotation.JsonProperty;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import tocsin.alert.AlertPool.Description;
import tocsin.config.web.Role;
import tocsin.labels.Labels;
import tocsin.oncall.EventSender;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// PagerDuty's Events API v2, at its own path. The routing key takes the place of a login.
@Path("/v2/enqueue")
@Scoped(Scoping.SHARED)
@RequiresRole(Role.VIEWER)
public final class EnqueueResource {
  private static final int MAX_BYTES = 512 << 10;
  private static final int MAX_DEDUP_KEY = 255;
  private static final int MAX_LINKS = 20;

  private final EventSenders senders;
  private final EventAlerts alerts;

  public EnqueueResource(EventSenders senders, EventAlerts alerts) {
    this.senders = senders;
    this.alerts = alerts;
  }

  private record Accepted(
      String status, String message, @JsonProperty("dedup_key") String dedupKey) {}

  private record Refused(String status, String message, List<String> errors) {}

  @POST
  public Response enqueue(InputStream body) throws IOException, InterruptedException {
    try {
      return JsonAnswer.of(
          202, new Accepted("success", "Event processed", apply(EventJson.read(body, MAX_BYTES))));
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

  /// Returns the key of the alert.
  private String apply(EventJson event) throws InterruptedException {
    EventSender sender =
        senders
            .withKey(event.required("routing_key"))
            .orElseThrow(
                () -> event.invalid("routing_key", "is not the key of an entry in event_senders"));
    String action = event.oneOf("event_action", "trigger", "acknowledge", "resolve");
    String key =
        action.equals("trigger") && event.text("dedup_key").isBlank()
            ? UUID.randomUUID().toString()
            : event.required("dedup_key");
    if (key.codePointCount(0, key.length()) > MAX_DEDUP_KEY) {
      throw event.invalid("dedup_key", "has more than " + MAX_DEDUP_KEY + " characters");
    }
    if (action.equals("trigger")) {
      alerts.trigger(sender, key, describe(event));
      return key;
    }
    senders.requireAlertsOfPeers();
    if (action.equals("resolve")) {
      alerts.resolve(sender, key);
    } else {
      alerts.acknowledge(sender, key);
    }
    return key;
  }

  private static Description describe(EventJson event) {
    EventJson payload = event.object("payload");
    Labels annotations =
        Labels.of(
            "summary",
            payload.required("summary"),
            "description",
            payload.printed("custom_details"),
            "client",
            event.text("client"));
    Labels labels =
        Labels.of(
            "instance",
            payload.required("source"),
            "severity",
            payload.oneOf("severity", "critical", "error", "warning", "info"),
            "component",
            payload.text("component"),
            "group",
            payload.text("group"),
            "class",
            payload.text("class"));
    List<String> links =
        Stream.concat(
                event.list("links").stream().map(each -> each.text("href")),
                event.list("images").stream().map(each -> each.text("src")))
            .toList();
    for (int i = 0; i < Math.min(links.size(), MAX_LINKS); i++) {
      annotations = annotations.with("link_" + (i + 1), links.get(i));
    }
    return new Description(labels, annotations, event.text("client_url"));
  }
}
