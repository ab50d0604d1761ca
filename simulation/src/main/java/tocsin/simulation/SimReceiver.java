package tocsin.simulation;

import tocsin.alert.Alert;
import tocsin.notify.Delivery;
import tocsin.notify.Notification;
import tocsin.testkit.SimLoop;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Whoever is paged. It stands outside all faults and writes down, by a clock of its own, what it
/// is told.
final class SimReceiver {
    private final SimLoop time;
    private final List<Page> pages = new ArrayList<>();
    private Instant awayUntil = Instant.MIN;
    private Duration maxLatency = Duration.ofMillis(60);
    private Duration latency = Duration.ZERO;

    /// One notification, as it arrived.
    ///
    /// @param from the member that sent it
    /// @param words its alerts with their starts, `+` before those that fire and `-` before ends
    /// @param key by which a receiver that can tells copies apart
    record Page(Instant at, String from, String group, List<String> words, String key) {
        boolean tells(String word) {
            return words.contains(word);
        }
    }

    SimReceiver(SimLoop time) {
        this.time = time;
    }

    /// Answers nothing but failures for a while.
    void away(Duration span) {
        awayUntil = time.now().plus(span);
    }

    Delivery receive(String from, Notification told) {
        if (time.now().isBefore(awayUntil)) {
            return new Delivery.TryLater(Duration.ZERO, Delivery.Reason.SERVER_ERROR, "503");
        }
        var words = new TreeSet<String>();
        told.alerts().forEach(alert -> words.add(word(alert, alert.isResolved(told.now()))));
        pages.add(
                new Page(
                        time.now(),
                        from,
                        told.groupKey(),
                        List.copyOf(words),
                        told.idempotencyKey()));
        return new Delivery.Delivered(java.util.Map.of(), "ok");
    }

    private static String word(Alert alert, boolean ended) {
        return (ended ? "-" : "+") + alert.labels().get("instance") + "@" + alert.startsAt();
    }

    List<Page> pages() {
        return pages;
    }

    Duration maxLatency() {
        return maxLatency;
    }

    void maxLatency(Duration max) {
        maxLatency = max;
    }

    /// Runs a request that has been in flight for `took`.
    void serve(Duration took, Runnable request) {
        latency = took;
        request.run();
    }

    /// When the request that is being served left its sender.
    Instant requestStart() {
        return time.now().minus(latency);
    }
}
