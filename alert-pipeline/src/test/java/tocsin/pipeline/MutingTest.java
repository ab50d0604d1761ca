package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Matcher;
import tocsin.notify.Receiver;
import tocsin.notify.plan.MuteAction;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.pipeline.World.Member;
import tocsin.routing.RouteSpec;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

/// What follows the end of a mute, and which alert of a cycle is sent. The world starts at
/// midnight.
final class MutingTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final InhibitRule POWER = cause("Power");
  private static final InhibitRule UPLINK = cause("Uplink");

  private final World world = new World();

  private static InhibitRule cause(String name) {
    return new InhibitRule("", List.of(Matcher.equal("alertname", name)), List.of(), List.of());
  }

  private PipelineConfig config(Duration interval, String... activeTimes) {
    var child =
        new RouteSpec(
            Optional.empty(),
            List.of(),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(activeTimes),
            Map.of(),
            List.of());
    return world.config(
        World.groupedByName(Optional.empty(), Optional.of(interval), Optional.of(DAY), child),
        POWER,
        UPLINK);
  }

  private PipelineConfig window(Duration interval, int fromMinute, int toMinute) {
    var times =
        new TimeInterval(
            Optional.of(List.of(new Range(fromMinute, toMinute))),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            ZoneOffset.UTC);
    world.timeIntervals = Map.of("window", List.of(times));
    return config(interval, "window");
  }

  private Alert firing(String name, String severity) {
    Alert alert = world.firingForADay(name, name);
    return alert.labelled(alert.labels().with("severity", severity));
  }

  private Alert ended(Alert alert) {
    return alert.heardAt(world.loop.now()).endingAt(world.loop.now());
  }

  private static void silence(Member member, String name, int minutes) {
    member.silence(Duration.ofMinutes(minutes), Matcher.equal("alertname", name));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 1440})
  void aShortWindowBetweenTwoFlushesGetsItsPage(int intervalMinutes) {
    Member a = world.start("a", window(Duration.ofMinutes(intervalMinutes), 61, 64));
    a.post(firing("Backup", "ticket"));
    world.advance(7200);
    assertThat(world.sent).containsExactly("3660s pager, first notification: +Backup");
  }

  @Test
  void aReloadThatOpensTheRouteIsFollowedByAFlush() {
    Member a = world.start("a", window(DAY, 600, 660));
    a.post(firing("Backup", "ticket"));
    world.advance(610);
    a.pipeline.use(window(DAY, 0, 660));
    world.advance(600);
    assertThat(world.sent).containsExactly("720s pager, first notification: +Backup");
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 590, 700, 770, 790, 830})
  void aRestartAtAnyTimeKeepsTheFlushAfterASilence(int second) {
    Member a = world.start("a", config(DAY));
    silence(a, "Disk", 10);
    a.post(firing("Disk", "critical"));
    world.advance(second);
    a.kill();
    world.start("a", config(DAY));
    world.advance(900 - second);
    assertThat(world.requests.getFirst().now()).isAfter(world.start.plusSeconds(660));
    assertThat(world.delivered()).containsExactly("pager, first notification: +Disk");
  }

  @Test
  void anAlertThatOutlivesItsCauseByTwoMinutesIsNotSent() {
    Member a = world.start("a", config(DAY));
    Alert power = firing("Power", "critical");
    Alert brief = firing("Shop", "critical");
    Alert lasting = firing("Disk", "critical");
    a.post(power, brief, lasting);
    world.advance(659);
    a.post(ended(power));
    world.advance(150);
    assertThat(World.why(a, lasting))
        .isEqualTo(
            "Not sent yet: its group was muted, and will be flushed at" + " 2026-01-01T00:14:00Z");
    a.post(ended(brief));
    world.advance(3600);
    assertThat(world.sent)
        .containsExactly(
            "30s pager, first notification: +Power", "840s pager, first notification: +Disk");
  }

  @Test
  void aFlushThatWasAllMutedDoesNotDelayTheNextAlert() {
    Member a = world.start("a", config(DAY));
    a.silence(DAY, Matcher.equal("instance", "1"));
    a.post(world.firingForADay("Disk", "1"));
    world.advance(3610);
    a.post(world.firingForADay("Disk", "2"));
    world.advance(300);
    assertThat(world.delivered()).containsExactly("pager, first notification: +2");
  }

  @Test
  void aSilenceDuringRetriesDoesNotSwallowThePage() {
    Member a = world.start("a", config(DAY));
    world.refuses = _ -> true;
    a.post(firing("Disk", "critical"));
    world.advance(100);
    silence(a, "Disk", 20);
    world.advance(1100);
    world.refuses = _ -> false;
    world.advance(400);
    assertThat(world.delivered()).containsExactly("pager, first notification: +Disk");
  }

  @Test
  void aSilenceOfANotifiedAlertDoesNotShortenTheInterval() {
    Member a = world.start("a", config(Duration.ofHours(1)));
    a.post(world.firingForADay("Disk", "1"), world.firingForADay("Disk", "2"));
    world.advance(3000);
    a.silence(Duration.ofMinutes(20), Matcher.equal("instance", "1"));
    world.advance(1000);
    a.post(world.firingForADay("Disk", "3"));
    world.advance(3600);
    assertThat(world.sent).hasSize(2).last().asString().startsWith("7230s");
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 1200})
  void stepsThatASilenceHasStoppedBeginAgainAfterIt(int seconds) {
    var steps = List.of(new DeliveryPolicy.Escalation("chat", Duration.ofMinutes(10)));
    var policy =
        new DeliveryPolicy(
            Optional.empty(), 128, DAY, DeliveryPolicy.Digest.NEVER, Optional.empty(), steps);
    world.outbox = new DeliveryPolicies(DeliveryPolicy.DEFAULT, Map.of("pager", policy));
    Member a = world.start("a", config(DAY));
    a.post(firing("Disk", "critical"));
    world.advance(300);
    a.silence(Duration.ofSeconds(seconds), Matcher.equal("alertname", "Disk"));
    world.advance(seconds + 300 + 600);
    assertThat(world.delivered()).last().isEqualTo("chat, first notification: +Disk");
  }

  @Test
  void aMuteThatCountsAsAResolutionIsFollowedByANewPage() {
    world.muteAction = MuteAction.TREAT_MUTE_AS_RESOLVED;
    Member a = world.start("a", config(Duration.ofMinutes(5)));
    a.post(firing("Disk", "critical"));
    world.advance(100);
    silence(a, "Disk", 15);
    world.advance(3000);
    assertThat(world.sent)
        .containsExactly(
            "30s pager, first notification: +Disk",
            "330s pager, all alerts resolved: -Disk",
            "1230s pager, first notification: +Disk");
  }

  @Test
  void theChosenAlertStaysChosenUntilItEnds() {
    PipelineConfig config = config(Duration.ofMinutes(5));
    Member a = world.start("a", config);
    Member b = world.start("b", config);
    Alert power = firing("Power", "warning");
    Alert uplink = firing("Uplink", "ticket");
    a.post(power, uplink, firing("Shop", "critical"));
    world.advance(60);
    assertThat(b.pipeline.explain(power.fingerprint(), List.of()).orElseThrow().verdict())
        .endsWith("it was chosen from alerts that inhibit each other");
    assertThat(World.why(b, uplink))
        .startsWith("Not sent: inhibited by Power")
        .endsWith("from which Power was chosen");

    silence(a, "Power", 600);
    Alert worse = firing("Uplink", "p2");
    a.post(worse);
    world.advance(60);
    a.kill();
    b.kill();
    b = world.start("b", config);
    world.advance(1200);
    assertThat(world.delivered()).containsExactly("pager, first notification: +Power");

    b.post(ended(power));
    world.advance(400);
    assertThat(world.delivered().stream().skip(1))
        .containsExactlyInAnyOrder(
            "pager, all alerts resolved: -Power", "pager, first notification: +Uplink +Uplink");
  }

  /// The API gives an alert that has only an end that time as its start.
  private Alert withoutStart(String name, String severity) {
    Alert alert = firing(name, severity);
    return new Alert(
        alert.labels(),
        alert.annotations(),
        alert.endsAt(),
        alert.endsAt(),
        alert.updatedAt(),
        "",
        false);
  }

  @Test
  void anAlertWithoutAStartStaysChosenWhenItIsRefreshed() {
    Member a = world.start("a", config(Duration.ofMinutes(5)));
    a.post(withoutStart("Power", "warning"), withoutStart("Uplink", "ticket"));
    world.advance(60);
    a.post(withoutStart("Power", "warning"), withoutStart("Uplink", "p2"));
    world.advance(900);
    assertThat(world.delivered()).containsExactly("pager, first notification: +Power");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAlertWithoutAStartIsSentAfterItsSilence(boolean restarts) {
    Member a = world.start("a", config(DAY));
    silence(a, "Disk", 10);
    a.post(withoutStart("Disk", "critical"), world.firingForADay("Disk", "1"));
    a.silence(DAY, Matcher.equal("instance", "1"));
    world.advance(650);
    if (restarts) {
      a.kill();
      world.start("a", config(DAY));
    }
    world.advance(250);
    assertThat(world.delivered()).containsExactly("pager, first notification: +Disk");
  }

  @Test
  void aSilencedAlertIsNotChosenUnlessItWasSent() {
    Member a = world.start("a", config(Duration.ofMinutes(5)));
    silence(a, "Power", 600);
    a.post(firing("Power", "critical"), firing("Uplink", "warning"));
    world.advance(900);
    assertThat(world.delivered()).containsExactly("pager, first notification: +Uplink");
  }

  @ParameterizedTest
  @ValueSource(strings = {"warning", "critical"})
  void anAlertThatClosesACyclePagesOnlyIfItIsMoreSevere(String severity) {
    Member a = world.start("a", config(Duration.ofMinutes(5)));
    a.post(firing("Power", "warning"));
    world.advance(60);
    silence(a, "Power", 600);
    a.post(firing("Uplink", severity));
    world.advance(900);
    assertThat(world.sent).hasSize(severity.equals("critical") ? 2 : 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {110, 300})
  void aCycleInABacklogSendsOneIncident(int lastStart) {
    Member a = world.start("a", config(Duration.ofMinutes(5)));
    world.advance(1000);
    var _ =
        a.pipeline.putMissed(
            List.of(
                past("Power", "warning", 100),
                past("Uplink", "ticket", 105),
                past("Uplink", "p2", lastStart),
                past("Shop", "critical", 100)));
    world.advance(900);
    String chosen = lastStart < 130 ? "Uplink" : "Power";
    assertThat(world.delivered())
        .containsExactly(
            "pager, first notification: +" + chosen, "pager, all alerts resolved: -" + chosen);
  }

  @ParameterizedTest
  @CsvSource({"critical,false,2", "critical,true,1", "p2,false,1"})
  void anUrgentAlertThatJoinsTheCycleOfAWarningIsSentToo(
      String severity, boolean isSilenced, int pages) {
    Member a = world.start("a", config(Duration.ofMinutes(5)));
    a.post(firing("Power", "warning"), firing("Uplink", "ticket"));
    world.advance(60);
    if (isSilenced) {
      silence(a, "Uplink", 600);
    }
    a.post(firing("Uplink", severity));
    world.advance(3600);
    assertThat(world.delivered())
        .isEqualTo(
            List.of("pager, first notification: +Power", "pager, first notification: +Uplink")
                .subList(0, pages));
  }

  @Test
  void anUrgentAlertThatJoinedTheCycleOfAWarningInABacklogIsSentToo() {
    Member a = world.start("a", config(Duration.ofMinutes(5)));
    world.advance(1000);
    var _ =
        a.pipeline.putMissed(
            List.of(
                past("Power", "warning", 100),
                past("Uplink", "ticket", 105),
                past("Uplink", "critical", 300)));
    world.advance(900);
    assertThat(world.delivered())
        .contains("pager, first notification: +Power", "pager, first notification: +Uplink");
  }

  /// The routes discard the marker, or its severity says what it is.
  @ParameterizedTest
  @CsvSource({
    "warning,true,false",
    "critical,true,false",
    "none,false,false",
    "warning,true,true",
    "info,false,true"
  })
  void noCycleLiftsAMarker(String severity, boolean isDiscarded, boolean isBacklog) {
    var discarding =
        new RouteSpec(
            Optional.of("chat"),
            List.of(Matcher.equal("alertname", isDiscarded ? "Power" : "Other")),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            Map.of(),
            List.of());
    PipelineConfig config =
        world.config(
            World.groupedByName(Optional.empty(), Optional.empty(), Optional.empty(), discarding),
            POWER,
            UPLINK);
    var receivers = List.of(config.receivers().getFirst(), new Receiver("chat", List.of()));
    Member a = world.start("a", config.withReceivers(receivers));
    world.advance(1000);
    if (isBacklog) {
      var _ =
          a.pipeline.putMissed(
              List.of(past("Power", severity, 100), past("Uplink", "critical", 105)));
    } else {
      a.post(firing("Power", severity), firing("Uplink", "critical"));
    }
    world.advance(900);
    assertThat(world.delivered()).isEmpty();
  }

  /// The alert store forgets a resolved alert after three hours, and the outbox after two weeks.
  @ParameterizedTest
  @ValueSource(ints = {1, 5, 16 * 24})
  void aMutedResolutionWaitsWhileANotifiedAlertOfItsGroupFires(int hours) {
    PipelineConfig config = config(Duration.ofMinutes(5));
    Member a = world.start("a", config);
    Alert first = world.firingForADay("Disk", "1");
    Alert second =
        world.firingForADay("Disk", "2").endingAt(world.start.plus(DAY.multipliedBy(20)));
    a.post(first, second);
    world.advance(60);
    a.silence(DAY.multipliedBy(20), Matcher.equal("alertname", "Disk"));
    a.post(ended(first));
    world.advance(3600 * hours);
    a.kill();
    a = world.start("a", config);
    world.advance(600);
    assertThat(world.delivered()).containsExactly("pager, first notification: +1 +2");

    a.post(ended(second));
    world.advance(900);
    assertThat(world.delivered().stream().skip(1))
        .containsExactly("pager, all alerts resolved: -1 -2");
  }

  @ParameterizedTest
  @CsvSource({"1,2", "2,1"})
  void aResolutionThatWaitedIsSentOnceNoNotifiedAlertIsMuted(String sooner, String later) {
    Member a = world.start("a", config(Duration.ofMinutes(5)));
    Alert first = world.firingForADay("Disk", "1");
    a.post(first, world.firingForADay("Disk", "2"));
    world.advance(60);
    a.silence(Duration.ofMinutes(20), Matcher.equal("instance", sooner));
    a.silence(Duration.ofMinutes(60), Matcher.equal("instance", later));
    a.post(ended(first));
    world.advance(7200);
    assertThat(world.delivered())
        .containsExactly("pager, first notification: +1 +2", "pager, some alerts resolved: -1 +2");
  }

  private Alert past(String name, String severity, int start) {
    Alert now = firing(name, severity);
    return new Alert(
        now.labels(),
        now.annotations(),
        world.start.plusSeconds(start),
        world.start.plusSeconds(700),
        now.updatedAt(),
        "",
        false);
  }
}
