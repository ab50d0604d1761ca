package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Matcher;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.Person;
import tocsin.oncall.Rosters;
import tocsin.oncall.Rotation;
import tocsin.oncall.Schedule;
import tocsin.oncall.Step;
import tocsin.oncall.StepFilter;
import tocsin.pipeline.World.Member;

/// The route's receiver `pager` is first flushed at 10 s, then every 30 s, and repeats after 4 h.
final class EscalationStepsTest {
  private static final SendResult REFUSED =
      new SendResult.Refused(SendResult.FailureReason.CLIENT_ERROR, "401");
  private static final SendResult DELIVERED = new SendResult.Delivered(Map.of(), "ok");

  private final World world = new World();
  private final Map<String, Person> people = new HashMap<>();
  private final List<Member> members = new ArrayList<>();
  private List<Step> steps = List.of();
  private List<Rotation> rotations = List.of();
  private boolean pagerIsEmpty;
  private Duration repeat = Duration.ofHours(4);

  EscalationStepsTest() {
    for (String name : List.of("ana", "ben", "cy")) {
      people.put(
          name,
          new Person(
              name,
              List.of(),
              List.of(new Person.Contact(name, Duration.ZERO, Optional.empty(), StepFilter.NONE))));
    }
  }

  private static Step to(String receiver, int after) {
    return new Step(new Step.ToReceiver(receiver), Duration.ofSeconds(after), Optional.empty());
  }

  private static Step every(int seconds, Step step) {
    return new Step(step.target(), step.after(), Optional.of(Duration.ofSeconds(seconds)));
  }

  private static Step schedule(int after, boolean next) {
    return new Step(new Step.ToSchedule("db", next), Duration.ofSeconds(after), Optional.empty());
  }

  private void rotate(int seconds, String... names) {
    pagerIsEmpty = true;
    rotations =
        List.of(
            new Rotation(
                List.of(names),
                ZoneOffset.UTC,
                LocalDateTime.ofInstant(world.start, ZoneOffset.UTC),
                Duration.ofSeconds(seconds),
                Optional.empty(),
                0,
                List.of()));
  }

  /// Ana gets a push, and from two minutes later a call each three minutes.
  private void giveAnaAPhone() {
    people.put(
        "ana",
        new Person(
            "ana",
            List.of(),
            List.of(
                new Person.Contact("ana", Duration.ZERO, Optional.empty(), StepFilter.NONE),
                new Person.Contact(
                    "ana-call",
                    Duration.ofMinutes(2),
                    Optional.of(Duration.ofMinutes(3)),
                    StepFilter.NONE))));
  }

  private Schedule db() {
    return new Schedule(
        "db",
        Optional.empty(),
        ZoneOffset.UTC,
        "lead",
        rotations,
        people,
        Schedule.Reporting.DEFAULT,
        Optional.empty(),
        Optional.empty());
  }

  private void load(Member member) {
    PipelineConfig config =
        world.config(
            World.groupedByName(
                Optional.of(Duration.ofSeconds(10)),
                Optional.of(Duration.ofSeconds(30)),
                Optional.of(repeat)));
    var integrations = config.receivers().getFirst().integrations();
    var receivers =
        new ArrayList<>(List.of(new Receiver("pager", pagerIsEmpty ? List.of() : integrations)));
    List.of("lead", "ana", "ana-call", "ben", "cy")
        .forEach(name -> receivers.add(new Receiver(name, integrations)));
    OnCallReload.use(
        member.pipeline,
        config.withReceivers(receivers),
        new OnCallConfig(
            Optional.empty(), Map.of("pager", steps), Map.of(), Map.of("db", db()), Map.of()));
  }

  private Member start(String name) {
    Member member = world.start(name);
    load(member);
    members.add(member);
    return member;
  }

  private Member startThree() {
    start("a");
    start("b");
    return start("c");
  }

  private Alert fire(Member member, String instance) {
    Alert alert = world.firingForADay("Down", instance);
    member.post(alert);
    return alert;
  }

  /// The requests, without their reasons.
  private List<String> sent() {
    return world.sent.stream().map(line -> line.replaceFirst(",.*:", "")).toList();
  }

  private void replace(Member member, String person, String by) {
    var _ =
        member
            .pipeline
            .onCallHost()
            .rosters()
            .add(
                db(),
                new Rosters.Request(
                    Optional.of(by),
                    Optional.of(person),
                    world.start,
                    world.loop.now().plusSeconds(100),
                    "",
                    "ana"));
  }

  @Test
  void aPagerThatRefusesStillEscalates() {
    steps = List.of(to("lead", 5));
    world.answer = about -> about.receiver().equals("pager") ? REFUSED : DELIVERED;
    fire(startThree(), "1");
    world.advance(60);
    assertThat(sent())
        .filteredOn(line -> !line.endsWith("(failed)"))
        .containsExactly("15s lead +1");
  }

