package tocsin.storage.remote;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The messages of one shard in one epoch, sent one request at a time. Confined to its loop.
final class Lane {
    private static final Duration MIN_BACKOFF = Duration.ofMillis(30);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

    private final ArrayDeque<Queued> waiting = new ArrayDeque<>();
    private boolean busy;
    private int alone;
    private Duration pause = MIN_BACKOFF;

    void add(Queued message) {
        waiting.add(message);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /// Whether it has messages and no request in flight.
    boolean isReady() {
        return !busy && !waiting.isEmpty();
    }

    /// The next request: the first message and as many following ones as fit.
    List<Queued> begin(int mostSamples) {
        busy = true;
        var next = new ArrayList<Queued>();
        int samples = 0;
        for (Queued each : waiting) {
            boolean fits = samples + each.samples() <= mostSamples && alone == 0;
            if (!next.isEmpty() && !fits) {
                break;
            }
            next.add(each);
            samples += each.samples();
        }
        return next;
    }

    /// Removes the messages of a finished request.
    void done(List<Queued> messages) {
        busy = false;
        pause = MIN_BACKOFF;
        alone = Math.max(0, alone - 1);
        messages.forEach(_ -> waiting.remove());
    }

    /// Retries a rejected batch one message at a time, so that only the invalid one is dropped.
    void apart(List<Queued> messages) {
        busy = false;
        alone = messages.size();
    }

    /// Backs off before a retry.
    Duration fail(Duration asked) {
        Duration wait = asked.compareTo(pause) > 0 ? asked : pause;
        Duration doubled = pause.multipliedBy(2);
        pause = doubled.compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : doubled;
        return wait;
    }

    /// Ends the backoff.
    void resume() {
        busy = false;
    }
}
