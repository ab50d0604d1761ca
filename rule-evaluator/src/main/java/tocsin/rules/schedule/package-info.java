/// Decides when a group is evaluated: interval, settle, dependencies, reload and catch-up. This
/// package is not API.
///
/// ```
/// 11:59:59  a target is scraped, and part of the scrape arrives
/// 12:00:00  a group's evaluation time
/// 12:00:04  the rest arrives. Recent samples were up to 5 s old, which is the settle time
/// 12:00:05  the evaluation starts, and reads the samples up to 12:00:00
/// ```
///
/// Outages of a remote storage:
///
/// When a rule fails, its group sends a probe: a query that reads the storage and finds nothing. If
/// that fails too, the group is in an outage. Loki may refuse the probe's selector with 400, which
/// counts as an answer. All of this needs `evaluation.downtime: recheck`, the default.
///
/// | Phase | The group | Until |
/// |---|---|---|
/// | Down | Probes every 1 to 10 s, refreshes its firing alerts, and counts a failure for each due evaluation | The probe or the failed rule's query succeeds |
/// | Waiting for senders | Refreshes its firing alerts | The time since its last successful evaluation has passed again, plus 5 s, and at most `catch_up_wait` |
/// | Waiting for input | The same | The groups that record its input have caught up, for at most another `catch_up_wait`, plus 3 s |
/// | Catching up | Runs the missed evaluations at their original times | It reaches the present |
///
/// - Senders double their pause after each failure, so their next attempt is at most the length of
///   the outage away.
/// - A catch-up is thinned out if it would take over a minute at the speed of the group's fastest
///   recent evaluation. After a minute of queries, it skips to the present.
/// - A new owner, a restart or a change of the group starts the wait again.
/// - An evaluation that takes over 5 s, and whose failed rules then succeed, has outlasted an
///   outage. The wait follows it too.
/// - A group that reads its own recorded series pauses up to 3 s between missed evaluations, and
///   about 30 s in all. VictoriaMetrics shows a result only after that.
///
/// The probe is a query for `tocsin:storage_probe`. Without it, an error in a rule would be
/// repeated as a missed evaluation.
///
/// The settle time counts towards the 15 minutes for which a resolution is repeated.
///
/// After a restart, a member waits the settle time for what the senders have queued, unless a peer
/// has kept evaluating and hands it a group.
///
/// `RemoteStorageIT`, in the tier `soak`, stops a real VictoriaMetrics for three minutes, with an
/// incident in the second, while vmagent queues the samples. For each of six groups on three
/// members, it requires no false page or resolution, one page for the incident, and every recorded
/// point.
@NullMarked
package tocsin.rules.schedule;

import org.jspecify.annotations.NullMarked;
