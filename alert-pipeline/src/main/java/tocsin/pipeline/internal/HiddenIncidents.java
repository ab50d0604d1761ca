package tocsin.pipeline.internal;

import tocsin.alert.Alert;
import tocsin.duration.internal.Instants;
import tocsin.labels.Fingerprint;
import tocsin.pipeline.internal.BacklogEntry.Phase;
import tocsin.pipeline.internal.BacklogEntry.Skip;
import tocsin.pipeline.internal.EndedSources.Lifetime;
import tocsin.routing.Route;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Finds the incidents that ended in the alert store without a notification, although the complete
/// samples call for one. While a sender lagged, an alert inhibited them that had ended or never
/// fired, or they were found too late for a flush. They are notified as missed incidents. Confined
/// to the pipeline's loop.
final class HiddenIncidents {
    private static final BacklogTiming TIMING = BacklogTiming.DEFAULT;

    private final Backlog.Parts parts;
    private final Function<List<Lifetime>, PastMuting> past;

    /// How long sources were taken to fire. Each has one stored alert, and they are soon cleared.
    private final List<Lifetime> believed = new ArrayList<>();

    private final Set<Fingerprint> unnotified = new LinkedHashSet<>();

    /// @param past judges by the known occurrences of alerts, and the given ones
    HiddenIncidents(Backlog.Parts parts, Function<List<Lifetime>, PastMuting> past) {
        this.parts = parts;
        this.past = past;
    }

    /// Call it before a rule's alert is resolved or held.
    void ends(Alert ended) {
        Alert stored = parts.alerts().get(ended.fingerprint());
        if (stored == null
                || stored.isResolved(parts.loop().now())
                || parts.table().isMissed(stored)
                || parts.routing().get().inhibitRules().stream()
                        .noneMatch(rule -> rule.isSource(stored.labels()))) {
            return;
        }
        Optional<Instant> heldFrom = parts.holds().endOf(stored);
        if (ended.endsAt().plus(TIMING.step()).isBefore(heldFrom.orElse(ended.updatedAt()))) {
            searchSoon();
            believed.add(
                    new Lifetime(
                            stored.labels(),
                            stored.startsAt(),
                            heldFrom.orElse(parts.loop().now())));
        }
    }

    /// Notes an alert that is being resolved, and that no receiver has got.
    void unnotified(Fingerprint alert) {
        searchSoon();
        unnotified.add(alert);
    }

    /// Other corrections follow within a moment, also from other members.
    private void searchSoon() {
        if (believed.isEmpty() && unnotified.isEmpty()) {
            parts.loop().after(TIMING.sourceWait(), this::search);
        }
    }

    private void search() {
        PastMuting truth = past.apply(List.of());
        PastMuting belief = past.apply(List.copyOf(believed));
        Set<Fingerprint> certain = Set.copyOf(unnotified);
        Instant since =
                believed.stream().map(Lifetime::start).reduce(Instant.MAX, Instants::earlier);
        believed.clear();
        unnotified.clear();
        Instant now = parts.loop().now();
        var ended = new ArrayList<Alert>();
        parts.alerts()
                .forEach(stored -> {
                    Alert alert = stored.alert();
                    if (alert.isResolved(now)
                            && (alert.endsAt().isAfter(since)
                                    || certain.contains(alert.fingerprint()))) {
                        ended.add(alert);
                    }
                });
        for (Alert alert : ended) {
            List<Route> routes = parts.routing().get().routes(alert);
            int skippedBefore =
                    certain.contains(alert.fingerprint())
                            ? routes.size()
                            : parts.table()
                                    .missed(alert)
                                    .map(BacklogEntry::skips)
                                    .orElseGet(() -> belief.skips(alert, routes))
                                    .size();
            Map<String, Skip> skips = truth.skips(alert, routes);
            if (skips.size() < skippedBefore) {
                queue(alert.heardAt(now), skips);
            }
        }
    }

    /// An entry that is done stays so, and a millisecond more gives the incident another.
    private void queue(Alert alert, Map<String, Skip> skips) {
        BacklogTable table = parts.table();
        if (table.pending(alert.fingerprint()).isEmpty() && table.hasRoom(alert)) {
            Alert incident =
                    new Alert(
                            alert.labels(),
                            alert.annotations(),
                            alert.startsAt().minusMillis(table.of(alert).isPresent() ? 1 : 0),
                            alert.endsAt(),
                            alert.updatedAt(),
                            alert.generatorUrl(),
                            false);
            var _ =
                    table.put(
                            new BacklogEntry(
                                    incident,
                                    Phase.FIRING,
                                    alert.updatedAt(),
                                    parts.peers().self(),
                                    skips));
        }
    }
}
