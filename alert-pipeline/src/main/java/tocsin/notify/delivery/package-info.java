/// The delivery state machine, with its states, events and effects.
///
/// The planner runs before each step. Unless a lease request, send or log write is in progress, a
/// plan with nothing to send leads to Idle. WaitingForPeers is passed within the step if there is
/// nothing to wait for.
///
/// | State | Event | Next | Effects |
/// |---|---|---|---|
/// | Idle | flush | WaitingForPeers | start the fallback and persist timers |
/// | Idle | flush, with a stored entry that was being retried | BackingOff | resume at a random point of the backoff |
/// | WaitingForPeers | in sync, rank delay over, no peer's lease, no minority hold | Queued; BackingOff if the templated target is paused; Recording if `send_resolved` leaves nothing | enqueue |
/// | Queued | permit | AcquiringLease | write the lease with the alerts about to be sent |
/// | AcquiringLease | granted | Sending | send |
/// | AcquiringLease | held by a peer | WaitingForPeers | return the permit |
/// | AcquiringLease | unconfirmed, or disk error | Sending; WaitingForPeers during a minority hold | count and record the reason |
/// | Sending | renewal timer | Sending | renew the lease |
/// | Sending | delivered | Recording | write the notification log |
/// | Sending | failure, and the plan is now a substitute with fewer alerts | WaitingForPeers | store the entry, keep the lease unless alerts are in doubt |
/// | Sending | retryable failure or unknown outcome | BackingOff | store the entry, release the lease, keep alerts in doubt |
/// | Sending | rejection, or failure after the deadline | DeadLettered; Idle if the deadline has passed and all alerts have resolved | store the dead letter, release the lease |
/// | Recording | write finished | Idle; WaitingForPeers after a newer flush, a late alert or a substitute | clear the entry, report a failed write |
/// | BackingOff | timer, destination recovered, reload, manual retry, peer's delivery | WaitingForPeers | |
/// | Queued, BackingOff | flush of a resolved group beyond the deadline or backlog limit | Idle | store the dead letter |
/// | DeadLettered | flush, manual retry, peer's delivery | WaitingForPeers | |
/// | Sending, Recording | flush, reload, shutdown | unchanged | applied after the result |
/// | any other | shutdown | Stopped | release lease and permit, store the entry |
///
/// A notification that cannot be built counts as a rejection, so it releases its lease and its
/// permit.
@NullMarked
package tocsin.notify.delivery;

import org.jspecify.annotations.NullMarked;
