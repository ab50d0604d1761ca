/// Notifies the incidents that had ended when a rewind found them, in their order. This package is
/// not API.
///
/// ```
/// 12:00     a sender stalls
/// 12:10:00  its backlog shows that A fired from 12:02 to 12:05, and again since 12:08
/// 12:10:01  the first incident goes to the routes that would have notified it at the time
/// 12:10:02  once that is delivered, so does its resolution
/// 12:10:03  the second incident, which has waited, is stored as firing
/// ```
@NullMarked
package tocsin.pipeline.internal.late.missed;

import org.jspecify.annotations.NullMarked;
