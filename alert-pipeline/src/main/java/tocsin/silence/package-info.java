/// Storage, validation and matching of silences.
@NullMarked
package tocsin.silence;

import org.jspecify.annotations.NullMarked;
