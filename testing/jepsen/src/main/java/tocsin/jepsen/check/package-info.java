/// Judges of histories: pure functions from what happened to a verdict. Unknown is never success.
///
/// For `configs`, members run with the configuration API, except with `--upgrade-from`. Twice a
/// second, a client posts or deletes a rule group on a random member, on either side of a
/// partition. Each group gets at most four writes, so that later ones rarely hide a loss.
///
/// If a member wrote a group while its clock was wrong, that group's writes to different members
/// may win in any order. A write that a member acknowledged just as its log was damaged counts as
/// unknown, because it may have been on that disk only.
///
/// The harness identifies a notification's sender by its `externalURL`. After each kill it asks the
/// surviving members for the log entries of the victim's last deliveries. The kill explains no
/// duplicate if one of them has the entry, or if it came more than a second after the receiver's
/// response. For Alertmanager, and when no member survives, only the time counts.
///
/// | Checker | Requires |
/// |---|---|
/// | pages | Each alert is sent within 30 s and later resolved, in that order |
/// | pages, duplicates | At most one for each partition, pause or clock fault, and for each member that is killed between a delivery and its log entry |
/// | silences | Every acknowledged creation, update and expiry is on all members |
/// | quiet | A silence mutes alerts that start 5 s later, except in a partition |
/// | alerts, samples | Acknowledged alerts are on all members, and samples on the member that accepted them |
/// | configs | Each rule group is as its last acknowledged post or deletion left it, or as a write with an unknown outcome did. All members store and run the same groups |
/// | events | Each key's alert is as its last accepted event says, on all members and in the receiver's last message. [EventChecker] lists what is in doubt |
/// | rules | No group pauses for 30 s, and no `for` timer changes once all members report that they are ready |
/// | convergence | All members are equal within 10 s of the last write |
@NullMarked
package tocsin.jepsen.check;

import org.jspecify.annotations.NullMarked;
