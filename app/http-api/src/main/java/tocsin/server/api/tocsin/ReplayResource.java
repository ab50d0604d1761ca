package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.labels.Scope;
import tocsin.server.files.ReplayedFiles;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.ListingMemory;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.replay.Night;
import tocsin.server.replay.ReplayFormat;
import tocsin.server.replay.ReplayReport;
import tocsin.server.replay.Replays;
import tocsin.server.replay.Replays.Job;
import tocsin.server.replay.Replays.Rules;
import tocsin.server.replay.Replays.State;
import tocsin.server.responses.ApiJson;
import tocsin.server.responses.ErrorResponse;
import tocsin.server.responses.ReplayListResponse;
import tocsin.server.responses.ReplayReportResponse;
import tocsin.server.responses.ReplayResponse;

/// Starts, inspects and cancels replays on this member.
@Path("/api/tocsin/v1/replay")
@Scoped(Scoping.CONFINED)
public final class ReplayResource {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration LONGEST = Duration.ofDays(366);

  /// Keeps millisecond arithmetic far from overflow.
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

  private final Replays replays;
  private final ReplayFactory factory;
  private final InstantSource clock;

  /// Builds replays from the running configuration.
  public interface ReplayFactory {
    /// Builds a replay.
    ///
    /// @throws IllegalArgumentException with every problem of an invalid text
    Replays.ReplayRequest of(Optional<Scope> scope, ReplayRange range, Submitted change)
        throws InterruptedException;

    /// The loaded rule files.
    List<String> files(Optional<Scope> scope);

    /// The text of a rule file.
    ///
    /// @throws IllegalArgumentException if it is not loaded or cannot be read
    String text(Optional<Scope> scope, String file);

    /// The loaded file that defines an alerting rule.
    Optional<String> fileOf(Optional<Scope> scope, String alertName);
  }

  /// What a request changes. All else stays as it is loaded.
  ///
  /// @param ruleFiles texts by their paths in a repository
  /// @param config the text of an alertmanager.yml
  /// @param settings the same for a tocsin.yml, of which the schedules and the outbox count
  public record Submitted(
      Optional<Rules> rules,
      Map<String, String> ruleFiles,
      Optional<String> config,
      Optional<String> settings,
      Optional<ReplayedFiles> files) {
    /// What the console's form has.
    public Submitted(Optional<Rules> rules, Optional<String> config) {
      this(rules, Map.of(), config, Optional.empty(), Optional.empty());
    }
  }

  /// The time range of a replay.
  ///
  /// @param compares whether the running configuration is replayed too
  public record ReplayRange(Instant from, Instant to, boolean compares, Night night) {
    /// @throws IllegalArgumentException if the range is empty or too long
    public ReplayRange {
      if (!from.isBefore(to) || Duration.between(from, to).compareTo(LONGEST) > 0) {
        throw new IllegalArgumentException("from: must be before to, by at most a year");
      }
      if (from.isBefore(Instant.EPOCH) || to.isAfter(LAST)) {
        throw new IllegalArgumentException("from, to: must be from 1970 to 9999");
      }
    }
  }

  public ReplayResource(Replays replays, ReplayFactory factory, InstantSource clock) {
    this.replays = replays;
    this.factory = factory;
    this.clock = clock;
  }

  /// Starts a replay.
  @POST
  public Response begin(String body) throws InterruptedException {
    Replays.ReplayRequest asked;
    try {
      JsonNode wanted = JSON.readTree(body);
      Instant to = time(wanted, "to").orElseGet(clock::instant);
      Instant from =
          time(wanted, "from").orElseThrow(() -> new IllegalArgumentException("from: is missing"));
      Night night =
          Night.parse(
              text(wanted, "night").orElse("22:00-06:00"), text(wanted, "timeZone").orElse("UTC"));
      boolean compares = wanted.path("compare").asBoolean(false);
      asked =
          factory.of(
              RequestScope.current(),
              new ReplayRange(from, to, compares, night),
              submitted(wanted));
    } catch (JsonMappingException e) {
      return refused(400, "files: " + e.getOriginalMessage());
    } catch (JsonProcessingException e) {
      return refused(400, "not JSON: " + e.getOriginalMessage());
    } catch (IllegalArgumentException e) {
      return refused(400, String.valueOf(e.getMessage()));
    }
    return replays
        .begin(asked)
        .map(job -> JsonAnswer.of(202, status(job)))
        .orElseGet(() -> refused(429, "other replays are waiting; try later"));
  }

