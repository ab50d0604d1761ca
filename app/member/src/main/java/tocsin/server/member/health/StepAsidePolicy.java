package tocsin.server.member.health;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/// Decides whether a member leaves its work to its peers. Not thread-safe.
///
/// | State | Event | Next |
/// |---|---|---|
/// | working | for [#CONFIRM_AFTER], a working peer has had only some of its faults, or none | aside |
/// | working | it lacks Kubernetes objects or a variable, and such a peer does not | aside |
/// | aside | no working peer is left without a fault that this member lacks | working |
/// | aside | for a while, it has had only faults that it shared when it stepped aside | working |
///
/// So work stays where it is while all members have the same fault, and moves one way if they get
/// it one after another.
final class StepAsidePolicy {
  /// Peers need this long to notice a fault that they have too. Higher delays the takeover.
  private static final Duration CONFIRM_AFTER = Duration.ofSeconds(20);

  /// The time without a fault before a member returns. It doubles with each relapse.
  private static final Duration SHORTEST_RECOVERY = Duration.ofMinutes(1);

  private static final Duration LONGEST_RECOVERY = Duration.ofMinutes(16);

  private boolean isAside;
  private OptionalLong worseSince = OptionalLong.empty();
  private OptionalLong returnedAt = OptionalLong.empty();
  private long faultyAt;
  private Set<Fault> shared = Set.of();
  private Duration recovery = SHORTEST_RECOVERY;

  boolean isAside() {
    return isAside;
  }

  /// @param peers the reports of those that have replied
  /// @param now on the monotonic clock
  void update(Set<Fault> own, List<Report> peers, long now) {
    List<Set<Fault>> noWorse =
        peers.stream()
            .filter(Report::isWorking)
            .map(Report::faults)
            .filter(own::containsAll)
            .toList();
    if (!isAside) {
      shared = noWorse.stream().min(Comparator.comparingInt(Set::size)).orElse(Set.of());
    }
    faultyAt = shared.containsAll(own) ? faultyAt : now;
    if (isAside) {
      isAside = !noWorse.isEmpty() && now - faultyAt < recovery.toNanos();
      returnedAt = OptionalLong.of(now);
    } else if (noWorse.stream().allMatch(own::equals)) {
      worseSince = OptionalLong.empty();
    } else if (isUnshared(Fault.OBJECTS, own, noWorse)
        || isUnshared(Fault.VARIABLE, own, noWorse)) {
      // A member has these faults from its start, so there is nothing for peers to notice.
      stepAside(now);
    } else if (now - worseSince.orElse(now) < CONFIRM_AFTER.toNanos()) {
      worseSince = OptionalLong.of(worseSince.orElse(now));
    } else {
      stepAside(now);
    }
  }

  private static boolean isUnshared(Fault fault, Set<Fault> own, List<Set<Fault>> peers) {
    return own.contains(fault) && peers.stream().anyMatch(peer -> !peer.contains(fault));
  }

  private void stepAside(long now) {
    boolean isRelapse =
        returnedAt.isPresent() && now - returnedAt.getAsLong() < LONGEST_RECOVERY.toNanos();
    recovery =
        isRelapse
            ? Collections.min(List.of(recovery.multipliedBy(2), LONGEST_RECOVERY))
            : SHORTEST_RECOVERY;
    worseSince = OptionalLong.empty();
    isAside = true;
  }
}
