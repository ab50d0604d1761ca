/// Membership: SWIM with Lifeguard's extensions, as a state machine without threads or sockets.
@NullMarked
package tocsin.mesh.swim;

import org.jspecify.annotations.NullMarked;
