/// The cost of the whole program under a steady load.
@NullMarked
package tocsin.benchmarks.steady;

import org.jspecify.annotations.NullMarked;
