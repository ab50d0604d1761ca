/// Template and delivery benchmarks.
@NullMarked
package tocsin.benchmarks.words;

import org.jspecify.annotations.NullMarked;
