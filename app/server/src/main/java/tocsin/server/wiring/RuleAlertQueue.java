package tocsin.server.wiring;

import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Passes the alerts of rules to the pipeline one batch at a time, as a client of the API would.
/// Without this backpressure, a rule with a huge result fills the queues to the disk and the peers,
/// and every other alert waits behind it.
///
/// A batch is shared among the waiting alert names. Only the newest version of an alert is kept, so
/// the rules' memory limit bounds the queue. Confined to the pipeline's loop.
final class RuleAlertQueue {
    static final int BATCH = 256;

    /// A stuck disk must not stop alerts, which are sent from memory meanwhile.
    static final Duration BATCH_TIMEOUT = ClusterTiming.DEFAULT.ackTimeout();

    /// While alerts wait, each batch is followed by a pause of this many times its duration. Only
    /// one peer acknowledges a batch, and the others must keep up too.
    static final int PAUSE_FACTOR = 2;

    /// Results up to this size do not wait.
    private static final int SMALL_RESULT = 16;

    private final EventLoop loop;
    private final Function<List<Alert>, CompletableFuture<?>> store;
    private final SequencedMap<String, SequencedMap<Labels, Alert>> byName = new LinkedHashMap<>();
    private int inFlight;

    RuleAlertQueue(EventLoop loop, Function<List<Alert>, CompletableFuture<?>> store) {
        this.loop = loop;
        this.store = store;
    }

    void add(List<Alert> alerts) {
        if (alerts.size() <= SMALL_RESULT
                && alerts.stream().map(Alert::name).noneMatch(byName::containsKey)) {
            var _ = store.apply(alerts);
            return;
        }
        for (Alert alert : alerts) {
            byName.computeIfAbsent(alert.name(), _ -> new LinkedHashMap<>())
                    .put(alert.labels(), alert);
        }
        send();
    }

    private void send() {
        List<Alert> batch = take(BATCH - inFlight);
        if (batch.isEmpty()) {
            return;
        }
        inFlight += batch.size();
        long start = loop.monotonicNanos();
        var finished = new CompletableFuture<Void>();
        EventLoop.Timer timeout = loop.after(BATCH_TIMEOUT, () -> finished.complete(null));
        var _ =
                finished.thenRun(() ->
                        loop.surely(() -> {
                            timeout.cancel();
                            long pause =
                                    byName.isEmpty()
                                            ? 0
                                            : PAUSE_FACTOR * (loop.monotonicNanos() - start);
                            loop.after(Duration.ofNanos(pause), () -> release(batch.size()));
                        }));
        var _ = store.apply(batch).whenComplete((_, _) -> finished.complete(null));
    }

    private void release(int alerts) {
        inFlight -= alerts;
        send();
    }

    private List<Alert> take(int limit) {
        var batch = new ArrayList<Alert>();
        while (batch.size() < limit && !byName.isEmpty()) {
            var name = byName.pollFirstEntry();
            batch.add(name.getValue().pollFirstEntry().getValue());
            if (!name.getValue().isEmpty()) {
                byName.put(name.getKey(), name.getValue());
            }
        }
        return batch;
    }
}
