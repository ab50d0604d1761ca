package tocsin.mesh;

import java.time.Duration;

/// Decides when a starting member has enough state to send notifications.
///
/// Being in sync with the live peers is not enough. Two members that restart together can agree
/// with each other before they meet the third, and repeat its notifications. So configured peers
/// that are not yet live get some time.
///
/// @param missingAfter how long to wait for such peers
/// @param limit the overall timeout
public record Settling(Duration missingAfter, Duration limit) {
  /// Whether the wait is over.
  ///
  /// @param passed the time since this member joined
  /// @param named the number of configured peers
  /// @param reachable the number of live peers
  /// @param inSync whether this member is in sync with all of them
  public boolean isOver(Duration passed, int named, int reachable, boolean inSync) {
    if (passed.compareTo(limit) >= 0) {
      return true;
    }
    boolean missing = reachable == 0 || reachable < named;
    if (missing && passed.compareTo(missingAfter) < 0) {
      return false;
    }
    return reachable == 0 || inSync;
  }
}
