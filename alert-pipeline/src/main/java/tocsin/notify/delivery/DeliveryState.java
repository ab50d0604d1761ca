package tocsin.notify.delivery;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import tocsin.notify.lease.PeerWait;
import tocsin.notify.plan.Plan;

/// The state of the delivery of one group to one integration, on this member.
public record DeliveryState(Phase phase, RetryState retry) {
  /// The states of [DeliveryMachine].
  public sealed interface Phase {}

  /// Nothing to send.
  public record Idle() implements Phase {}

  /// Another member goes first.
  public record WaitingForPeers(PeerWait reason) implements Phase {}

  /// Waiting for a permit from the destination's queue.
  public record Queued() implements Phase {}

  /// Holding a permit and waiting for peers to confirm the lease.
  public record AcquiringLease() implements Phase {}

  /// A request is in flight.
  ///
  /// @param superseded whether a flush has arrived since it was planned
  public record Sending(Plan.Send plan, boolean superseded) implements Phase {}

  /// The notification log is being written.
  public record Recording(Plan.Send plan, boolean superseded) implements Phase {}

  /// Waiting to retry.
  public record BackingOff(SendFailure failure, Instant until) implements Phase {}

  /// Not retried until the next flush or a manual retry.
  public record DeadLettered(SendFailure failure) implements Phase {}

  /// The member is shutting down.
  public record Stopped() implements Phase {}

  /// The state as `explain` shows it.
  public String text() {
    return switch (phase) {
      case Idle _ -> "nothing to send";
      case WaitingForPeers(var reason) -> reason.text();
      case Queued _ -> "queued for the destination";
      case AcquiringLease _, Sending _, Recording _ -> "being sent";
      case BackingOff(var failure, var until) ->
          "%s (failed attempts: %d); will retry at %s"
              .formatted(failure.cause(), retry.attempts(), until.truncatedTo(ChronoUnit.SECONDS));
      case DeadLettered(var failure) -> failure.cause() + "; will retry at the next group flush";
      case Stopped _ -> "this member is shutting down";
    };
  }
}
