package tocsin.server.api.tocsin;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import tocsin.labels.Quoting;
import tocsin.loop.EventLoop;
import tocsin.oncall.OverrideEffect;
import tocsin.oncall.ReceiverGraph;
import tocsin.oncall.Roster;
import tocsin.oncall.Rosters;
import tocsin.oncall.Schedule;
import tocsin.server.http.RequestScope;
import tocsin.server.member.environment.LoopCalls;
import tocsin.server.responses.ShiftChangesResponse;

/// Adds overrides for the API and the console, in the scope of the request. Methods block, and
/// throw IllegalArgumentException for the user if the request is invalid.
public record OverrideService(Rosters rosters, EventLoop loop, Supplier<ReceiverGraph> reach) {
  /// Adds an override to one schedule.
  public ShiftChangesResponse add(Schedule schedule, Rosters.Request request)
      throws InterruptedException {
    return changes(schedule, LoopCalls.await(loop, () -> rosters.add(schedule, request)));
  }

  /// The schedules in which a person has a place.
  public List<Schedule> schedulesOf(String person) {
    List<Schedule> found =
        rosters.all().stream()
            .filter(each ->
                each.schedule()
                    .find(person)
                    .filter(known -> each.participants().contains(known.name()))
                    .isPresent())
            .map(Roster::schedule)
            .filter(each -> each.isVisibleTo(RequestScope.current()))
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
  public List<ShiftChangesResponse> away(Rosters.Request request) throws InterruptedException {
    List<Schedule> schedules =
        schedulesOf(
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
                    .map(made -> OverrideEffect.of(roster, made, reach.get())))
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
