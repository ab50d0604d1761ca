/// Finds the incidents that rules sent in time, but that were muted by an alert which complete
/// samples do not support. This package is not API.
///
/// ```
/// 12:00  A fires, and inhibits B. Then A's sender stalls, so A keeps its last value
/// 12:02  B fires on another sender's samples
/// 12:03  B ends. The routes that did not get it are recorded
/// 12:04  the backlog shows that A ended at 12:01, so B is notified as a missed incident
/// ```
@NullMarked
package tocsin.pipeline.internal.late.hidden;

import org.jspecify.annotations.NullMarked;
