package tocsin.server.api.silences;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tocsin.config.ScheduleSyntax;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherText;
import tocsin.labels.Quoting;
import tocsin.server.http.Caller;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.RecurringSilenceService;
import tocsin.server.responses.NameResponse;
import tocsin.server.responses.RecurringSilenceResponse;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringSilence;

/// `/api/tocsin/v1/recurring-silences`.
@Path("/api/tocsin/v1/recurring-silences")
@Scoped(Scoping.CONFINED)
public final class RecurringResource {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final int LISTED_WINDOWS = 3;

  /// Includes the read-only fields, so that a listed entry can be posted again.
  private static final Set<String> FIELDS =
      Set.of(
          "name",
          "matchers",
          "timeIntervals",
          "createdBy",
          "comment",
          "replace",
          "source",
          "updatedAt",
          "upcoming");

  private final RecurringSilenceService service;
  private final Function<String, Matcher> parser;

  public RecurringResource(RecurringSilenceService service, Function<String, Matcher> parser) {
    this.service = service;
    this.parser = parser;
  }

  @GET
  public Response list() throws InterruptedException {
    return JsonAnswer.of(
        service.list(RequestScope.current()).stream().map(this::response).toList());
  }

  @POST
  public Response save(String body) throws InterruptedException {
    try {
      JsonNode posted = JSON.readTree(body);
      RecurringSilence silence = read(posted, Caller.current().name());
      return respond(
          service.storedName(RequestScope.current(), silence),
          service.save(RequestScope.current(), silence, posted.path("replace").asBoolean()));
    } catch (JsonProcessingException e) {
      throw JsonAnswer.refused(400, "invalid JSON: " + e.getOriginalMessage());
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    }
  }

  @DELETE
  @Path("{name}")
  public Response delete(@PathParam("name") String name) throws InterruptedException {
    return respond(name, service.delete(RequestScope.current(), name, Caller.current().name()));
  }

  private static Response respond(
      String name, Optional<RecurringSilenceService.Rejection> rejection) {
    if (rejection.isPresent()) {
      throw JsonAnswer.refused(rejection.get().status(), rejection.get().reason());
    }
    return JsonAnswer.of(new NameResponse(name));
  }

  private RecurringSilence read(JsonNode posted, String user) {
    for (var field : posted.properties()) {
      if (!FIELDS.contains(field.getKey())) {
        throw new IllegalArgumentException("unknown field " + Quoting.quote(field.getKey()));
      }
    }
    JsonNode matchers = posted.path("matchers");
    if (!matchers.isArray() || !matchers.valueStream().allMatch(JsonNode::isTextual)) {
      throw new IllegalArgumentException("matchers: expected a list of strings such as \"job=db\"");
    }
    return new RecurringSilence(
        posted.path("name").asText(""),
        matchers.valueStream().map(JsonNode::asText).map(parser).toList(),
        ScheduleSyntax.parse(posted.path("timeIntervals").toString()),
        user.isEmpty() ? posted.path("createdBy").asText("") : user,
        posted.path("comment").asText(""));
  }

  private RecurringSilenceResponse response(RecurringEntry entry) {
    RecurringSilence silence = entry.definition();
    return new RecurringSilenceResponse(
        silence.name(),
        silence.matchers().stream().map(MatcherText::of).toList(),
        JSON.valueToTree(ScheduleSyntax.tree(silence.schedule())),
        silence.createdBy(),
        silence.comment(),
        entry.status() == RecurringEntry.Status.FILE ? "file" : "api",
        entry.updatedAt(),
        silence
            .upcoming(service.now().truncatedTo(ChronoUnit.SECONDS))
            .limit(LISTED_WINDOWS)
            .map(window -> new RecurringSilenceResponse.Window(window.start(), window.end()))
            .toList());
  }
}
