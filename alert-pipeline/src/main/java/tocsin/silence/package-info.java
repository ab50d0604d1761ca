/// Silences.
@NullMarked
package tocsin.silence;

import org.jspecify.annotations.NullMarked;
