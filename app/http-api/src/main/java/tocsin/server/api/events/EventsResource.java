package tocsin.server.api.events;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tocsin.alert.Alert;
import tocsin.config.web.Role;
import tocsin.events.EventSender;
import tocsin.events.WebhookMessage;
import tocsin.events.WebhookMessage.Cause;
import tocsin.events.WebhookMessage.Item;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.server.http.Caller;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.AckService;
import tocsin.server.responses.CountResponse;
import tocsin.server.responses.NameResponse;

/// `/api/tocsin/v1/events`: the webhook of Alertmanager and Grafana, and the end of the alerts of
/// event senders by a person.
@Path("/api/tocsin/v1/events")
@Scoped(Scoping.CONFINED)
public final class EventsResource {
  private static final int MAX_BYTES = 10 << 20;

  /// The fields that Grafana adds to an alert, and that become annotations.
  private static final List<String> GRAFANA = List.of("values", "dashboardURL", "panelURL");

  private final EventSenders senders;
  private final AckService acks;
  private final MatcherParser parser;

  public EventsResource(EventSenders senders, AckService acks, MatcherParser parser) {
    this.senders = senders;
    this.acks = acks;
    this.parser = parser;
  }

  /// The sender's key, as a bearer token, takes the place of a login.
  @POST
  @RequiresRole(Role.VIEWER)
  public Response receive(
      InputStream body, @HeaderParam("Authorization") @DefaultValue("") String authorization)
      throws IOException, InterruptedException {
    try {
      EventSender sender =
          senders
              .withKey(authorization.replaceFirst("(?i)^bearer +", "").strip())
              .orElseThrow(() ->
                  JsonAnswer.refused(
                      401, "the bearer token is not the key of an entry in event_senders"));
      apply(sender, body.readNBytes(MAX_BYTES + 1));
      return JsonAnswer.of(202, new NameResponse(sender.name()));
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    } catch (EventRefusal e) {
      throw JsonAnswer.refused(e.status, String.valueOf(e.getMessage()));
    }
  }

  /// Applies the valid alerts of a message, and then throws the first error.
  private void apply(EventSender sender, byte[] body) throws InterruptedException {
    var errors = new ArrayList<IllegalArgumentException>();
    WebhookMessage message;
    try {
      message = read(sender, EventJson.parse(body, MAX_BYTES), errors);
    } catch (IllegalArgumentException e) {
      senders.refused(sender, Labels.EMPTY, e);
      throw e;
    }
    if (!message.resolved().isEmpty()) {
      senders.requireAlertsOfPeers();
    }
    senders.admit(events -> events.report(sender, message));
    if (!errors.isEmpty()) {
      throw errors.getFirst();
    }
  }

  private WebhookMessage read(
      EventSender sender, EventJson message, List<IllegalArgumentException> errors) {
    if (!message.node().hasNonNull("alerts")) {
      throw message.invalid("alerts", "is missing");
    }
    var firing = new ArrayList<Item>();
    var resolved = new ArrayList<Item>();
    for (EventJson alert : message.list("alerts")) {
      boolean isResolved = alert.node().path("status").asText().equalsIgnoreCase("resolved");
      Labels labels = Labels.EMPTY;
      try {
        labels = Labels.of(alert.object("labels").texts(parser::accepts));
        (isResolved ? resolved : firing).add(item(sender, alert, labels));
      } catch (IllegalArgumentException e) {
        errors.add(e);
        if (!isResolved) {
          senders.refused(sender, labels, e);
        }
      }
    }
    return new WebhookMessage(
        message.printed("groupKey"),
        message.printed("status").equals("resolved"),
        cause(message),
        message.node().path("truncatedAlerts").asInt(),
        errors.size(),
        firing,
        resolved);
  }

  private Item item(EventSender sender, EventJson alert, Labels labels) {
    if (labels.isEmpty()) {
      throw alert.invalid("labels", "is missing or empty");
    }
    var _ = alert.oneOf("status", "firing", "resolved");
    Map<String, String> annotations = alert.object("annotations").texts(parser::accepts);
    GRAFANA.forEach(field -> annotations.putIfAbsent(field, alert.printed(field)));
    return new Item(
        labels,
        senders.alertOf(sender, labels, Labels.of(annotations), alert.text("generatorURL")),
        alert.time("startsAt"),
        alert.time("endsAt"));
  }

  private static Cause cause(EventJson message) {
    return switch (message.printed("notification_reason")) {
      case "" -> Cause.UNKNOWN;
      case "repeat interval elapsed" -> Cause.REPEAT;
      case "all alerts resolved" -> Cause.ALL_RESOLVED;
      default -> Cause.CHANGE;
    };
  }

  @POST
  @Path("{fingerprint}/resolve")
  public Response resolve(@PathParam("fingerprint") String fingerprint)
      throws InterruptedException {
    if (!fingerprint.matches("[0-9a-f]{16}")) {
      throw JsonAnswer.refused(400, "expected a fingerprint of 16 hexadecimal digits");
    }
    Fingerprint id = Fingerprint.parse(fingerprint);
    List<Alert> ended =
        acks.resolve(
            RequestScope.current(),
            alert -> alert.fingerprint().equals(id),
            Caller.current().name());
    if (ended.isEmpty()) {
      throw JsonAnswer.refused(
          404, "no alert of an event sender is firing with the fingerprint " + fingerprint);
    }
    return JsonAnswer.of(new NameResponse(ended.getFirst().name()));
  }

  /// Ends all alerts of event senders that match.
  @POST
  @Path("resolve")
  public Response resolveMatching(@QueryParam("filter") List<String> filter)
      throws InterruptedException {
    List<Matcher> matchers;
    try {
      matchers = filter.stream().map(parser::one).toList();
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, "filter: " + e.getMessage());
    }
    if (matchers.isEmpty()) {
      throw JsonAnswer.refused(400, "filter: expected a matcher, such as event_sender=\"uptime\"");
    }
    List<Alert> ended =
        acks.resolve(
            RequestScope.current(), alert -> Matcher.all(matchers, alert), Caller.current().name());
    if (ended.isEmpty()) {
      throw JsonAnswer.refused(404, "no firing alert of an event sender matches");
    }
    return JsonAnswer.of(new CountResponse(ended.size()));
  }
}
