/// The notation of series in rule tests and PromQL scripts.
@NullMarked
package tocsin.promql.notation;

import org.jspecify.annotations.NullMarked;
