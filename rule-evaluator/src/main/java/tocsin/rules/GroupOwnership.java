package tocsin.rules;

import java.util.List;

/// The live members, ranked for each group. Members that can reach each other compute the same
/// ranking. During a partition, both sides may evaluate a group.
public interface GroupOwnership {
  /// A single member, which owns every group.
  GroupOwnership ALL =
      new GroupOwnership() {
        @Override
        public String self() {
          return "";
        }

        @Override
        public List<String> order(String groupKey) {
          return List.of("");
        }
      };

  /// This member's name.
  String self();

  /// The live members, including this one, in order of preference for a group. The order spreads
  /// groups evenly, and changes little when members join or leave.
  List<String> order(String groupKey);

  /// Whether this member has received the replicated state of every live peer.
  default boolean isInformed() {
    return true;
  }

  /// Whether more than half of the expected members are live, counting this one.
  default boolean isInMajority() {
    return true;
  }

  /// False while this member has a fault that its peers lack. It then owns only the groups that no
  /// fit peer has.
  default boolean isFit() {
    return true;
  }

  /// Whether a peer keeps up with this member, and does not keep leaving and returning. An owner
  /// that can go on gives its groups only to such a peer.
  default boolean isSteady(String peer) {
    return true;
  }

  /// Whether a live peer has stopped replying.
  default boolean isSilent(String peer) {
    return false;
  }

  /// Adds a listener that is called, on any thread, when members join or leave.
  default void watch(Runnable listener) {
    // By default, membership is fixed.
  }
}
