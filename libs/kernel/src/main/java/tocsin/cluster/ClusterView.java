package tocsin.cluster;

import java.time.Duration;
import java.util.List;

/// The live members, as this member sees them. A view belongs to one event loop and is read on that
/// loop. No method blocks.
public interface ClusterView {
  /// This member's name, which is the same after a restart.
  String self();

  /// The names of the live members, including this one, in no particular order.
  List<String> live();

  /// Whether more than half of the expected members are live, counting this one. If not, this
  /// member may be on the smaller side of a network partition.
  boolean isInMajority();

  /// Whether this member has received the replicated state of every live peer. This is false for a
  /// bounded time after members meet: an alert may then have arrived before its notification log
  /// entry.
  boolean isInformed();

  /// Whether this member has just been unable to run for longer than peers wait for its replies. It
  /// may then lack what they did meanwhile, although [#isInformed] is true.
  boolean hasStalled();

  /// The longest time that a live peer has recently taken to acknowledge a write. Zero if it has
  /// acknowledged none.
  Duration lag(String peer);

  /// The longest [#lag] of a live peer.
  default Duration longestLag() {
    return live().stream().map(this::lag).max(Duration::compareTo).orElse(Duration.ZERO);
  }

  /// The longest time that a peer's message has recently waited for this loop. What this member
  /// knows of its peers may be that old.
  Duration backlog();

  /// Whether a peer keeps leaving and returning, so that it should be given no work.
  boolean isFlapping(String peer);

  /// Whether a live peer has yet to recover its state. What it announced before is out of date.
  boolean isStarting(String peer);

  /// Whether this member's system clock is far from the majority's.
  boolean hasWrongClock();

  /// False while this member has a fault that its peers lack, such as a wrong clock or a failing
  /// disk. They should then send and evaluate in its place.
  boolean isFit();

  /// Adds a listener that is called, on any thread, when [#live], [#hasWrongClock] or [#isFit]
  /// changes, or [#isInformed] becomes true.
  void watch(Runnable listener);
}
