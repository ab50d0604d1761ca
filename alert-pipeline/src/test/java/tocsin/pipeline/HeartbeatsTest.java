package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.oncall.Heartbeat;
import tocsin.oncall.HeartbeatSchema;
import tocsin.oncall.Heartbeats;
import tocsin.oncall.OnCallMetrics;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

/// The heartbeat `job` has a timeout of ten minutes. Groups are flushed after 10 s, and then every
/// 30 s.
final class HeartbeatsTest {
  private final World world = new World();
  private final Map<String, Running> members = new TreeMap<>();
  private Heartbeat job = job(List.of());

  private record Running(World.Member member, Heartbeats heartbeats) {}

  private static Heartbeat job(List<Matcher> matchers) {
    return new Heartbeat(
        "job",
        Duration.ofMinutes(10),
        Labels.of(Map.of("instance", "job")),
        matchers,
        Optional.empty());
  }

  private void start(String... names) {
    for (String name : names) {
      World.Member member =
          world.start(
              name,
              world.config(
                  World.groupedByName(
                      Optional.of(Duration.ofSeconds(10)),
                      Optional.of(Duration.ofSeconds(30)),
                      Optional.of(Duration.ofDays(30)))));
      var heartbeats =
          new Heartbeats(
              member.replication,
              member.own,
              member.peers(),
              member.pipeline.onCallHost().notices(""),
              new OnCallMetrics(
                  new PrometheusRegistry(),
                  member.pipeline.onCallHost().rosters(),
                  member.own::now));
      member.pipeline.onArrival(heartbeats::arrived);
      heartbeats.use(Map.of("job", job));
      heartbeats.start();
      members.put(name, new Running(member, heartbeats));
    }
  }

  private void ping(String member) {
    var _ = members.get(member).heartbeats().ping(job);
  }

  private void kill(String... names) {
    Stream.of(names).forEach(name -> members.get(name).member().kill());
  }

  /// The minute and sign of each notification about the heartbeat.
  private List<String> sent() {
    return world.sent.stream()
        .filter(line -> line.endsWith("job"))
        .map(line ->
            Integer.parseInt(line.replaceFirst("s .*", "")) / 60
                + "m "
                + line.replaceFirst(".* ", ""))
        .toList();
  }

  @Test
  void eachFailureAfterAPingPagesAtOnce() {
    start("a", "b", "c");
    for (int i = 0; i < 2; i++) {
      world.advance(60);
      var _ = members.get("a").heartbeats().fail(job);
      world.advance(60);
      ping("b");
    }
    world.advance(60);
    assertThat(sent()).containsExactly("1m +job", "2m -job", "3m +job", "4m -job");
  }

  @Test
  void pingsSpreadOverTheMembersNeverFireAndAMissedOneFiresOnce() {
    start("a", "b", "c");
    for (int i = 0; i < 10; i++) {
      world.advance(594);
      ping(List.of("a", "b", "c").get(i % 3));
    }
    assertThat(sent()).isEmpty();
    world.advance(7_260);
    ping("b");
    world.advance(300);
    assertThat(sent()).containsExactly("109m +job", "220m -job");
    world.advance(400);
    assertThat(sent()).endsWith("220m -job", "230m +job");
  }

  @Test
  void oneThatWasNeverPingedCountsFromItsFirstConfiguration() {
    start("a", "b", "c");
    world.advance(120);
    kill("a", "b", "c");
    start("a", "b", "c");
    world.advance(900);
    assertThat(sent()).containsExactly("10m +job");
  }

  @Test
  void afterAnOutageAJobHasFiveMinutes() {
    start("a", "b", "c");
    world.advance(60);
    kill("a", "b", "c");
    world.advance(3_540);
    start("a", "b", "c");
    world.advance(900);
    assertThat(sent()).containsExactly("65m +job");
  }

  @Test
  void aMinorityStartsNoAlertButKeepsOneFiring() {
    start("a", "b", "c");
    world.advance(60);
    kill("b", "c");
    world.advance(3_540);
    start("b");
    world.advance(600);
    kill("b");
    world.advance(7_200);
    assertThat(sent()).containsExactly("65m +job");
  }

  @Test
  void removingAHeartbeatResolvesItsAlert() {
    start("a", "b", "c");
    world.advance(900);
    members.values().forEach(each -> each.heartbeats().use(Map.of()));
    world.advance(120);
    assertThat(sent()).containsExactly("10m +job", "15m -job");
  }

  @Test
  void onlyTheArrivalOfAMatchingFiringAlertIsAPing() {
    job = job(List.of(Matcher.equal("alertname", "Watchdog"), Matcher.equal("instance", "eu")));
    start("a", "b", "c");
    World.Member b = members.get("b").member();
    b.silence(Duration.ofDays(1), Matcher.equal("alertname", "Watchdog"));
    Alert watchdog = world.firing("Watchdog", "eu").endingAt(world.start.plus(Duration.ofDays(1)));
    for (int minute = 0; minute <= 45; minute++) {
      b.post(minute <= 30 ? watchdog.heardAt(world.loop.now()) : world.firing("Watchdog", "us"));
      world.advance(60);
    }
    b.post(watchdog.heardAt(world.loop.now()).endingAt(world.loop.now()));
    world.advance(120);
    assertThat(sent()).containsExactly("40m +job");
  }

  @Test
  void theMergeIsCommutativeAssociativeAndIdempotent() {
    var schema = HeartbeatSchema.MAP;
    var random = new Random(1);
    Supplier<Instant> time = () -> Instant.ofEpochSecond(random.nextInt(4));
    Supplier<Versioned<HeartbeatSchema.Entry>> any =
        () ->
            new Versioned<>(
                new HeartbeatSchema.Entry(
                    time.get(),
                    random.nextBoolean() ? Optional.of(time.get()) : Optional.empty(),
                    time.get()),
                new Stamp(random.nextInt(3), "a"));
    for (int i = 0; i < 500; i++) {
      var a = any.get();
      var b = any.get();
      var c = any.get();
      assertThat(schema.merge(a, b)).isEqualTo(schema.merge(b, a));
      assertThat(schema.merge(schema.merge(a, b), c))
          .isEqualTo(schema.merge(a, schema.merge(b, c)));
      assertThat(schema.merge(a, a)).isEqualTo(a);
      assertThat(schema.values().decode(schema.values().encode(a.value()))).isEqualTo(a.value());
    }
  }
}
