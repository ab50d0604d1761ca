package tocsin.server.api.events;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.function.Predicate;
import tocsin.alert.AlertPool.Description;
import tocsin.config.web.Role;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.oncall.EventSender;
import tocsin.server.http.Caller;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.responses.NameResponse;

/// `/api/tocsin/v1/events`: the webhook of Alertmanager and Grafana, and the end of such an alert
/// by a person.
@Path("/api/tocsin/v1/events")
@Scoped(Scoping.CONFINED)
public final class EventsResource {
  private static final int MAX_BYTES = 10 << 20;

  private final EventSenders senders;
  private final EventAlerts alerts;
  private final Predicate<String> names;

  /// Serves the events of these senders.
  ///
  /// @param names tests whether a label or annotation may have a name
  public EventsResource(EventSenders senders, EventAlerts alerts, Predicate<String> names) {
    this.senders = senders;
    this.alerts = alerts;
    this.names = names;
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
      EventJson message = EventJson.read(body, MAX_BYTES);
      if (!message.node().hasNonNull("alerts")) {
        throw message.invalid("alerts", "is missing");
      }
      var firing = new ArrayList<Description>();
      var resolved = new ArrayList<Labels>();
      for (EventJson alert : message.list("alerts")) {
        Labels labels = Labels.of(alert.object("labels").texts(names));
        if (labels.isEmpty()) {
          throw alert.invalid("labels", "is missing or empty");
        }
        if (alert.oneOf("status", "firing", "resolved").equals("resolved")) {
          senders.requireAlertsOfPeers();
          resolved.add(labels);
        } else {
          firing.add(
              new Description(
                  labels,
                  Labels.of(alert.object("annotations").texts(names)),
                  alert.text("generatorURL")));
        }
      }
      alerts.report(sender, firing, resolved);
      return JsonAnswer.of(202, new NameResponse(sender.name()));
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    } catch (EventRefusal e) {
      throw JsonAnswer.refused(e.status, String.valueOf(e.getMessage()));
    }
  }

  @POST
  @Path("{fingerprint}/resolve")
  public Response resolve(@PathParam("fingerprint") String fingerprint)
      throws InterruptedException {
    if (!fingerprint.matches("[0-9a-f]{16}")) {
      throw JsonAnswer.refused(400, "expected a fingerprint of 16 hexadecimal digits");
    }
    return alerts
        .resolveByHand(Fingerprint.parse(fingerprint), Caller.current().name())
        .map(alert -> JsonAnswer.of(new NameResponse(alert.name())))
        .orElseThrow(() ->
            JsonAnswer.refused(
                404, "no alert of an event sender is firing with the fingerprint " + fingerprint));
  }
}
