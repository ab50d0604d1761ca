package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.cluster.RendezvousHash;
import tocsin.labels.Matcher;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.pipeline.World.Member;

final class MembersTest {
  private final World world = new World();
  private final Member a = world.start("a");
  private final Member b = world.start("b");
  private final Member c = world.start("c");

  @Test
  void anAlertPostedToOneMemberIsSentOnce() {
    for (int i = 0; i < 20; i++) {
      List.of(a, b, c).get(i % 3).post(world.firing("Down" + i, "x" + i));
    }
    world.advance(15);
    assertThat(world.sent).hasSize(20).doesNotHaveDuplicates();
    for (int i = 0; i < 20; i++) {
      List.of(a, b, c).get((i + 1) % 3).post(world.resolved("Down" + i, "x" + i));
    }
    world.advance(90);
    assertThat(world.sent).hasSize(40).doesNotHaveDuplicates();
    assertThat(a.pipeline.views().groups(_ -> true, _ -> true)).isEmpty();
  }

  @Test
  void anAlertPostedToAllMembersIsSentOnce() {
    for (Member member : List.of(a, b, c)) {
      member.post(world.firing("Down", "1"));
      world.loop.advance(Duration.ofMillis(3));
    }
    world.advance(60);
    for (Member member : List.of(a, b, c)) {
      member.post(world.resolved("Down", "1"));
      world.loop.advance(Duration.ofMillis(3));
    }
    world.advance(60);
    assertThat(world.sent).hasSize(2);
  }

  /// With a `group_wait` of zero, a group's timer can reach a peer before its alerts.
  @Test
  void aMemberThatGetsAnAlertAfterItsFlushSendsOnTime() {
    var quick = new World();
    quick.peerStep = Duration.ofSeconds(15);
    quick.network.delay("alerts", Duration.ofMillis(200));
    PipelineConfig atOnce =
        quick.config(
            World.groupedByName(
                Optional.of(Duration.ZERO), Optional.of(Duration.ofMinutes(5)), Optional.empty()));
    Member one = quick.start("a", atOnce);
    quick.start("b", atOnce);
    quick.start("c", atOnce);
    quick.advance(10);
    for (int i = 0; i < 20; i++) {
      one.post(quick.firing("Down" + i, "x" + i));
    }
    quick.advance(2);
    assertThat(quick.sent).hasSize(20).allMatch(line -> line.startsWith("10s"));
    quick.advance(280);
    assertThat(quick.sent).hasSize(20);
  }

