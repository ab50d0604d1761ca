/// Arithmetic with upstream's exact answers: sums that lose nothing, quantiles, Go's functions and
/// number formats.
@NullMarked
package tocsin.promql.maths;

import org.jspecify.annotations.NullMarked;
