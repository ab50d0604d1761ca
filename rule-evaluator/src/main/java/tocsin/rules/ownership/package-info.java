/// Decides which member evaluates a group. This package is not API.
///
/// A new owner waits up to 3 s for its copy of the alert state to match the last checkpoint.
/// Otherwise it repeats up to 16 evaluations, and consults `ALERTS_FOR_STATE` if that is not
/// enough.
///
/// A group's first evaluation in a cluster waits up to 15 s for the state of live peers. If its
/// owner restarts before that evaluation and gets the group back, the group begins with the first
/// evaluation time after the restart.
///
/// An owner that finishes no rule for five intervals and a minute, plus twice the last evaluation's
/// duration, loses the group for an hour. Each successor that completes no evaluation either gets
/// twice as long.
///
/// The owner is chosen among the live members that have loaded the group:
///
/// - Keep those whose store covers what the group reads: ranges, offsets, subqueries and lookback,
///   also of the groups that record its input. If there are none for 3 s, keep the most complete
///   ones; the group is then *degraded*.
/// - Keep those with the current definition.
/// - Take the first by rendezvous hash. An eligible owner hands over between two evaluations, once
///   another member has been first and steady for 5 s.
@NullMarked
package tocsin.rules.ownership;

import org.jspecify.annotations.NullMarked;
