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
///
/// A sender may fall behind and catch up slowly; only while its samples are current does their age
/// have to change by a tenth of their interval to count. From a minute before a member joins or
/// leaves until 30 s after, and for 30 s after a backlog, every late sample counts.
///
/// A member that starts while a sender is behind learns since when from a replicated sample of the
/// late series, as soon as one of them catches up. It cannot tell which series ended meanwhile, so
/// that backlog rewinds all its rules. Tocsin follows the metrics that rules read, and `up`.
///
/// The rewind includes the late series that arrived at the same time, or ended meanwhile.
@NullMarked
package tocsin.rules.backlog;

import org.jspecify.annotations.NullMarked;
