package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.replica.ReplicatedMap;

/// The replicated owners of groups. Each assignment is mirrored to `rule-places`, which members of
public final class GroupAssignments {
  private static final Duration RENEW_INTERVAL = Duration.ofDays(1);

  private final ReplicatedMap<String, GroupAssignment> assignments;
  private final ReplicatedMap<String, GroupPlace> places;

  public GroupAssignments(
      ReplicatedMap<String, GroupAssignment> assignments,
      ReplicatedMap<String, GroupPlace> places) {
    this.assignments = assignments;
    this.places = places;
  }

  public void watch(Runnable listener) {
    assignments.watch((_, _, _) -> listener.run());
    places.watch((_, _, _) -> listener.run());
  }

  public Optional<GroupAssignment> of(String group) {
    return assignments.get(group);
  }

  /// The last owner if it is live, or else the first of the live members in the group's order.
  public String placedOwner(String group, List<String> order) {
    return places
        .get(group)
        .map(GroupPlace::member)
        .filter(order::contains)
        .orElse(order.getFirst());
  }

  public void put(String group, GroupAssignment assignment) {
    MapWrites.put(assignments, group, assignment);
    MapWrites.put(places, group, new GroupPlace(assignment.owner(), assignment.updatedAt()));
  }

  /// Keeps an owner's assignment from expiring, and repairs the mirror, which has no epochs.
  ///
  /// @param always whether to write it even if it is recent, as a sign of life
  public void renew(String group, String owner, Instant now, boolean always) {
    GroupAssignment current = of(group).orElse(null);
    if (current == null || !current.owner().equals(owner)) {
      return;
    }
    boolean mirrored = places.get(group).filter(place -> place.member().equals(owner)).isPresent();
    if (always || !mirrored || current.updatedAt().plus(RENEW_INTERVAL).isBefore(now)) {
      put(group, new GroupAssignment(owner, current.epoch(), current.pinned(), now));
    }
  }
}
