/// The port through which PromQL reads samples; every storage implements it.
@NullMarked
package tocsin.promql.source;

import org.jspecify.annotations.NullMarked;
