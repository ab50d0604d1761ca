/// Compares sample stores under the same remote write load.
@NullMarked
package tocsin.benchmarks.store;

import org.jspecify.annotations.NullMarked;