  @Test
  void aStepMayNameAReceiverAgain() {
    steps = List.of(to("pager", 45), to("lead", 100), to("lead", 200));
    fire(startThree(), "1");
    world.advance(600);
    assertThat(sent())
        .containsExactly("10s pager +1", "55s pager +1", "110s lead +1", "210s lead +1");
  }

  @Test
  void aStepRepeatsUntilAcknowledgedAndAllStartAgainAtTheExpiry() {
    steps = List.of(to("ana", 0), every(100, to("lead", 60)));
    Alert alert = fire(startThree(), "1");
    world.advance(200);
    var _ = members.getFirst().pipeline.acks().put(alert, "ana", "", Duration.ofSeconds(500));
    world.advance(600);
    assertThat(sent())
        .containsExactly(
            "10s pager +1",
            "10s ana +1",
            "70s lead +1",
            "170s lead +1",
            "700s ana +1",
            "760s lead +1");
  }

  @Test
  void aGroupIsRepeatedAtThePaceOfItsOldestAlert() {
    pagerIsEmpty = true;
    steps = List.of(every(120, to("lead", 0)));
    Member member = start("a");
    fire(member, "1");
    world.advance(30);
    fire(member, "2");
    world.advance(260);
    assertThat(sent())
        .containsExactly("10s lead +1", "40s lead +1 +2", "130s lead +1 +2", "250s lead +1 +2");
  }

  @Test
  void theTimerStartsWhenTheAlertIsUnmutedAndASilenceStopsTheSteps() {
    steps = List.of(every(60, to("lead", 60)));
    Member member = start("a");
    member.silence(Duration.ofSeconds(90), Matcher.equal("instance", "1"));
    fire(member, "1");
    world.advance(180);
    member.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
    world.advance(600);
    assertThat(sent()).containsExactly("101s pager +1", "161s lead +1");
  }

