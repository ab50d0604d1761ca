package tocsin.pipeline.internal.problem;

import tocsin.labels.Labels;
import tocsin.oncall.internal.Notices;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.internal.problem.AlarmDelivery.Outcome;
import tocsin.problem.internal.AlarmLabels;
import tocsin.routing.Route;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides which copies an alert about a problem needs: one with the other severity if it reaches
/// nobody, and then one for the last resort. A copy lasts as long as its original, so that nobody
/// gets a false resolution. Confined to the pipeline's loop.
final class AlarmCopies {
    private final AlertPipeline pipeline;
    private final Notices notices;
    private final AlarmDelivery delivery;

    /// An original is followed until it ends, because a peer may keep it firing.
    private final Set<Labels> followed = new HashSet<>();

    /// Those that somebody has got. The notification log forgets that while a route is muted for a
    /// weekend.
    private final Set<Labels> arrived = new HashSet<>();

    AlarmCopies(AlertPipeline pipeline, Notices notices, AlarmDelivery delivery) {
        this.pipeline = pipeline;
        this.notices = notices;
        this.delivery = delivery;
    }

    /// The annotations of the copies, by their labels.
    Map<Labels, Labels> needed(Set<Labels> originals, Optional<String> teamLabel, Instant now) {
        followed.addAll(originals);
        followed.removeIf(labels -> notices.firing(labels).isEmpty());
        arrived.removeIf(labels -> notices.firing(labels).isEmpty());
        var needed = new HashMap<Labels, Labels>();
        for (Labels labels : followed) {
            notices.firing(labels)
                    .ifPresent(original ->
                            copiesOf(labels, teamLabel, now)
                                    .forEach(copy -> needed.put(copy, original.annotations())));
        }
        return needed;
    }

    private List<Labels> copiesOf(Labels original, Optional<String> teamLabel, Instant now) {
        var copies = new ArrayList<Labels>();
        Outcome first = outcome(original, now);
        if (first == Outcome.DISMISSED) {
            return copies;
        }
        Labels second = AlarmLabels.otherSeverity(original);
        Route tree = pipeline.config().route();
        boolean mayHelp =
                first == Outcome.MUTED || !tree.match(second).equals(tree.match(original));
        if (notices.firing(second).isPresent() || (first.isLost() && mayHelp)) {
            copies.add(second);
        }
        Labels last = AlarmLabels.lastResort(original, teamLabel);
        boolean isLost = first.isLost() && (copies.isEmpty() || outcome(second, now).isLost());
        if (LastResort.isIn(pipeline.config()) && (isLost || notices.firing(last).isPresent())) {
            copies.add(last);
        }
        return copies;
    }

    private Outcome outcome(Labels alert, Instant now) {
        Outcome outcome = delivery.of(alert, now);
        if (outcome == Outcome.ARRIVED) {
            arrived.add(alert);
        }
        return outcome == Outcome.MUTED && arrived.contains(alert) ? Outcome.ARRIVED : outcome;
    }
}
