package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.nflog.SharedEntry;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.OutboxSchema;
import tocsin.pipeline.World.Member;

final class OutboxTest {
  private static final SendResult OK = new SendResult.Delivered(Map.of(), "ok");
  private static final SendResult DOWN =
      new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "503");
  private static final SendResult NO = new SendResult.Refused(FailureReason.CLIENT_ERROR, "400");

  private final World world = new World();

  @BeforeEach
  void receiversAreHealthy() {
    world.answer = _ -> OK;
  }

  private static DeliveryPolicies terms(
      Optional<DeliveryPolicy.Rate> rate,
      Duration deadline,
      DeliveryPolicy.Digest digest,
      Optional<DeliveryPolicy.Fallback> fallback) {
    var pager = new DeliveryPolicy(rate, 128, deadline, digest, fallback, List.of());
    return new DeliveryPolicies(DeliveryPolicy.DEFAULT, Map.of("pager", pager));
  }

  private static DeliveryPolicies rate(double perSecond, int burst, DeliveryPolicy.Digest digest) {
    return terms(
        Optional.of(new DeliveryPolicy.Rate(perSecond, burst)),
        Duration.ofHours(24),
        digest,
        Optional.empty());
  }

  private static DeliveryPolicies deadline(Duration deadline) {
    return terms(Optional.empty(), deadline, DeliveryPolicy.Digest.NEVER, Optional.empty());
  }

  private static List<Outbox.Entry> outboxEntries(Member member) {
    return member.pipeline.notifications().outboxEntries().open();
  }

  private List<String> successes() {
    return world.sent.stream().filter(line -> !line.contains("failed")).toList();
  }

  @Test
  void flushesDuringAnOutageAreMerged() {
    var a = world.start("a");
    world.answer = _ -> DOWN;
    a.post(world.firing("Down", "1"));
    world.advance(60);
    a.post(world.firing("Down", "2"));
    world.advance(60);
    a.post(world.resolved("Down", "1"), world.firing("Down", "2"));
    world.advance(90);
    assertThat(outboxEntries(a)).hasSize(1);
    assertThat(outboxEntries(a).getFirst().outboxEntry().cause()).isEqualTo("503");
    world.answer = _ -> OK;
    world.advance(70);
    assertThat(world.delivered())
        .containsExactly("pager, first notification: +1 +2", "pager, some alerts resolved: -1 +2");
    assertThat(outboxEntries(a)).isEmpty();
  }

  @Test
  void aResolutionIsRetriedForHours() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    world.answer = _ -> DOWN;
    a.post(world.resolved("Down", "1"));
    world.advance(5 * 3600);
    assertThat(world.sent.size()).isBetween(200, 1_000);
    world.answer = _ -> OK;
    world.advance(120);
    assertThat(successes()).hasSize(2);
    assertThat(successes().getLast()).endsWith("pager, all alerts resolved: -1");
    assertThat(a.pipeline.views().groups(_ -> true, _ -> true)).isEmpty();
  }

  @Test
  void anAlertThatFiresAndResolvesDuringAnOutageIsDeliveredLate() {
    var a = world.start("a");
    world.answer = _ -> DOWN;
    a.post(world.firing("Down", "1"));
    world.advance(60);
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    world.answer = _ -> OK;
    world.advance(120);
    assertThat(world.delivered())
        .containsExactly("pager, first notification: +1", "pager, all alerts resolved: -1");
    assertThat(outboxEntries(a)).isEmpty();
  }

  @Test
  void aSendInterruptedByACrashIsRetriedAtStartup() {
    var a = world.start("a");
    world.sendTakes = Duration.ofSeconds(3);
    a.post(world.firing("Down", "1"));
    world.advance(11);
    a.kill();
    world.advance(2);
    world.sendTakes = Duration.ZERO;
    world.start("a");
    world.advance(1);
    assertThat(world.sent).containsExactly("13s pager, first notification: +1");
    world.advance(60);
    assertThat(world.sent).hasSize(1);
  }

  @Test
  void retriesResumeAfterACrash() {
    var a = world.start("a");
    world.answer = _ -> DOWN;
    a.post(world.firing("Down", "1"));
    world.advance(20);
    a.kill();
    world.answer = _ -> OK;
    Member again = world.start("a");
    world.advance(6);
    assertThat(successes()).hasSize(1);
    assertThat(outboxEntries(again)).isEmpty();
  }

  @Test
  void theOutboxKeepsAResolvedAlertThatTheStoreHasDropped() {
    Alert ended = world.resolved("Down", "1");
    var key = new LogKey("{}:{alertname=\"Down\"}", "pager", "webhook", 0);
    Set<Fingerprint> firing = Set.of(ended.fingerprint());
    Instant end = world.start.plus(Duration.ofDays(1));
    var sent = new LogEntry(world.start, firing, Set.of(), Set.of(), Map.of(), end);
    var before = world.network.start("a");
    before.open(LogSchema.MAP, world.loop).put(key, SharedEntry.first(sent));
    before
        .open(OutboxSchema.MAP, world.loop)
        .put(
            key,
            new OutboxEntry(
                OutboxEntry.State.PENDING,
                world.start,
                world.start,
                7,
                Set.of(),
                Set.of(ended.fingerprint()),
                "serverError",
                "503",
                List.of(ended)));
    world.advance(1);
    Member a = world.start("a");
    world.advance(10);
    assertThat(world.sent).singleElement().asString().endsWith("s pager, all alerts resolved: -1");
    assertThat(outboxEntries(a)).isEmpty();
  }

  @Test
  void theRateLimitIsEnforced() {
    world.outbox = rate(0.5, 2, DeliveryPolicy.Digest.NEVER);
    var a = world.start("a");
    for (int i = 0; i < 6; i++) {
      a.post(world.firing("Down" + i, "x" + i));
    }
    world.advance(15);
    assertThat(world.sent.stream().map(line -> line.split("s ", 2)[0]))
        .containsExactly("10", "10", "12", "14");
    assertThat(outboxEntries(a)).hasSize(2);
    world.advance(5);
    assertThat(world.sent).hasSize(6).doesNotHaveDuplicates();
  }

  @Test
  void aCrashWithABacklogLosesNone() {
    world.outbox = rate(0.5, 2, DeliveryPolicy.Digest.NEVER);
    var a = world.start("a");
    for (int i = 0; i < 6; i++) {
      a.post(world.firing("Down" + i, "x" + i));
    }
    world.advance(13);
    a.kill();
    world.start("a");
    world.advance(9);
    assertThat(world.sent).hasSize(6).doesNotHaveDuplicates();
  }

  @Test
  void membersShareTheRateLimit() {
    world.outbox = rate(1, 1, DeliveryPolicy.Digest.NEVER);
    var a = world.start("a");
    world.start("b");
    for (int i = 0; i < 40; i++) {
      a.post(world.firing("Down" + i, "x" + i));
    }
    world.advance(30);
    assertThat(world.sent.size()).isBetween(15, 23);
    world.advance(60);
    assertThat(world.sent).hasSize(40).doesNotHaveDuplicates();
  }

  @Test
  void retryAfterPausesAllGroups() {
    world.answer =
        _ -> new SendResult.Retryable(Duration.ofSeconds(20), FailureReason.RATE_LIMITED, "429");
    var a = world.start("a");
    a.post(world.firing("Down1", "1"));
    world.advance(11);
    a.post(world.firing("Down2", "2"));
    world.advance(18);
    assertThat(world.sent).hasSize(1);
    world.answer = _ -> OK;
    world.advance(2);
    assertThat(successes()).hasSize(2);
  }

  @Test
  void aDigestIsRecordedForEachGroup() {
    world.outbox = rate(0.1, 1, new DeliveryPolicy.Digest(10, Duration.ofSeconds(5)));
    var a = world.start("a");
    for (int i = 0; i < 30; i++) {
      a.post(world.firing("Down" + i, "x" + i));
    }
    world.advance(25);
    assertThat(world.sent).hasSize(2);
    assertThat(world.sent.getLast()).startsWith("20s pager, digest of 29 groups: ");
    world.advance(60);
    assertThat(world.sent).hasSize(2);
    assertThat(outboxEntries(a)).isEmpty();
    a.post(world.resolved("Down3", "x3"));
    world.advance(60);
    assertThat(world.sent.getLast()).endsWith("pager, all alerts resolved: -x3");
  }

  @Test
  void incidentsAreNeverDigested() {
    world.closesIncidents = true;
    world.outbox = rate(1, 1, new DeliveryPolicy.Digest(10, Duration.ofSeconds(5)));
    var a = world.start("a");
    for (int i = 0; i < 30; i++) {
      a.post(world.firing("Down" + i, "x" + i));
    }
    world.advance(60);
    assertThat(world.sent).hasSize(30);
  }

  @Test
  void aFallbackGetsTheAlertAndItsResolution() {
    world.outbox =
        terms(
            Optional.empty(),
            Duration.ofHours(24),
            DeliveryPolicy.Digest.NEVER,
            Optional.of(new DeliveryPolicy.Fallback("chat", Duration.ofSeconds(60))));
    world.answer = notification -> notification.receiver().equals("chat") ? OK : DOWN;
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(69);
    assertThat(successes()).isEmpty();
    world.advance(2);
    assertThat(successes()).containsExactly("70s chat, first notification: +1");
    world.answer = _ -> OK;
    world.advance(61);
    assertThat(successes()).hasSize(2);
    a.post(world.resolved("Down", "1"));
    world.advance(61);
    assertThat(successes().stream().map(line -> line.split("s ", 2)[1]))
        .containsExactly(
            "chat, first notification: +1",
            "pager, first notification: +1",
            "pager, all alerts resolved: -1",
            "chat, all alerts resolved: -1");
  }

  @Test
  void aResolutionPastItsDeadlineIsADeadLetterThatCanBeRetried() {
    world.outbox = deadline(Duration.ofSeconds(100));
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    world.answer = _ -> DOWN;
    a.post(world.resolved("Down", "1"));
    world.advance(200);
    int tries = world.sent.size();
    world.advance(600);
    assertThat(world.sent).hasSize(tries);
    assertThat(a.pipeline.views().groups(_ -> true, _ -> true)).isEmpty();
    Outbox.Entry dead = outboxEntries(a).getFirst();
    assertThat(dead.outboxEntry().state()).isEqualTo(OutboxEntry.State.DEAD);
    assertThat(dead.outboxEntry().ends()).hasSize(1);
    world.answer = _ -> OK;
    assertThat(a.pipeline.notifications().outboxEntries().retry(dead.key())).isTrue();
    world.advance(1);
    assertThat(successes().getLast()).endsWith("pager, all alerts resolved: -1");
    assertThat(outboxEntries(a)).isEmpty();
  }

  @Test
  void aFiringDeadLetterIsRetriedAtEachFlush() {
    world.outbox = deadline(Duration.ofSeconds(10));
    var a = world.start("a");
    world.answer = _ -> NO;
    a.post(world.firing("Down", "1"));
    world.advance(45);
    assertThat(world.sent).hasSize(2);
    assertThat(outboxEntries(a).getFirst().outboxEntry().state()).isEqualTo(OutboxEntry.State.DEAD);
    world.answer = _ -> OK;
    world.advance(30);
    assertThat(successes()).hasSize(1);
    assertThat(outboxEntries(a)).isEmpty();
  }

  @Test
  void aDroppedNotificationIsNotSentUntilItChanges() {
    var a = world.start("a");
    world.answer = _ -> NO;
    a.post(world.firing("Down", "1"));
    world.advance(15);
    a.pipeline.notifications().outboxEntries().drop(outboxEntries(a).getFirst().key());
    world.answer = _ -> OK;
    world.advance(61);
    assertThat(successes()).isEmpty();
    a.post(world.firing("Down", "2"));
    world.advance(31);
    assertThat(successes()).hasSize(1).first().asString().endsWith(": +1 +2");
  }

  @Test
  void anyMemberMayBeAskedToTryAgain() {
    var a = world.start("a");
    Member b = world.start("b");
    world.answer = _ -> NO;
    a.post(world.firing("Down", "1"));
    world.advance(25);
    world.answer = _ -> OK;
    assertThat(outboxEntries(a)).hasSize(1);
    b.pipeline.notifications().outboxEntries().retry(outboxEntries(b).getFirst().key());
    world.advance(3);
    assertThat(successes()).hasSize(1);
    assertThat(outboxEntries(a)).isEmpty();
    assertThat(outboxEntries(b)).isEmpty();
  }

  @Test
  void aSlowIntegrationDoesNotHoldUpItsGroup() {
    var a = world.start("a");
    world.sendTakes = Duration.ofSeconds(100);
    a.post(world.firing("Down", "1"));
    world.advance(50);
    a.post(world.firing("Down", "2"));
    world.advance(65);
    assertThat(world.sent).containsExactly("110s pager, first notification: +1");
    world.advance(100);
    assertThat(world.sent.getLast()).isEqualTo("210s pager, new alerts added: +1 +2");
  }

  @Test
  void healthAndQueueAreSeen() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(11);
    world.answer = _ -> NO;
    a.post(world.firing("Other", "1"));
    world.advance(11);
    var pager =
        a.pipeline.notifications().destinations().stream()
            .filter(each -> each.place().receiver().equals("pager"))
            .findFirst()
            .orElseThrow();
    assertThat(pager.health().lastSuccess()).contains(world.start.plusSeconds(10));
    assertThat(pager.health().lastFailure().orElseThrow().cause()).isEqualTo("400");
    assertThat(pager.health().failures()).isEqualTo(1);
    assertThat(pager.queued()).isZero();
  }
}
