package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import tocsin.server.api.alertmanager.AlertFilter;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.tocsin.AckService.Acknowledged;
import tocsin.server.api.tocsin.AckService.Word;
import tocsin.server.http.Caller;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.responses.AckResponse;

/// Lists, creates and removes acknowledgements.
@Path("/api/tocsin/v1/acks")
@Scoped(Scoping.CONFINED)
public final class AcksResource {
  /// A responder cannot have checked more alerts than this.
  private static final int MAX_ALERTS = 1_000;

  private static final int MAX_TEXT_LENGTH = 4_096;
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private final AckService acks;
  private final Alerting alerting;
  private final Function<String, Matcher> matchers;

  /// Creates the resource.
  ///
  /// @param matchers parses one matcher, or throws IllegalArgumentException
  public AcksResource(AckService acks, Alerting alerting, Function<String, Matcher> matchers) {
    this.acks = acks;
    this.alerting = alerting;
    this.matchers = matchers;
  }

  /// The acknowledged alerts, oldest first.
  @GET
  public Response list() throws InterruptedException {
    return answer(acks.acknowledged());
  }

  /// Acknowledges alerts: one by its fingerprint, or all that fire and match.
  @POST
  public Response acknowledge(String body) throws InterruptedException {
    JsonNode request = json(body);
    var word =
        new Word(
            author(request.path("createdBy").asText("")),
            text(request, "comment"),
            length(text(request, "duration")));
    var found = new ArrayList<Acknowledged>();
    for (Fingerprint alert : alerts(request)) {
      acks.acknowledge(alert, word).ifPresent(found::add);
    }
    if (found.isEmpty()) {
      throw JsonAnswer.refused(404, "no matching firing alert found");
    }
    return answer(found);
  }

  private static JsonNode json(String body) {
    try {
      JsonNode request = JSON.readTree(body);
      if (request.isObject()) {
        return request;
      }
      throw JsonAnswer.refused(400, "expected a JSON object");
    } catch (JsonProcessingException e) {
      throw JsonAnswer.refused(400, "not JSON: " + e.getOriginalMessage());
    }
  }

  private static String text(JsonNode request, String field) {
    String text = request.path(field).asText("");
    if (text.length() > MAX_TEXT_LENGTH) {
      throw JsonAnswer.refused(
          400, field + ": expected at most " + MAX_TEXT_LENGTH + " characters");
    }
    return text;
  }

  /// The authenticated user overrides the name in the request.
  private static String author(String given) {
    String user = Caller.current().name();
    String author = user.isEmpty() ? given.strip() : user;
    if (author.isEmpty() || author.length() > MAX_TEXT_LENGTH) {
      throw JsonAnswer.refused(400, "createdBy: expected the responder's name");
    }
    return author;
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

  private List<Fingerprint> alerts(JsonNode request) throws InterruptedException {
    String id = request.path("fingerprint").asText("");
    if (!id.isEmpty()) {
      return List.of(fingerprint(id));
    }
    var wanted = new ArrayList<Matcher>();
    for (JsonNode each : request.path("matchers")) {
      try {
        wanted.add(matchers.apply(each.asText()));
      } catch (IllegalArgumentException e) {
        throw JsonAnswer.refused(400, "matchers: " + e.getMessage());
      }
    }
    if (wanted.isEmpty()) {
      throw JsonAnswer.refused(400, "expected a fingerprint, or matchers");
    }
    var found = new ArrayList<Fingerprint>();
    var filter = AlertFilter.of(labels -> Matcher.all(wanted, labels));
    alerting.alerts(filter).rest().forEach(view -> found.add(view.alert().fingerprint()));
    if (found.size() > MAX_ALERTS) {
      throw JsonAnswer.refused(
          400,
          "%d alerts match, but at most %d can be acknowledged at once; use a silence instead"
              .formatted(found.size(), MAX_ALERTS));
    }
    return found;
  }

  private static Fingerprint fingerprint(String text) {
    if (!text.matches("[0-9a-fA-F]{16}")) {
      throw JsonAnswer.refused(
          400, "fingerprint: expected 16 hexadecimal digits, got \"" + text + "\"");
    }
    return Fingerprint.parse(text);
  }

  /// Removes an acknowledgement.
  @DELETE
  @Path("{fingerprint}")
  public Response unacknowledge(
      @PathParam("fingerprint") String text, @QueryParam("by") @Nullable String by)
      throws InterruptedException {
    if (!acks.unacknowledge(fingerprint(text), author(by == null ? "" : by))) {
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
