package tocsin.notify;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.loop.EventLoop;
import tocsin.outbox.Desk;
import tocsin.outbox.Health;
import tocsin.outbox.OutboxMetrics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Runs notifiers off the loop, and reports each result to the destination's queue and the
/// deliveries.
record Sender(
        EventLoop loop,
        Executor threads,
        Mailbox mailbox,
        NotifyMetrics metrics,
        OutboxMetrics outboxMetrics) {
    private static final Logger LOG = LoggerFactory.getLogger(Sender.class);

    /// One delivery's part of a request.
    ///
    /// @param current the integration at any later time, which a reload may have changed
    record Part(
            Notification notification, Supplier<Integration> current, Consumer<Delivery> done) {}

    /// A queue's permission for one request, shared by the deliveries of a digest. Each of them
    /// either joins or withdraws. The permit is then returned exactly once.
    final class Permit {
        private final Desk<?> queue;
        private final List<Part> parts = new ArrayList<>(1);
        private int undecided;

        Permit(Desk<?> queue, int deliveries) {
            this.queue = queue;
            this.undecided = deliveries;
        }

        void join(Part part) {
            parts.add(part);
            decided();
        }

        void withdraw() {
            decided();
        }

        private void decided() {
            if (--undecided > 0) {
                return;
            }
            if (parts.isEmpty()) {
                queue.left();
            } else {
                send(queue, parts);
            }
        }
    }

    Permit permit(Desk<?> queue, int deliveries) {
        return new Permit(queue, deliveries);
    }

    private void send(Desk<?> queue, List<Part> parts) {
        Part first = parts.getFirst();
        Integration integration = first.current().get();
        Notification notification =
                parts.size() == 1
                        ? first.notification()
                        : Payloads.digest(
                                parts.stream().map(Part::notification).toList(), loop.now());
        long start = loop.monotonicNanos();
        Consumer<Delivery> finish =
                result ->
                        mailbox.execute(() ->
                                finish(
                                        queue,
                                        parts,
                                        integration,
                                        result,
                                        Duration.ofNanos(loop.monotonicNanos() - start)));
        try {
            threads.execute(() -> {
                Delivery result = call(integration.notifier(), notification);
                loop.surely(() -> finish.accept(result));
            });
        } catch (RejectedExecutionException e) {
            finish.accept(
                    new Delivery.TryLater(
                            Duration.ZERO, Delivery.Reason.OTHER, "too many concurrent sends"));
        }
    }

    private static Delivery call(Notifier notifier, Notification notification) {
        try {
            return notifier.send(notification);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Delivery.TryLater(
                    Duration.ZERO, Delivery.Reason.CONTEXT_CANCELED, "context canceled", true);
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            // An attempt without a result would hold its permit and lease forever.
            LOG.atError()
                    .addKeyValue("receiver", notification.receiver())
                    .log("Notifier failed", e);
            return new Delivery.Refused(
                    Delivery.Reason.OTHER, "internal error: " + e.getClass().getSimpleName());
        }
    }

    private void finish(
            Desk<?> queue, List<Part> parts, Integration used, Delivery response, Duration took) {
        Part first = parts.getFirst();
        Delivery result =
                used.settings() == first.current().get().settings()
                        ? response
                        : ofReplacedDestination(response);
        metrics.attempted(
                used.name(), queue.place().receiver(), took, result instanceof Delivery.Delivered);
        if (parts.size() > 1 && result instanceof Delivery.Delivered(var _, String reply)) {
            outboxMetrics.digested(queue.place(), parts.size());
            // A group's next notification continues its own thread, not the digest's.
            parts.forEach(part ->
                    part.done()
                            .accept(
                                    new Delivery.Delivered(
                                            part.notification().receiverData(),
                                            "in a digest: " + reply)));
        } else {
            parts.forEach(part -> part.done().accept(result));
        }
        switch (result) {
            case Delivery.Delivered _ -> queue.succeeded(took);
            case Delivery.Refused(var reason, String cause) ->
                    queue.refused(failure(reason, cause), took);
            case Delivery.TryLater(var pause, var reason, String cause, _) -> {
                if (used.notifier().hasTemplatedTarget()
                        && (pause.isPositive() || reason == Delivery.Reason.RATE_LIMITED)) {
                    queue.throttled(
                            used.notifier().target(first.notification()),
                            failure(reason, cause),
                            took,
                            pause);
                } else {
                    queue.failed(failure(reason, cause), took, pause);
                }
            }
        }
    }

    /// A rejection or `Retry-After` from before a reload says nothing about the new destination.
    private static Delivery ofReplacedDestination(Delivery response) {
        return response instanceof Delivery.Delivered
                ? response
                : new Delivery.TryLater(
                        Duration.ZERO,
                        Delivery.Reason.OTHER,
                        "the integration was reconfigured during the attempt",
                        response instanceof Delivery.TryLater later && later.perhapsTaken());
    }

    private Health.Failure failure(Delivery.Reason reason, String cause) {
        return new Health.Failure(loop.now(), reason.label(), cause);
    }
}
