package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.simulation.Pages.Copy;

/// Runs a fixed sequence of alerts, kills one or all members before a chosen step, and checks that
/// each notification arrives once.
///
/// A step is one task of the member's loop, so trying every step covers every crash point. A crash
/// loses a suffix of the unsynced writes, as a power cut does.
public final class CrashTrial {
  private static final Duration END = Duration.ofSeconds(110);

  /// The longest time for a request, a disk write and its replication.
  private static final Duration IN_FLIGHT = Duration.ofMillis(500);

  private final Plan plan;
  private final PipelineCluster cluster;
  private final List<Episode> episodes = new ArrayList<>();
  private Optional<Instant> crashed = Optional.empty();
  private String lastSeen = "";

  /// Which member crashes, and when.
  ///
  /// @param all whether the other members crash with it
  /// @param step the step that the crash replaces; 0 for none
  /// @param away the downtime
  public record Plan(
      long seed, int members, String victim, boolean all, long step, Duration away) {}

  /// The result of a trial.
  ///
  /// @param died whether the step was reached
  /// @param steps the victim's steps that wrote or sent something before the crash
  /// @param doing its last history event before the crash
  /// @param copies the number of duplicates
  /// @param problem the violation, if any
  public record Verdict(
      boolean died, Map<Long, String> steps, String doing, int copies, Optional<String> problem) {}

  private CrashTrial(Plan plan) {
    this.plan = plan;
    this.cluster = new PipelineCluster(plan.seed(), plan.members());
  }

  /// Runs one trial.
  public static Verdict run(Plan plan) {
    var trial = new CrashTrial(plan);
    try (var _ = trial.cluster) {
      return trial.run();
    }
  }

  private Verdict run() {
    SimMember victim = Optional.ofNullable(cluster.live().get(plan.victim())).orElseThrow();
    var steps = new TreeMap<Long, String>();
    victim.environment().watch((step, what) -> steps.put(step, String.join(" ", what)));
    if (plan.step() > 0) {
      victim.loop().endAt(plan.step(), () -> crash(victim));
    }
    begin(Duration.ofSeconds(12), "Down", "1", Duration.ofSeconds(28));
    begin(Duration.ofSeconds(16), "Down", "2", Duration.ofSeconds(30));
    begin(Duration.ofSeconds(28), "Slow", "3", Duration.ofSeconds(24));
    cluster.advance(END);
    var pages = new Pages(cluster.receiver.pages());
    return new Verdict(
        crashed.isPresent(),
        steps,
        lastSeen,
        pages.copies().size(),
        problem(pages).map(found -> found + ", crash at " + crashed + pages));
  }

  private void begin(Duration after, String group, String instance, Duration span) {
    cluster.time.after(
        after,
        () -> {
          Episode episode = cluster.begin(group, instance);
          episodes.add(episode);
          cluster.time.after(span, () -> cluster.end(episode));
        });
  }

  private void crash(SimMember victim) {
    crashed = Optional.of(cluster.time.now());
    lastSeen = doing(victim);
    List<String> dead = plan.all() ? cluster.names() : List.of(victim.name());
    dead.forEach(cluster.members::crash);
    cluster.time.after(plan.away(), () -> dead.forEach(cluster.members::start));
  }

  private static String doing(SimMember member) {
    var last = member.environment().history.find(_ -> true, 1);
    return last.isEmpty() ? "nothing" : last.getFirst().kind().word();
  }

  private Optional<String> problem(Pages pages) {
    for (Episode episode : episodes) {
      if (pages.first(episode.begins()).isEmpty()) {
        return Optional.of(episode + ": not notified");
      }
      if (pages.first(episode.ends()).isEmpty()) {
        return Optional.of(episode + ": resolution not sent");
      }
      if (pages.cameBack(episode)) {
        return Optional.of(episode + " sent as firing after its resolution");
      }
    }
    List<Copy> copies = pages.copies();
    boolean explained = copies.size() <= 1 && copies.stream().allMatch(this::isExplained);
    return explained ? Optional.empty() : Optional.of("duplicates: " + copies);
  }

  /// A page that arrived as its sender crashed may not have been recorded.
  private boolean isExplained(Copy copy) {
    Instant arrived = copy.first().at();
    return crashed
        .filter(at -> arrived.isAfter(at.minus(IN_FLIGHT)))
        .filter(at -> arrived.isBefore(at.plus(IN_FLIGHT)))
        .isPresent();
  }
}
