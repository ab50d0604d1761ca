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
///
/// An incident waits in the replicated map `missed-incidents`. Every member flushes the alert's
/// groups after each step. `BacklogSequencer` has the transitions, and `BacklogTiming` the
/// timeouts.
///
/// The incidents of one alert are sent in order: the resolution of the one that was firing, the
/// missed ones, and then the one that still fires. If that one ends soon after it was found, it
/// counts as missed too, so that it cannot fall between two flushes.
///
/// An incident that a rewind shows to have gone on while it was held is judged by its past too. The
/// time between two incidents that a hold has joined does not count.
///
/// An inhibiting alert can be firing, resolved within the last day, or missed too. It counts only
/// for the times in which it really fired, even if a hold has joined them. An incident that an
/// inhibit rule targets waits 5 seconds, because its source may be found a moment later or by
/// another member. A missed incident never inhibits a current alert.
///
/// An integration that has been failing for 10 seconds no longer holds up the others. As in any
/// outage, it then gets several incidents of one alert as one.
@NullMarked
package tocsin.late.missed;

import org.jspecify.annotations.NullMarked;
