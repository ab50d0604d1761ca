package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.alert.Alert;
import tocsin.events.WebhookMessage.Cause;
import tocsin.simulation.EventSite.Sent;

/// Senders give random events to random members, under random faults. At the end, each key's alert
/// and the pager's last message agree with its last accepted event. Only a trigger that came just
/// before its resolution, while members were cut off from each other, may still fire.
///
/// Beside them, each [WebhookScene] is played several times, together with the one that looks the
/// same.
///
/// The properties `tocsin.event.seeds` and `tocsin.seed` run more seeds.
@Tag("long")
final class EventScenarioTest {
  private static final int KEYS = 60;
  private static final int FAULTS = 6;
  private static final int PLAYS = 3;

  /// The tolerated skew, and the largest difference between two clocks here.
  private static final Duration DOUBT = Duration.ofSeconds(5 + 4);

  /// The time in which members meet again after a fault.
  private static final Duration REUNION = Duration.ofSeconds(20);

  private final List<String> log = new ArrayList<>();
  private final List<Instant[]> separations = new ArrayList<>();
  private SplittableRandom random;
  private EventSite site;
  private SimCluster cluster;

  static LongStream seeds() {
    long first = Long.getLong("tocsin.seed", 1);
    return LongStream.range(first, first + Long.getLong("tocsin.event.seeds", 3));
  }

  /// Sends a few events, each after the last was accepted. More would hide a wrong result.
  private final class Sender {
    private final String key;
    private final boolean isWebhook;
    private int left = random.nextInt(2, 7);
    private Optional<Sent> incident = Optional.empty();
    private Instant lastTrigger = Instant.EPOCH;
    private Instant lastResolution = Instant.EPOCH;
    private boolean fires;

    Sender(int number) {
      key = "key-" + number;
      isWebhook = number % 3 == 0;
    }

    void next() {
      if (left-- > 0) {
        attempt(random.nextInt(isWebhook ? 4 : 5));
      }
    }

    private void attempt(int kind) {
      Optional<SimMember> chosen =
          cluster.balance(random).filter(member -> kind < 2 || member.member().mesh().isSettled());
      if (chosen.isEmpty()) {
        cluster.time.after(Duration.ofSeconds(1), () -> attempt(kind));
        return;
      }
      String name = chosen.get().name();
      log.add(site.now() + " " + key + " " + List.of("+", "+", "-", "-", "ack").get(kind) + name);
      await(
          chosen.get(),
          kind,
          kind < 2 ? trigger(name) : kind < 4 ? resolve(name) : site.acknowledge(name, key));
    }

    private CompletableFuture<?> trigger(String member) {
      fires = true;
      if (!isWebhook) {
        return site.trigger(member, key, random.nextInt(4) == 0 ? "critical" : "error", "down");
      }
      incident =
          incident
              .filter(each -> each.end().isEmpty())
              .or(() -> Optional.of(new Sent(key, site.now())));
      return site.report(member, key, Cause.CHANGE, incident.get());
    }

    private CompletableFuture<?> resolve(String member) {
      fires = false;
      lastResolution = site.now();
      if (!isWebhook) {
        return site.resolve(member, key);
      }
      Sent last = incident.orElse(new Sent(key, site.now()));
      incident = Optional.of(last.endingAt(last.end().orElse(site.now())));
      return site.report(member, key, Cause.CHANGE, incident.get());
    }

    private void await(SimMember member, int kind, CompletableFuture<?> response) {
      lastTrigger = kind < 2 ? site.now() : lastTrigger;
      if (response.state() == CompletableFuture.State.SUCCESS) {
        long pause = random.nextBoolean() ? random.nextLong(1, 2_000) : random.nextLong(40_000);
        cluster.time.after(Duration.ofMillis(pause), this::next);
      } else if (member.loop().isDead()) {
        attempt(kind);
      } else {
        assertThat(response).isNotCompletedExceptionally();
        cluster.time.after(Duration.ofMillis(20), () -> await(member, kind, response));
      }
    }

    boolean isInDoubt() {
      return lastResolution.isBefore(lastTrigger.plus(DOUBT))
          && separations.stream()
              .anyMatch(span -> lastResolution.isAfter(span[0]) && lastTrigger.isBefore(span[1]));
    }
  }

  /// Sends the messages of a scene, each to any member, and again if that one dies.
  private final class Play {
    private final WebhookScene scene;
    private final String key;
    private final Deque<WebhookScene.Message> left = new ArrayDeque<>();
    private Instant began = Instant.EPOCH;
    private Instant ended = Instant.EPOCH;
    private boolean firedAtOnce;

    Play(WebhookScene scene, String key) {
      this.scene = scene;
      this.key = key;
    }

    void start() {
      began = site.now();
      left.addAll(scene.messages(key, began, random));
      attempt();
    }

    private void attempt() {
      Optional<SimMember> chosen =
          cluster.balance(random).filter(member -> member.member().mesh().isSettled());
      if (chosen.isEmpty()) {
        cluster.time.after(Duration.ofSeconds(1), this::attempt);
        return;
      }
      String member = chosen.get().name();
      log.add(site.now() + " " + key + " " + left.getFirst() + " to " + member);
      await(chosen.get(), left.getFirst().send(site, member, key));
    }

