package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.oncall.OverrideEffect;
import tocsin.oncall.Person;
import tocsin.oncall.Roster;
import tocsin.oncall.Step;
import tocsin.oncall.StepFilter;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

/// Steps with matchers and time intervals, in virtual time.
final class StepFiltersTest {
  private static final int OPENS = 3_600;
  private static final int CLOSES = 7_200;
  private static final StepFilter CRITICAL = filter("critical", false);
  private static final StepFilter LATER = filter("", true);
  private static final List<StepFilter> FILTERS =
      List.of(StepFilter.NONE, CRITICAL, LATER, filter("warning", false), filter("critical", true));

  private static StepFilter filter(String severity, boolean isLater) {
    return new StepFilter(
        severity.isEmpty() ? List.of() : List.of(Matcher.equal("severity", severity)),
        isLater ? List.of("later") : List.of(),
        List.of());
  }

  /// Its time interval `later` is the second hour.
  private static OnCallWorld world() {
    var on = new OnCallWorld();
    int minute = on.world.start.atZone(ZoneOffset.UTC).toLocalTime().toSecondOfDay() / 60;
    var times = List.of(new Range(minute + OPENS / 60, minute + CLOSES / 60));
    on.world.timeIntervals =
        Map.of(
            "later",
            List.of(
                new TimeInterval(
                    Optional.of(times),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    ZoneOffset.UTC)));
    return on;
  }

  private static Person.Contact contact(String receiver, int after, StepFilter filter) {
    return new Person.Contact(receiver, Duration.ofSeconds(after), Optional.empty(), filter);
  }

  private static void fire(OnCallWorld on, String severity) {
    Instant now = on.world.loop.now();
    Labels labels = Labels.of("alertname", "Down", "severity", severity);
    on.first()
        .post(new Alert(labels, Labels.EMPTY, now, now.plus(Duration.ofDays(1)), now, "", false));
  }

  @Test
  void aWarningWaitsForItsIntervalAndSoDoesTheBackup() {
    OnCallWorld on = world();
    on.people.put(
        "ana",
        new Person(
            "ana",
            List.of(),
            List.of(contact("ana", 0, LATER), contact("ana-call", 60, CRITICAL))));
    on.start(3);
    fire(on, "warning");
    on.until(OPENS + 1_000);
    assertThat(on.sent()).containsExactly("3600s ana", "4500s ben");
  }

  @Test
  void anUrgentAlertPassesByAPersonWhoHasNoStepForIt() {
    OnCallWorld on = world();
    on.people.put("ana", new Person("ana", List.of(), List.of(contact("ana", 0, LATER))));
    on.start(3);
    fire(on, "critical");
    on.until(1_000);
    assertThat(on.sent()).containsExactly("30s lead", "930s ben");
  }

  @Test
  void aWarningInTheGroupOfAnOutageAddsNoCall() {
    OnCallWorld on = world();
    on.people.put(
        "ana",
        new Person(
            "ana",
            List.of(),
            List.of(contact("ana", 0, StepFilter.NONE), contact("ana-call", 60, CRITICAL))));
    on.start(1);
    fire(on, "critical");
    on.until(100);
    fire(on, "warning");
    on.until(800);
    assertThat(on.sent()).containsExactly("30s ana", "90s ana-call", "330s ana");
  }

  @Test
  void anOverrideReportsItsShiftsAndAPersonOnTwoSteps() {
    OnCallWorld on = world();
    on.steps.put(
        "pager",
        List.of(
            OnCallWorld.onCall(0),
            new Step(
                new Step.ToPerson(on.people.get("cy")), Duration.ofMinutes(15), Optional.empty())));
    on.start(1);
    on.override("cy", "ana", 100, 200);
    on.override("cy", "ben", 300, 400);
    on.until(10);
    Roster roster = on.host().rosters().all().getFirst();
    OverrideEffect first =
        OverrideEffect.of(roster, roster.overrides().getFirst(), on.host().reach());
    assertThat(first.changes())
        .singleElement()
        .returns(on.world.start.plusSeconds(200), OverrideEffect.Change::endsAt);
    assertThat(first.warnings())
        .singleElement()
        .asString()
        .startsWith("cy is on two steps of pager");
    assertThat(
            OverrideEffect.of(roster, roster.overrides().getLast(), on.host().reach()).warnings())
        .containsExactly("it changes no shift of db, because ben has none in that time");
  }

