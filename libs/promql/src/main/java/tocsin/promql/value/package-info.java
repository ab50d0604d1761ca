/// PromQL's values: floats, native histograms, columns of samples.
@NullMarked
package tocsin.promql.value;

import org.jspecify.annotations.NullMarked;
