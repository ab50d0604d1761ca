/// Decides which late samples are a sender's backlog, and when they are due for a rewind. Other
/// packages use only `Arrivals` and its `Backlogs`. This package is not API.
///
/// ```
/// arrival   timestamp  age
/// 12:00:00  12:00:00    0 s  punctual, with an interval of 15 s. Then the sender stalls
/// 12:01:30  12:00:15   75 s  an evaluation has missed it: a run begins
/// 12:01:30  12:01:00   30 s  the age has fallen by over two intervals: the run is a backlog
/// 12:01:30  12:01:30    0 s  the series is current: all since 12:00:15 is due
/// 12:01:45  12:01:45    0 s  samples arrive in real time: the run ends
/// ```
@NullMarked
package tocsin.rules.internal.backlog;

import org.jspecify.annotations.NullMarked;
