package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.notify.Notification;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.pipeline.World.Member;

/// Receivers that refuse a message for one of its alerts, or for its size. Groups are flushed after
/// 10 s, and then every 30 s.
final class RefusedAlertsTest {
  private static final SendResult OK = new SendResult.Delivered(Map.of(), "ok");
  private static final SendResult NO = new SendResult.Refused(FailureReason.CLIENT_ERROR, "400");
  private static final SendResult CRASH =
      new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "500", true);

  private final World world = new World();
  private List<Member> members;

  @BeforeEach
  void theReceiverRefusesOneAlert() {
    refuse(RefusedAlertsTest::namesSpam, NO);
  }

  private void refuse(Predicate<Notification> which, SendResult response) {
    world.answer = notification -> which.test(notification) ? response : OK;
  }

  private static boolean namesSpam(Notification notification) {
    return notification.alerts().stream()
        .anyMatch(alert -> alert.labels().get("instance").startsWith("spam"));
  }

  private Member start(int count) {
    var hourly =
        World.groupedByName(
            Optional.of(Duration.ofSeconds(10)),
            Optional.of(Duration.ofSeconds(30)),
            Optional.of(Duration.ofHours(1)));
    members =
        IntStream.range(0, count)
            .mapToObj(i -> world.start("m" + i, world.config(hourly)))
            .toList();
    return members.getFirst();
  }

  private void fire(String... instances) {
    members
        .getFirst()
        .post(
            Stream.of(instances)
                .map(each -> world.firingForADay("Down", each))
                .toArray(Alert[]::new));
  }

  private void end(String... instances) {
    members
        .getFirst()
        .post(Stream.of(instances).map(each -> world.resolved("Down", each)).toArray(Alert[]::new));
  }

  private static String[] storm(int size) {
    return IntStream.range(0, size).mapToObj("host%05d"::formatted).toArray(String[]::new);
  }

  private Outbox outbox() {
    return members.getLast().pipeline.notifications().outboxEntries();
  }

  private OutboxEntry onlyEntry() {
    assertThat(outbox().open()).hasSize(1);
    return outbox().open().getFirst().outboxEntry();
  }

  private void drop() {
    assertThat(outbox().drop(outbox().open().getFirst().key())).isTrue();
    world.advance(1);
  }

  /// The alerts of each accepted message, such as `+a -b`.
  private List<String> messages() {
    return world.delivered().stream().map(line -> line.split(": ", 2)[1]).toList();
  }

  private List<String> alerts() {
    return messages().stream().flatMap(each -> Stream.of(each.split(" "))).toList();
  }

  private void assertDeadLetterOf(String instance) {
    assertThat(onlyEntry().state()).isEqualTo(OutboxEntry.State.DEAD);
    assertThat(onlyEntry().firing()).containsExactly(world.firing("Down", instance).fingerprint());
  }

  private void policy(Duration deadline, DeliveryPolicy.Fallback... fallback) {
    var pager =
        new DeliveryPolicy(
            Optional.empty(),
            128,
            deadline,
            DeliveryPolicy.Digest.NEVER,
            Stream.of(fallback).findFirst(),
            List.of());
    world.outbox = new DeliveryPolicies(DeliveryPolicy.DEFAULT, Map.of("pager", pager));
  }

  static List<SendResult> failures() {
    return List.of(
        NO,
        new SendResult.Refused(FailureReason.FORBIDDEN, "403"),
        new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "451"),
        CRASH,
        new SendResult.Retryable(Duration.ZERO, FailureReason.OTHER, "connection reset", true));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void anEndedAlertDelaysNoNewOneBeyondTheWaitOfANewGroup(SendResult failure) {
    refuse(RefusedAlertsTest::namesSpam, failure);
    start(1);
    fire("spam");
    world.advance(585);
    end("spam");
    world.advance(58);
    fire("shop");
    world.advance(10);
    assertThat(world.sent).contains("653s pager, first notification: +shop");

    end("shop");
    world.advance(31);
    assertThat(messages()).containsExactly("+shop", "-shop");
    assertThat(outbox().open()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void anEndedAlertStaysInTheOutboxAndCostsNoFurtherRequest(int count) {
    start(count);
    fire("spam");
    world.advance(15);
    end("spam");
    world.advance(60);
    fire("shop");
    world.advance(20);
    assertDeadLetterOf("spam");

    int requests = world.sent.size();
    world.advance(300);
    fire("web");
    world.advance(60);
    end("shop", "web");
    world.advance(300);
    assertThat(messages()).containsExactly("+shop", "+shop +web", "-shop -web");
    assertThat(world.sent).hasSize(requests + 2);
    assertDeadLetterOf("spam");

    world.answer = _ -> OK;
    outbox().retry(outbox().open().getFirst().key());
    world.advance(10);
    assertThat(messages()).endsWith("-shop -web", "+spam", "-spam");
    assertThat(outbox().open()).isEmpty();
  }

  @Test
  void theDeadlineEndsTheAttemptsAtAnEndedAlertWhileItsGroupFires() {
    policy(Duration.ofSeconds(100));
    start(1);
    fire("shop");
    world.advance(15);
    fire("spam");
    world.advance(30);
    end("spam");
    world.advance(200);
    int requests = world.sent.size();
    world.advance(600);
    assertThat(world.sent).hasSize(requests);
    assertDeadLetterOf("spam");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEndedAlertBlocksNoResolution(boolean closesIncidents) {
    world.closesIncidents = closesIncidents;
    start(1);
    fire("shop");
    world.advance(15);
    fire("spam");
    world.advance(30);
    end("shop", "spam");
    world.advance(30);
    assertThat(messages()).containsExactly("+shop", "-shop");
    assertDeadLetterOf("spam");
  }

  @Test
  void anAlertThatIsRefusedOnlyAsFiringIsResolvedWithItsGroup() {
    refuse(each -> each.isFiring() && namesSpam(each), NO);
    start(1);
    fire("shop");
    world.advance(15);
    fire("spam");
    world.advance(30);
    end("shop", "spam");
    world.advance(30);
    assertThat(messages()).containsExactly("+shop", "-shop -spam");
  }

  @Test
  void aReceiverThatWasFixedGetsTheEndedAlertAsFiring() {
    start(1);
    fire("shop");
    world.advance(15);
    fire("spam");
    world.advance(30);
    end("spam");
    world.advance(30);
    world.answer = _ -> OK;
    world.advance(30);
    assertThat(messages()).containsExactly("+shop", "+shop +spam", "+shop -spam");
  }

  @Test
  void anEndedAlertWithAnUnknownOutcomeIsStillSentAsFiringAfterTheOthers() {
    refuse(RefusedAlertsTest::namesSpam, CRASH);
    start(1);
    fire("spam");
    world.advance(15);
    end("spam");
    world.advance(30);
    fire("shop");
    world.advance(15);
    world.answer = _ -> OK;
    world.advance(90);
    assertThat(messages()).containsExactly("+shop", "+shop +spam", "+shop -spam");
  }

  @Test
  void aRefusedResolutionBlocksNoOtherOnceTheGroupHasEnded() {
    world.answer = _ -> OK;
    start(1);
    fire("spam", "web");
    world.advance(15);
    refuse(RefusedAlertsTest::namesSpam, NO);
    end("spam", "web");
    world.advance(30);
    assertThat(messages()).containsExactly("+spam +web", "-web");
  }

  @Test
  void theResolutionsOfAStormDoNotPageForAFiringAlertAgainAndAgain() {
    refuse(each -> each.alerts().size() > 4, NO);
    start(1);
    fire(storm(12));
    world.advance(15);
    end(storm(12));
    fire("shop");
    world.advance(300);
    assertThat(alerts()).containsOnlyOnce("+shop");
    end("shop");
    world.advance(30);
    assertThat(alerts()).hasSize(26).doesNotHaveDuplicates();
  }

  @Test
  void anEndedStormThatIsTooLargeStaysInTheOutboxWhileANewAlertFires() {
    world.answer = _ -> new SendResult.Refused(FailureReason.AUTH_ERROR, "401");
    start(1);
    fire(storm(40));
    world.advance(15);
    end(storm(40));
    world.advance(30);
    refuse(each -> each.alerts().size() > 4, NO);
    fire("shop");
    world.advance(300);
    assertThat(messages()).containsExactly("+shop");
    assertThat(onlyEntry().firing()).hasSize(40);
  }

  @Test
  void aFewResolutionsOfALargeGroupGoTogether() {
    refuse(each -> each.alerts().size() > 4, NO);
    start(1);
    fire(storm(12));
    world.advance(15);
    end(storm(3));
    world.advance(30);
    assertThat(messages().getLast()).matches("-host00000 -host00001 -host00002 \\+host\\d+");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aRepeatThatIsTooLargeHasEveryAlertOnce(int count) {
    refuse(each -> each.alerts().size() > 4, NO);
    start(count);
    fire(storm(10));
    world.advance(60);
    world.sent.clear();
    world.advance(3700);
    assertThat(alerts()).hasSize(10).doesNotHaveDuplicates();
    assertThat(outbox().open()).isEmpty();
  }

  @Test
  void earlierRefusalsDoNotLengthenTheBackoffOfANewAlert() {
    start(1);
    fire("spam");
    world.advance(605);
    refuse(_ -> true, new SendResult.Retryable(Duration.ZERO, FailureReason.OTHER, "no route"));
    fire("shop");
    world.advance(5);
    refuse(RefusedAlertsTest::namesSpam, NO);
    world.advance(2);
    assertThat(messages()).containsExactly("+shop");
  }

  @Test
  void anAlertThatWasNeverTriedAloneGoesBeforeTheRefusedOnes() {
    start(1);
    fire("spam1", "spam2", "spam3", "spam4", "spam5", "spam6", "web");
    world.advance(45);
    assertThat(messages()).containsExactly("+web");
  }

  @Test
  void aWarningNeverOverwritesTheMessageOfAnUrgentAlert() {
    world.replacesMessages = true;
    refuse(each -> each.alerts().size() > 2, NO);
    Member first = start(1);
    first.post(
        world.firing("Down", "a", "severity", "warning"),
        world.firing("Down", "b", "severity", "warning"),
        world.firing("Down", "shop", "severity", "critical"));
    world.advance(45);
    assertThat(messages()).containsExactly("+a +shop");
    first.post(world.firing("Down", "web", "severity", "critical"));
    world.advance(30);
    assertThat(messages()).containsExactly("+a +shop", "+web");
  }

  @Test
  void explainGivesTheTimeOfTheAlertsOwnPart() {
    Member first = start(1);
    fire("shop", "spam");
    world.advance(15);
    String sent = World.why(first, world.firing("Down", "shop"));
    fire("web");
    world.advance(30);
    assertThat(messages()).containsExactly("+shop", "+web");
    assertThat(World.why(first, world.firing("Down", "shop"))).startsWith(sent.split(";", 2)[0]);
  }

  @Test
  void theResolvedAlertsThatAGroupStillHasBlockNoNewOne() {
    refuse(each -> namesSpam(each) || each.alerts().size() > 3, NO);
    start(1);
    fire("a", "b", "c", "d", "spam");
    world.advance(15);
    end("a", "b", "c", "d", "spam");
    world.advance(60);
    fire("shop");
    world.advance(30);
    assertThat(alerts())
        .containsExactlyInAnyOrder("+a", "+b", "+c", "+d", "-a", "-b", "-c", "-d", "+shop");
  }

  @Test
  void noGroupIsResolvedWhileItsRefusedAlertFires() {
    start(1);
    fire("shop", "spam");
    world.advance(15);
    end("shop");
    world.advance(300);
    assertThat(messages()).containsExactly("+shop");
    fire("web");
    world.advance(30);
    assertThat(messages()).containsExactly("+shop", "+web", "-shop +web");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aFiringAlertBlocksNoOtherAndNoneIsSentTwice(int count) {
    start(count);
    fire(storm(100));
    fire("spam", "web", "www");
    world.advance(20);
    assertThat(alerts()).hasSize(102).doesNotHaveDuplicates();
    assertThat(world.sent.size()).isLessThanOrEqualTo(15 + 3 * count);
    assertDeadLetterOf("spam");

    int requests = world.sent.size();
    world.advance(300);
    assertThat(world.sent.size() - requests).isLessThanOrEqualTo(10 * 3 * count);
    fire("late");
    world.advance(30);
    assertThat(alerts()).hasSize(103).doesNotHaveDuplicates();
    assertDeadLetterOf("spam");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aReceiverThatCrashesOnOneAlertGetsTheOthers(int count) {
    refuse(RefusedAlertsTest::namesSpam, CRASH);
    start(count);
    fire("shop", "spam", "web");
    world.advance(120);
    assertThat(alerts()).containsExactlyInAnyOrder("+shop", "+web");
    assertThat(onlyEntry().state()).isEqualTo(OutboxEntry.State.PENDING);
  }

  @Test
  void anOutageThatLooksLikeACrashEndsWithOneMessage() {
    world.answer = _ -> CRASH;
    start(1);
    fire(storm(200));
    world.advance(600);
    assertThat(world.sent.size()).isLessThan(50);
    world.answer = _ -> OK;
    world.advance(100);
    assertThat(messages()).hasSize(1);
    assertThat(alerts()).hasSize(200);
  }

  /// A known limit: see RELIABILITY.md.
  @Test
  void aReceiverThatIsUnavailableForOneFiringAlertGetsTheOthersOnlyWhenItEnds() {
    refuse(
        RefusedAlertsTest::namesSpam,
        new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "503"));
    start(1);
    fire("shop", "spam");
    world.advance(600);
    assertThat(messages()).isEmpty();
    end("spam");
    world.advance(11);
    assertThat(messages()).containsExactly("+shop");
  }

  @Test
  void aRestartSendsNoPartAgain() {
    Member first = start(1);
    fire("shop", "spam", "web");
    world.advance(15);
    first.kill();
    start(1);
    world.advance(120);
    assertThat(alerts()).containsExactlyInAnyOrder("+shop", "+web");
    assertDeadLetterOf("spam");
  }

  @Test
  void theOtherAlertsAreRepeated() {
    start(1);
    fire("shop", "spam");
    world.advance(3700);
    assertThat(messages()).containsExactly("+shop", "+shop");
  }

  @Test
  void aPartSaysHowManyFiringAlertsItLacks() {
    var lacking = new ArrayList<Integer>();
    world.answerRequest =
        request -> {
          if (namesSpam(request.notification())) {
            return NO;
          }
          lacking.add(request.context().withheld() + request.context().firingElsewhere());
          return OK;
        };
    start(1);
    fire("shop", "spam", "web");
    world.advance(15);
    assertThat(lacking).containsExactly(2, 2);
  }

  @Test
  void aPartThatOverwritesAMessageKeepsItsAlerts() {
    world.replacesMessages = true;
    start(1);
    fire("shop", "spam", "web");
    world.advance(15);
    assertThat(messages()).containsExactly("+shop", "+shop +web");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aStormThatIsTooLargeArrivesInPartsWithItsUrgentAlertFirst(int count) {
    refuse(each -> each.alerts().size() > 20, NO);
    Member first = start(count);
    first.post(
        Stream.of(storm(1000))
            .map(each -> world.firing("Down", each, "severity", "warning"))
            .toArray(Alert[]::new));
    first.post(world.firing("Down", "www", "severity", "critical"));
    world.advance(35);
    assertThat(messages().getFirst()).contains("+www");
    assertThat(world.sent.size()).isLessThanOrEqualTo(34 + 12 * (count - 1));

    world.advance(120);
    assertThat(alerts()).hasSize(1001).doesNotHaveDuplicates();
    assertThat(outbox().open()).isEmpty();

    world.advance(600);
    assertThat(alerts().stream().filter(each -> each.startsWith("-")))
        .hasSize(1001)
        .doesNotHaveDuplicates();
    assertThat(outbox().open()).isEmpty();
  }

  @Test
  void aReceiverThatRefusesEverythingGetsFewRequests() {
    world.answer = _ -> NO;
    start(1);
    fire(storm(200));
    world.advance(15);
    assertThat(world.sent).hasSize(12);
    world.advance(300);
    assertThat(world.sent).hasSize(12 + 5 * 10);

    world.answer = _ -> OK;
    world.advance(30);
    assertThat(messages()).hasSize(1);
    assertThat(alerts()).hasSize(200);
  }

  @Test
  void aRefusedLoginIsNotTriedWithFewerAlerts() {
    world.answer = _ -> new SendResult.Refused(FailureReason.AUTH_ERROR, "401");
    start(1);
    fire(storm(200));
    world.advance(45);
    assertThat(world.sent).hasSize(2);
  }

  @Test
  void anAlertThatWasRefusedWithAllOthersGetsAnotherTurn() {
    world.answer = _ -> NO;
    start(1);
    fire("shop", "spam", "web");
    world.advance(15);
    refuse(RefusedAlertsTest::namesSpam, NO);
    world.advance(90);
    assertThat(alerts()).containsExactlyInAnyOrder("+shop", "+web");
  }

  @Test
  void aRefusedDigestBlocksNoOtherGroup() {
    var pager =
        new DeliveryPolicy(
            Optional.of(new DeliveryPolicy.Rate(1, 1)),
            128,
            Duration.ofHours(24),
            new DeliveryPolicy.Digest(2, Duration.ZERO),
            Optional.empty(),
            List.of());
    world.outbox = new DeliveryPolicies(DeliveryPolicy.DEFAULT, Map.of("pager", pager));
    Member first = start(1);
    for (String name : List.of("a", "b", "c", "spam", "x", "y")) {
      first.post(world.firing(name, name));
    }
    world.advance(25);
    assertThat(world.sent).anyMatch(line -> line.contains("digest"));
    assertThat(alerts()).containsExactlyInAnyOrder("+a", "+b", "+c", "+x", "+y");
  }

  @Test
  void theFallbackGetsAFiringAlertThatIsRefusedWhileOthersAreDelivered() {
    policy(Duration.ofHours(24), new DeliveryPolicy.Fallback("chat", Duration.ofSeconds(100)));
    refuse(each -> each.receiver().equals("pager") && namesSpam(each), NO);
    start(1);
    fire("spam");
    for (String instance : storm(4)) {
      fire(instance);
      world.advance(30);
    }
    assertThat(world.delivered()).anyMatch(line -> line.matches("chat.*\\+spam"));
  }

  @Test
  void anAlertThatIsGivenUpSendsNoOtherToTheFallback() {
    policy(Duration.ofHours(24), new DeliveryPolicy.Fallback("chat", Duration.ofMinutes(5)));
    start(1);
    fire("spam");
    world.advance(15);
    end("spam");
    world.advance(60);
    fire("shop");
    world.advance(900);
    assertThat(world.sent).noneMatch(line -> line.contains("chat"));
  }

  @Test
  void aDropKeepsNoLaterAlertAndNoLaterOccurrenceBack() {
    start(1);
    fire("spam");
    world.advance(15);
    end("spam");
    world.advance(30);
    fire("shop");
    drop();
    world.answer = _ -> OK;
    world.advance(60);
    assertThat(messages()).containsExactly("+shop");

    fire("spam");
    world.advance(30);
    assertThat(messages()).containsExactly("+shop", "+shop +spam");
  }

  @Test
  void aDropOfAFiringAlertEndsItsAttemptsButNotTheRepeatOfOthers() {
    start(1);
    fire("shop", "spam");
    world.advance(1800);
    drop();
    int requests = world.sent.size();
    world.advance(1700);
    assertThat(world.sent).hasSize(requests);
    world.advance(200);
    assertThat(messages()).containsExactly("+shop", "+shop");
  }

  @Test
  void aDropOfAVeryLargeEntryDropsItsAlertsAndNoOther() {
    world.answer = _ -> new SendResult.Refused(FailureReason.AUTH_ERROR, "401");
    start(1);
    fire(storm(10_001));
    world.advance(15);
    assertThat(onlyEntry().firing()).hasSize(10_001);
    drop();
    world.answer = _ -> OK;
    world.advance(60);
    assertThat(messages()).isEmpty();
    fire("shop");
    world.advance(30);
    assertThat(alerts()).contains("+shop");
  }
}
