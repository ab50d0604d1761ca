package tocsin.mesh;

import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;

/// Detects that a loop did not run for longer than its peers wait for a reply. They may then have
/// acted without this member, or dropped it and replicated nothing to it, and it cannot know that.
/// Confined to that loop.
final class StallDetector {
    private final EventLoop loop;
    private final long longestGapNanos;
    private long beatNanos;
    private long recoveredNanos;

    StallDetector(EventLoop loop, MeshTiming timing) {
        this.loop = loop;
        longestGapNanos = Math.max(timing.confirmWithin().toNanos(), 2 * timing.tick().toNanos());
        beatNanos = loop.monotonicNanos();
        recoveredNanos = beatNanos;
    }

    /// Records that the loop runs, and returns whether it has just recovered from a stall. Call
    /// this at every tick.
    boolean beat() {
        long now = loop.monotonicNanos();
        long gap = now - beatNanos;
        boolean wasRecovering = beatNanos - recoveredNanos < 0;
        if (gap > longestGapNanos) {
            recoveredNanos = now + Math.max(recoveredNanos - now, recoveryNanos(gap));
        }
        beatNanos = now;
        return wasRecovering && !hasStalled();
    }

    /// Peers drop a member only after twice the longest gap. After a shorter stall, as for garbage
    /// collection, it only has to show that it keeps running.
    private long recoveryNanos(long gap) {
        return gap > 2 * longestGapNanos
                ? ClusterTiming.DEFAULT.syncTimeout().toNanos()
                : longestGapNanos / 3;
    }

    /// Whether the last stall is so recent that the peers' state may still be arriving.
    boolean hasStalled() {
        long now = loop.monotonicNanos();
        return now - beatNanos > longestGapNanos || now - recoveredNanos < 0;
    }
}
