/// Arithmetic with Prometheus's exact results: compensated sums, quantiles, Go's functions and
/// number formats.
@NullMarked
package tocsin.promql.maths;

import org.jspecify.annotations.NullMarked;
