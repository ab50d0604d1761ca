/// Single-writer event loops: the only clock, the only timer and the only threads that own state.
@NullMarked
package tocsin.loop;

import org.jspecify.annotations.NullMarked;
