package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.pipeline.World.Member;
import tocsin.silence.NoticeSettings;
import tocsin.silence.RecurringSilence;
import tocsin.silence.RecurringSilences;
import tocsin.silence.Silence;
import tocsin.silence.SilenceAnswer;
import tocsin.silence.SilencePolicy;
import tocsin.silence.SilenceRequest;
import tocsin.silence.SilenceSettings;
import tocsin.silence.SilenceWindows;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

class SilenceAutomationTest {
  private static final Matcher DISK = Matcher.equal("alertname", "Disk");
  private static final Matcher ALL = Matcher.of(MatchType.MATCHES, "alertname", ".+");
  private static final SilencePolicy STRICT =
      new SilencePolicy(
          Optional.of(Duration.ofHours(1)),
          Optional.of(Matcher.of(MatchType.MATCHES, "comment", "OPS-.*")),
          true);

  /// Minutes 10 to 20 of every hour.
  private static final RecurringSilence HOURLY =
      new RecurringSilence(
          "hourly",
          List.of(DISK),
          new SilenceWindows(
              List.of(
                  new TimeInterval(
                      Optional.of(
                          Stream.iterate(10, minute -> minute + 60)
                              .limit(24)
                              .map(minute -> new Range(minute, minute + 10))
                              .toList()),
                      Optional.empty(),
                      Optional.empty(),
                      Optional.empty(),
                      Optional.empty(),
                      ZoneOffset.UTC))),
          "ops",
          "backup");

  private final World world = new World();
  private final Map<Member, SilenceAutomation> automation = new HashMap<>();
  private SilenceSettings settings = SilenceSettings.DEFAULT;

  private Member start(String name) {
    Member member =
        world.start(
            name,
            world.config(
                World.groupedByName(Optional.empty(), Optional.empty(), Optional.empty())));
    var added =
        new SilenceAutomation(member.pipeline, member.replication, member.own, "http://tocsin");
    added.use(settings);
    member.own.after(Duration.ofMillis(10), added::start);
    automation.put(member, added);
    world.advance(1);
    return member;
  }

  private void advanceToMinute(int minute) {
    world.advance(Math.floorMod(60L * minute - world.loop.now().getEpochSecond(), 3600));
  }

  private List<Silence> silences(Member member, Silence.State state) {
    return member.pipeline.silences().all().stream()
        .filter(each -> each.state(world.loop.now()) == state)
        .toList();
  }

  private void fire(Member member) {
    member.post(world.firing("Disk", "1").endingAt(world.loop.now().plus(Duration.ofDays(1))));
  }

  private List<String> notified() {
    return world.requests.stream()
        .flatMap(sent -> sent.alerts().stream().filter(alert -> !alert.isResolved(sent.now())))
        .map(Alert::name)
        .toList();
  }

  @Test
  void occurrencesOutliveTheirCreatorAndAPartitionDoesNotDuplicateThem() {
    Member a = start("a");
    Member b = start("b");
    Member c = start("c");
    automation.get(a).recurring().save(HOURLY, false);
    world.advance(1);
    a.kill();
    world.network.cutOff("c", true);
    world.advance(7200);
    advanceToMinute(11);
    assertThat(silences(c, Silence.State.ACTIVE)).hasSize(1);
    world.network.cutOff("c", false);
    fire(b);
    advanceToMinute(19);
    assertThat(silences(b, Silence.State.ACTIVE)).hasSize(1);
    assertThat(silences(b, Silence.State.PENDING)).hasSize(1);
    assertThat(notified()).isEmpty();
    advanceToMinute(26);
    assertThat(notified()).containsExactly("Disk");
  }

  @Test
  void anExpiredOccurrenceIsSkippedAndOneThatBeganDuringAnOutageIsCreated() {
    Member a = start("a");
    advanceToMinute(5);
    automation.get(a).recurring().save(HOURLY, false);
    world.advance(1);
    a.pipeline.silences().expire(silences(a, Silence.State.PENDING).getFirst().id());
    advanceToMinute(15);
    assertThat(silences(a, Silence.State.ACTIVE)).isEmpty();
    a.kill();
    world.advance(3 * 3600);
    assertThat(silences(start("a"), Silence.State.ACTIVE)).hasSize(1);
  }

