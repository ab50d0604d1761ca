package tocsin.server.api.events;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tocsin.oncall.EventSender;

/// Finds the sender of a request.
///
/// @param isSettled whether this member has the alerts of its peers
public record EventSenders(Supplier<List<EventSender>> configured, BooleanSupplier isSettled) {
  /// Empty for a wrong key. While a sender's key file is unreadable, nothing shows that it is
  /// wrong.
  Optional<EventSender> withKey(String key) {
    List<EventSender> all = configured.get();
    Optional<EventSender> sender = all.stream().filter(each -> each.key().matches(key)).findFirst();
    if (sender.isEmpty() && !all.stream().allMatch(each -> each.key().isUsable())) {
      throw new EventRefusal(
          503, "the key is unknown, and that of a sender cannot be read; see the log");
    }
    return sender;
  }

  /// An alert that has yet to arrive from a peer would miss its resolution.
  void requireAlertsOfPeers() {
    if (!isSettled.getAsBoolean()) {
      throw new EventRefusal(503, "this member is still joining its cluster; try again");
    }
  }
}
