/// Evaluation times and the timeouts of the rule engine. This package is not API.
@NullMarked
package tocsin.rules.time;

import org.jspecify.annotations.NullMarked;
