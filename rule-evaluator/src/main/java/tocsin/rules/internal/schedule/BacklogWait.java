package tocsin.rules.internal.schedule;

import tocsin.loop.EventLoop;
import tocsin.rules.internal.time.RuleTiming;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/// The wait of the next rewind for the rest of a backlog. Confined to the rules loop.
final class BacklogWait {
    private final EventLoop loop;
    private final RuleTiming.Rewinding timing;
    private boolean running;

    /// On the monotonic clock.
    private long firstMarked;

    /// These count from the first mark: the last mark, and the time until which marks justify the
    /// wait.
    private Duration lastMarked = Duration.ZERO;

    private Duration justified = Duration.ZERO;

    BacklogWait(EventLoop loop, RuleTiming.Rewinding timing) {
        this.loop = loop;
        this.timing = timing;
    }

    /// Starts or extends the wait. A mark extends it only according to its own lateness, so samples
    /// that are always a little late do not keep a large backlog waiting.
    void marked(Instant from) {
        if (!running) {
            running = true;
            firstMarked = loop.monotonicNanos();
            justified = Duration.ZERO;
        }
        lastMarked = waited();
        Duration longest = limit(Duration.between(from, loop.now()));
        Duration until = Collections.min(List.of(lastMarked.plus(timing.minWait()), longest));
        justified = Collections.max(List.of(justified, until));
    }

    boolean isRunning() {
        return running;
    }

    /// Whether the marks have stopped, or those that keep coming have been waited for long enough.
    boolean hasArrived() {
        Duration waited = waited();
        return waited.compareTo(lastMarked.plus(timing.quiet())) >= 0
                || waited.compareTo(justified) >= 0;
    }

    /// Whether it has taken as long as the oldest mark was late.
    boolean hasTimedOut(Instant oldest) {
        Duration waited = waited();
        return waited.compareTo(limit(Duration.between(oldest, loop.now()).minus(waited))) >= 0;
    }

    void end() {
        running = false;
    }

    private Duration waited() {
        return Duration.ofNanos(loop.monotonicNanos() - firstMarked);
    }

    private Duration limit(Duration lateBy) {
        return Collections.min(
                List.of(timing.maxWait(), Collections.max(List.of(timing.minWait(), lateBy))));
    }
}
