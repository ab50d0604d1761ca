/// The transport between members: encrypted TCP connections that carry size-limited messages.
@NullMarked
package tocsin.mesh.wire;

import org.jspecify.annotations.NullMarked;
