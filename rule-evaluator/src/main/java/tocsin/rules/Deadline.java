package tocsin.rules;

import tocsin.loop.EventLoop;

import java.time.Duration;

/// A restartable timeout on a loop's monotonic clock.
final class Deadline {
    private final EventLoop loop;
    private final Duration timeout;
    private boolean started;
    private long startNanos;

    Deadline(EventLoop loop, Duration timeout) {
        this.loop = loop;
        this.timeout = timeout;
    }

    void restart() {
        started = true;
        startNanos = loop.monotonicNanos();
    }

    void startIfClear() {
        if (!started) {
            restart();
        }
    }

    void clear() {
        started = false;
    }

    /// Whether it was started and has not passed yet.
    boolean isPending() {
        return started && loop.monotonicNanos() - startNanos < timeout.toNanos();
    }
}
