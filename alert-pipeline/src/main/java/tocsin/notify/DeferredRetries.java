package tocsin.notify;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.loop.EventLoop;
import tocsin.nflog.LogKey;
import tocsin.receipt.internal.DeferredRecipients;
import tocsin.replica.ReplicatedMap;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/// Sends a notification to the recipients that were deferred while others got it.
///
/// Such a notification counts as delivered, so its group goes on and no peer repeats it. The member
/// that sent it retries the rest, with one request at a time for each integration. Another takes
/// over if it is gone. The group's next notification goes to all recipients, and so replaces this
/// one. Confined to the pipeline's loop.
final class DeferredRetries {
    private static final Logger LOG = LoggerFactory.getLogger(DeferredRetries.class);
    private static final Duration MIN_PAUSE = Duration.ofSeconds(5);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /// Covers common greylisting delays.
    private static final Duration RETRY_PERIOD = Duration.ofMinutes(15);

    /// Beyond these sizes, of one waiting notification and of all, recipients are not retried.
    private static final int MAX_ENTRY_BYTES = 2 << 20;

    private static final int MAX_BYTES = 8 << 20;

    private final ToIntFunction<Notification> sizeOf;
    private final ReplicatedMap<LogKey, Notification> map;
    private final EventLoop loop;
    private final Peers peers;
    private final Attempt attempt;
    private final Counter outcomes;
    private final Map<LogKey, Waiting> waiting = new LinkedHashMap<>();
    private final Set<String> busyPlaces = new HashSet<>();
    private long bytes;
    private boolean open;
    private boolean scheduled;

    /// Makes one request, and reports its result in a later task of the loop.
    interface Attempt {
        void send(LogKey key, Notification notification, Consumer<Delivery> done);
    }

    private record Waiting(Notification notification, int bytes, Instant dueAt) {}

    /// @param sizeOf the encoded size of a notification
    DeferredRetries(
            ReplicatedMap<LogKey, Notification> map,
            ToIntFunction<Notification> sizeOf,
            EventLoop loop,
            Peers peers,
            Attempt attempt,
            PrometheusRegistry registry) {
        this.map = map;
        this.sizeOf = sizeOf;
        this.loop = loop;
        this.peers = peers;
        this.attempt = attempt;
        this.outcomes =
                Counter.builder()
                        .name("tocsin_notifications_deferred_total")
                        .help(
                                "Notifications that some recipients deferred, by the outcome for"
                                        + " these.")
                        .labelNames("outcome")
                        .register(registry);
        List.of("delivered", "replaced", "failed").forEach(outcomes::initLabelValues);
        map.forEach((key, value) -> changed(key, Optional.of(value)));
        map.watch((key, _, after) -> changed(key, after));
    }

    /// Starts to retry.
    void open() {
        open = true;
        schedule();
    }

    /// Reports any delivered notification, and returns whether recipients will be retried.
    boolean delivered(LogKey key, Notification sent, List<String> deferred) {
        if (waiting.containsKey(key)) {
            end(key, sent, "replaced");
        }
        if (deferred.isEmpty()) {
            return false;
        }
        int size = sizeOf.applyAsInt(sent);
        if (size > MAX_ENTRY_BYTES || bytes + size > MAX_BYTES) {
            fail(key, addressed(sent, deferred), "there is no room to keep it for a retry");
            return false;
        }
        map.put(key, addressed(sent, deferred));
        return true;
    }

    private void changed(LogKey key, Optional<Notification> value) {
        Waiting before = waiting.remove(key);
        bytes -= before == null ? 0 : before.bytes();
        value.filter(each -> !DeferredRecipients.in(each.receiverData()).isEmpty())
                .ifPresent(each -> {
                    long pause =
                            Math.clamp(
                                    Duration.between(each.now(), loop.now()).toSeconds(),
                                    MIN_PAUSE.toSeconds(),
                                    MAX_PAUSE.toSeconds());
                    int size = sizeOf.applyAsInt(each);
                    waiting.put(key, new Waiting(each, size, loop.now().plusSeconds(pause)));
                    bytes += size;
                    schedule();
                });
    }

    private void schedule() {
        if (open && !scheduled && !waiting.isEmpty()) {
            scheduled = true;
            loop.after(
                    MIN_PAUSE,
                    () -> {
                        scheduled = false;
                        schedule();
                        retryDue();
                    });
        }
    }

    private void retryDue() {
        for (var each : List.copyOf(waiting.entrySet())) {
            LogKey key = each.getKey();
            Notification notification = each.getValue().notification();
            if (each.getValue().dueAt().isAfter(loop.now())
                    || busyPlaces.contains(key.place())
                    || !isOwn(key)) {
                continue;
            }
            if (notification.now().plus(RETRY_PERIOD).isBefore(loop.now())) {
                fail(key, notification, "the time for retries has passed");
                continue;
            }
            busyPlaces.add(key.place());
            attempt.send(
                    key,
                    notification,
                    result -> {
                        busyPlaces.remove(key.place());
                        if (map.get(key).equals(Optional.of(notification))) {
                            retried(key, notification, result);
                        }
                        retryDue();
                    });
        }
    }

    private boolean isOwn(LogKey key) {
        String writer = map.versioned(key).orElseThrow().stamp().member();
        return peers.isInformed()
                && !peers.isStandby()
                && (peers.live().contains(writer)
                        ? writer.equals(peers.self())
                        : peers.rank(key.group()) == 0);
    }

    private void retried(LogKey key, Notification sent, Delivery result) {
        switch (result) {
            case Delivery.Delivered(var data, _) when DeferredRecipients.in(data).isEmpty() ->
                    end(key, sent, "delivered");
            case Delivery.Delivered(var data, _) ->
                    map.put(key, addressed(sent, DeferredRecipients.in(data)));
            case Delivery.TryLater _ -> changed(key, Optional.of(sent));
            case Delivery.Refused(_, String cause) -> fail(key, sent, cause);
        }
    }

    private void fail(LogKey key, Notification notification, String cause) {
        LOG.atWarn()
                .addKeyValue("key", key)
                .addKeyValue("recipients", DeferredRecipients.in(notification.receiverData()))
                .addKeyValue("err", cause)
                .log("Deferred recipients will not get this notification");
        end(key, notification, "failed");
    }

    private void end(LogKey key, Notification notification, String outcome) {
        outcomes.labelValues(outcome).inc();
        map.put(key, addressed(notification.with(List.of()), List.of()));
    }

    private static Notification addressed(Notification sent, List<String> recipients) {
        return new Notification(
                sent.groupKey(),
                sent.receiver(),
                sent.groupLabels(),
                sent.routeLabels(),
                sent.alerts(),
                sent.reason(),
                sent.now(),
                DeferredRecipients.with(sent.receiverData(), recipients),
                sent.idempotencyKey());
    }
}
