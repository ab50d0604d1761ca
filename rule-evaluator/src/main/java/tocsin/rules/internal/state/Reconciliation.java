package tocsin.rules.internal.state;

import tocsin.rules.AlertState;
import tocsin.rules.AlertState.Firing;
import tocsin.rules.AlertState.Pending;
import tocsin.rules.AlertState.Resolved;
import tocsin.rules.RuleAlert;
import tocsin.rules.internal.replicated.AlertTimeline;
import tocsin.rules.internal.replicated.AlertTimeline.Correction;
import tocsin.rules.internal.replicated.AlertTimeline.Episode;
import tocsin.rules.internal.replicated.AlertTimeline.Hold;
import tocsin.rules.internal.replicated.AlertTimeline.Span;
import tocsin.rules.internal.replicated.RuleAlerts;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Compares what a rewind found for one alert with what its receivers have heard.
///
/// Each notified incident accounts for the first found incident that overlaps it, so none is sent
/// twice. A found incident without one was missed, and is sent with its original times. An open
/// incident without one was wrong, and is resolved.
final class Reconciliation {
    private final Refold refold;
    private final Instant first;
    private final Instant last;
    private final Instant unconfirmedSince;
    private final Instant now;
    private final Optional<RuleAlert> stored;
    private final AlertTimeline timeline;
    private final AlertFold live;

    /// The ended incidents that were sent, and that no found incident has claimed yet.
    private final List<Span> unclaimed;

    private final List<Span> notified = new ArrayList<>();

    /// The incident that is open at the receivers, until a found one claims it.
    private Optional<Span> open;

    private Optional<RuleAlert> lastResolved = Optional.empty();
    private Optional<Correction> correction;
    private Instant updatedAt;

    /// The alert's corrected state.
    record Result(RuleAlert alert, AlertTimeline timeline) {}

    /// @param unconfirmedSince an incident that began later may have been lost with an earlier
    ///   owner
    Reconciliation(
            Refold refold,
            Optional<RuleAlert> stored,
            AlertTimeline timeline,
            Instant unconfirmedSince,
            Instant now) {
        this.refold = refold;
        this.first = refold.first();
        this.last = refold.last();
        this.unconfirmedSince = unconfirmedSince;
        this.now = now;
        this.stored = stored;
        this.timeline = timeline;
        Optional<AlertState> state = stored.flatMap(RuleAlert::state);
        this.live = new AlertFold(state, timeline.holdOf(state));
        this.unclaimed = new ArrayList<>(timeline.notified());
        // An owner of an earlier release keeps no timeline.
        if (state.orElse(null) instanceof Resolved over
                && unclaimed.stream().noneMatch(span(over)::overlaps)) {
            unclaimed.add(span(over));
        }
        this.open =
                live.firedAt()
                        .filter(_ -> stored.flatMap(RuleAlert::lastSentAt).isPresent())
                        .map(firedAt -> new Span(firedAt, Instant.MAX));
        this.correction = timeline.correction();
        this.updatedAt = last;
    }

    /// Adds what must be sent to the batch.
    ///
    /// @param found empty if the alert was never active in the rewind
    /// @return empty if the alert has state from an evaluation after the rewind, or none at all
    Optional<Result> apply(Optional<Refold.Track> found, AlertBatch batch) {
        if (stored.map(RuleAlert::evaluatedAt).filter(justAfterLast()::isBefore).isPresent()
                || (found.isEmpty() && stored.isEmpty())) {
            return Optional.empty();
        }
        found.ifPresent(track -> track.resolved().forEach(incident -> ended(incident, batch)));
        AlertFold fold = found.map(track -> ongoing(track.fold())).orElse(AlertFold.NONE);
        RuleAlert alert =
                found.map(track -> track.asAlert(fold.state(), last))
                        .orElseGet(() ->
                                RuleAlerts.evaluated(stored.orElseThrow(), Optional.empty(), last));
        if (fold.firedAt().isPresent()) {
            alert = firing(alert, live.hold().isPresent() && fold.hold().isEmpty(), batch);
        } else {
            open.ifPresent(span -> withdraw(span, batch));
            if (restartsTimer(fold)) {
                alert = RuleAlerts.evaluated(alert, fold.state(), justAfterLast());
            }
            if (fold.state().isEmpty()) {
                alert =
                        lastResolved
                                .or(() -> stored.filter(known -> !RuleAlerts.isActive(known)))
                                .orElse(alert);
            }
        }
        return Optional.of(
                new Result(
                        alert,
                        timeline(fold, found.map(Refold.Track::episodes).orElse(List.of()))));
    }

    /// Whether the alert's timer is corrected to start at the last evaluation. Dated then, it would
    /// look like that of a member that has just started, and peers would restore the wrong one.
    private boolean restartsTimer(AlertFold found) {
        return found.state().equals(Optional.of(new Pending(last)))
                && !found.state().equals(live.state());
    }

