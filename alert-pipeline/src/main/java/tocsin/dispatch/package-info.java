/// Aggregation groups: which alerts are notified together, and when.
@NullMarked
package tocsin.dispatch;

import org.jspecify.annotations.NullMarked;
