package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Lists;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Quoting;
import tocsin.oncall.Roster;
import tocsin.oncall.Rosters;
import tocsin.oncall.Shift;
import tocsin.oncall.ShiftOverride;
import tocsin.server.calendar.CalendarExport;
import tocsin.server.http.Caller;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.ScheduleService;
import tocsin.server.responses.IdResponse;
import tocsin.server.responses.OpenGroupResponse;
import tocsin.server.responses.OverrideResponse;
import tocsin.server.responses.ScheduleResponse;
import tocsin.server.responses.ShiftResponse;

/// `/api/tocsin/v1/schedules`: who is on call, and overrides. The name of a team's schedule has
/// slashes.
@Path("/api/tocsin/v1/schedules")
@Scoped(Scoping.CONFINED)
public final class SchedulesResource {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final Set<String> FIELDS = Set.of("startsAt", "endsAt", "comment", "createdBy");
  private static final Duration DEFAULT_PERIOD = Duration.ofDays(28);

  private final ScheduleService schedules;

  public SchedulesResource(ScheduleService schedules) {
    this.schedules = schedules;
  }

  @GET
  public Response list(@QueryParam("at") @DefaultValue("") String time) {
    Instant at = time("at", time).orElseGet(schedules::now);
    return JsonAnswer.of(
        schedules.list(RequestScope.current()).stream()
            .map(roster ->
                new ScheduleResponse(
                    roster.schedule().name(),
                    List.copyOf(roster.at(at).keySet()),
                    roster.next(at),
                    roster.backup(at),
                    roster.until(at)))
            .toList());
  }

  @GET
  @Path("{name: .+}/shifts")
  public Response shifts(
      @PathParam("name") String name,
      @QueryParam("since") @DefaultValue("") String since,
      @QueryParam("until") @DefaultValue("") String until) {
    Roster roster = find(name);
    Instant from = time("since", since).orElseGet(schedules::now);
    Instant to = time("until", until).orElse(from.plus(DEFAULT_PERIOD));
    if (!to.isAfter(from) || to.isAfter(from.plus(Roster.HORIZON))) {
      throw JsonAnswer.refused(400, "until: must be after since, by at most a year");
    }
    try {
      return JsonAnswer.of(Lists.transform(roster.shifts(from, to), SchedulesResource::shift));
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    }
  }

  /// The groups that a handoff would list.
  @GET
  @Path("{name: .+}/open")
  public Response open(@PathParam("name") String name) throws InterruptedException {
    return JsonAnswer.of(
        Lists.transform(
            schedules.open(RequestScope.current(), find(name).schedule().name()),
            each ->
                new OpenGroupResponse(
                    each.labels().toMap(), each.title(), each.holders(), each.note())));
  }

  private static ShiftResponse shift(Shift shift) {
    return new ShiftResponse(
        shift.person(),
        shift.startsAt(),
        shift.endsAt(),
        shift.source().name().toLowerCase(Locale.ROOT));
  }

  @GET
  @Path("{name: .+}/calendar.ics")
  public Response export(
      @PathParam("name") String name, @QueryParam("person") @DefaultValue("") String person) {
    Roster roster = find(name);
    try {
      Optional<String> only =
          Optional.of(person)
              .filter(text -> !text.isEmpty())
              .map(text -> Rosters.known(roster.schedule(), text));
      return Response.ok(
              CalendarExport.of(roster, only, schedules.now()), "text/calendar; charset=utf-8")
          .header("Cache-Control", "no-store")
          .build();
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    }
  }

  @GET
  @Path("{name: .+}/overrides")
  public Response overrides(@PathParam("name") String name) {
    return JsonAnswer.of(
        find(name).overrides().stream()
            .filter(each -> each.isCurrent(schedules.now()))
            .map(SchedulesResource::override)
            .toList());
  }

  private static OverrideResponse override(ShiftOverride each) {
    return new OverrideResponse(
        each.id(),
        each.startsAt(),
        each.endsAt(),
        each.comment(),
        each.createdBy(),
        each.add(),
        each.remove());
  }

  @POST
  @Path("{name: .+}/overrides")
  public Response add(@PathParam("name") String name, String body) throws InterruptedException {
    Roster roster = find(name);
    try {
      return JsonAnswer.of(201, schedules.add(roster.schedule(), request(body, "add", "remove")));
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    }
  }

  @POST
  @Path("away")
  public Response away(String body) throws InterruptedException {
    try {
      return JsonAnswer.of(
          201, schedules.away(RequestScope.current(), request(body, "cover", "person")));
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    }
  }

  @DELETE
  @Path("{name: .+}/overrides/{id}")
  public Response delete(@PathParam("name") String name, @PathParam("id") String id)
      throws InterruptedException {
    Roster roster = find(name);
    if (!schedules.delete(roster.schedule(), id)) {
      throw JsonAnswer.refused(404, "the override " + Quoting.quote(id) + " does not exist");
    }
    return JsonAnswer.of(new IdResponse(id));
  }

  /// @param add the field that names who comes on call, and `remove` who goes off
  private Rosters.Request request(String body, String add, String remove) {
    JsonNode posted;
    try {
      posted = JSON.readTree(body);
    } catch (JsonProcessingException e) {
      throw JsonAnswer.refused(400, "invalid JSON: " + e.getOriginalMessage());
    }
    for (var field : posted.properties()) {
      if (!FIELDS.contains(field.getKey()) && !List.of(add, remove).contains(field.getKey())) {
        throw JsonAnswer.refused(400, "unknown field " + Quoting.quote(field.getKey()));
      }
      if (!field.getValue().isTextual() && !field.getValue().isNull()) {
        throw JsonAnswer.refused(400, field.getKey() + ": expected a string");
      }
    }
    String user = Caller.current().name();
    return new Rosters.Request(
        Optional.of(posted.path(add).asText("")).filter(text -> !text.isEmpty()),
        Optional.of(posted.path(remove).asText("")).filter(text -> !text.isEmpty()),
        time("startsAt", posted.path("startsAt").asText("")).orElseGet(schedules::now),
        time("endsAt", posted.path("endsAt").asText(""))
            .orElseThrow(() -> JsonAnswer.refused(400, "endsAt is missing")),
        posted.path("comment").asText(""),
        user.isEmpty() ? posted.path("createdBy").asText("") : user);
  }

  static Optional<Instant> time(String field, String text) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    String problem = field + ": expected a time such as 2027-03-22T09:00:00Z";
    if (!Character.isDigit(text.charAt(0))) {
      throw JsonAnswer.refused(400, problem);
    }
    try {
      return Optional.of(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeParseException _) {
      throw JsonAnswer.refused(400, problem);
    }
  }

  private Roster find(String name) {
    return schedules
        .get(RequestScope.current(), name)
        .orElseThrow(() ->
            JsonAnswer.refused(404, "the schedule " + Quoting.quote(name) + " does not exist"));
  }
}
