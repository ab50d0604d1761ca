/// PromQL expressions for rules, and the detection of late input series.
@NullMarked
package tocsin.rules.promql;

import org.jspecify.annotations.NullMarked;
