/// Finds the incidents that rules sent in time, but that were muted by an alert which complete
/// samples do not support. This package is not API.
///
/// ```
/// 12:00  A fires, and inhibits B. Then A's sender stalls, so A keeps its last value
/// 12:02  B fires on another sender's samples
/// 12:03  B ends. The routes that did not get it are recorded
/// 12:04  the backlog shows that A ended at 12:01, so B is notified as a missed incident
/// ```
///
/// When an alert of a rule, or the source or target of an inhibition, is resolved or expires, its
/// times and the routes that lack it go into the map `unnotified-incidents`. `HiddenIncidents`
/// judges those incidents again after a rewind, and any that fired while it was held. Its queue is
/// the map `rechecks`, so a peer takes over if a member stops first.
///
/// The cluster also records for three hours which routes did not get an incident. They get it
/// afterwards if a rewind shows that it was longer, or that an extra page inhibited it.
///
/// The record of routes has the last 20 incidents of an alert, and takes no new alert while memory
/// is short. A member remembers 20,000 resolved inhibiting alerts, and as many muted ones that had
/// been notified. After a restart it knows the last 20 occurrences of each inhibiting alert, for
/// three hours, and notifies what it cannot show to have been inhibited.
@NullMarked
package tocsin.late.hidden;

import org.jspecify.annotations.NullMarked;
