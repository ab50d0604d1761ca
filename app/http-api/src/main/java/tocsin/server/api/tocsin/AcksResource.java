package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.duration.DurationText;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.AckService;
import tocsin.server.member.services.AckService.AckRequest;
import tocsin.server.member.services.AckService.Acknowledged;
import tocsin.server.member.services.AlertService;
import tocsin.server.responses.AckResponse;

/// Lists, creates and removes acknowledgements.
@Path("/api/tocsin/v1/acks")
@Scoped(Scoping.CONFINED)
public final class AcksResource {

  private final AckService acks;
  private final AlertService alerting;
  private final Function<String, Matcher> matchers;

  /// Creates the resource.
  ///
  /// @param matchers parses one matcher, or throws IllegalArgumentException
  public AcksResource(AckService acks, AlertService alerting, Function<String, Matcher> matchers) {
    this.acks = acks;
    this.alerting = alerting;
    this.matchers = matchers;
  }

  /// The acknowledged alerts, oldest first.
  @GET
  public Response list() throws InterruptedException {
    return answer(acks.acknowledged(RequestScope.current()));
  }

  /// Acknowledges alerts: one by its fingerprint, or all that fire and match. With `group`, it
  /// takes their groups.
  @POST
  public Response acknowledge(String body) throws InterruptedException {
    var request = ResponderRequest.parse(body);
    var requested =
        new AckRequest(request.author(), request.text("comment"), length(request.text("duration")));
    List<Fingerprint> alerts = request.alerts(acks, alerting, matchers);
    var found = new ArrayList<Acknowledged>();
    if (request.isForGroups()) {
      AckService.Taken taken = acks.take(RequestScope.current(), alerts, requested);
      found.addAll(taken.added());
      found.addAll(taken.kept());
    } else {
      for (Fingerprint alert : alerts) {
        acks.acknowledge(RequestScope.current(), alert, requested).ifPresent(found::add);
      }
    }
    if (found.isEmpty()) {
      throw ResponderRequest.notFiring();
    }
    return answer(found);
  }

  /// Parses a duration; an empty text means the default.
  private static Duration length(String text) {
    if (text.isEmpty()) {
      return Acknowledgements.STANDARD;
    }
    try {
      Duration length = DurationText.parse(text);
      if (length.isPositive() && length.compareTo(Acknowledgements.LONGEST) <= 0) {
        return length;
      }
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, "duration: " + e.getMessage());
    }
    throw JsonAnswer.refused(400, "duration: expected more than 0s and at most 30d");
  }

  /// Removes an acknowledgement.
  @DELETE
  @Path("{fingerprint}")
  public Response unacknowledge(
      @PathParam("fingerprint") String text, @QueryParam("by") @Nullable String by)
      throws InterruptedException {
    if (!acks.unacknowledge(
        RequestScope.current(),
        ResponderRequest.fingerprint(text),
        ResponderRequest.author(by == null ? "" : by))) {
      throw JsonAnswer.refused(404, "no acknowledgement found for alert " + text);
    }
    return answer(List.of());
  }

  private static Response answer(List<Acknowledged> found) {
    return JsonAnswer.of(Lists.transform(found, AcksResource::response));
  }

  private static AckResponse response(Acknowledged found) {
    Acknowledgement by = found.by();
    return new AckResponse(
        found.alert().fingerprint().toString(),
        found.alert().labels().toMap(),
        by.by(),
        by.comment(),
        by.at(),
        by.until());
  }
}