  static IntStream seeds() {
    return IntStream.range(0, 60);
  }

  /// Random people, steps and overrides. Each receiver is named after its place in [#FILTERS].
  private static OnCallWorld randomWorld(Random random) {
    OnCallWorld on = world();
    on.shift = Duration.ofSeconds(2_000 + random.nextInt(6_000));
    on.people.replaceAll((name, _) ->
        new Person(
            name,
            List.of(),
            random
                .ints(1 + random.nextInt(2), 0, FILTERS.size())
                .distinct()
                .mapToObj(
                    kind -> contact(name + "-" + kind, 120 * random.nextInt(2), FILTERS.get(kind)))
                .toList()));
    var steps = new ArrayList<Step>();
    for (int after = 0; after < 2_000; after += 900) {
      List<Step.Target> targets =
          List.of(
              new Step.ToSchedule("db", false),
              new Step.ToSchedule("db", true),
              new Step.ToPerson(on.people.get("cy")));
      steps.add(
          new Step(
              targets.get(random.nextInt(3)),
              Duration.ofSeconds(after),
              Optional.empty(),
              random.nextInt(3) == 0 ? CRITICAL : StepFilter.NONE));
    }
    steps.add(
        new Step(new Step.ToReceiver("boss"), Duration.ofMinutes(45), Optional.empty(), CRITICAL));
    on.steps.put("pager", steps);
    return on;
  }

  private static void run(OnCallWorld on, Random random, int firesAt, String severity) {
    on.start(1);
    on.override(
        "cy",
        random.nextBoolean() ? "ana" : null,
        random.nextInt(1, 4_000),
        random.nextInt(4_000, 9_000));
    on.until(firesAt);
    fire(on, severity);
    on.until(firesAt + CLOSES);
  }

  /// Removing a person leaves their shifts to the fallback, and their steps to the next step.
  @ParameterizedTest
  @MethodSource("seeds")
  void anUrgentAlertReachesSomebodyNoLaterThanWithoutItsUnreachablePeople(int seed) {
    var first = new ArrayList<Long>();
    for (boolean removes : List.of(false, true)) {
      var random = new Random(seed);
      OnCallWorld on = randomWorld(random);
      boolean isOpen = random.nextBoolean();
      List<Integer> applying = isOpen ? List.of(0, 1, 2, 4) : List.of(0, 1);
      if (removes) {
        on.people.replaceAll((name, person) ->
            new Person(
                name,
                List.of(),
                person.contacts().stream()
                    .filter(each -> applying.contains(FILTERS.indexOf(each.filter())))
                    .map(each ->
                        contact(each.receiver(), (int) each.after().toSeconds(), StepFilter.NONE))
                    .toList()));
        on.steps.put(
            "pager",
            on.steps.get("pager").stream()
                .filter(step ->
                    !(step.target() instanceof Step.ToPerson)
                        || !on.people.get("cy").contacts().isEmpty())
                .toList());
      }
      int firesAt = (isOpen ? OPENS : 0) + random.nextInt(1, 500);
      run(on, random, firesAt, "critical");
      first.add(on.delivered.getFirst().second() - firesAt);
    }
    assertThat(first).isSorted();
    assertThat(first.getFirst())
        .as("group_wait, and the latest first contact")
        .isLessThanOrEqualTo(30 + 120);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aWarningRingsNoStepThatExcludesIt(int seed) {
    var random = new Random(seed);
    OnCallWorld on = randomWorld(random);
    run(on, random, random.nextInt(1, CLOSES), "warning");
    assertThat(on.delivered)
        .noneMatch(sent -> sent.receiver().matches("boss|.*-[14]"))
        .noneMatch(sent ->
            sent.receiver().endsWith("-2") && (sent.second() < OPENS || sent.second() >= CLOSES));
  }
}
