/// Links by Atomix: SWIM membership and messages, over our own wire.
@NullMarked
package tocsin.mesh.atomix;

import org.jspecify.annotations.NullMarked;
