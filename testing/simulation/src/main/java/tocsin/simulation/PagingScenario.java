package tocsin.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Matcher;

/// Partitions and heals a cluster. What one side notified or silenced must not be sent by the other
/// after healing, in whichever order the maps arrive. Alerts are posted while membership is stable,
/// so no duplicate is excused.
public final class PagingScenario {
  private static final int ROUNDS = 5;

  private final SplittableRandom random;
  private final PipelineCluster cluster;
  private final SimNetwork network;
  private final Set<String> posted = new HashSet<>();
  private final Set<String> silenced = new HashSet<>();
  private int alerts;

  private PagingScenario(long seed) {
    random = new SplittableRandom(seed);
    cluster = new PipelineCluster(random.nextLong(), 2 + random.nextInt(3));
    network = cluster.network;
    network.noticeUnevenly(Duration.ofSeconds(1));
  }

  /// The result of a run.
  ///
  /// @param pages the number that were due
  /// @param problem the violation, or null
  public record Verdict(long seed, int pages, @Nullable String problem) {}

  public static Verdict run(long seed) {
    var scenario = new PagingScenario(seed);
    try (var _ = scenario.cluster) {
      scenario.advance(10_000);
      for (int round = 0; round < ROUNDS; round++) {
        scenario.divide();
        scenario.advance(5_000);
        scenario.post();
        scenario.advance(12_000);
        scenario.unite();
        scenario.advance(25_000);
      }
      return new Verdict(seed, scenario.posted.size(), scenario.problem());
    }
  }

  private void advance(long millis) {
    cluster.advance(Duration.ofMillis(millis));
  }

  private List<SimReceiver.Page> pagesOf(String name) {
    return cluster.receiver.pages().stream()
        .filter(page -> page.group().contains('"' + name + '"'))
        .toList();
  }

  private void fire(SimMember member, String name) {
    var alert = new Episode(name, name, cluster.time.now());
    var _ = member.post(now -> alert.alert(alert.endsAt(), now));
  }

  /// Partitions the cluster, kills some members, or does nothing.
  private void divide() {
    var names = new ArrayList<>(cluster.names());
    Collections.shuffle(names, new java.util.Random(random.nextLong()));
    List<String> some = names.subList(0, 1 + random.nextInt(names.size() - 1));
    switch (random.nextInt(5)) {
      case 0 -> {}
      case 1 -> some.forEach(cluster.members::crash);
      default -> {
        for (String one : some) {
          for (String other : names.subList(some.size(), names.size())) {
            cluster.members.cut(one, other);
          }
        }
      }
    }
  }

  private void post() {
    var members = List.copyOf(cluster.live().values());
    for (int i = 1 + random.nextInt(6); i > 0; i--) {
      SimMember member = members.get(random.nextInt(members.size()));
      String name = "alert" + ++alerts;
      if (random.nextInt(3) == 0) {
        silenced.add(name);
        member.silence(
            Matcher.equal("alertname", name), Duration.ofHours(3), () -> fire(member, name));
      } else {
        posted.add(name);
        fire(member, name);
      }
    }
  }

  private void unite() {
    network.slowest(Duration.ofMillis(1 + random.nextInt(200)));
    network.healAll();
    cluster.members.startAll();
  }

  private @Nullable String problem() {
    for (String name : posted) {
      List<SimReceiver.Page> pages = pagesOf(name);
      if (pages.size() != 1) {
        return name + " was sent " + pages.size() + " times: " + pages;
      }
    }
    for (String name : silenced) {
      if (!pagesOf(name).isEmpty()) {
        return name + " was silenced but sent: " + pagesOf(name);
      }
    }
    return null;
  }
}
