/// Which member may send: rank delays, leases and minority holds.
///
/// A member that has stalled for more than a second may have an old notification log, so it leaves
/// notifications to its live peers for half a second.
///
/// A stall of two seconds is enough to be dropped. The member then also waits until it has the
/// leases of half of its peers, or for `syncTimeout`. After a second such stall within that time,
/// it waits for the whole timeout. Its peers may be stalling too, so it waits at most two
/// `peerTimeout`s longer than its rank requires.
///
/// When a peer joins, a member sends nothing until it has that peer's entries, or for
/// `syncTimeout`. It walks down the peer's digest tree once and pulls what differs, so a storm does
/// not prolong the wait. With a peer of a release up to 0.5.0, and in a large cluster, it waits
/// until their maps are equal.
///
/// Nothing waits for a peer that has yet to open its maps. Nor is one awaited that returns within
/// two seconds of being dropped: one slow member would otherwise delay the pages of all.
///
/// A member gets a lease in these steps:
///
/// - A member that sees no live peer's lease writes its own to the map `claims`.
/// - Each live peer stores it and replies. If the peer has a lease that wins the merge, the reply
///   contains it.
/// - After all replies, or `ackTimeout`, the member sends if no live peer's lease has won and the
///   notification log still calls for it.
/// - If it sends without all replies, it first raises its lease's epoch. A late peer's request for
///   the same flush then loses, and the reply stops that peer.
///
/// A failed attempt releases the lease, because a peer may reach the receiver. After a success the
/// lease expires by itself, which covers the replication of the log entry.
///
/// `ackTimeout` bounds the wait for replies and for the disk, and is checked every 250 ms.
@NullMarked
package tocsin.notify.lease;

import org.jspecify.annotations.NullMarked;
