package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import tocsin.history.Event;
import tocsin.labels.Fingerprint;

/// Fires and resolves alerts on one route under frequent crashes, partitions, pauses and clock
/// skew. After healing, each alert's last notification must match its state, and each duplicate
/// must follow a fault. A seed enables only some kinds of fault.
public final class PageScenario {
  private static final int ROUNDS = 50;
  private static final int GROUPS = 4;
  private static final int EVENTS_SHOWN = 12;
  private static final Duration ROUND = Duration.ofSeconds(2);

  /// The time allowed for delivery after healing.
  private static final Duration REST = Duration.ofMinutes(2);

  private final long seed;
  private final SplittableRandom random;
  private final PipelineCluster cluster;
  private final boolean crashes;
  private final boolean cuts;
  private final boolean clocks;
  private final boolean receivers;
  private final List<Episode> open = new ArrayList<>();
  private final List<Episode> all = new ArrayList<>();
  private final List<Instant> broken = new ArrayList<>();

  private PageScenario(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.cluster = new PipelineCluster(random.nextLong(), 1 + random.nextInt(4));
    this.crashes = random.nextBoolean();
    this.cuts = random.nextBoolean();
    this.clocks = random.nextBoolean();
    this.receivers = random.nextBoolean();
  }

  /// The result of a run.
  ///
  /// @param copies the number of duplicates
  /// @param lost a firing alert that was not notified
  /// @param unfinished a missing resolution, or a duplicate without a cause
  public record Verdict(
      long seed, int pages, int copies, Optional<String> lost, Optional<String> unfinished) {}

  public static Verdict run(long seed) {
    var scenario = new PageScenario(seed);
    try (var _ = scenario.cluster) {
      return scenario.run();
    }
  }

  private Verdict run() {
    cluster.advance(Duration.ofSeconds(10));
    for (int round = 0; round < ROUNDS; round++) {
      breakSomething();
      live(round);
      cluster.advance(ROUND);
    }
    heal();
    var pages = new Pages(cluster.receiver.pages());
    return new Verdict(
        seed,
        pages.all().size(),
        pages.copies().size(),
        lost(pages).map(found -> this + ": " + found + pages),
        unfinished(pages).map(found -> this + ": " + found + pages));
  }

  private String anyone() {
    List<String> names = cluster.names();
    return names.get(random.nextInt(names.size()));
  }

  private void breakSomething() {
    int what = random.nextInt(12);
    if (what < 2 && crashes) {
      broken();
      cluster.members.crash(anyone());
    } else if (what == 2 && crashes) {
      broken();
      cluster.names().forEach(cluster.members::crash);
    } else if (what < 6) {
      cluster.members.startAll();
    } else if (what == 6 && cuts) {
      broken();
      cluster.members.isolate(anyone());
    } else if (what == 7 && cuts) {
      broken();
      cluster.network.loss(random.nextInt(3) * 0.1);
    } else if (what == 8) {
      cluster.members.heal();
    } else if (what == 9 && clocks) {
      broken();
      pauseOrSkew();
    } else if (what == 10 && receivers) {
      cluster.receiver.away(Duration.ofMillis(random.nextLong(100, 15_000)));
    }
  }

  private void broken() {
    broken.add(cluster.time.now());
  }

  /// Clocks only run ahead. By Alertmanager's merge rule, a slow clock ignores a resolution until
  /// it is resent, and this source does not resend.
  private void pauseOrSkew() {
    SimMember member = cluster.live().get(anyone());
    if (member == null) {
      return;
    }
    if (random.nextBoolean()) {
      member.loop().pause(Duration.ofMillis(random.nextLong(100, 8_000)));
    } else {
      member.loop().skew(Duration.ofMillis(random.nextLong(3_000)));
    }
  }

  private void live(int round) {
    if (random.nextInt(4) == 0 && !open.isEmpty()) {
      cluster.end(open.remove(random.nextInt(open.size())));
    }
    if (random.nextInt(3) == 0) {
      Episode episode = cluster.begin("Group" + random.nextInt(GROUPS), "i" + round);
      open.add(episode);
      all.add(episode);
    }
  }

  private void heal() {
    cluster.members.heal();
    cluster.members.startAll();
    cluster.live().values().forEach(member -> member.loop().skew(Duration.ZERO));
    if (clocks) {
      // With skewed clocks a firing version can look newer than its resolution. Real sources
      // resend.
      all.stream().filter(each -> !open.contains(each)).forEach(cluster::post);
    }
    cluster.advance(REST);
  }

  /// Each member's explanation and recent history of an alert.
  private String why(Episode episode) {
    Fingerprint alert = episode.labels().fingerprint();
    var lines = new StringBuilder();
    cluster
        .live()
        .forEach((name, member) -> {
          List<Event> events = member.environment().history.of(alert, EVENTS_SHOWN);
          lines.append('\n').append(name).append(": ");
          member.pipeline().explain(alert, events).ifPresent(lines::append);
          events.forEach(event -> lines.append("\n    ").append(event));
        });
    return lines.toString();
  }

  @Override
  public String toString() {
    return "seed %d, %d members, crashes %s, partitions %s, clocks %s, receiver outages %s"
        .formatted(seed, cluster.names().size(), crashes, cuts, clocks, receivers);
  }

  /// A firing alert that was not notified.
  private Optional<String> lost(Pages pages) {
    return all.stream()
        .filter(episode -> !episode.isAccepted() || open.contains(episode))
        .filter(episode -> !pages.lastState(episode).equals(Optional.of(episode.begins())))
        .findFirst()
        .map(episode -> episode + " is firing but was not notified" + why(episode));
  }

  /// A resolved alert that was last notified as firing, or a duplicate in a run without faults.
  private Optional<String> unfinished(Pages pages) {
    return all.stream()
        .filter(episode -> !open.contains(episode))
        .filter(episode -> pages.lastState(episode).equals(Optional.of(episode.begins())))
        .findFirst()
        .map(episode -> episode + " resolved without a notification" + why(episode))
        .or(() ->
            broken.isEmpty()
                ? pages.copies().stream()
                    .findFirst()
                    .map(copy -> "duplicate without a fault: " + copy)
                : Optional.empty());
  }
}
