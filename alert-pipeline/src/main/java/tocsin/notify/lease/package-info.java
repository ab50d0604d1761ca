/// Which member may send: rank delays, leases and minority holds.
///
/// A member is *slow* while its peers' messages wait for over `ackTimeout` in its own queue. It
/// cannot tell whether a reply is missing or only unread, so it waits longer for replies, and
/// treats a peer's lease as valid until that peer's log entry can have arrived. If it is
/// `pauseThreshold` behind and a peer is not, it leaves notifications to that peer for two more
/// `peerTimeout`s than its rank requires.
///
/// When a peer joins, a member sends nothing until it has that peer's entries, or for
/// `syncTimeout`. It walks down the peer's digest tree once and pulls what differs, so a storm does
/// not prolong the wait. In a large cluster, it waits until their maps are equal. After its own
/// start, a member waits for as long as the peer replies, up to five minutes, because it may know
/// no silence and no earlier notification.
///
/// Nothing waits for a peer that has yet to open its maps. Nor is one awaited that returns within
/// two seconds of being dropped: one slow member would otherwise delay the pages of all.
///
/// A member gets a lease in these steps:
///
/// - A member that sees no live peer's lease writes its own to the map `claims`.
/// - Each live peer stores it and replies. If the peer has a lease that wins the merge, the reply
///   contains it.
/// - After all replies, or a timeout, the member sends if no peer's lease has won and the
///   notification log still calls for it.
/// - If it sends without all replies, it first raises its lease's epoch. A late peer's request for
///   the same flush then loses, and the reply stops that peer.
///
/// A failed attempt releases the lease, because a peer may reach the receiver, unless a request
/// with fewer alerts follows at once. After a success the lease expires by itself, which covers the
/// replication of the log entry.
///
/// Two members send the same notification only if each stops waiting for the other's reply. The
/// timeouts differ, so that this is rare. They are checked every 250 ms, and a stall of the
/// member's own loop postpones them:
///
/// | The member | Waits for replies |
/// |---|---|
/// | keeps up, and is first in the order | `ackTimeout`, which also bounds the wait for the disk |
/// | keeps up, and sends out of turn or takes over a lease | up to `pauseThreshold` |
/// | is slow | up to eight `peerTimeout`s |
///
/// A member that keeps up stops early only for a peer that is slow, and that peer waits for the
/// reply which stops it. Beyond `ackTimeout`, no member waits for a peer that has replied to
/// nothing for the silence timeout.
@NullMarked
package tocsin.notify.lease;

import org.jspecify.annotations.NullMarked;
