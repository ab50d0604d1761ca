package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.outbox.Health;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Pause;
import tocsin.outbox.PauseSchema;
import tocsin.pipeline.World.Member;

/// A destination's pauses and outages reach all members and survive a crash.
final class PausesTest {
  private static final SendResult OK = new SendResult.Delivered(Map.of(), "ok");
  private static final SendResult DOWN =
      new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "503");
  private static final SendResult ALONE =
      new SendResult.Retryable(Duration.ofMinutes(5), FailureReason.RATE_LIMITED, "429");

  private final World world = new World();

  private List<String> startsWith(String prefix) {
    return world.sent.stream().filter(line -> line.startsWith(prefix)).toList();
  }

  private void postMany(Member member, int groups) {
    for (int i = 0; i < groups; i++) {
      member.post(world.firing("Down" + i, "x" + i));
    }
  }

  @Test
  void retryAfterSurvivesARestart() {
    Member a = world.start("a");
    world.answer = _ -> ALONE;
    a.post(world.firing("Down", "1"));
    world.advance(11);
    a.kill();
    world.answer = _ -> OK;
    Member again = world.start("a");
    world.advance(10);
    again.post(world.firing("Down", "1"), world.firing("Other", "1"));
    world.advance(200);
    assertThat(world.sent).hasSize(1);
    again.post(world.firing("Down", "1"), world.firing("Other", "1"));
    world.advance(90);
    assertThat(world.sent).hasSize(3);
    assertThat(startsWith("310s")).hasSize(2);
  }

  @Test
  void aPeerTestsAPauseOnceAndThenKeepsIt() {
    Member a = world.start("a");
    Member b = world.start("b");
    world.answer = _ -> ALONE;
    a.post(world.firing("Down", "1"));
    world.advance(11);
    boolean aTold = health(a).attempts() > 0;
    world.advance(49);
    assertThat(world.sent).hasSize(2);
    (aTold ? a : b).kill();
    world.answer = _ -> OK;
    Member left = aTold ? b : a;
    for (int i = 0; i < 24; i++) {
      left.post(world.firing("Down", "1"));
      world.advance(10);
    }
    assertThat(world.sent).hasSize(2);
    world.advance(30);
    assertThat(world.sent).hasSize(3);
    assertThat(startsWith("312s")).hasSize(1);
  }

  @Test
  void aRateLimitedTargetIsPausedOnAllMembersAndOtherTargetsAreNot() {
    world.templatedTarget = true;
    Member a = world.start("a");
    world.start("b");
    world.answer =
        _ -> new SendResult.Retryable(Duration.ofMinutes(1), FailureReason.RATE_LIMITED, "429");
    a.post(world.firing("Down", "busy"));
    world.advance(11);
    world.advance(2);
    assertThat(world.sent).as("one request from each member").hasSize(2);
    world.answer = _ -> OK;
    a.post(world.firing("Slow", "busy"), world.firing("Full", "idle"));
    world.advance(56);
    assertThat(world.delivered()).containsExactly("pager, first notification: +idle");
    world.advance(4);
    assertThat(world.delivered()).hasSize(3);
  }

  private static Health health(Member member) {
    return member.pipeline.notifications().destinations().stream()
        .filter(each -> each.place().receiver().equals("pager"))
        .findFirst()
        .orElseThrow()
        .health();
  }

  @Test
  void aReceiverRemovedDuringASendIsNotRetried() {
    Member a = world.start("a");
    world.sendTakes = Duration.ofSeconds(4);
    world.answer = _ -> DOWN;
    a.post(world.firing("Down", "1"));
    world.advance(11);
    a.pipeline.use(world.config(World.to("chat", World.groupedByName())));
    world.advance(3);
    assertThat(world.sent).singleElement().asString().contains("pager").contains("(failed)");
    world.answer = _ -> OK;
    world.advance(100);
    assertThat(world.sent).hasSize(2);
    assertThat(world.sent.getLast()).contains(" chat, first notification");
    assertThat(a.pipeline.notifications().outboxEntries().open()).isEmpty();
  }

  @Test
  void reconfiguringADestinationEndsItsPause() {
    Member a = world.start("a");
    world.answer = _ -> ALONE;
    a.post(world.firing("Down", "1"));
    world.advance(11);
    world.answer = _ -> OK;
    a.pipeline.use(world.config(World.groupedByName()));
    world.advance(60);
    assertThat(world.sent).hasSize(1);
    world.settings = 7;
    a.pipeline.use(world.config(World.groupedByName()));
    world.advance(1);
    assertThat(world.sent).hasSize(2);
    a.kill();
    Member again = world.start("a");
    again.post(world.firing("Other", "1"));
    world.advance(15);
    assertThat(world.sent).hasSize(3);
  }

  @Test
  void aManualRetryEndsAPause() {
    Member a = world.start("a");
    world.answer = _ -> ALONE;
    a.post(world.firing("Down", "1"));
    world.advance(11);
    world.answer = _ -> OK;
    var outboxEntries = a.pipeline.notifications().outboxEntries();
    outboxEntries.retry(outboxEntries.open().getFirst().key());
    world.advance(1);
    assertThat(world.sent).hasSize(2);
  }

  @Test
  void aPauseFromAWrongClockIsLimited() {
    world
        .network
        .start("a")
        .open(PauseSchema.MAP, world.loop)
        .put(
            new IntegrationId("pager", "webhook", 0),
            new Pause(world.start, world.start.plus(Duration.ofDays(1)), false));
    world.advance(1);
    world.network.crash("a");
    Member a = world.start("a");
    for (int i = 0; i < 7; i++) {
      a.post(world.firing("Down", "1"));
      world.advance(100);
    }
    assertThat(world.sent).hasSize(1);
    assertThat(startsWith("60")).hasSize(1);
  }

  @Test
  void aBackOffGoesOnAfterARestart() {
    Member a = world.start("a");
    world.answer = _ -> DOWN;
    a.post(world.firing("Down", "1"));
    world.advance(270);
    a.kill();
    int before = world.sent.size();
    world.start("a");
    world.advance(20);
    assertThat(world.sent.size() - before).isLessThanOrEqualTo(2);
  }

  @Test
  void aDestinationThatWasDownGetsOneRequestAtATimeAfterARestart() {
    Member a = world.start("a");
    world.answer = _ -> DOWN;
    world.sendTakes = Duration.ofSeconds(2);
    postMany(a, 100);
    world.advance(60);
    a.kill();
    int before = world.sent.size();
    Member again = world.start("a");
    postMany(again, 100);
    world.advance(21);
    assertThat(world.sent.size() - before).isBetween(1, 10);
  }

  @Test
  void aDestinationThatAnotherReachesIsNotTakenForDown() {
    Member a = world.start("a");
    Member b = world.start("b");
    postMany(a, 20);
    world.advance(20);
    assertThat(world.sent).hasSize(20);
    world.refuses = name -> name.equals("a");
    world.sent.clear();
    for (int i = 20; i < 60; i++) {
      a.post(world.firing("Down" + i, "x" + i));
    }
    world.advance(20);
    assertThat(world.sent.stream().filter(line -> !line.endsWith("(failed)"))).hasSize(40);
    assertThat(health(b).failures()).isZero();
  }
}