  @Test
  void aDeletionBeatsLaterSchedulingAcrossAPartitionAndTheNameCanBeReused() {
    Member a = start("a");
    Member b = start("b");
    advanceToMinute(11);
    automation.get(a).recurring().save(HOURLY, false);
    world.advance(1);
    world.network.cutOff("b", true);
    automation.get(a).recurring().delete("hourly", "");
    world.advance(7200);
    world.network.cutOff("b", false);
    world.advance(30);
    assertThat(automation.get(b).recurring().all()).isEmpty();
    assertThat(silences(b, Silence.State.ACTIVE)).isEmpty();
    assertThat(silences(b, Silence.State.PENDING)).isEmpty();
    automation.get(b).recurring().save(HOURLY, false);
    world.advance(1);
    assertThat(silences(a, Silence.State.ACTIVE)).hasSize(1);
  }

  @Test
  void definitionsInTheFileAreReadOnlyAndEndWithTheirRemoval() {
    settings = new SilenceSettings(SilencePolicy.NONE, NoticeSettings.NONE, List.of(HOURLY));
    advanceToMinute(11);
    Member a = start("a");
    Member b = start("b");
    world.advance(60);
    assertThat(b.pipeline.silences().all()).hasSize(2);
    assertThat(automation.get(b).recurring().delete("hourly", ""))
        .isCompletedWithValue(RecurringSilences.Result.READ_ONLY);
    automation.get(a).use(SilenceSettings.DEFAULT);
    world.advance(60);
    assertThat(silences(b, Silence.State.EXPIRED)).hasSize(2);
  }

  @Test
  void aSilenceOfEverythingIsReportedOnceAlthoughItsMemberFails() {
    settings = notices(true);
    Member a = start("a");
    Member b = start("b");
    start("c");
    a.silence(Duration.ofHours(1), ALL);
    a.kill();
    fire(b);
    world.advance(44 * 60);
    assertThat(notified()).containsExactly("TocsinSilenceCreated");
    world.advance(5 * 60);
    b.kill();
    world.advance(20 * 60);
    assertThat(notified()).containsExactly("TocsinSilenceCreated", "TocsinSilenceExpiring", "Disk");
  }

  @Test
  void anExpiryIsNotReportedIfNothingFiresOrAnotherSilenceContinues() {
    settings = notices(false);
    Member a = start("a");
    a.silence(Duration.ofMinutes(30), Matcher.equal("alertname", "Quiet"));
    a.silence(Duration.ofMinutes(30), DISK);
    a.silence(Duration.ofHours(2), DISK);
    fire(a);
    world.advance(3600);
    assertThat(notified()).isEmpty();
  }

  private static SilenceSettings notices(boolean created) {
    return new SilenceSettings(
        SilencePolicy.NONE,
        new NoticeSettings(created, Duration.ofMinutes(15), Labels.EMPTY, List.of()),
        List.of());
  }

  @Test
  void anImportedSilenceSurvivesThePolicyAndAFailoverAndCanOnlyBeShortened() {
    settings = new SilenceSettings(STRICT, notices(true).notices(), List.of());
    Member a = start("a");
    Member b = start("b");
    Instant now = world.loop.now();
    var old =
        new Silence(
            "old",
            List.of(ALL),
            now,
            now.plus(Duration.ofDays(9)),
            now,
            "ops",
            "no ticket",
            Map.of(),
            false);
    a.pipeline.silences().adopt(List.of(old));
    world.advance(1);
    a.kill();
    world.advance(600);
    assertThat(silences(b, Silence.State.ACTIVE)).containsExactly(old);
    assertThat(notified()).isEmpty();
    assertThat(moveEnd(b, old, 60).toString())
        .contains("maximum is 1h", "must match OPS-.*", "every alert");
    assertThat(moveEnd(b, old, -60)).isEqualTo(new SilenceAnswer.Stored("old"));
  }

  private SilenceAnswer moveEnd(Member member, Silence old, int seconds) {
    var answer =
        member
            .pipeline
            .silences()
            .put(
                new SilenceRequest(
                    Optional.of(old.id()),
                    old.matchers(),
                    Optional.of(old.startsAt()),
                    old.endsAt().plusSeconds(seconds),
                    "ops",
                    old.comment(),
                    Map.of()));
    world.advance(1);
    return answer.toCompletableFuture().resultNow();
  }

  @Test
  void thePolicyRequiresOneSelectiveMatcher() {
    var parser = new MatcherParser(MatcherParser.Mode.FALLBACK, "test");
    Predicate<String> accepted =
        text -> STRICT.violation(parser.list(text), "OPS-1", Duration.ofHours(1)).isEmpty();
    assertThat(List.of("a=b", "a=~db.*", "a=~x|y", "a=~.+,b=c")).allMatch(accepted);
    assertThat(
            List.of("a=~.+", "a=~..*", "a!=\"\"", "a!=b", "a!~x", "a=~[A-Za-z]+", "a=\"\",b=~.+"))
        .noneMatch(accepted);
  }
}
