/// What integrations implement, and the runner that connects the planner, the leases and the
/// delivery state machine to them. See `docs/internals/delivery.md`.
@NullMarked
package tocsin.notify;

import org.jspecify.annotations.NullMarked;
