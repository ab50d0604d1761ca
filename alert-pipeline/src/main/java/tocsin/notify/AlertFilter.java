package tocsin.notify;

import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogKey;
import tocsin.notify.plan.Eligibility;
import tocsin.routing.Route;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Applies routing and muting to the alerts of one key, at one instant. Several routes can share a
/// key, such as a day and a night route. An alert is muted only if all of them mute it.
final class AlertFilter {
    private final LogKey key;
    private final TargetResolver targets;
    private final Set<Fingerprint> open;
    private final Instant now;
    private final List<Source> sources = new ArrayList<>();

    private record Source(PendingFlush pending, Predicate<Alert> wants) {}

    /// @param flushes newest first; at least one
    /// @param open alerts that the receiver has seen firing
    AlertFilter(
            LogKey key,
            List<PendingFlush> flushes,
            TargetResolver targets,
            Set<Fingerprint> open,
            Instant now) {
        this.key = key;
        this.targets = targets;
        this.open = open;
        this.now = now;
        flushes.forEach(
                each -> sources.add(new Source(each, targets.wants(each.role(), each.flush()))));
    }

    Eligibility eligibility(Alert alert) {
        boolean wanted = false;
        Optional<String> muted = Optional.empty();
        for (Source source : sources) {
            if (!accepts(source, alert)) {
                continue;
            }
            wanted = true;
            if (source.pending().contains(alert)) {
                muted = mutedBy(alert, source.pending().flush());
                if (muted.isEmpty()) {
                    return new Eligibility.Flushed();
                }
            }
        }
        Flush newest = sources.getFirst().pending().flush();
        for (Route route : targets.routes(alert, key)) {
            if (wanted || route.receiver().equals(key.receiver())) {
                muted = targets.rules().muting().mutedBy(alert, route, newest.now(), now);
                if (muted.isEmpty()) {
                    return new Eligibility.Routed();
                }
            }
        }
        if (!wanted) {
            return new Eligibility.Excluded();
        }
        return muted.or(() -> mutedBy(alert, newest))
                .<Eligibility>map(Eligibility.Muted::new)
                .orElseGet(Eligibility.Unrouted::new);
    }

    /// The flushes that contribute at least one unmuted alert, newest first.
    List<PendingFlush> active() {
        var active = new ArrayList<PendingFlush>(1);
        for (Source source : sources) {
            Flush flush = source.pending().flush();
            for (Alert alert : flush.alerts()) {
                if (accepts(source, alert) && mutedBy(alert, flush).isEmpty()) {
                    active.add(source.pending());
                    break;
                }
            }
        }
        return active;
    }

    private boolean accepts(Source source, Alert alert) {
        return source.wants().test(alert) || open.contains(alert.fingerprint());
    }

    private Optional<String> mutedBy(Alert alert, Flush flush) {
        return targets.rules().muting().mutedBy(alert, flush.route(), flush.now(), now);
    }
}
