package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.outbox.DeliveryPolicy;
import tocsin.quota.Limit;
import tocsin.quota.Limits;
import tocsin.quota.Quotas;
import tocsin.silence.SilenceAnswer;
import tocsin.silence.SilenceRequest;

/// A team at a limit is refused or delayed, and other teams are not.
class TeamLimitsTest {
  private final World world = new World();
  private final Map<Limit, Long> limits = new HashMap<>();

  private World.Member start(PipelineConfig config) {
    World.Member member = world.start("a", config);
    member.pipeline.limit(
        new Quotas() {
          @Override
          public String label() {
            return "team";
          }

          @Override
          public Limits limitsOf(String team) {
            return new Limits(limits);
          }

          @Override
          public void reached(String team, Limit limit) {
            assertThat(team).isEqualTo("shop");
          }
        });
    return member;
  }

  private World.Member start() {
    return start(world.config(World.groupedByName()));
  }

  private Alert alert(String team, int number) {
    return world.firing(team + number, team + number, "team", team);
  }

  private int refused(World.Member member, Alert... alerts) {
    var result = member.submit(alerts);
    world.advance(2);
    return result.join();
  }

  @Test
  void onlyFiringAlertsCount() {
    limits.put(Limit.ALERTS, 2L);
    var a = start();
    assertThat(
            refused(
                a,
                alert("shop", 1),
                alert("shop", 2),
                alert("shop", 3),
                alert("bank", 1),
                world.firing("Other", "1")))
        .isOne();
    assertThat(refused(a, alert("shop", 1), alert("shop", 2))).as("refreshes").isZero();
    assertThat(
            refused(
                a,
                alert("shop", 4),
                world.resolved("shop1", "shop1", "team", "shop"),
                alert("shop", 3)))
        .isOne();
    assertThat(refused(a, alert("shop", 1))).as("firing again").isOne();
    assertThat(a.pipeline.usageByTeam().get(Limit.ALERTS))
        .isEqualTo(Map.of("shop", 2L, "bank", 1L));
    world.advance(400);
    assertThat(refused(a, alert("shop", 5), alert("shop", 6)))
        .as("after the others expired")
        .isZero();
  }

  private SilenceAnswer silence(World.Member member, Optional<String> id, String job) {
    var answer =
        member
            .pipeline
            .silences()
            .put(
                new SilenceRequest(
                    id,
                    List.of(Matcher.equal("team", "shop"), Matcher.equal("job", job)),
                    Optional.empty(),
                    world.loop.now().plusSeconds(60),
                    "me",
                    "quiet",
                    Map.of()))
            .toCompletableFuture();
    world.advance(1);
    return answer.join();
  }

  @Test
  void aTeamAtItsLimitCanStillEditItsSilences() {
    limits.put(Limit.SILENCES, 1L);
    var a = start();
    String id = a.silence(Duration.ofMinutes(1), Matcher.equal("team", "shop"));
    assertThat(silence(a, Optional.empty(), "x"))
        .isEqualTo(
            new SilenceAnswer.Invalid("team \"shop\" has reached its limit max_silences of 1"));
    assertThat(silence(a, Optional.of(id), "x")).isInstanceOf(SilenceAnswer.Stored.class);
    assertThat(a.silence(Duration.ofMinutes(1), Matcher.equal("team", "bank"))).isNotEmpty();
    world.advance(70);
    assertThat(silence(a, Optional.empty(), "y")).isInstanceOf(SilenceAnswer.Stored.class);
  }

  @Test
  void aFloodOfNotificationsWaitsOutsideASharedReceiversQueueAndIsNotLost() {
    limits.put(Limit.NOTIFICATIONS_PER_MINUTE, 6L);
    world.outbox = World.outbox(Optional.of(new DeliveryPolicy.Rate(1, 10)), Optional.empty());
    var a =
        start(
            world.config(
                World.groupedByName(
                    Optional.of(Duration.ofSeconds(10)), Optional.empty(), Optional.empty())));
    Alert[] flood =
        IntStream.range(0, 25).mapToObj(number -> alert("shop", number)).toArray(Alert[]::new);
    a.post(flood);
    world.advance(1);
    a.post(alert("bank", 1));
    world.advance(14);
    assertThat(world.sent).hasSize(7).endsWith("11s pager, first notification: +bank1");
    world.advance(60);
    assertThat(world.sent).hasSize(13);
    assertThat(a.pipeline.usageByTeam().get(Limit.NOTIFICATIONS_PER_MINUTE))
        .containsEntry("shop", 6L);
    assertThat(List.of(flood))
        .anyMatch(alert -> World.why(a, alert).contains("max_notifications_per_minute: 6"));
    world.advance(130);
    assertThat(world.delivered()).hasSize(26).doesNotHaveDuplicates();
  }

  @Test
  void raisingTheLimitReleasesWhatWaits() {
    limits.put(Limit.NOTIFICATIONS_PER_MINUTE, 1L);
    start().post(alert("shop", 1), alert("shop", 2), alert("shop", 3));
    world.advance(12);
    assertThat(world.sent).hasSize(1);
    limits.clear();
    world.advance(6);
    assertThat(world.sent).hasSize(3);
  }

  @Test
  void aSharedInhibitionRuleDoesNotCrossTeams() {
    var rule =
        new InhibitRule("", List.of(Matcher.equal("instance", "shop1")), List.of(), List.of());
    start(
            world.config(
                World.groupedByName(),
                rule.withOwnTeamOnly(Matcher.of(MatchType.NOT_EQUAL, "team", ""))))
        .post(alert("shop", 1), alert("shop", 2), alert("bank", 1));
    world.advance(15);
    assertThat(world.delivered())
        .containsExactlyInAnyOrder(
            "pager, first notification: +shop1", "pager, first notification: +bank1");
  }
}
