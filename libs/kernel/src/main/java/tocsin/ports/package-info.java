/// Finds free TCP ports.
@NullMarked
package tocsin.ports;

import org.jspecify.annotations.NullMarked;
