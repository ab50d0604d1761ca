package tocsin.notify.delivery;

import java.util.Map;
import tocsin.notify.lease.LeaseResult;
import tocsin.replica.WriteResult;

/// An input of [DeliveryMachine].
public sealed interface DeliveryEvent {
  /// The group was flushed.
  record Flushed() implements DeliveryEvent {}

  /// The group was flushed, and its outbox entry shows retries by a peer or an earlier process.
  record Recovered(SendFailure failure) implements DeliveryEvent {}

  /// Membership, the lease or the outbox entry changed.
  record Changed() implements DeliveryEvent {}

  /// A peer wrote the notification log entry.
  record PeerDelivered() implements DeliveryEvent {}

  /// The configuration was reloaded.
  record Reloaded() implements DeliveryEvent {}

  /// An operator asked for a retry.
  record ManualRetry() implements DeliveryEvent {}

  /// A destination that was down has answered.
  record DestinationRecovered() implements DeliveryEvent {}

  /// A timer expired.
  record TimerFired(Effect.Timer timer) implements DeliveryEvent {}

  /// The destination's queue allows a request.
  record PermitGranted() implements DeliveryEvent {}

  /// The lease request completed.
  record LeaseAnswered(LeaseResult result) implements DeliveryEvent {}

  /// The receiver accepted the notification.
  record Delivered(Map<String, String> receiverData, String reply) implements DeliveryEvent {}

  /// The attempt failed.
  record SendFailed(SendFailure failure) implements DeliveryEvent {}

  /// The write to the notification log completed.
  record Recorded(WriteResult result) implements DeliveryEvent {}

  /// The member began to shut down.
  record Shutdown() implements DeliveryEvent {}
}
