package tocsin.mesh;

import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Detects that a loop did not run for longer than its peers wait for a reply. They may then have
/// acted without this member, or dropped it and replicated nothing to it.
///
/// After a short stall, the member only has to show that it keeps running. After one that is long
/// enough to be dropped, it then also fetches its peers' entries of the map, as when they meet. A
/// peer confirms only if it counts this member as live. The member has recovered when those that
/// have confirmed make a majority with it, or after the sync timeout. Waiting for all would add
/// their pauses to its own. If it stalls again within that timeout, it is starved and would
/// probably stall during a send too, so it waits for the whole timeout. Confined to that loop.
final class StallDetector {
    private final EventLoop loop;
    private final long longestGapNanos;
    private final Set<String> unconfirmed = new TreeSet<>();
    private int confirmationsNeeded;
    private long beatNanos;
    private long steadyNanos;
    private long timeoutNanos;
    private boolean recovering;
    private boolean starved;

    StallDetector(EventLoop loop, MeshTiming timing) {
        this.loop = loop;
        longestGapNanos = Math.max(timing.confirmWithin().toNanos(), 2 * timing.tick().toNanos());
        beatNanos = loop.monotonicNanos();
        steadyNanos = beatNanos;
        timeoutNanos = beatNanos;
    }

    /// Records that the loop runs, and returns whether it has just recovered from a stall. Call
    /// this at every tick.
    boolean beat(Collection<String> peers) {
        long now = loop.monotonicNanos();
        long gap = now - beatNanos;
        beatNanos = now;
        if (gap > longestGapNanos) {
            recovering = true;
            steadyNanos = now + longestGapNanos / 3;
        }
        // Peers drop a member only after twice the longest gap.
        if (gap > 2 * longestGapNanos) {
            starved = now - gap - timeoutNanos < 0;
            unconfirmed.addAll(peers);
            confirmationsNeeded = Math.ceilDiv(unconfirmed.size(), 2);
            timeoutNanos = now + ClusterTiming.DEFAULT.syncTimeout().toNanos();
        } else if (now - timeoutNanos >= 0) {
            unconfirmed.clear();
        }
        return recover();
    }

    /// The peers whose state is to be fetched now.
    List<String> awaited() {
        return isSteady() && !starved ? List.copyOf(unconfirmed) : List.of();
    }

    /// Records that a peer's state has arrived, and returns whether that completes the recovery. A
    /// reply that has waited through the stall proves nothing.
    boolean confirmedBy(String peer) {
        if (isSteady() && !starved && unconfirmed.remove(peer) && --confirmationsNeeded == 0) {
            unconfirmed.clear();
        }
        return recover();
    }

    private boolean recover() {
        boolean recovered = recovering && !hasStalled();
        recovering &= !recovered;
        return recovered;
    }

    private boolean isSteady() {
        long now = loop.monotonicNanos();
        return now - beatNanos <= longestGapNanos && now - steadyNanos >= 0;
    }

    /// Whether the last stall is so recent that the peers' state may still be arriving.
    boolean hasStalled() {
        return !isSteady() || !unconfirmed.isEmpty();
    }
}