  @Test
  void aHeldAlertGetsNoStep() {
    steps = List.of(to("pager", 60), to("lead", 60));
    Member member = start("a");
    Alert alert = fire(member, "1");
    world.advance(30);
    member.pipeline.hold(List.of(alert.endingAt(world.loop.now())));
    world.advance(200);
    assertThat(sent()).containsExactly("10s pager +1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAcknowledgementStopsAStepThatIsBeingRetried(boolean outcomeUnknown) {
    pagerIsEmpty = true;
    steps = List.of(to("lead", 0));
    world.answer =
        _ ->
            new SendResult.Retryable(
                Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "504", outcomeUnknown);
    Member member = start("a");
    Alert alert = fire(member, "1");
    world.advance(20);
    var _ = member.pipeline.acks().put(alert, "ana", "", Duration.ofHours(1));
    world.answer = _ -> DELIVERED;
    world.advance(600);
    assertThat(world.sent).isNotEmpty();
    assertThat(world.delivered()).isEmpty();
  }

  @Test
  void aNewOccurrenceStartsFromTheFirstStep() {
    pagerIsEmpty = true;
    steps = List.of(to("lead", 100));
    fire(startThree(), "1");
    world.advance(50);
    members.getFirst().post(world.resolved("Down", "1"));
    world.advance(50);
    fire(members.getLast(), "1");
    world.advance(200);
    assertThat(sent()).containsExactly("210s lead +1");
  }

  @Test
  void aPersonsStepsGoOnBesideLaterSteps() {
    rotate(3_600, "ana", "ben");
    giveAnaAPhone();
    steps = List.of(schedule(0, false), schedule(200, true));
    fire(startThree(), "1");
    world.advance(320);
    members.getFirst().post(world.resolved("Down", "1"));
    world.advance(600);
    assertThat(sent())
        .containsExactly(
            "10s ana +1",
            "130s ana-call +1",
            "210s ben +1",
            "310s ana-call +1",
            "340s ana -1",
            "340s ana-call -1",
            "340s ben -1");
  }

  @Test
  void aRefusedStepStartsThePersonsNextOneOnceThePeersHaveTried() {
    rotate(3_600, "ana");
    giveAnaAPhone();
    steps = List.of(schedule(0, false));
    world.answer = about -> about.receiver().equals("ana") ? REFUSED : DELIVERED;
    fire(startThree(), "1");
    world.advance(200);
    assertThat(sent())
        .filteredOn(line -> line.contains("ana-call"))
        .containsExactly("15s ana-call +1", "190s ana-call +1");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aHandoffPagesEachPersonOnceWhicheverMemberFails(int victim) {
    rotate(100, "ana", "ben", "ben", "ben", "ben", "ben", "ben", "ben");
    giveAnaAPhone();
    steps = List.of(schedule(0, false));
    fire(startThree(), "1");
    world.advance(99);
    members.remove(victim).kill();
    world.advance(400);
    members.getFirst().post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(sent())
        .map(line -> line.split(" ", 2)[1])
        .containsExactly("ana +1", "ben +1", "ana -1", "ben -1");
    assertThat(sent().get(1)).matches("10[0-4]s .*");
  }

  @Test
  void thePersonWhoseShiftEndedGetsNoRepeats() {
    repeat = Duration.ofSeconds(200);
    rotate(100, "ana", "ben", "ben", "ben", "ben");
    steps = List.of(schedule(0, false), schedule(30, true));
    fire(start("a"), "1");
    world.advance(400);
    assertThat(sent()).containsExactly("10s ana +1", "40s ben +1", "100s ben +1", "310s ben +1");
  }

  @Test
  void aHandoffPagesNobodyForAnAcknowledgedAlert() {
    rotate(100, "ana", "ben");
    steps = List.of(schedule(0, false));
    Alert alert = fire(startThree(), "1");
    world.advance(50);
    var _ = members.getFirst().pipeline.acks().put(alert, "ana", "", Duration.ofHours(1));
    world.advance(500);
    assertThat(sent()).containsExactly("10s ana +1");
  }

  @Test
  void anOverrideOnAnyMemberIsAHandoffAndSoIsItsEnd() {
    rotate(3_600, "ana");
    steps = List.of(schedule(0, false));
    fire(startThree(), "1");
    world.advance(55);
    replace(members.getFirst(), "ana", "cy");
    world.advance(300);
    assertThat(sent()).containsExactly("10s ana +1", "55s cy +1", "155s ana +1");
  }

  @Test
  void aPersonWhomAReloadRemovesStillGetsTheResolution() {
    rotate(3_600, "ana");
    steps = List.of(schedule(0, false));
    Member member = start("a");
    fire(member, "1");
    world.advance(55);
    rotate(3_600, "ben");
    load(member);
    world.advance(30);
    member.post(world.resolved("Down", "1"));
    world.advance(120);
    assertThat(sent())
        .startsWith("10s ana +1", "55s ben +1")
        .map(line -> line.split(" ", 2)[1])
        .containsExactlyInAnyOrder("ana +1", "ben +1", "ana -1", "ben -1");
  }

  @Test
  void theFallbackGetsWhatReachesNobody() {
    pagerIsEmpty = true;
    steps = List.of(schedule(0, false), schedule(60, true));
    fire(startThree(), "1");
    world.advance(100);
    assertThat(sent()).containsExactly("10s lead +1", "70s lead +1");
  }

  @Test
  void theFallbackStandsInForAPersonWhoIsNoLongerConfigured() {
    rotate(3_600, "ana");
    steps = List.of(schedule(0, false));
    Member member = start("a");
    replace(member, "ana", "cy");
    people.remove("cy");
    load(member);
    fire(member, "1");
    world.advance(60);
    assertThat(sent()).containsExactly("10s lead +1");
  }

  @Test
  void aRestartOfTheOnlyMemberRepeatsNoStepAndLosesNone() {
    rotate(3_600, "ana", "ben");
    steps = List.of(schedule(0, false), schedule(30, false), schedule(200, true));
    Member member = start("a");
    fire(member, "1");
    world.advance(60);
    member.kill();
    world.advance(20);
    start("a");
    world.advance(200);
    assertThat(sent()).containsExactly("10s ana +1", "40s ana +1", "210s ben +1");
  }

  @Test
  void explainPromisesNoRepeatAfterTheEndOfAShift() {
    rotate(100, "ana", "ben");
    steps = List.of(schedule(0, false));
    Member member = start("a");
    Alert alert = fire(member, "1");
    world.advance(120);
    assertThat(World.integrations(member, alert))
        .filteredOn(each -> each.place().startsWith("ana"))
        .singleElement()
        .extracting(Explanation.IntegrationStatus::why)
        .asString()
        .startsWith("Sent to ana")
        .contains("will not repeat: no longer on call");
  }

  @Test
  void explainAndTheHistoryNameThePeople() {
    rotate(3_600, "ana", "ben");
    steps = List.of(schedule(0, false), schedule(200, true));
    Member member = start("a");
    Alert alert = fire(member, "1");
    world.advance(20);
    assertThat(World.integrations(member, alert).getLast().why())
        .matches("Will escalate at .* unless acknowledged: ben is next on call for db");
    assertThat(member.pipeline.history().of(alert.fingerprint(), 100))
        .anyMatch(event -> event.detail().contains("escalated: ana is on call for db"));
  }
}
