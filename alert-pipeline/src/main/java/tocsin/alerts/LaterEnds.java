package tocsin.alerts;

import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Alerts whose end was moved in memory only. The other members believe in the one that was
/// written, and would think the alert over before this one does, should nobody speak of it again:
/// so what is written is renewed shortly before its time comes. Confined to the store's loop.
final class LaterEnds {
    /// Clocks may differ by some of it.
    private static final Duration BEFORE = ClusterTiming.DEFAULT.maxMemberClockSkew();

    private final EventLoop loop;
    private final Consumer<List<Tracked>> writing;

    /// By the second in which it is looked at them.
    private final Map<Long, List<Tracked>> due = new HashMap<>();

    /// @param writing writes down what is known of alerts
    LaterEnds(EventLoop loop, Consumer<List<Tracked>> writing) {
        this.loop = loop;
        this.writing = writing;
    }

    /// Takes note that the end of an alert is later than is written.
    void note(Tracked alert) {
        if (alert.awaitsLaterEnd()) {
            return;
        }
        alert.awaitsLaterEnd(true);
        Instant at = alert.merged().endsAt().minus(BEFORE);
        due.computeIfAbsent(
                        at.getEpochSecond(),
                        second -> {
                            loop.after(
                                    Duration.between(loop.now(), Instant.ofEpochSecond(second)),
                                    () -> look(second));
                            return new ArrayList<>();
                        })
                .add(alert);
    }

    private void look(long second) {
        List<Tracked> all = due.remove(second);
        var now = new ArrayList<Tracked>();
        for (Tracked each : all == null ? List.<Tracked>of() : all) {
            each.awaitsLaterEnd(false);
            if (each.isEmpty() || !each.alert().endsAt().isAfter(each.merged().endsAt())) {
                continue;
            }
            if (each.merged().endsAt().minus(BEFORE).getEpochSecond() > second) {
                note(each); // written anew since
            } else {
                now.add(each);
            }
        }
        if (!now.isEmpty()) {
            writing.accept(now);
        }
    }
}
