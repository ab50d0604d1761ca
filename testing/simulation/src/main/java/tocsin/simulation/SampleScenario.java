package tocsin.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.head.SeriesLimits;
import tocsin.storage.local.RetentionLimits;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.replication.ReplicationSettings;
import tocsin.storage.replication.ReplicationStatus;
import tocsin.testkit.SimLoop;

/// Three members replicate samples under seeded faults, in virtual time.
///
/// Each second, a client writes a current or a late sample to a random member. Series come and go.
/// Meanwhile messages are lost, links are cut, members crash or run out of memory, each member cuts
/// blocks at times of its own, and one disk is lost. Then the faults end, and the members get time
/// to copy what they lack.
///
/// ## Invariants
///
/// - When a write is acknowledged, a second member has it, or it is counted as unreplicated.
/// - In the end, every member has every acknowledged sample. The only exception is a sample that
///   was counted as unreplicated, and whose member then lost its disk.
/// - In the end, all members have the same samples, and report that they are complete.
final class SampleScenario {
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final int FAULTY_SECONDS = 420;

  /// Long enough for a lost request of a copy to time out.
  private static final Duration RECOVERY = Duration.ofSeconds(150);

  private static final String METRIC = "simulated";

  /// Short blocks and a small log, so that a few minutes reach every kind of copy.
  private static final Duration BLOCK_RANGE = Duration.ofMinutes(2);

  private static final int LOG_BYTES = 1 << 10;

  /// Much of the cost of a run is in the tasks that wake up at this interval.
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final SplittableRandom random;
  private final SimCluster cluster;
  private final SimLoop loop;
  private final Map<String, SimMember> members;
  private final List<String> problems = new ArrayList<>();
  private final Set<Point> replicated = new HashSet<>();

  /// The acknowledged samples that may have one copy, and the member that has it.
  private final Map<Point, String> unreplicated = new HashMap<>();

  /// What members had when they crashed. Their acknowledgements may still be under way.
  private final Map<String, Set<Point>> atCrash = new HashMap<>();

  /// The outcome of a seed, with the numbers of acknowledged samples that had to survive.
  record Verdict(long seed, List<String> problems, int replicated, int unreplicated) {}

  /// A sample. Its value is its timestamp.
  private record Point(String series, long timestamp) {}

  private SampleScenario(long seed) {
    random = new SplittableRandom(seed);
    cluster = new SimCluster(random.split(), NAMES.size());
    loop = cluster.time;
    members = cluster.live();
    cluster.network.noticeUnevenly(Duration.ofSeconds(4));
    cluster.setup.store =
        folder ->
            new StoreSettings(
                folder,
                RetentionLimits.of(Duration.ofDays(1), 0),
                BLOCK_RANGE,
                Duration.ZERO,
                false,
                0,
                SeriesLimits.DEFAULT);
    var defaults = ReplicationSettings.withCopyRate(1 << 20);
    cluster.setup.replication =
        Optional.of(
            new ReplicationSettings(
                defaults.pollInterval(),
                defaults.peerTimeout(),
                RETRY_INTERVAL,
                defaults.copyTimeout(),
                LOG_BYTES,
                defaults.copyBytesPerSecond()));
  }

  static Verdict run(long seed) {
    var scenario = new SampleScenario(seed);
    try (var _ = scenario.cluster) {
      scenario.runFaults();
      scenario.recover();
      scenario.checkContents();
    }
    return new Verdict(
        seed, scenario.problems, scenario.replicated.size(), scenario.unreplicated.size());
  }

  private void runFaults() {
    cluster.startAll();
    loop.advance(Duration.ofSeconds(8));
    int diskLoss = random.nextInt(FAULTY_SECONDS);
    for (int second = 0; second < FAULTY_SECONDS; second++) {
      write(second);
      loop.advance(Duration.ofMillis(1 + random.nextInt(100)));
      String name = NAMES.get(random.nextInt(NAMES.size()));
      if (second == diskLoss) {
        crash(name);
        cluster.loseDisk(name);
        unreplicated.values().removeIf(name::equals);
      } else if (random.nextInt(8) == 0) {
        disturb(name);
      }
      loop.advance(Duration.ofMillis(950));
    }
  }

