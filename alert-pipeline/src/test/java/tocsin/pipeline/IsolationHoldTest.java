package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.pipeline.World.Member;

/// A member that reaches neither a majority nor its senders lets no alert expire.
final class IsolationHoldTest {
  private static final String FIRED = "pager, first notification: +1";
  private static final String RESOLVED = "pager, all alerts resolved: -1";

  private final World world = new World();
  private Member a;
  private Member b;
  private Member c;

  @BeforeEach
  void notifyOneAlert() {
    PipelineConfig config =
        world.config(
            World.groupedByName(
                Optional.of(Duration.ofSeconds(10)),
                Optional.of(Duration.ofSeconds(2)),
                Optional.empty()));
    a = world.start("a", config);
    b = world.start("b", config);
    c = world.start("c", config);
    a.post(world.firing("Down", "1"));
    world.advance(30);
    assertThat(world.delivered()).containsExactly(FIRED);
  }

  @Test
  void withoutAFaultAnAlertExpiresOnTime() {
    world.advance(273);
    assertThat(world.delivered()).containsExactly(FIRED, RESOLVED);
  }

  @Test
  void nothingIsResolvedDuringThePartitionOrWhileThePeersStateIsOnItsWay() {
    world.network.cutOff("c", true);
    refresh(a, 50);
    world.network.delay("alerts", Duration.ofSeconds(20));
    world.network.cutOff("c", false);
    world.network.delay("alerts", Duration.ZERO);
    refresh(a, 10);
    assertThat(world.delivered()).containsExactly(FIRED);
    world.advance(250);
    assertThat(world.delivered()).containsExactly(FIRED, RESOLVED);
  }

  /// The majority would take the page as open, and not send the alert again.
  @Test
  void aResolutionFromBeforeThePartitionIsLeftToTheMajority() {
    resolveShortlyBeforeAFlush();
    world.network.cutOff("c", true);
    refresh(a, 20);
    world.network.cutOff("c", false);
    refresh(a, 5);
    assertThat(world.delivered()).containsExactly(FIRED);
  }

  @ParameterizedTest
  @CsvSource({"false, 3600", "true, 60"})
  void theLastMemberSendsSuchAResolutionOnceASenderReachesItOrAfterAnHour(
      boolean reached, int seconds) {
    resolveShortlyBeforeAFlush();
    a.kill();
    b.kill();
    world.advance(seconds - 10);
    assertThat(world.delivered()).containsExactly(FIRED);
    if (reached) {
      c.post(world.firing("Down", "1").endingAt(world.loop.now()));
    }
    world.advance(30);
    assertThat(world.delivered()).containsExactly(FIRED, RESOLVED);
  }

  private void resolveShortlyBeforeAFlush() {
    world.loop.advance(Duration.ofMillis(500));
    a.post(world.firing("Down", "1").endingAt(world.loop.now()));
    world.loop.advance(Duration.ofMillis(500));
    assertThat(world.delivered()).containsExactly(FIRED);
  }

  @Test
  void theHoldEndsAfterAnHour() {
    a.kill();
    b.kill();
    world.advance(3_590);
    assertThat(world.delivered()).containsExactly(FIRED);
    world.advance(20);
    assertThat(world.delivered()).containsExactly(FIRED, RESOLVED);
  }

  @Test
  void whatTheMajorityResolvedDoesNotFireAgainAfterTheHeal() {
    world.network.cutOff("c", true);
    world.advance(600);
    assertThat(world.delivered()).containsExactly(FIRED, RESOLVED);
    world.network.cutOff("c", false);
    world.advance(600);
    assertThat(world.delivered()).containsExactly(FIRED, RESOLVED);
  }

  @Test
  void aMinorityThatReachesItsSendersLetsAlertsExpire() {
    a.kill();
    b.kill();
    for (int minute = 0; minute < 5; minute++) {
      c.post(world.firing("Slow", "2"));
      world.advance(60);
    }
    assertThat(world.delivered()).contains(RESOLVED);
  }

  @Test
  void aRefreshDoesNotInheritTheHold() {
    a.kill();
    b.kill();
    world.advance(600);
    Alert alert = world.firing("Down", "1");
    c.post(alert);
    assertThat(c.pipeline.views().all())
        .extracting(each -> List.of(each.startsAt(), each.endsAt()))
        .containsExactly(List.of(world.start, alert.endsAt()));
  }

  @Test
  void sendersGetTimeToRefreshAfterEveryMemberWasCutOff() {
    List.of("a", "b", "c").forEach(member -> world.network.cutOff(member, true));
    world.advance(600);
    List.of("a", "b", "c").forEach(member -> world.network.cutOff(member, false));
    world.advance(290);
    assertThat(world.delivered()).containsExactly(FIRED);
    world.advance(30);
    assertThat(world.delivered()).containsExactly(FIRED, RESOLVED);
  }

  @Test
  void aRuleWithoutSamplesKeepsItsAlertThoughOtherAlertsArePosted() {
    a.kill();
    b.kill();
    for (int minute = 0; minute < 15; minute++) {
      resendUnconfirmed(c);
      c.post(world.firing("Slow", "2"));
      world.advance(60);
    }
    assertThat(world.delivered()).doesNotContain(RESOLVED);
    world.advance(300);
    assertThat(world.delivered()).contains(RESOLVED);
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 50})
  void aRuleWithoutSamplesDoesNotBringBackWhatTheMajorityResolved(int minutes) {
    world.network.cutOff("c", true);
    world.advance(15);
    Alert now = world.firing("Down", "1");
    sendFromRule(a, now, now.updatedAt(), now.updatedAt());
    for (int minute = 0; minute < minutes; minute++) {
      resendUnconfirmed(c);
      world.advance(60);
    }
    world.network.cutOff("c", false);
    world.advance(600);
    assertThat(world.delivered()).containsExactly(FIRED, RESOLVED);
  }

  private void resendUnconfirmed(Member member) {
    Alert alert = world.firing("Down", "1");
    sendFromRule(member, alert, alert.endsAt(), world.start);
  }

  private void sendFromRule(Member member, Alert alert, Instant endsAt, Instant updatedAt) {
    var _ =
        member.pipeline.putFromRules(
            List.of(
                new Alert(
                    alert.labels(),
                    alert.annotations(),
                    world.start,
                    endsAt,
                    updatedAt,
                    "",
                    false)));
  }

  private void refresh(Member member, int minutes) {
    for (int minute = 0; minute < minutes; minute++) {
      member.post(world.firing("Down", "1"));
      world.advance(60);
    }
  }
}
