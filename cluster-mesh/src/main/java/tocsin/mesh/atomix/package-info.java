/// Connects Atomix to Tocsin's membership and transport.
@NullMarked
package tocsin.mesh.atomix;

import org.jspecify.annotations.NullMarked;
