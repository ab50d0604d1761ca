/// What integrations implement, and the runner that connects the planner, the leases and the
/// delivery state machine to them. See `docs/internals/delivery.md`.
///
/// There is one machine for each group key and integration. A fallback or escalation is another
/// integration with its own machine. Routes that share a key feed one machine, and the machines of
/// a digest share one request. `OrphanSweeper` feeds the machines of groups that no longer exist.
/// History, logs and metrics are rendered from the steps.
///
/// A mail that only some recipients have accepted is kept for the others in the map
/// `deferred-recipients`. It is an entry of the outbox, which the sending member plans whenever the
/// group has nothing newer to send. A peer takes over if that member is gone.
@NullMarked
package tocsin.notify;

import org.jspecify.annotations.NullMarked;