    private Instant justAfterLast() {
        return last.plusMillis(1);
    }

    private void ended(RuleAlert incident, AlertBatch batch) {
        Span span = span((Resolved) incident.state().orElseThrow());
        notified.add(span);
        if (claim(span)) {
            return;
        }
        if (open.filter(span::overlaps).isPresent()) {
            if (open.get().start().isAfter(unconfirmedSince) || timeline.wasSentLate(span, now)) {
                batch.addMissed(incident, nextUpdate());
            } else {
                batch.addEnded(incident, nextUpdate());
            }
            open = Optional.empty();
        } else if (span.start().isBefore(first)) {
            // It fired before the rewind, so it was sent then.
            return;
        } else {
            batch.addMissed(incident, nextUpdate());
            correction = Optional.of(new Correction(false, now));
        }
        lastResolved =
                Optional.of(
                        RuleAlerts.sent(
                                RuleAlerts.evaluated(incident, incident.state(), last), last));
    }

    private boolean claim(Span incident) {
        return unclaimed.stream()
                .filter(incident::overlaps)
                .findFirst()
                .map(unclaimed::remove)
                .orElse(false);
    }

    /// A rewind neither starts the tolerance again, nor reopens an incident whose hold has ended.
    private AlertFold ongoing(AlertFold found) {
        if (found.hold().isEmpty()) {
            return found.state().orElse(null) instanceof Firing firing && continuesResolved(firing)
                    ? refold.onItsOwn(firing)
                    : found;
        }
        Instant since = found.hold().get().since();
        Optional<Span> incident = found.firedAt().map(firedAt -> new Span(firedAt, since));
        if (open.isEmpty()
                && incident.isPresent()
                && (claim(incident.get()) || incident.get().start().isBefore(first))) {
            notified.add(incident.get());
            return AlertFold.NONE;
        }
        Instant began =
                live.hold()
                        .map(hold -> Collections.max(List.of(hold.began(), since)))
                        .orElse(incident.isPresent() ? last : since);
        return new AlertFold(found.state(), Optional.of(new Hold(since, began, Optional.empty())));
    }

    /// Whether an alert has returned to an incident of whose end the receivers have heard.
    private boolean continuesResolved(Firing firing) {
        var before = new Span(firing.firedAt(), firing.activeAt());
        return AlertFold.isContinued(firing)
                && open.filter(before::overlaps).isEmpty()
                && unclaimed.stream().anyMatch(before::overlaps);
    }

    /// @param resumes whether it ends a hold, during which a peer may have resolved the alert
    private RuleAlert firing(RuleAlert alert, boolean resumes, AlertBatch batch) {
        if (open.isEmpty()) {
            batch.add(alert, nextUpdate());
            correction = Optional.of(new Correction(false, now));
            return RuleAlerts.sent(alert, last);
        }
        var found = (Firing) alert.state().orElseThrow();
        Instant firedAt = Collections.min(List.of(found.firedAt(), open.get().start()));
        RuleAlert continued =
                RuleAlerts.evaluated(
                        alert,
                        Optional.of(new Firing(found.activeAt(), firedAt, found.keptSince())),
                        last);
        // The pipeline needs its real start to judge the missed incidents that it inhibits.
        if (resumes || firedAt.isBefore(open.get().start())) {
            batch.add(continued, nextUpdate());
        }
        return RuleAlerts.withLastSent(continued, stored.flatMap(RuleAlert::lastSentAt));
    }

    private void withdraw(Span incident, AlertBatch batch) {
        Instant end = nextUpdate();
        var state = new Resolved(live.state().orElseThrow().activeAt(), incident.start(), end);
        RuleAlert resolved = RuleAlerts.evaluated(stored.orElseThrow(), Optional.of(state), last);
        batch.add(resolved, end);
        notified.add(span(state));
        lastResolved = Optional.of(RuleAlerts.sent(resolved, end));
        correction = Optional.of(new Correction(true, now));
    }

    private AlertTimeline timeline(AlertFold fold, List<Episode> found) {
        var episodes = new ArrayList<>(timeline.episodes());
        episodes.removeIf(episode -> !episode.endedAt().isBefore(first));
        episodes.addAll(found);
        notified.addAll(unclaimed);
        notified.sort(Comparator.comparing(Span::start));
        return new AlertTimeline(fold.hold(), episodes, notified, correction, timeline.updatedAt());
    }

    /// The pipeline orders updates by time: these follow the last evaluation and each other.
    private Instant nextUpdate() {
        updatedAt = updatedAt.plusMillis(2);
        return updatedAt;
    }

    private static Span span(Resolved incident) {
        return new Span(incident.firedAt(), incident.resolvedAt());
    }
}
