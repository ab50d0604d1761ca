package tocsin.notify.delivery;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Fingerprint;
import tocsin.notify.lease.LeaseResult;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.Selection;

/// An action that [DeliveryMachine] asks its runner to take. Results come back as queued events.
public sealed interface Effect {
  /// Start or restart a timer.
  record StartTimer(Timer timer, Duration delay) implements Effect {}

  /// Start the persist timer unless it is running.
  record SchedulePersist() implements Effect {}

  /// Ask the destination's queue for a permit.
  record Enqueue() implements Effect {}

  /// Leave the queue, but learn when the destination recovers.
  record Dequeue() implements Effect {}

  /// Return the permit unused. A send returns its permit when it ends.
  record ReturnPermit() implements Effect {}

  /// Persist the alerts that are about to be sent for the first time, and request the lease.
  record AcquireLease(Set<Fingerprint> unsent) implements Effect {}

  /// Extend the lease.
  record RenewLease(Set<Fingerprint> unsent) implements Effect {}

  /// Release the lease, and record what the receiver may have accepted.
  record ReleaseLease(Optional<Selection> inDoubt) implements Effect {}

  /// Call the notifier.
  record Send(Plan.Send plan, LeaseResult lease) implements Effect {}

  /// Write the notification log.
  record WriteLog(Plan.Send plan, DeliveryEvent.Delivered result) implements Effect {}

  /// Store a waiting notification in the outbox.
  record PersistPending(Selection selection) implements Effect {}

  /// Store a failed notification in the outbox.
  record PersistFailure(Selection selection, SendFailure failure, boolean dead) implements Effect {}

  /// Close the outbox entry.
  record ClearEntry() implements Effect {}

  /// Record that nothing is sent, and which alerts resolved without a notification.
  record Skip(Plan.Skip plan) implements Effect {}

  /// Offer the group to the fallback receiver.
  record StartFallback() implements Effect {}

  /// Answer the pending flushes. Only if `done` may the group drop its resolved alerts.
  record Complete(boolean done) implements Effect {}

  /// The timers of a delivery. All are canceled when it becomes idle or stops.
  enum Timer {
    WAIT,
    PERSIST,
    FALLBACK,
    RENEW
  }
}
