package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.notify.SendResult;
import tocsin.pipeline.World.Member;
import tocsin.quota.TokenBucket;

/// A provider that responds with 429, and without `Retry-After`, gets a storm at its own pace.
final class ThrottlingTest {
  private static final SendResult OVER_RATE =
      new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.RATE_LIMITED, "429");

  private final World world = new World();
  private final List<Instant> accepted = new ArrayList<>();

  /// The number of URLs over which the groups of a storm are spread.
  private int targets = 1;

  private Member first;

  private Member storm(int members, int groups, BooleanSupplier accepts) {
    return storm(members, groups, _ -> accepts.getAsBoolean());
  }

  /// @param accepts by URL
  private Member storm(int members, int groups, Predicate<String> accepts) {
    world.peerStep = Duration.ofSeconds(15);
    world.answer =
        sent -> {
          if (!accepts.test(sent.alerts().getFirst().labels().get("instance"))) {
            return OVER_RATE;
          }
          accepted.add(world.loop.now());
          return new SendResult.Delivered(Map.of(), "ok");
        };
    var config =
        world.config(World.groupedByName(Optional.empty(), Optional.empty(), Optional.empty()));
    first = world.start("m0", config);
    for (int i = 1; i < members; i++) {
      world.start("m" + i, config);
    }
    world.advance(1);
    for (int i = 0; i < groups; i++) {
      first.post(world.firingForADay("Down" + i, "x" + i % targets));
    }
    world.advance(1_800);
    return first;
  }

  private BooleanSupplier limit(Duration interval, int burst) {
    var bucket = new TokenBucket(burst);
    return () -> {
      boolean isFree = !bucket.delay(world.loop.now(), interval).isPositive();
      if (isFree) {
        bucket.take(world.loop.now(), interval);
      }
      return isFree;
    };
  }

  private Duration took() {
    return accepted.getFirst().until(accepted.getLast());
  }

  @ParameterizedTest
  @CsvSource({
    "1, 45, 1000, 1, 5",
    "3, 45, 1000, 1, 5",
    "1, 45, 1000, 1, 300",
    "3, 45, 1000, 1, 300",
    "1, 60, 1000, 10, 100",
    "3, 60, 1000, 10, 100",
    "1, 40, 10000, 1, 100",
    "3, 40, 10000, 1, 100",
    "1, 500, 50, 20, 300",
    "3, 500, 50, 20, 300"
  })
  void aStormTakesAtMostAFifthLongerThanTheLimitNeeds(
      int members, int groups, long intervalMillis, int burst, long latencyMillis) {
    Duration interval = Duration.ofMillis(intervalMillis);
    world.sendTakes = Duration.ofMillis(latencyMillis);
    storm(members, groups, limit(interval, burst));

    assertThat(accepted).hasSize(groups);
    assertThat(took()).isLessThan(interval.multipliedBy((groups - burst) * 6L).dividedBy(5));
    assertThat(world.sent.size()).isLessThan(groups * 8 * members);
  }

  /// The limit needs 44 s. URLs with several groups each look for a pace of their own, which is
  /// slower.
  @ParameterizedTest
  @CsvSource({
    "1, 1, 52",
    "3, 1, 52",
    "1, 45, 52",
    "3, 45, 52",
    "1, 3, 70",
    "3, 3, 70",
    "1, 15, 70",
    "3, 15, 52"
  })
  void aLimitOverAllTemplatedUrlsIsFound(int members, int urls, int seconds) {
    world.templatedTarget = true;
    world.sendTakes = Duration.ofMillis(100);
    targets = urls;
    storm(members, 45, limit(Duration.ofSeconds(1), 1));

    assertThat(accepted).hasSize(45);
    assertThat(took()).isLessThan(Duration.ofSeconds(seconds));
    assertThat(world.sent.size()).isLessThan(45 * 9 * members);
  }

  @ParameterizedTest
  @CsvSource({"1", "3"})
  void eachTemplatedUrlGetsItsOwnPace(int members) {
    world.templatedTarget = true;
    world.sendTakes = Duration.ofMillis(100);
    targets = 3;
    Map<String, BooleanSupplier> limits =
        Map.of(
            "x0", limit(Duration.ofSeconds(1), 1),
            "x1", limit(Duration.ofSeconds(10), 1),
            "x2", () -> false);
    var last = new HashMap<String, Instant>();
    storm(
        members,
        3 * 45,
        url -> {
          boolean isFree = limits.get(url).getAsBoolean();
          if (isFree) {
            last.put(url, world.loop.now());
          }
          return isFree;
        });

    assertThat(accepted).hasSize(2 * 45);
    assertThat(last.get("x0")).isBefore(accepted.getFirst().plusSeconds(44 * 6 / 5));
    assertThat(last.get("x1")).isBefore(accepted.getFirst().plusSeconds(440 * 6 / 5));
  }

  /// The page is throttled once, while 40 other URLs accept nothing.
  @ParameterizedTest
  @CsvSource({"20, 65", "60, 25", "300, 2"})
  void urlsThatAcceptNothingHoldAnotherOnlyUntilTheyCountAsDown(int after, int seconds) {
    world.templatedTarget = true;
    targets = 40;
    var requests = new ArrayList<Instant>();
    world.loop.after(
        Duration.ofSeconds(after), () -> first.post(world.firingForADay("Page", "up")));
    storm(1, 40, url -> url.equals("up") && requests.add(world.loop.now()) && requests.size() > 1);

    assertThat(accepted).singleElement().matches(requests.getFirst().plusSeconds(seconds)::isAfter);
  }

  @ParameterizedTest
  @CsvSource({"1", "3"})
  void aQuotaForEachMinuteIsUsedUp(int members) {
    world.sendTakes = Duration.ofMillis(100);
    storm(
        members,
        300,
        () -> accepted.size() < 60 * (1 + world.start.until(world.loop.now()).toMinutes()));

    assertThat(accepted).hasSize(300);
    assertThat(accepted.getLast()).isBefore(world.start.plusSeconds(240 * 6 / 5));
  }

  @Test
  void aProviderThatAcceptsNothingIsDownAndGetsFewRequests() {
    var notifications = storm(1, 100, () -> false).pipeline.notifications();

    assertThat(notifications.isDown(notifications.outboxEntries().open().getFirst().key()))
        .isTrue();
    assertThat(world.sent).hasSizeLessThan(600);
  }
}
