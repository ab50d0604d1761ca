package tocsin.notify;

import java.util.Optional;
import tocsin.receipt.FollowUp;

/// Sends notifications to one integration. The implementations are in `notifiers`.
public interface Notifier {
  /// Makes one attempt. Runs on its own virtual thread and may block until its timeout. Expected
  /// failures are returned, not thrown.
  SendResult send(SendRequest request) throws InterruptedException;

  /// Whether the target depends on the notification, as with a templated URL. Each target then has
  /// its own pauses and failure state, and groups are never combined in a digest.
  default boolean hasTemplatedTarget() {
    return false;
  }

  /// Returns what identifies the target of a notification, such as its rendered URL, if
  /// [#hasTemplatedTarget]. Only a hash of the result is kept. Must not block or throw.
  default String target(Notification notification) {
    return "";
  }

  /// Whether a later notification of a group can be an edit of its message, with a rate limit apart
  /// from that of new messages.
  default boolean editsMessages() {
    return false;
  }

  /// Whether a notification overwrites the text of the group's previous one.
  default boolean replacesMessages() {
    return editsMessages();
  }

  /// Whether the notifier only records notifications, as in shadow mode. Its results then say
  /// nothing about a receiver.
  default boolean recordsOnly() {
    return false;
  }

  /// Empty unless the provider reports the outcome of a request later.
  default Optional<FollowUp> followUp() {
    return Optional.empty();
  }
}
