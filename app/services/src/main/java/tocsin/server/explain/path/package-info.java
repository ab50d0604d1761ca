/// The path of an alert: what each stage decided, what nearly applied, and why it was sent.
///
/// The planner's reason is in the `claimed` event: first, new alerts, resolved alerts or a repeat.
/// Explain adds what the history shows since the alert's previous notification: the end of muting
/// or of an acknowledgement, a handoff, an edit, or failed attempts.
///
/// For near misses, each stage lists its candidates with the conditions that they fail, using the
/// pipeline's own routes, matchers, inhibitor, intervals and schedules.
///
/// - A candidate is near if it fails one condition while another ties it to the alert, or at most
///   two slight ones.
/// - A difference is slight if it looks like an oversight: case, one letter, a port, a prefix, a
///   label's name, a missing `continue`, or a silence within 14 hours. Other numbers, as in `db1`
///   and `db2`, are not.
/// - Slight ones come first, and then those that meet the most conditions. A stage shows up to
///   three. The verdict quotes one that has a single slight difference, or that seems to be written
///   for this alert.
/// - A route for another alert name, and a silence that has nothing in common with the alert, are
///   left out.
/// - A rule without a result is evaluated up to eight more times, each without one matcher,
///   aggregation or window function.
///
/// Changes and files:
///
/// - A reload or upload records up to 100 changed routes, receivers, inhibitions and time
///   intervals, and the rules that it added or edited. These are `refused` events with the code
///   `config-changed`, which only older releases list.
/// - For each answer, every member compares its files with those that it last read, within 2
///   seconds. Only rules are quoted; of other files, it gives the first line number that differs.
@NullMarked
package tocsin.server.explain.path;

import org.jspecify.annotations.NullMarked;
