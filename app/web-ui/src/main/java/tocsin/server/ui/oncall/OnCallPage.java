package tocsin.server.ui.oncall;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.oncall.Heartbeats;
import tocsin.oncall.Roster;
import tocsin.oncall.Rosters;
import tocsin.oncall.Schedule;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.HeartbeatService;
import tocsin.server.member.services.ReceiverService;
import tocsin.server.member.services.ScheduleService;
import tocsin.server.member.services.Services;
import tocsin.server.responses.ShiftChangesResponse;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Paging;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/on-call`: the schedules, one person's shifts, the heartbeats and the steps of receivers. One
/// schedule alone has more weeks, and its overrides.
@Path("/on-call")
@Scoped(Scoping.CONFINED)
public final class OnCallPage {
  private static final String SECTION = "On call";
  private static final int SCHEDULES_PER_PAGE = 10;
  private static final int WEEKS_OF_ONE = 4;
  private static final int WEEKS_OF_SEVERAL = 2;
  private static final int MAX_ITEMS = 50;
  private static final int MAX_CHANGES = 5;

  private final ScheduleService schedules;
  private final HeartbeatService heartbeats;
  private final ReceiverService receivers;
  private final Rendering render;

  record OverrideRow(String id, String effect, Ago from, Ago to, String note) {}

  record Details(List<OverrideRow> overrides, Set<String> people, Map<String, String> input) {
    boolean isOpen() {
      return input.values().stream().anyMatch(value -> !value.isEmpty());
    }
  }

  /// The start of a list that is not empty.
  record Excerpt<T>(List<T> items, boolean more) {
    static <T> Optional<Excerpt<T>> of(List<T> all) {
      return all.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Excerpt<>(all.stream().limit(MAX_ITEMS).toList(), all.size() > MAX_ITEMS));
    }
  }

  /// @param narrowed whether the request names a schedule
  record Model(
      List<ScheduleView> schedules,
      Paging paging,
      String what,
      boolean narrowed,
      @Nullable Details details,
      @Nullable PersonalShifts personal,
      Map<String, String> absence,
      Optional<Excerpt<HeartbeatRow>> heartbeats,
      Optional<Excerpt<ChainView>> chains,
      String error) {}

  public OnCallPage(Services services, Rendering render) {
    this.schedules = services.schedules();
    this.heartbeats = services.heartbeats();
    this.receivers = services.receivers();
    this.render = render;
  }

  @GET
  public Response show(
      @QueryParam("schedule") @DefaultValue("") String name,
      @Context UriInfo uri,
      @Context HttpHeaders headers)
      throws InterruptedException {
    Optional<Roster> shown = find(name);
    return shown.isEmpty() && !name.isEmpty()
        ? unknown(name, uri, headers)
        : render.answer(page(shown, Fields.of(uri), handOver(Fields.of(uri)), ""), uri, headers);
  }

  /// Creates an override, or one in each schedule of whom `away` names, or ends the one that
  /// `delete` names.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response change(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var fields = new Fields(body);
    boolean isAway = body.containsKey("away");
    Optional<Roster> roster = find(fields.get("schedule"));
    if (roster.isEmpty() && !isAway) {
      return unknown(fields.get("schedule"), uri, headers);
    }

    try {
      if (roster.isEmpty()) {
        Schedule first =
            schedules.schedulesOf(RequestScope.current(), fields.get("away")).getFirst();
        Rosters.Request request = request(fields, "away", first);
        return Notice.done(
            uri,
            Link.to("on-call").with("person", fields.get("away")).toString(),
            saved(request, schedules.away(RequestScope.current(), request)));
      }
      Schedule schedule = roster.get().schedule();
      String notice;
      if (body.containsKey("delete")) {
        notice =
            roster.get().overrides().stream()
                .filter(each -> each.id().equals(fields.get("delete")))
                .findFirst()
                .map(each -> "Ended the override: " + effect(each.add(), each.remove()) + ".")
                .orElse("That override has ended already.");
        schedules.delete(schedule, fields.get("delete"));
      } else {
        Rosters.Request request = request(fields, "remove", schedule);
        notice = saved(request, List.of(schedules.add(schedule, request)));
      }
      return Notice.done(uri, ScheduleView.link(schedule.name()), notice);
    } catch (IllegalArgumentException e) {
      Map<String, String> input =
          Stream.of("add", "remove", "away", "startsAt", "endsAt", "comment")
              .collect(Collectors.toMap(key -> key, fields::get));
      return render.answer(
          422, page(roster, fields, input, "Not saved: " + e.getMessage()), uri, headers);
    }
  }

  /// @param remove the field that names who goes off call
  private Rosters.Request request(Fields fields, String remove, Schedule schedule) {
    return new Rosters.Request(
        fields.all("add").stream().findFirst(),
        fields.all(remove).stream().findFirst(),
        fields.get("startsAt").isEmpty() ? schedules.now() : time(fields.get("startsAt"), schedule),
        time(fields.get("endsAt"), schedule),
        fields.get("comment"),
        fields.author());
  }

  /// Warnings come before the shifts, because a notice has little room.
  private static String saved(Rosters.Request request, List<ShiftChangesResponse> made) {
    var lines = new StringJoiner("\n");
    lines.add(
        "Saved the override: %s from %s to %s."
            .formatted(
                effect(request.add(), request.remove()),
                Phrases.time(request.startsAt()),
                Phrases.time(request.endsAt())));
    made.forEach(
        each -> each.warnings().forEach(warning -> lines.add("Warning: " + warning + ".")));
    List<String> changes =
        made.stream()
            .flatMap(each ->
                each.changes().stream()
                    .map(change ->
                        "%s: %s from %s to %s."
                            .formatted(
                                each.schedule(),
                                change.words(),
                                Phrases.time(change.startsAt()),
                                Phrases.time(change.endsAt()))))
            .toList();
    changes.stream().limit(MAX_CHANGES).forEach(lines::add);
    if (changes.size() > MAX_CHANGES) {
      lines.add("And " + Phrases.count(changes.size() - MAX_CHANGES, "further shift") + ".");
    }
    return lines.toString();
  }

  /// The start of an override that a shift's link fills in.
  private static Map<String, String> handOver(Fields query) {
    return Map.of(
        "remove",
        query.get("remove"),
        "startsAt",
        query.get("startsAt"),
        "endsAt",
        query.get("endsAt"));
  }

  /// A time without an offset is in the schedule's location.
  private static Instant time(String text, Schedule schedule) {
    String problem = "expected a time such as 2027-03-22T09:00Z";
    if (!text.matches("\\d{4}-.*")) {
      throw new IllegalArgumentException(problem);
    }
    try {
      return text.matches(".*T.*[Z+-].*")
          ? OffsetDateTime.parse(text).toInstant()
          : LocalDateTime.parse(text).atZone(schedule.location()).toInstant();
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(problem, e);
    }
  }

  private Optional<Roster> find(String name) {
    return schedules.get(RequestScope.current(), name);
  }

  private Response unknown(String name, UriInfo uri, HttpHeaders headers) {
    return render.error(
        404, SECTION, "No such schedule", Phrases.missing("schedule " + name), uri, headers);
  }

  private Page page(Optional<Roster> only, Fields query, Map<String, String> input, String error)
      throws InterruptedException {
    Instant now = schedules.now();
    String login = Caller.current().name();
    boolean isAway = !input.getOrDefault("away", "").isEmpty();
    String person = query.get(isAway ? "away" : "person");
    List<Roster> rosters =
        only.map(List::of).orElseGet(() -> schedules.list(RequestScope.current()));
    Paging.Cut<Roster> cut =
        Paging.cut(
            rosters,
            Paging.page(query.get("page")),
            SCHEDULES_PER_PAGE,
            page -> Link.to("on-call").with("person", person).with("page", Integer.toString(page)));
    List<Roster> hidden = schedules.hiddenWith(RequestScope.current(), login);
    boolean single = rosters.size() == 1;
    var views = new ArrayList<ScheduleView>();
    for (Roster each : cut.items()) {
      views.add(
          ScheduleView.of(
              each,
              schedules.calendarProblems(each),
              schedules.open(RequestScope.current(), each.schedule().name()),
              login,
              now,
              single ? WEEKS_OF_ONE : WEEKS_OF_SEVERAL));
    }
    List<Heartbeats.Status> statuses =
        only.isPresent() ? List.of() : heartbeats.list(RequestScope.current());
    var model =
        new Model(
            views,
            cut.paging(),
            "schedules",
            only.isPresent(),
            single ? details(rosters.getFirst(), isAway ? Map.of() : input, now) : null,
            only.isPresent() || (rosters.isEmpty() && hidden.isEmpty())
                ? null
                : PersonalShifts.of(rosters, hidden, person, login, now),
            isAway ? input : Map.of(),
            Excerpt.of(HeartbeatRow.of(statuses, now, MAX_ITEMS + 1)),
            Excerpt.of(
                ChainView.of(
                    receivers, only.map(each -> each.schedule().name()), now, MAX_ITEMS + 1)),
            error);
    return new Page("on-call", SECTION, SECTION, 10, model);
  }

  private static Details details(Roster roster, Map<String, String> input, Instant now) {
    return new Details(
        roster.overrides().stream()
            .filter(each -> each.isCurrent(now))
            .map(each ->
                new OverrideRow(
                    each.id(),
                    effect(each.add(), each.remove()),
                    Ago.of(each.startsAt(), now),
                    Ago.of(each.endsAt(), now),
                    each.comment()
                        + (each.createdBy().isEmpty() ? "" : " (by " + each.createdBy() + ")")))
            .toList(),
        new TreeSet<>(roster.schedule().people().keySet()),
        input);
  }

  private static String effect(Optional<String> add, Optional<String> remove) {
    return add.map(
            added -> added + remove.map(removed -> " replaces " + removed).orElse(" is added"))
        .orElseGet(() -> remove.orElse("") + " is removed");
  }
}
