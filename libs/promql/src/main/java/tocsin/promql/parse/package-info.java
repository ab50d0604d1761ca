/// From text to a checked expression, with upstream's error messages.
@NullMarked
package tocsin.promql.parse;

import org.jspecify.annotations.NullMarked;
