/// Aggregation groups: which alerts are told together, and when.
@NullMarked
package tocsin.dispatch;

import org.jspecify.annotations.NullMarked;
