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

import org.jspecify.annotations.Nullable;

import tocsin.loop.EventLoop;
import tocsin.oncall.internal.Calendars;
import tocsin.oncall.internal.Heartbeats;
import tocsin.oncall.internal.Roster;
import tocsin.oncall.internal.Rosters;
import tocsin.oncall.internal.Schedule;
import tocsin.oncall.internal.ScheduleProblem;
import tocsin.oncall.internal.Shift;
import tocsin.oncall.internal.ShiftOverride;
import tocsin.server.api.tocsin.LoopCalls;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `/on-call`: who is on call. For one schedule, it also has the next four weeks and the overrides.
@Path("/on-call")
@Scoped(Scoping.CONFINED)
public final class OnCallPage {
    private static final String SECTION = "On call";
    private static final Duration PERIOD = Duration.ofDays(28);
    private static final int MAX_SHIFTS = 200;

    private final Ports ports;
    private final Rendering render;

    /// What the page reads and changes.
    ///
    /// @param loop that of the rosters, calendars and heartbeats
    public record Ports(
            Rosters rosters, Calendars calendars, Heartbeats heartbeats, EventLoop loop) {
        /// The schedules in the scope of the request.
        List<Roster> visible() {
            return rosters.all().stream()
                    .filter(each -> each.schedule().isVisibleTo(RequestScope.current()))
                    .toList();
        }
    }

    record Row(String id, String who, String from, String to, String note) {}

    record Details(
            List<ScheduleProblem> problems,
            List<Row> shifts,
            boolean more,
            List<Row> overrides,
            Set<String> people,
            Map<String, String> input) {}

    record Model(List<ScheduleView> schedules, @Nullable Details details, String error) {}

    public OnCallPage(Ports ports, Rendering render) {
        this.ports = ports;
        this.render = render;
    }

    @GET
    public Response show(
            @QueryParam("schedule") @DefaultValue("") String name,
            @Context UriInfo uri,
            @Context HttpHeaders headers)
            throws InterruptedException {
        List<Roster> shown = name.isEmpty() ? ports.visible() : find(name).stream().toList();
        return shown.isEmpty() && !name.isEmpty()
                ? unknown(name, uri)
                : render.answer(page(shown, Map.of(), ""), uri, headers);
    }

    /// Creates an override, or ends the one that `delete` names.
    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response change(
            MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers)
            throws InterruptedException {
        var fields = new Fields(body);
        Optional<Roster> roster = find(fields.get("schedule"));
        if (roster.isEmpty()) {
            return unknown(fields.get("schedule"), uri);
        }
        Schedule schedule = roster.get().schedule();
        try {
            if (body.containsKey("delete")) {
                LoopCalls.await(
                        ports.loop(), () -> ports.rosters().delete(schedule, fields.get("delete")));
            } else {
                var request =
                        new Rosters.Request(
                                fields.all("add").stream().findFirst(),
                                fields.all("remove").stream().findFirst(),
                                fields.get("startsAt").isEmpty()
                                        ? ports.loop().now()
                                        : time(fields.get("startsAt"), schedule),
                                time(fields.get("endsAt"), schedule),
                                fields.get("comment"),
                                fields.author());
                LoopCalls.await(ports.loop(), () -> ports.rosters().add(schedule, request));
            }
        } catch (IllegalArgumentException e) {
            Map<String, String> input =
                    Stream.of("add", "remove", "startsAt", "endsAt", "comment")
                            .collect(Collectors.toMap(key -> key, fields::get));
            return render.answer(
                    422,
                    page(List.of(roster.get()), input, "Not saved: " + e.getMessage()),
                    uri,
                    headers);
        }
        return Rendering.redirect(uri, ScheduleView.link(schedule.name()));
    }

    private static Instant time(String text, Schedule schedule) {
        String problem = "expected a time such as 2027-03-22T09:00";
        if (!text.matches("\\d{4}-.*")) {
            throw new IllegalArgumentException(problem);
        }
        try {
            return LocalDateTime.parse(text).atZone(schedule.location()).toInstant();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }

    private Optional<Roster> find(String name) {
        return ports.rosters()
                .get(name)
                .filter(each -> each.schedule().isVisibleTo(RequestScope.current()));
    }

    private Response unknown(String name, UriInfo uri) {
        return render.error(404, SECTION, "No such schedule", name + " does not exist.", uri);
    }

    private Page page(List<Roster> shown, Map<String, String> input, String error)
            throws InterruptedException {
        Instant now = ports.loop().now();
        List<ScheduleView> views =
                shown.stream()
                        .map(each -> ScheduleView.of(each, Caller.current().name(), now))
                        .toList();
        return Page.still(
                "on-call",
                SECTION,
                SECTION,
                new Model(
                        views,
                        shown.size() == 1 ? details(shown.getFirst(), input, now) : null,
                        error));
    }

    private Details details(Roster roster, Map<String, String> input, Instant now)
            throws InterruptedException {
        List<Shift> shifts = roster.shifts(now, now.plus(PERIOD));
        return new Details(
                LoopCalls.await(
                        ports.loop(),
                        () ->
                                CompletableFuture.completedFuture(
                                        ports.calendars().problems(roster))),
                shifts.stream()
                        .limit(MAX_SHIFTS)
                        .map(each ->
                                new Row(
                                        "",
                                        each.person(),
                                        each.startsAt().equals(now)
                                                ? "now"
                                                : ScheduleView.text(each.startsAt(), roster),
                                        each.endsAt().equals(now.plus(PERIOD))
                                                ? "later"
                                                : ScheduleView.text(each.endsAt(), roster),
                                        each.source().name().toLowerCase(Locale.ROOT)))
                        .toList(),
                shifts.size() > MAX_SHIFTS,
                roster.overrides().stream()
                        .filter(each -> each.isCurrent(now))
                        .map(each ->
                                new Row(
                                        each.id(),
                                        effect(each),
                                        ScheduleView.text(each.startsAt(), roster),
                                        ScheduleView.text(each.endsAt(), roster),
                                        each.comment()
                                                + (each.createdBy().isEmpty()
                                                        ? ""
                                                        : " (by " + each.createdBy() + ")")))
                        .toList(),
                new TreeSet<>(roster.schedule().people().keySet()),
                input);
    }

    private static String effect(ShiftOverride override) {
        return override.add()
                .map(added ->
                        added
                                + override.remove()
                                        .map(removed -> " replaces " + removed)
                                        .orElse(" is added"))
                .orElseGet(() -> override.remove().orElse("") + " is removed");
    }
}