  private static Submitted submitted(JsonNode wanted) throws JsonProcessingException {
    var ruleFiles = new TreeMap<String, String>();
    wanted.path("ruleFiles").forEachEntry((path, text) -> ruleFiles.put(path, text.asText()));
    return new Submitted(
        text(wanted, "rules").map(text -> new Rules(text(wanted, "file"), text)),
        ruleFiles,
        text(wanted, "config"),
        text(wanted, "settings"),
        wanted.hasNonNull("files")
            ? Optional.of(ApiJson.MAPPER.treeToValue(wanted.get("files"), ReplayedFiles.class))
            : Optional.empty());
  }

  private static Optional<String> text(JsonNode wanted, String field) {
    return Optional.ofNullable(wanted.get(field)).map(JsonNode::asText);
  }

  private static Optional<Instant> time(JsonNode wanted, String field) {
    return text(wanted, field)
        .map(value -> {
          try {
            return OffsetDateTime.parse(value).toInstant();
          } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                field + ": expected RFC 3339, got \"" + value + "\"", e);
          }
        });
  }

  private static Response refused(int status, String reason) {
    return JsonAnswer.of(status, new ErrorResponse(reason));
  }

  private static ReplayResponse status(Job job) {
    return response(job, false);
  }

  private static ReplayResponse response(Job job, boolean withReport) {
    State state = job.state();
    String name =
        switch (state) {
          case State.Waiting _ -> "waiting";
          case State.Running _ -> "running";
          case State.Failed _ -> "failed";
          case State.Done _ -> "done";
        };
    return new ReplayResponse(
        job.id(),
        job.progress(),
        name,
        state instanceof State.Failed(String reason) ? Optional.of(reason) : Optional.empty(),
        withReport && state instanceof State.Done(ReplayReport report)
            ? Optional.of(ReplayReportResponse.of(report))
            : Optional.empty());
  }

  /// The queued, running and recent replays.
  @GET
  public Response list() {
    return JsonAnswer.of(
        new ReplayListResponse(
            replays.all(RequestScope.current()).stream().map(ReplayResource::status).toList()));
  }

  /// A replay, with its report when it is done.
  @GET
  @Path("{id}")
  public Response one(@PathParam("id") String id) {
    return replays
        .find(id, RequestScope.current())
        .map(job -> JsonAnswer.of(response(job, true)))
        .orElseGet(() -> refused(404, "no replay " + id));
  }

  /// The report of a replay for people.
  @GET
  @Path("{id}/report.html")
  public Response page(@PathParam("id") String id) {
    return report(id, ReplayFormat.HTML);
  }

  @GET
  @Path("{id}/report.md")
  public Response comment(@PathParam("id") String id) {
    return report(id, ReplayFormat.MARKDOWN);
  }

  @GET
  @Path("{id}/report.txt")
  public Response printed(@PathParam("id") String id) {
    return report(id, ReplayFormat.TEXT);
  }

  private Response report(String id, ReplayFormat format) {
    Job job = replays.find(id, RequestScope.current()).orElse(null);
    if (job == null) {
      return refused(404, "no replay " + id);
    }
    if (!(job.state() instanceof State.Done(ReplayReport report))) {
      return JsonAnswer.of(409, status(job));
    }
    // The text is no larger than the report, and is copied twice.
    ListingMemory.reserve(2 * report.size());
    return Response.ok(format.render(report), format.mediaType()).build();
  }

  /// Cancels a replay.
  @DELETE
  @Path("{id}")
  public Response cancel(@PathParam("id") String id) {
    Optional<Job> job = replays.find(id, RequestScope.current());
    job.ifPresent(Job::cancel);
    return job.map(each -> JsonAnswer.of(status(each)))
        .orElseGet(() -> refused(404, "no replay " + id));
  }
}
