/// Repeats past evaluations on the samples that have arrived since. Other packages use only
/// `Rewinder`, and give it each group as a `RewindableGroup`. This package is not API.
///
/// ```
/// 12:10:00  samples since 12:00 are due. The rules that select them are marked, and their readers
/// 12:10:01  no mark has come for a second. A round evaluates 12:00:00, 12:00:30 and so on
/// 12:10:02  it reaches the last evaluation, and replaces the rules' state and results
/// ```
///
/// An incident that overlaps a notified one is not sent again, except to the routes that did not
/// get that one. A rule with `keep_firing_for` is evaluated again from that much earlier. If a
/// group is reloaded or moves meanwhile, its rewind starts over, with those of the groups that read
/// its results.
///
/// A member that takes a group after a fault also rewinds its alerting rules for the last
/// evaluation, which two members may have run.
@NullMarked
package tocsin.rules.rewind;

import org.jspecify.annotations.NullMarked;