  /// Refreshes are not replicated, but the final expiry is.
  @Test
  void membersAgreeOnARefreshedExpiry() {
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 20; i++) {
        a.post(world.firing("Down" + i, "x" + i));
      }
      world.advance(100);
    }
    world.advance(190);
    assertThat(world.sent).hasSizeGreaterThan(20).noneMatch(line -> line.contains("-"));
    world.advance(60);
    assertThat(world.sent.stream().filter(line -> line.contains("resolved: -"))).hasSize(20);
    int sent = world.sent.size();
    world.advance(200);
    assertThat(world.sent).hasSize(sent);
  }

  @Test
  void aNewOccurrenceHasItsOwnStartOnAllMembers() {
    a.post(world.firing("Down", "1"));
    world.advance(20);
    b.post(world.resolved("Down", "1"));
    world.advance(31);
    assertThat(world.sent).hasSize(2);
    Instant again = world.loop.now();
    b.post(world.firing("Down", "1"));
    world.advance(5);
    for (Member each : List.of(a, b, c)) {
      assertThat(each.pipeline.views().firing())
          .singleElement()
          .matches(alert -> alert.startsAt().equals(again));
    }
    assertThat(world.sent).as("waits for its group").hasSize(2);
    world.advance(6);
    assertThat(world.sent).hasSize(3);
  }

  @Test
  void aResolutionWithAnOldEndTimeIsSent() {
    a.post(world.firing("Down", "1"));
    world.advance(15);
    b.post(world.resolvedAt("Down", "1", world.start.minus(Duration.ofDays(2000))));
    world.advance(31);
    assertThat(world.sent)
        .containsExactly("10s pager, first notification: +1", "40s pager, all alerts resolved: -1");
  }

  @Test
  void aMemberThatCannotSendIsFollowedHoweverShortTheInterval() {
    var slow = new World();
    slow.peerStep = Duration.ofSeconds(40);
    Member one = slow.start("a");
    slow.start("b");
    slow.start("c");
    slow.refuses = name -> name.equals(first("{}:{alertname=\"Down\"}"));
    one.post(slow.firing("Down", "1"));
    slow.advance(100);
    assertThat(slow.sent.stream().filter(line -> !line.contains("failed"))).hasSize(1);
  }

  private static String first(String key) {
    var names = List.of("a", "b", "c");
    return names.stream()
        .filter(name -> RendezvousHash.rank(names, name, key) == 0)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void anyMemberMayCrashBeforeTheFlush() {
    for (Member victim : List.of(a, b, c)) {
      var fresh = new World();
      Map<String, Member> members =
          Map.of("a", fresh.start("a"), "b", fresh.start("b"), "c", fresh.start("c"));
      members.get("a").post(fresh.firing("Down", "1"));
      fresh.advance(9);
      members.get(name(victim)).kill();
      fresh.advance(30);
      assertThat(fresh.sent).hasSize(1);
    }
  }

  private String name(Member member) {
    return member == a ? "a" : member == b ? "b" : "c";
  }

  @Test
  void aSenderThatDiesWithinTheSendIsFollowedByAnother() {
    world.sendTakes = Duration.ofSeconds(3);
    world.answer = _ -> new SendResult.Delivered(Map.of(), "ok");
    a.post(world.firing("Down", "1"));
    world.advance(11);
    assertThat(world.sent).isEmpty();
    Member sender = senders().getFirst();
    sender.kill();
    world.advance(10);
    assertThat(world.sent).hasSize(1);
  }

  @Test
  void aShutdownDuringASendCausesNoDuplicate() {
    world.sendTakes = Duration.ofSeconds(3);
    a.post(world.firing("Down", "1"));
    world.advance(11);
    Member sender = senders().getFirst();
    sender.pipeline.notifications().leave().thenRun(sender::kill);
    world.advance(30);
    assertThat(world.sent).containsExactly("13s pager, first notification: +1");
  }

  @Test
  void aMemberThatIsShuttingDownLeavesNewSendsToPeers() {
    a.post(world.firing("Down", "1"));
    world.advance(5);
    Member first = Map.of("a", a, "b", b, "c", c).get(first("{}:{alertname=\"Down\"}"));
    var left = first.pipeline.notifications().leave().toCompletableFuture();
    world.advance(10);
    assertThat(left).isCompleted();
    assertThat(world.sent).containsExactly("12s pager, first notification: +1");
  }

  private List<Member> senders() {
    var claimed = new ArrayList<Member>();
    for (Member member : List.of(a, b, c)) {
      boolean waits =
          member.pipeline.history().find(event -> event.kind().word().equals("held"), 9).isEmpty();
      if (waits) {
        claimed.add(member);
      }
    }
    return List.of(claimed.getFirst());
  }

  @Test
  void aRetriedNotificationIsDeliveredOnce() {
    world.answer = _ -> new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "503");
    a.post(world.firing("Down", "1"));
    world.advance(25);
    world.answer = _ -> new SendResult.Delivered(Map.of(), "ok");
    world.advance(30);
    assertThat(world.sent.stream().filter(line -> !line.contains("failed"))).hasSize(1);
  }

  @Test
  void aSilenceMadeOnOneMutesAllAndOutlivesItsMaker() {
    String id = a.silence(Duration.ofHours(1), Matcher.equal("alertname", "Down"));
    a.kill();
    b.post(world.firing("Down", "1"));
    world.advance(60);
    assertThat(world.sent).isEmpty();
    c.pipeline.silences().expire(id);
    world.advance(31);
    assertThat(world.sent).hasSize(1);
  }

  @Test
  void aFullRestartLosesAndRepeatsNothing() {
    a.post(world.firing("Down", "1"), world.firing("Slow", "1"));
    world.advance(12);
    assertThat(world.sent).hasSize(2);
    a.post(world.firing("Late", "1"));
    world.advance(2);
    List.of(a, b, c).forEach(Member::kill);
    world.advance(5);
    Member again = world.start("a");
    world.start("b");
    world.advance(40);
    assertThat(world.sent).hasSize(3).anyMatch(line -> line.startsWith("22s"));
    again.post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(world.sent).hasSize(4);
  }

  @Test
  void aResolutionDueDuringAFullOutageIsSent() {
    a.post(world.firing("Down", "1"));
    world.advance(12);
    a.post(world.resolved("Down", "1"));
    world.advance(1);
    List.of(a, b, c).forEach(Member::kill);
    world.advance(120);
    world.start("b");
    world.start("c");
    world.advance(60);
    assertThat(world.sent).hasSize(2).anyMatch(line -> line.contains("all alerts resolved: -1"));
  }

  @Test
  void anExpiryDuringAFullOutageGetsAGracePeriod() {
    a.post(world.firing("Down", "1"), world.firing("Gone", "1"));
    world.advance(12);
    List.of(a, b, c).forEach(Member::kill);
    world.advance(900);
    Member again = world.start("b");
    world.start("c");
    world.advance(45);
    again.post(world.firing("Down", "1"));
    world.advance(100);
    assertThat(world.sent)
        .as("Down neither resolves nor fires again")
        .noneMatch(line -> line.contains("-1"))
        .noneMatch(line -> line.startsWith("9") && line.contains("first"));
    world.advance(200);
    assertThat(world.sent.stream().filter(line -> line.contains("all alerts resolved: -1")))
        .as("Gone expires")
        .hasSize(1);
  }

  @Test
  void anExpiryJustAfterAFullOutageGetsAGracePeriod() {
    assertAnAlertOutlastsAFullOutage(270, world.settling, 55);
  }

  /// Each member still has the status of its peers' earlier processes.
  @Test
  void soDoesOneIfAMemberIsReadyBeforeItHasItsPeersStatus() {
    assertAnAlertOutlastsAFullOutage(900, Duration.ofMillis(2), 45);
  }

  private void assertAnAlertOutlastsAFullOutage(int outage, Duration settling, int untilRefresh) {
    a.post(world.firing("Down", "1"));
    world.advance(12);
    List.of(a, b, c).forEach(Member::kill);
    world.advance(outage);
    world.settling = settling;
    Member again = world.start("b");
    world.start("c");
    world.advance(untilRefresh);
    again.post(world.firing("Down", "1"));
    world.advance(100);
    assertThat(world.sent).isNotEmpty().noneMatch(line -> line.contains("-1"));
  }

  /// The other members would have received a refresh.
  @Test
  void anExpiryWhileOneMemberIsDownResolves() {
    a.post(world.firing("Gone", "1"));
    world.advance(12);
    a.kill();
    world.advance(290);
    world.start("a");
    world.advance(600);
    assertThat(world.sent.stream().filter(line -> !line.contains("repeat")))
        .hasSize(2)
        .last()
        .asString()
        .startsWith("30")
        .contains("all alerts resolved: -1");
  }

  @Test
  void anExpiryDuringAProcessPauseGetsAGracePeriod() {
    var lonely = new World();
    Member alone = lonely.start("a");
    alone.post(lonely.firing("Down", "1"));
    lonely.advance(12);
    alone.pause(Duration.ofMinutes(6));
    lonely.advance(361);
    alone.post(lonely.firing("Down", "1"));
    lonely.advance(60);
    assertThat(lonely.sent).hasSizeGreaterThan(1).noneMatch(line -> line.contains("-1"));
    lonely.advance(400);
    assertThat(lonely.sent).last().asString().contains("all alerts resolved: -1");
  }

  /// The alert resolves during a receiver outage.
  @Test
  void anUndeliveredAlertIsSentAsFiringBeforeItsResolution() {
    world.answer = _ -> new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "503");
    a.post(world.firing("Down", "1"));
    world.advance(13);
    a.post(world.resolved("Down", "1"));
    world.advance(1);
    world.answer = _ -> new SendResult.Delivered(Map.of(), "ok");
    world.advance(300);
    List<String> sent = world.sent.stream().filter(line -> !line.contains("failed")).toList();
    assertThat(sent).hasSize(2);
    assertThat(sent.getFirst()).contains("first notification: +1");
    assertThat(sent.getLast()).contains("all alerts resolved: -1");
  }

  @Test
  void aRetryDoesNotRepeatAResolvedAlertAsFiring() {
    a.post(world.firing("Down", "1"));
    world.advance(15);
    world.answer = _ -> new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "503");
    a.post(world.firing("Down", "2"));
    for (int i = 0; i < 60 && world.sent.size() < 2; i++) {
      world.advance(1);
    }
    a.post(world.resolved("Down", "1"));
    world.advance(1);
    world.answer = _ -> new SendResult.Delivered(Map.of(), "ok");
    world.advance(60);
    assertThat(world.sent.stream().filter(line -> !line.contains("failed")))
        .hasSize(2)
        .last()
        .asString()
        .contains("+2")
        .contains("-1");
  }

  @Test
  void bothSidesOfAPartitionSendAndThenConverge() {
    world.network.cutOff("c", true);
    a.post(world.firing("Down", "1"));
    c.post(world.firing("Down", "1"));
    world.advance(15);
    assertThat(world.sent).hasSize(2);
    world.network.cutOff("c", false);
    world.advance(80);
    assertThat(world.sent).hasSize(2);
    c.post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(world.sent).hasSize(3);
  }
}
