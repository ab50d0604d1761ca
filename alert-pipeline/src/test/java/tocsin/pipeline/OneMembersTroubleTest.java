package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.outbox.IntegrationId;
import tocsin.pipeline.OnCallWorld.Sent;
import tocsin.pipeline.World.Member;

/// What one member sees on its way to a receiver is not taken for the state of that receiver. Each
/// incident has twelve groups, so that every member goes first for some.
final class OneMembersTroubleTest {
  private static final int GROUPS = 12;
  private static final IntegrationId ANA = new IntegrationId("ana", "webhook", 0);
  private static final SendResult MAINTENANCE =
      new SendResult.Retryable(Duration.ofMinutes(10), FailureReason.SERVER_ERROR, "503");
  private static final SendResult TIMEOUT =
      new SendResult.Retryable(
          Duration.ZERO, FailureReason.CONTEXT_DEADLINE_EXCEEDED, "timed out", true);

  private final OnCallWorld onCall = new OnCallWorld();
  private final World world = onCall.world;

  /// By member, the result of its requests to Ana.
  private final Map<String, SendResult> troubles = new HashMap<>();

  private int incidents;

  private void start() {
    var working = world.answer;
    world.answer =
        about ->
            about.receiver().equals("ana") && troubles.containsKey(world.sender)
                ? troubles.get(world.sender)
                : working.apply(about);
    onCall.start(3);
    world.advance(5);
  }

  /// Returns the pages of three minutes, each with its seconds after `group_wait`.
  private List<Sent> incident() {
    onCall.delivered.clear();
    long due = onCall.second() + 30;
    incidents++;
    for (int i = 0; i < GROUPS; i++) {
      onCall.first().post(world.firingForADay("Down" + incidents + "_" + i, "x"));
    }
    world.advance(180);
    return onCall.delivered.stream()
        .map(each -> new Sent(each.second() - due, each.receiver(), each.firing()))
        .toList();
  }

  private static void assertOnlyAnaIsPagedWithin(long seconds, List<Sent> pages) {
    assertThat(pages)
        .hasSize(GROUPS)
        .allMatch(each -> each.receiver().equals("ana") && each.second() <= seconds);
  }

  private static void assertOnlyTheLeadIsPagedWithin(long seconds, List<Sent> pages) {
    assertThat(pages)
        .hasSize(GROUPS)
        .allMatch(each -> each.receiver().equals("lead") && each.second() <= seconds);
  }

  private boolean goesLast() {
    return onCall.first().pipeline.notifications().goesLast(ANA);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void staleSecretsWakeNoBackup(int stale) {
    for (int i = 0; i < stale; i++) {
      troubles.put("m" + i, OnCallWorld.REFUSED);
    }
    start();
    assertOnlyAnaIsPagedWithin(1, incident());
  }

  @Test
  void aPeersSlowRequestWakesNoBackup() {
    troubles.put("m0", OnCallWorld.REFUSED);
    List.of("m1", "m2").forEach(name -> world.slowSenders.put(name, Duration.ofSeconds(25)));
    start();
    assertOnlyAnaIsPagedWithin(26, incident());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aPeerThatBeginsItsRequestLateWakesNoBackup(int stale) {
    for (int i = 0; i < stale; i++) {
      troubles.put("m" + i, OnCallWorld.REFUSED);
    }
    start();
    for (Member peer : onCall.members.subList(stale, 3)) {
      world.loop.after(Duration.ofSeconds(29), () -> peer.pause(Duration.ofSeconds(26)));
    }
    assertOnlyAnaIsPagedWithin(25 + 16, incident());
  }

  @Test
  void theFallbackWaitsTwoMinutesForAPeerThatCannotTry() {
    refuseBesideAPausedGateway();
    List<Sent> pages = incident();
    assertOnlyTheLeadIsPagedWithin(120, pages);
    assertThat(pages).allMatch(each -> each.second() == 120);
  }

  @Test
  void theFallbackDoesNotWaitForAPeerThatHasLeft() {
    refuseBesideAPausedGateway();
    world.loop.after(Duration.ofSeconds(70), onCall.members.getLast()::kill);
    assertOnlyTheLeadIsPagedWithin(45, incident());
  }

  @Test
  void aMemberThatJoinsAfterTheRefusalsDoesNotRepeatTheFallback() {
    onCall.failing.put("ana", OnCallWorld.REFUSED);
    onCall.start(2);
    onCall.fire("1");
    world.advance(50);
    onCall.start(1);
    world.advance(600);
    assertThat(onCall.sent()).containsExactly("35s lead");
  }

  private void refuseBesideAPausedGateway() {
    troubles.putAll(
        Map.of("m0", OnCallWorld.REFUSED, "m1", OnCallWorld.REFUSED, "m2", MAINTENANCE));
    start();
  }

  @Test
  void aSecretThatIsWrongEverywhereReachesTheFallbackInFiveSeconds() {
    List.of("m0", "m1", "m2").forEach(name -> troubles.put(name, OnCallWorld.REFUSED));
    start();
    assertOnlyTheLeadIsPagedWithin(5, incident());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void thePauseOfOneGatewayHoldsNoPeerForLong(boolean templated) {
    world.templatedTarget = templated;
    troubles.put("m0", MAINTENANCE);
    start();
    assertOnlyAnaIsPagedWithin(16, incident());
    assertOnlyAnaIsPagedWithin(16, incident());
  }

  @Test
  void aProviderThatPausesEverybodyGetsOneRequestFromEachMember() {
    List.of("m0", "m1", "m2").forEach(name -> troubles.put(name, MAINTENANCE));
    start();
    onCall.fire("1");
    world.advance(35);
    incident();
    incident();
    assertThat(world.sent).filteredOn(line -> line.contains(" ana,")).hasSize(3);
  }

  @Test
  void aMemberWhoseRequestsHangGoesLastUntilItSucceeds() {
    troubles.put("m0", TIMEOUT);
    world.slowSenders.put("m0", Duration.ofMinutes(1));
    start();
    assertOnlyAnaIsPagedWithin(61, incident());
    assertThat(goesLast()).isTrue();
    assertOnlyAnaIsPagedWithin(1, incident());

    onCall.first().pipeline.notifications().tested(ANA);
    assertThat(goesLast()).isFalse();
  }

  @Test
  void aStaleSecretAndAPausedGatewayTogetherCostOneTurn() {
    troubles.put("m0", OnCallWorld.REFUSED);
    troubles.put("m1", MAINTENANCE);
    start();
    assertOnlyAnaIsPagedWithin(16, incident());
    assertOnlyAnaIsPagedWithin(16, incident());
    assertThat(goesLast()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRetryOrATestOnOneMemberEndsTheFailuresOfAll(boolean isTest) {
    onCall.failing.put("ana", OnCallWorld.REFUSED);
    start();
    onCall.fire("1");
    world.advance(90);
    assertThat(onCall.members).allMatch(member -> failures(member) > 0);

    onCall.failing.clear();
    var notifications = onCall.first().pipeline.notifications();
    if (isTest) {
      notifications.tested(ANA);
    } else {
      notifications.outboxEntries().retry(notifications.outboxEntries().open().getFirst().key());
    }
    world.advance(5);
    assertThat(onCall.members).allMatch(member -> failures(member) == 0);
    assertThat(goesLast()).isFalse();
  }

  private static long failures(Member member) {
    return member.pipeline.notifications().destinations().stream()
        .filter(each -> each.place().equals(ANA))
        .mapToLong(each -> each.health().failures())
        .sum();
  }
}