    private void await(SimMember member, CompletableFuture<?> response) {
      if (response.state() == CompletableFuture.State.SUCCESS) {
        left.removeFirst();
        ended = site.now();
        if (left.isEmpty()) {
          firedAtOnce = !site.firesOn(key).isEmpty();
        } else {
          cluster.time.after(left.getFirst().pause(), this::attempt);
        }
      } else if (member.loop().isDead()) {
        attempt();
      } else {
        assertThat(response).isNotCompletedExceptionally();
        cluster.time.after(Duration.ofMillis(20), () -> await(member, response));
      }
    }

    /// A member that was cut off may lack the messages by which an alert would end. It then fires.
    void judge(long seed) {
      String story = story(key, seed);
      assertThat(left).as(story).isEmpty();
      boolean wasSeparated =
          separations.stream().anyMatch(span -> ended.isAfter(span[0]) && began.isBefore(span[1]));
      if (scene.fires()) {
        assertThat(site.firesOn(key)).as(story).isEqualTo(cluster.names());
        assertThat(firedAtOnce || wasSeparated).as(story).isTrue();
      } else if (!wasSeparated) {
        assertThat(site.firesOn(key)).as(story).isEmpty();
      }
      if (scene.fires() && scene != WebhookScene.OUTAGE_RETURNS) {
        assertThat(site.pages).as(story).doesNotContain("-" + key);
      }
      assertAgreement(key, story);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theLastAcceptedEventDecides(long seed) {
    random = new SplittableRandom(seed);
    try (var opened = new EventSite(random.split(), 3)) {
      site = opened;
      cluster = site.cluster;
      if (seed % 2 == 0) {
        cluster.setup.skews = Map.of("a", Duration.ofSeconds(2), "c", Duration.ofSeconds(-2));
      }
      site.start();
      List<Sender> senders = IntStream.range(0, KEYS).mapToObj(Sender::new).toList();
      senders.forEach(
          each -> cluster.time.after(Duration.ofMillis(random.nextLong(300_000)), each::next));
      var plays = new ArrayList<Play>();
      for (int i = 0; i < PLAYS; i++) {
        for (WebhookScene scene : WebhookScene.values()) {
          var play = new Play(scene, scene + "-" + i);
          plays.add(play);
          cluster.time.after(Duration.ofMillis(random.nextLong(500_000)), play::start);
        }
      }
      for (int i = 0; i < FAULTS; i++) {
        disturb();
        site.pass(random.nextLong(25, 40));
      }
      site.pass(1_200);
      senders.forEach(each -> judge(each, seed));
      plays.forEach(each -> each.judge(seed));
    }
  }

  private void disturb() {
    String victim = cluster.names().get(random.nextInt(3));
    String other = cluster.names().get((cluster.names().indexOf(victim) + 1) % 3);
    long seconds = random.nextBoolean() ? random.nextLong(1, 5) : random.nextLong(5, 70);
    int fault = random.nextInt(8);
    Instant from = site.now();
    log.add(from + " fault " + fault + " of " + victim + " for " + seconds + "s");
    switch (fault) {
      case 0 -> cluster.isolate(victim);
      case 1 -> cluster.cut(victim, other);
      case 2 -> cluster.network.stall(victim, other, Duration.ofSeconds(seconds));
      case 3 -> cluster.pause(victim, Duration.ofSeconds(seconds));
      case 4 -> cluster.crash(victim);
      case 5 -> cluster.loseDisk(victim);
      case 6 -> cluster.names().forEach(cluster::crash);
      default -> {
        site.labels("edit: e" + log.size());
        site.member(victim).reload();
      }
    }
    site.pass(seconds);
    cluster.heal();
    cluster.startAll();
    cluster.live().values().forEach(SimMember::reload);
    boolean isBlip = (fault == 2 || fault == 3) && seconds < 5;
    if (fault < 7 && !isBlip) {
      separations.add(new Instant[] {from, site.now().plus(REUNION)});
    }
  }

  private String story(String key, long seed) {
    List<String> lines =
        log.stream().filter(line -> line.contains("fault") || line.contains(key + " ")).toList();
    return "seed %d, %s:%n%s".formatted(seed, key, String.join("\n", lines));
  }

  private void judge(Sender sender, long seed) {
    String story = story(sender.key, seed);
    assertThat(sender.left).as(story).isNegative();
    if (sender.fires || !sender.isInDoubt()) {
      assertThat(!site.firing("a", sender.key).isEmpty()).as(story).isEqualTo(sender.fires);
    }
    assertAgreement(sender.key, story);
  }

  /// Asserts that all members and the pager have the same alerts of a key open.
  private void assertAgreement(String key, String story) {
    List<Alert> firing = site.firing("a", key);
    for (String member : cluster.names()) {
      assertThat(site.firing(member, key)).as(story).containsExactlyInAnyOrderElementsOf(firing);
    }
    assertThat(
            site.lastHeard.entrySet().stream()
                .filter(each -> each.getValue() && each.getKey().get("instance").equals(key))
                .map(Map.Entry::getKey))
        .as("what the pager has open; " + story)
        .containsExactlyInAnyOrderElementsOf(firing.stream().map(Alert::labels).toList());
  }
}
