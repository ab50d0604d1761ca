/// The assembled pipeline, with its configuration and views. Start at `AlertPipeline`.
///
/// One loop takes all alerts and sends all notifications, so no task on it may try every alert
/// against every silence.
///
/// The silences and inhibition rules that match an alert are cached. Flushes, alert lists, metrics
/// and silence notices fill that cache in tasks of about 10 ms. Groups that wait for this take
/// turns by receiver and alert name, so a storm delays only its own notification.
///
/// A post, a reload and a start each route their alerts in one task, because no flush may see half
/// of one. Its time grows with the number of alerts, multiplied by the routes and inhibition rules
/// that are not indexed.
///
/// After an outage of all members, the resolution of an old alert waits for `resolve_timeout` and
/// two minutes. `OldStateTest` runs this on whole members.
///
/// | What happens to the alert in that time | Result |
/// |---|---|
/// | It is sent with its old `startsAt` | The incident continues, with its acknowledgement and escalation |
/// | It is sent with a later `startsAt`, or without one | A new incident is notified, and escalates from the first step |
/// | An alert that it inhibited is sent again | That alert waits too. One that began after it expired does not |
/// | Its group gets a new alert | The group is notified, with the old alert as resolved |
/// | Nothing | It is resolved |
///
/// | Other state | After the outage |
/// |---|---|
/// | Outbox | Sent, unless its deadline passed and its alert ended over 15 minutes ago. The log then has a warning. Resolutions are always sent |
/// | Leases, receipts, incidents from a backlog | Expire by the clock |
/// | Acknowledgements | Apply only to the incident for which they were given |
/// | Heartbeats | Get their timeout, up to five minutes, before they are reported |
/// | Rules | Evaluate the gap. An alert whose resolution is held is not repeated |
///
/// A member that has lost the majority postpones the expiry of its alerts, for up to an hour:
///
/// - It postpones an alert's expiry only if no other alert was posted to this member in the second
///   half of its lifetime. A minority that still hears from senders lets alerts expire.
/// - A notification that only resolves alerts from before the loss of the majority waits likewise,
///   until an alert is posted to this member, because they may have fired again on the other side.
///   That includes the survivor of two members.
/// - The postponement ends when the alert is updated, when a peer is known to have notified its
///   resolution, or `resolve_timeout` after a majority or a sender is back.
/// - While no sample reaches it, it evaluates no alerting rules that select series of the embedded
///   store, and only keeps their open alerts alive.
/// - When its peers or a sender reach it again, it waits up to 5 s for the samples that it missed,
///   and then rewinds its rules. The majority's results stand.
@NullMarked
package tocsin.pipeline;

import org.jspecify.annotations.NullMarked;
