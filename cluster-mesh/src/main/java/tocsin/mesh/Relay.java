package tocsin.mesh;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Decides which peers a change is sent to. In a small cluster the writer sends it to all. In a
/// large one, the sorted members form a tree with the writer as root and a fan-out of four.
/// Anti-entropy reaches members that differing views leave out.
///
/// @param members all live members, sorted
record Relay(String self, List<String> members) {
  /// The number of peers up to which no tree is used.
  static final int SMALL = 16;

  private static final int FAN_OUT = 4;

  Relay {
    members = List.copyOf(members);
  }

  boolean isSmall() {
    return members.size() <= SMALL + 1;
  }

  /// The peers to which this member sends a change of `writer`.
  List<String> next(String writer) {
    if (isSmall()) {
      return writer.equals(self)
          ? members.stream().filter(member -> !member.equals(self)).toList()
          : List.of();
    }
    int count = members.size();
    int found = Collections.binarySearch(members, writer);
    int root = found >= 0 ? found : -found - 1;
    int step = Math.floorMod(Collections.binarySearch(members, self) - root, count);
    var children = new ArrayList<String>(FAN_OUT);
    for (int i = 1; i <= FAN_OUT; i++) {
      int child = FAN_OUT * step + i;
      if (child < count) {
        children.add(members.get((child + root) % count));
      }
    }
    return children;
  }
}
