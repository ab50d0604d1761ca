package tocsin.loop;

import tocsin.cluster.ClusterTiming;

import java.time.Duration;
import java.time.Instant;

/// Notices that a member stood still: its process was stopped, or the machine under it. Nothing
/// that was to happen meanwhile has, and others know what it could not hear. Confined to the loop
/// that beats.
public final class Heartbeat {
    /// A loop that is only busy is never so late.
    private static final Duration STANDSTILL = ClusterTiming.DEFAULT.pauseThreshold();

    private final EventLoop loop;
    private long beatNanos;
    private Instant beatAt;

    /// It beats now, and is to beat each second or so.
    public Heartbeat(EventLoop loop) {
        this.loop = loop;
        this.beatNanos = loop.monotonicNanos();
        this.beatAt = loop.now();
    }

    /// Beats.
    public void beat() {
        beatNanos = loop.monotonicNanos();
        beatAt = loop.now();
    }

    /// Whether the last beat is longer ago than it can be while the member runs. Some machines stop
    /// the one clock and some the other while they stand still.
    public boolean isMissed() {
        return loop.monotonicNanos() - beatNanos > STANDSTILL.toNanos()
                || Duration.between(beatAt, loop.now()).compareTo(STANDSTILL) > 0;
    }
}
