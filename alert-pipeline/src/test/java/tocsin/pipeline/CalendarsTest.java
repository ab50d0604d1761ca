package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import tocsin.oncall.CalendarEvent;
import tocsin.oncall.CalendarSchema;
import tocsin.oncall.Calendars;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.OnCallMetrics;
import tocsin.oncall.Person;
import tocsin.oncall.Roster;
import tocsin.oncall.Schedule;
import tocsin.oncall.ScheduleProblem;
import tocsin.oncall.Step;
import tocsin.oncall.StepFilter;

/// Three members and a calendar that is fetched every five minutes.
final class CalendarsTest {
  private final World world = new World();
  private final Map<String, World.Member> members = new TreeMap<>();
  private final Map<String, Calendars> calendars = new TreeMap<>();
  private final List<String> fetchers = new ArrayList<>();
  private String title = "ana";
  private Predicate<String> fails = _ -> false;

  private Schedule schedule(int address) {
    var people = new HashMap<String, Person>();
    people.put("ana", new Person("ana", List.of(), List.of()));
    people.put(
        "ben",
        new Person(
            "ben",
            List.of(),
            List.of(new Person.Contact("chat", Duration.ZERO, Optional.empty(), StepFilter.NONE))));
    return new Schedule(
        "db",
        Optional.empty(),
        ZoneOffset.UTC,
        "pager",
        List.of(),
        people,
        Schedule.Reporting.DEFAULT,
        Optional.of(new Schedule.Calendar(() -> address, Duration.ofMinutes(5), List.of())),
        Optional.empty());
  }

  private void start(String... names) {
    for (String name : names) {
      World.Member member = world.start(name);
      members.put(name, member);
      calendars.put(
          name,
          new Calendars(
              member.replication,
              member.own,
              member.peers(),
              member.pipeline.onCallHost().rosters(),
              (_, _, from, until) -> {
                fetchers.add(name);
                if (fails.test(name)) {
                  throw new IOException("status 500");
                }
                return new CalendarSchema.Content(
                    until, List.of(new CalendarEvent(from, until, title, List.of())), List.of());
              },
              member.own,
              new OnCallMetrics(
                  new PrometheusRegistry(),
                  member.pipeline.onCallHost().rosters(),
                  member.own::now)));
      use(name, 1);
      calendars.get(name).start();
    }
  }

  private void use(String name, int address) {
    var schedules = Map.of("db", schedule(address));
    var steps =
        List.of(new Step(new Step.ToSchedule("db", false), Duration.ZERO, Optional.empty()));
    AlertPipeline pipeline = members.get(name).pipeline;
    OnCallReload.use(
        pipeline,
        pipeline.config(),
        new OnCallConfig(Optional.empty(), Map.of("pager", steps), Map.of(), schedules, Map.of()));
    calendars.get(name).use(schedules);
  }

  private Roster roster(String member) {
    return members.get(member).pipeline.onCallHost().rosters().get("db").orElseThrow();
  }

  private void assertOnCall(String person) {
    members
        .keySet()
        .forEach(name -> assertThat(roster(name).at(world.loop.now())).containsOnlyKeys(person));
  }

  private List<ScheduleProblem> problems() {
    return calendars.get("b").problems(roster("b"));
  }

  @Test
  void oneMemberFetchesForAllAndAnEditPagesTheNewPerson() {
    start("a", "b", "c");
    assertThat(problems()).isEmpty();
    world.advance(3_590);
    assertThat(fetchers).hasSize(12);
    assertOnCall("ana");
    title = "ben";
    members.get("a").post(world.firing("Down", "1"));
    world.advance(60);
    assertOnCall("ben");
    assertThat(world.sent).filteredOn(line -> line.contains("chat")).hasSize(1);
  }

  @Test
  void aFailingCalendarChangesNoShiftAndIsReportedAfterAnHour() {
    start("a", "b", "c");
    world.advance(60);
    fails = _ -> true;
    members.values().forEach(World.Member::kill);
    start("a", "b", "c");
    world.advance(3_600);
    assertThat(problems()).isEmpty();
    world.advance(600);
    assertOnCall("ana");
    assertThat(problems()).singleElement().asString().contains("CALENDAR_FAILING", "status 500");
    fails = member -> !member.equals("c");
    title = "ben";
    world.advance(3_600);
    assertOnCall("ben");
    assertThat(problems()).isEmpty();
  }

  @Test
  void aNewAddressIsFetchedAtOnceButOnlyOnceDuringARollout() {
    start("a", "b", "c");
    world.advance(60);
    title = "ben";
    use("a", 2);
    world.advance(120);
    assertOnCall("ben");
    assertThat(fetchers).hasSize(2);
  }

  @Test
  void anUnexpectedErrorIsReportedWithoutItsMessage() {
    fails =
        _ -> {
          throw new IllegalStateException("https://secret");
        };
    start("a", "b", "c");
    world.advance(60);
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("IllegalStateException")
        .doesNotContain("secret");
  }
}
