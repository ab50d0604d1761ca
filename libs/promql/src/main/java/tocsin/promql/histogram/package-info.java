/// Operations on native and classic histograms.
@NullMarked
package tocsin.promql.histogram;

import org.jspecify.annotations.NullMarked;
