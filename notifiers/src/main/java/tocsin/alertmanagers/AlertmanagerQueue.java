package tocsin.alertmanagers;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.labels.Scope;
import tocsin.loop.EventLoop;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/// Queues alerts for one Alertmanager, with one request in flight for each tenant. Rules resend
/// active alerts, so failed requests are not retried. A full queue drops the oldest alerts of the
/// tenant that has most. Confined to the event loop.
final class AlertmanagerQueue {
    private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerQueue.class);
    private static final double NANOS = 1e9;

    private final Address address;
    private final Dependencies dependencies;
    private final Runnable whenIdle;
    private final Map<Optional<Scope>, ArrayDeque<SentAlert>> waiting = new HashMap<>();
    private final Set<Optional<Scope>> sending = new HashSet<>();
    private int length;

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

    void add(Optional<Scope> tenant, List<SentAlert> alerts) {
        waiting.computeIfAbsent(tenant, _ -> new ArrayDeque<>()).addAll(alerts);
        length += alerts.size();
        int lost = Math.max(0, length - dependencies.limits().queueCapacity());
        for (int i = 0; i < lost; i++) {
            Collections.max(waiting.values(), Comparator.comparingInt(ArrayDeque::size))
                    .removeFirst();
        }
        length -= lost;
        if (lost > 0) {
            dependencies.metrics().dropped().inc(lost);
            LOG.atWarn()
                    .addKeyValue("alertmanager", address.shown())
                    .addKeyValue("dropped", lost)
                    .log("Alert notification queue full, dropping alerts");
            report("its queue is full");
        }
        send(tenant);
    }

    boolean isIdle() {
        return sending.isEmpty() && length == 0;
    }

    /// Drops all queued alerts.
    void drop() {
        dependencies.metrics().dropped().inc(length);
        waiting.clear();
        length = 0;
        dependencies.metrics().length().set(0);
    }

    private void send(Optional<Scope> tenant) {
        dependencies.metrics().length().set(length);
        if (isIdle()) {
            whenIdle.run();
        }
        if (sending.contains(tenant)) {
            return;
        }
        ArrayDeque<SentAlert> own = waiting.get(tenant);
        if (own == null || own.isEmpty()) {
            waiting.remove(tenant);
            return;
        }
        var batch = new ArrayList<SentAlert>();
        while (!own.isEmpty() && batch.size() < dependencies.limits().batchSize()) {
            batch.add(own.removeFirst());
        }
        length -= batch.size();
        dependencies.metrics().length().set(length);
        sending.add(tenant);
        dependencies
                .io()
                .execute(() -> {
                    Outcome outcome = attempt(tenant, batch);
                    try {
                        dependencies.loop().execute(() -> sent(tenant, batch.size(), outcome));
                    } catch (RejectedExecutionException e) {
                        LOG.atDebug()
                                .addKeyValue("err", e)
                                .log("Send result discarded: the event loop is unavailable");
                    }
                });
    }

    private Outcome attempt(Optional<Scope> tenant, List<SentAlert> batch) {
        long start = dependencies.loop().monotonicNanos();
        String failure;
        try {
            byte[] body = SentAlert.body(batch);
            int status =
                    tenant.isPresent()
                            ? address.post()
                                    .sendFor(tenant.get(), address.url(), body, address.timeout())
                            : address.post().send(address.url(), body, address.timeout());
            failure = status / 100 == 2 ? "" : "bad response status " + status;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure = "interrupted";
        } catch (IOException | RuntimeException e) {
            failure = String.valueOf(e);
        }
        return new Outcome(failure, (dependencies.loop().monotonicNanos() - start) / NANOS);
    }

    private void sent(Optional<Scope> tenant, int alerts, Outcome outcome) {
        sending.remove(tenant);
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
        send(tenant);
    }

    private void report(String cause) {
        dependencies
                .failures()
                .accept("sending alerts to " + address.shown() + " failed: " + cause);
    }
}
