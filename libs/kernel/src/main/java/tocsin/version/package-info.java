/// Tocsin's version, and the upstream versions that it is compatible with.
@NullMarked
package tocsin.version;

import org.jspecify.annotations.NullMarked;
