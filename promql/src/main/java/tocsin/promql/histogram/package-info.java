/// What is computed with histograms, native and classic.
@NullMarked
package tocsin.promql.histogram;

import org.jspecify.annotations.NullMarked;
