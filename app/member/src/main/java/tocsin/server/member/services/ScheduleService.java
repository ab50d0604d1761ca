package tocsin.server.member.services;

import com.google.common.collect.Streams;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Quoting;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.oncall.Calendars;
import tocsin.oncall.OverrideEffect;
import tocsin.oncall.Person;
import tocsin.oncall.Roster;
import tocsin.oncall.Rosters;
import tocsin.oncall.Schedule;
import tocsin.oncall.ScheduleProblem;
import tocsin.pipeline.Handoffs;
import tocsin.server.member.Member;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.environment.LoopCalls;
import tocsin.server.responses.ShiftChangesResponse;

/// The schedules of a scope, and their overrides. Methods throw IllegalArgumentException for the
/// user if a request is invalid.
public final class ScheduleService {
  private final PipelinePart part;
  private final EventLoop loop;
  private final Rosters rosters;
  private final Calendars calendars;

  ScheduleService(Member member) {
    this.part = member.pipeline();
    this.loop = part.loop();
    this.rosters = part.onCallHost().rosters();
    this.calendars = member.onCall().calendars();
  }

  public Instant now() {
    return loop.now();
  }

  /// Whether no team has a schedule.
  public boolean isEmpty() {
    return rosters.isEmpty();
  }

  /// The server's schedules that a scope does not show, and in which a login takes part.
  public List<Roster> hiddenWith(Optional<Scope> scope, String login) {
    return rosters.all().stream()
        .filter(each -> each.schedule().scope().isEmpty() && !each.schedule().isVisibleTo(scope))
        .filter(each ->
            each.schedule()
                .find(login)
                .map(Person::name)
                .filter(each.participants()::contains)
                .isPresent())
        .toList();
  }

  public List<Roster> list(Optional<Scope> scope) {
    return rosters.all().stream().filter(each -> each.schedule().isVisibleTo(scope)).toList();
  }

  public Optional<Roster> get(Optional<Scope> scope, String name) {
    return rosters.get(name).filter(each -> each.schedule().isVisibleTo(scope));
  }

  /// What is wrong with the calendar of a schedule.
  public List<ScheduleProblem> calendarProblems(Roster roster) throws InterruptedException {
    return LoopCalls.read(loop, () -> calendars.problems(roster));
  }

  /// What a handoff of a schedule would list.
  public List<Handoffs.OpenGroup> open(Optional<Scope> scope, String schedule)
      throws InterruptedException {
    return part.read(pipeline -> new Handoffs(pipeline, loop::now).open(schedule, scope));
  }

  /// Ends an override of a schedule that [#get] has returned, and returns whether it existed.
  public boolean delete(Schedule schedule, String id) throws InterruptedException {
    return LoopCalls.await(loop, () -> rosters.delete(schedule, id));
  }

  /// Adds an override to a schedule that [#get] has returned.
  public ShiftChangesResponse add(Schedule schedule, Rosters.Request request)
      throws InterruptedException {
    return changes(schedule, LoopCalls.await(loop, () -> rosters.add(schedule, request)));
  }

  /// The schedules in which a person has a place.
  public List<Schedule> schedulesOf(Optional<Scope> scope, String person) {
    List<Schedule> found =
        list(scope).stream()
            .filter(each ->
                each.schedule()
                    .find(person)
                    .filter(known -> each.participants().contains(known.name()))
                    .isPresent())
            .map(Roster::schedule)
            .toList();
    if (found.isEmpty()) {
      throw new IllegalArgumentException(Quoting.quote(person) + " is in no schedule");
    }
    if (found.stream().map(each -> each.find(person)).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "several teams have a person %s; add an override to each schedule instead"
              .formatted(Quoting.quote(person)));
    }
    return found;
  }

  /// Adds an override to every schedule of the person whom it removes.
  public List<ShiftChangesResponse> away(Optional<Scope> scope, Rosters.Request request)
      throws InterruptedException {
    List<Schedule> schedules =
        schedulesOf(
            scope,
            request
                .remove()
                .orElseThrow(
                    () -> new IllegalArgumentException("expected the person who is away")));
    var ids = new ArrayList<String>();
    for (Schedule each : schedules) {
      ids.add(LoopCalls.await(loop, () -> rosters.add(each, request)));
    }
    return Streams.zip(schedules.stream(), ids.stream(), this::changes).toList();
  }

  private ShiftChangesResponse changes(Schedule schedule, String id) {
    OverrideEffect effect =
        rosters.get(schedule.name()).stream()
            .flatMap(roster ->
                roster.overrides().stream()
                    .filter(each -> each.id().equals(id))
                    .map(made -> OverrideEffect.of(roster, made, part.reach())))
            .findFirst()
            .orElse(new OverrideEffect(List.of(), List.of("a reload has removed the schedule")));
    return new ShiftChangesResponse(
        id,
        schedule.name(),
        effect.changes().stream()
            .map(each ->
                new ShiftChangesResponse.Change(
                    each.startsAt(),
                    each.endsAt(),
                    List.copyOf(each.before()),
                    List.copyOf(each.after())))
            .toList(),
        effect.warnings());
  }
}
