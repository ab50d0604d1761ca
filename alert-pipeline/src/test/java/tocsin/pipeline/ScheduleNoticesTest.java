package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.Rotation;
import tocsin.oncall.Schedule;
import tocsin.oncall.ScheduleNotices;
import tocsin.oncall.ScheduleProblem;

final class ScheduleNoticesTest {
  private static final int HOUR = 3_600;

  private final World world = new World();
  private final List<World.Member> members = new ArrayList<>();
  private final PipelineConfig routing =
      world.config(
          World.groupedByName(
              Optional.of(Duration.ofSeconds(10)),
              Optional.of(Duration.ofSeconds(30)),
              Optional.of(Duration.ofDays(30))));

  /// Daily shifts, up to a number of hours.
  private OnCallConfig rotation(int hours, boolean notices, String... names) {
    var start = LocalDateTime.ofInstant(world.start, ZoneOffset.UTC);
    var rotation =
        new Rotation(
            List.of(names),
            ZoneOffset.UTC,
            start,
            Duration.ofDays(1),
            Optional.of(start.plusHours(hours)),
            0,
            List.of());
    var schedule =
        new Schedule(
            "db",
            Optional.empty(),
            ZoneOffset.UTC,
            "chat",
            List.of(rotation),
            Map.of(),
            new Schedule.Reporting(notices, notices, Labels.EMPTY),
            Optional.empty(),
            Optional.empty());
    return new OnCallConfig(Optional.empty(), Map.of(), Map.of(), Map.of("db", schedule), Map.of());
  }

  private void start(OnCallConfig config) {
    members.clear();
    for (String name : List.of("a", "b", "c")) {
      World.Member member = world.start(name, routing);
      OnCallReload.use(member.pipeline, routing, config);
      new ScheduleNotices(
              member.replication,
              member.own,
              member.pipeline.onCallHost().rosters(),
              roster -> ScheduleProblem.of(roster, world.loop.now()),
              member.pipeline.onCallHost().notices(""))
          .start();
      members.add(member);
    }
  }

  /// Reloads one member after the other.
  private void rollOut(OnCallConfig config) {
    for (World.Member member : members) {
      OnCallReload.use(member.pipeline, routing, config);
      world.advance(HOUR);
    }
  }

  private List<String> summaries() {
    return IntStream.range(0, world.sent.size())
        .filter(i -> world.sent.get(i).contains("+"))
        .mapToObj(world.requests::get)
        .flatMap(each -> each.alerts().stream())
        .map(alert -> alert.annotations().get("summary"))
        .toList();
  }

  @Test
  void aHandoffAndEachEditAreAnnouncedOnce() {

    start(rotation(1_000, true, "ana", "ben"));
    world.advance(25 * HOUR);
    rollOut(rotation(1_000, true, "ana", "cy"));
    members.forEach(World.Member::kill);
    start(rotation(1_000, true, "dev"));
    world.advance(HOUR);
    assertThat(summaries())
        .containsExactly(
            "On call for db: ben, after ana",
            "On call for db: cy, after ben",
            "On call for db: dev, after cy");
  }

  @Test
  void aGapIsReportedSevenDaysAheadUntilItIsClosed() {
    start(rotation(7 * 24 + 2, true, "ana"));
    world.advance(2 * HOUR - 60);
    assertThat(world.sent).isEmpty();
    world.advance(2 * HOUR);
    assertThat(summaries()).singleElement().asString().startsWith("Nobody is on call for db from ");
    members.forEach(
        member -> OnCallReload.use(member.pipeline, routing, rotation(1_000, true, "ana")));
    world.advance(60);
    assertThat(world.sent).hasSize(2).last().asString().endsWith("-");
  }

  @Test
  void bothCanBeTurnedOff() {
    start(rotation(1, false, "ana"));
    world.advance(2 * HOUR);
    assertThat(world.sent).isEmpty();
  }
}