  private void disturb(String name) {
    SimMember member = members.get(name);
    List<String> others = NAMES.stream().filter(other -> !other.equals(name)).toList();
    switch (random.nextInt(14)) {
      case 0 -> cluster.network.loss(0.2);
      case 1 -> cluster.isolate(name);
      case 2 -> cluster.cut(name, others.getFirst());
      case 3 -> crash(name);
      case 4 -> {
        if (member != null) {
          fillMemory(member, Duration.ofSeconds(5 + random.nextInt(30)));
        }
      }
      case 5, 6, 7 -> {
        if (member != null) {
          var _ =
              member.call(() -> {
                member.store().maintain(loop.now());
                return true;
              });
        }
      }
      case 8, 9, 10 -> cluster.startAll();
      default -> cluster.heal();
    }
  }

  private void write(int second) {
    String name = NAMES.get(random.nextInt(NAMES.size()));
    SimMember member = members.get(name);
    if (member == null) {
      return;
    }
    long now = loop.now().toEpochMilli();
    Point point =
        switch (random.nextInt(4)) {
          case 0 -> new Point("late", now - 45_000);
          case 1 -> new Point("short-lived-" + second / 15, now);
          default -> new Point("steady-" + random.nextInt(3), now);
        };
    var sample =
        new Sample(
            Labels.of(Labels.METRIC_NAME, METRIC, "series", point.series()),
            point.timestamp(),
            (double) point.timestamp());
    double before = unreplicatedWrites(member);
    var _ =
        member
            .write(List.of(sample))
            .thenAccept(refused -> {
              if (refused.isEmpty()) {
                acknowledged(name, point, unreplicatedWrites(member) > before);
              }
            });
  }

  private static double unreplicatedWrites(SimMember member) {
    return member.counter("tocsin_sample_replication_unreplicated_writes");
  }

  /// @param counted whether the member counted a write as unreplicated while this one ran
  private void acknowledged(String name, Point point, boolean counted) {
    if (counted) {
      unreplicated.put(point, name);
      return;
    }
    replicated.add(point);
    if (NAMES.stream().noneMatch(other -> !other.equals(name) && has(other, point))) {
      problems.add(name + " acknowledged " + point + " with one copy, and did not count it");
    }
  }

  /// Leaves no memory for new series for a while.
  private void fillMemory(SimMember member, Duration span) {
    MemoryPool series = member.environment().memory().pool(MemoryUse.SERIES);
    long bytes = 2 * series.limit();
    series.add("other", bytes);
    loop.after(span, () -> series.add("other", -bytes));
  }

  /// The stored samples from a time on.
  private static Set<Point> points(SimMember member, long from) {
    return member.read(Matcher.equal(Labels.METRIC_NAME, METRIC), from).stream()
        .filter(sample -> (long) sample.value() == sample.timestampMillis())
        .map(sample -> new Point(sample.labels().get("series"), sample.timestampMillis()))
        .collect(Collectors.toSet());
  }

  private boolean has(String name, Point point) {
    SimMember member = members.get(name);
    return atCrash.getOrDefault(name, Set.of()).contains(point)
        || (member != null && points(member, point.timestamp()).contains(point));
  }

  private void crash(String name) {
    SimMember member = members.get(name);
    if (member != null) {

      atCrash.put(name, points(member, 0));
      cluster.crash(name);
    }
  }

  private void recover() {
    cluster.heal();
    cluster.startAll();
    loop.advance(RECOVERY);
  }

  private void checkContents() {
    var all = new HashSet<>(replicated);
    all.addAll(unreplicated.keySet());
    members.values().forEach(member -> all.addAll(points(member, 0)));
    members.forEach((name, member) -> {
      var missing = new HashSet<>(all);
      missing.removeAll(points(member, 0));
      if (!missing.isEmpty()) {
        problems.add(name + " lacks " + missing);
      }
      ReplicationStatus status = member.member().ingestion().replicationStatus().orElseThrow();
      if (!status.isComplete() || status.pendingBlocks() > 0) {
        problems.add(name + " is still copying");
      }
    });
  }
}
