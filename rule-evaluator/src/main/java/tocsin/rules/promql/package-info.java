/// Gives rules their expressions: PromQL, compiled once.
@NullMarked
package tocsin.rules.promql;

import org.jspecify.annotations.NullMarked;
