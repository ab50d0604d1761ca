/// Membership: SWIM with Lifeguard's extensions, as a state machine without threads or sockets.
///
/// `--cluster.reconnect-interval` is the time between attempts to reach a dead member. It is five
/// times as long for an address that never responded.
///
/// Several addresses of one peer count as one member once it has answered at them.
@NullMarked
package tocsin.mesh.swim;

import org.jspecify.annotations.NullMarked;
