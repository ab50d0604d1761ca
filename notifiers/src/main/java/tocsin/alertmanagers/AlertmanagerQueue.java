package tocsin.alertmanagers;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.loop.EventLoop;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/// Queues alerts for one Alertmanager, with one request in flight. Rules resend active alerts, so
/// failed requests are not retried and a full queue drops its oldest alerts. Confined to the event
/// loop.
final class AlertmanagerQueue {
    private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerQueue.class);
    private static final double NANOS = 1e9;

    private final Address address;
    private final Dependencies dependencies;
    private final Runnable whenIdle;
    private final ArrayDeque<SentAlert> waiting = new ArrayDeque<>();
    private boolean sending;

    /// The target Alertmanager.
    ///
    /// @param shown the URL without credentials
    record Address(URI url, String shown, Duration timeout, AlertPost post) {}

    /// The queue's executors, limits and metrics.
    record Dependencies(
            EventLoop loop,
            Executor io,
            Alertmanagers.Limits limits,
            AlertmanagersMetrics.TargetMetrics metrics,
            Consumer<String> failures) {}

    /// The result of a request.
    ///
    /// @param failure empty on success
    private record Outcome(String failure, double seconds) {}

    AlertmanagerQueue(Address address, Dependencies dependencies, Runnable whenIdle) {
        this.address = address;
        this.dependencies = dependencies;
        this.whenIdle = whenIdle;
    }

    Address address() {
        return address;
    }

    void add(List<SentAlert> alerts) {
        int capacity = dependencies.limits().queueCapacity();
        List<SentAlert> newest =
                alerts.subList(Math.max(0, alerts.size() - capacity), alerts.size());
        int over = Math.max(0, waiting.size() + newest.size() - capacity);
        for (int i = 0; i < over; i++) {
            waiting.removeFirst();
        }
        waiting.addAll(newest);
        int lost = over + alerts.size() - newest.size();
        if (lost > 0) {
            dependencies.metrics().dropped().inc(lost);
            LOG.atWarn()
                    .addKeyValue("alertmanager", address.shown())
                    .addKeyValue("dropped", lost)
                    .log("Alert notification queue full, dropping alerts");
            report("its queue is full");
        }
        send();
    }

    boolean isIdle() {
        return !sending && waiting.isEmpty();
    }

    /// Drops all queued alerts.
    void drop() {
        dependencies.metrics().dropped().inc(waiting.size());
        waiting.clear();
        dependencies.metrics().length().set(0);
    }

    private void send() {
        dependencies.metrics().length().set(waiting.size());
        if (isIdle()) {
            whenIdle.run();
        }
        if (sending || waiting.isEmpty()) {
            return;
        }
        var batch = new ArrayList<SentAlert>();
        while (!waiting.isEmpty() && batch.size() < dependencies.limits().batchSize()) {
            batch.add(waiting.removeFirst());
        }
        dependencies.metrics().length().set(waiting.size());
        sending = true;
        dependencies
                .io()
                .execute(() -> {
                    Outcome outcome = attempt(batch);
                    try {
                        dependencies.loop().execute(() -> sent(batch.size(), outcome));
                    } catch (RejectedExecutionException e) {
                        LOG.atDebug()
                                .addKeyValue("err", e)
                                .log("Send result discarded: the event loop is unavailable");
                    }
                });
    }

    private Outcome attempt(List<SentAlert> batch) {
        long start = dependencies.loop().monotonicNanos();
        String failure;
        try {
            int status =
                    address.post().send(address.url(), SentAlert.body(batch), address.timeout());
            failure = status / 100 == 2 ? "" : "bad response status " + status;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure = "interrupted";
        } catch (IOException | RuntimeException e) {
            failure = String.valueOf(e);
        }
        return new Outcome(failure, (dependencies.loop().monotonicNanos() - start) / NANOS);
    }

    private void sent(int alerts, Outcome outcome) {
        sending = false;
        dependencies.metrics().took(outcome.seconds());
        if (outcome.failure().isEmpty()) {
            dependencies.metrics().sent().inc(alerts);
        } else {
            dependencies.metrics().errors().inc(alerts);
            dependencies.metrics().dropped().inc(alerts);
            LOG.atError()
                    .addKeyValue("alertmanager", address.shown())
                    .addKeyValue("alerts", alerts)
                    .addKeyValue("err", outcome.failure())
                    .log("Error sending alerts");
            report(outcome.failure());
        }
        send();
    }

    private void report(String cause) {
        dependencies
                .failures()
                .accept("sending alerts to " + address.shown() + " failed: " + cause);
    }
}
