package tocsin.rules.internal.state;

import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.AlertState.Firing;
import tocsin.rules.AlertState.Pending;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.internal.group.RuleGroup;
import tocsin.rules.internal.replicated.AlertTimeline;
import tocsin.rules.internal.replicated.AlertTimeline.Episode;
import tocsin.rules.internal.replicated.AlertTimeline.Hold;
import tocsin.rules.internal.replicated.AlertTimeline.Span;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The fold of one alerting rule over past evaluations, apart from its replicated state. It starts
/// from the state that the alerts' timelines give, and ends in a [Reconciliation]. Used by one
/// thread at a time.
public final class Refold {
    private final RuleGroup group;
    private final RuleSpec.Alerting spec;
    private final AlertState.Delays delays;
    private final Instant first;
    private final Map<Fingerprint, Track> tracks = new LinkedHashMap<>();
    private final Map<Fingerprint, List<Span>> notified = new HashMap<>();
    private Instant last;
    private Optional<Instant> lastFired = Optional.empty();

    /// One alert that was active at some time in the fold.
    static final class Track {
        private AlertResult result;
        private AlertFold fold = AlertFold.NONE;
        private final List<Episode> episodes = new ArrayList<>();
        private final List<RuleAlert> resolved = new ArrayList<>();

        private Track(AlertResult result) {
            this.result = result;
        }

        AlertResult result() {
            return result;
        }

        AlertFold fold() {
            return fold;
        }

        /// The episodes that have ended, oldest first.
        List<Episode> episodes() {
            return episodes;
        }

        /// The incidents that have ended, oldest first.
        List<RuleAlert> resolved() {
            return resolved;
        }

        RuleAlert asAlert(Optional<AlertState> state, Instant at) {
            return new RuleAlert(
                    result.labels(),
                    result.annotations(),
                    result.value(),
                    state,
                    Optional.empty(),
                    at);
        }

        private void advance(AlertFold next, Instant at) {
            fold.endedBy(next, at).ifPresent(episodes::add);
            if (fold.isResolvedBy(next)) {
                resolved.add(asAlert(next.state(), at));
            }
            fold = next.state().orElse(null) instanceof AlertState.Resolved ? AlertFold.NONE : next;
        }
    }

    Refold(RuleGroup group, RuleSpec.Alerting spec, Instant first) {
        this.group = group;
        this.spec = spec;
        this.delays = new AlertState.Delays(spec.holdFor(), spec.keepFiringFor());
        this.first = first;
        this.last = first.minus(group.interval());
    }

    /// Gives an alert the state that it had before the first evaluation.
    void seed(RuleAlert stored, AlertTimeline timeline) {
        var now = new AlertFold(stored.state(), timeline.holdOf(stored.state()));
        var spans = new ArrayList<>(timeline.notified());
        now.firedAt().ifPresent(firedAt -> spans.add(new Span(firedAt, Instant.MAX)));
        notified.put(stored.labels().fingerprint(), spans);
        var episodes = new ArrayList<>(timeline.episodes());
        // An owner of an earlier release keeps no timeline. An incident that is in the timeline
        // without an episode was withdrawn.
        if (stored.state().orElse(null) instanceof AlertState.Resolved over
                && spans.stream().noneMatch(new Span(over.firedAt(), over.resolvedAt())::overlaps)
                && episodes.stream()
                        .noneMatch(episode -> episode.endedAt().isAfter(over.activeAt()))) {
            episodes.add(
                    new Episode(over.activeAt(), Optional.of(over.firedAt()), over.resolvedAt()));
        }
        now.activeAt()
                .ifPresent(start -> episodes.add(new Episode(start, now.firedAt(), Instant.MAX)));
        AlertFold then = stateBefore(episodes, now);
        if (then.state().isPresent()) {
            track(new AlertResult(stored.labels(), stored.annotations(), stored.value())).fold =
                    then;
        }
    }

    private AlertFold stateBefore(List<Episode> episodes, AlertFold now) {
        Instant previousEnd = first;
        for (Episode episode : episodes) {
            if (episode.endedAt().isBefore(first)) {
                previousEnd = episode.endedAt();
            } else if (episode.activeAt().isBefore(first)) {
                return AlertFold.of(during(episode, now));
            } else if (episode.firedAt().filter(first::isAfter).isPresent()) {
                Instant firedAt = episode.firedAt().get();
                return new AlertFold(
                        Optional.of(new Firing(firedAt, firedAt, Optional.empty())),
                        Optional.of(new Hold(previousEnd, previousEnd, Optional.empty())));
            }
        }
        return now.hold()
                .filter(hold -> hold.since().isBefore(first))
                .map(hold ->
                        new AlertFold(
                                now.state(),
                                Optional.of(
                                        new Hold(hold.since(), hold.began(), Optional.empty()))))
                .orElse(AlertFold.NONE);
    }

    private AlertState during(Episode episode, AlertFold now) {
        Instant firedAt = episode.firedAt().orElse(Instant.MAX);
        if (!firedAt.isBefore(first)) {
            return new Pending(episode.activeAt());
        }
        Optional<Instant> keptSince =
                episode.endedAt().equals(Instant.MAX)
                        ? now.state().flatMap(AlertState::delayedSince)
                        : Optional.of(
                                episode.endedAt()
                                        .minus(group.wholeIntervals(spec.keepFiringFor())));
        return new Firing(episode.activeAt(), firedAt, keptSince.filter(first::isAfter));
    }

    private Track track(AlertResult result) {
        return tracks.computeIfAbsent(result.labels().fingerprint(), _ -> new Track(result));
    }

    /// The active alerts, each with the sample time from which its input matters.
    public Map<Labels, Long> active(Instant at) {
        var active = new HashMap<Labels, Long>();
        for (Track track : tracks.values()) {
            if (track.fold.state().isPresent()) {
                active.put(track.result.labels(), group.sampleMillis(track.fold.absentSince(at)));
            }
        }
        return active;
    }

    /// Applies the next evaluation. A hold does not end with time here: the rest of the backlog may
    /// still come, so the current evaluations decide that.
    ///
    /// @return its samples of `ALERTS` and `ALERTS_FOR_STATE`
    /// @throws EvaluationException if the active alerts exceed the group's limit
    public List<Sample> step(
            Instant at, List<AlertResult> results, OverdueInputs inputs, Duration tolerance)
            throws EvaluationException {
        var absent = new LinkedHashMap<>(tracks);
        for (AlertResult result : results) {
            absent.remove(result.labels().fingerprint());
            Track track = track(result);
            if (track.fold.hold().isPresent() && !bridges(track, at, tolerance)) {
                track.advance(track.fold.released(), at);
            }
            track.result = result;
            track.advance(track.fold.present(at, delays), at);
        }
        for (Track track : absent.values()) {
            boolean overdue =
                    tolerance.isPositive() && !inputs.complete().contains(track.result.labels());
            track.advance(track.fold.absent(at, last, at, delays, _ -> overdue), at);
        }
        last = at;
        var samples = new ArrayList<Sample>();
        for (Track track : tracks.values()) {
            AlertSeries.add(
                    spec, track.result.labels(), track.fold, at, group.sampleMillis(at), samples);
            if (track.fold.firedAt().isPresent()) {
                lastFired = Optional.of(at);
            }
        }
        int limit = group.spec().limit();
        if (limit > 0 && samples.size() / 2 > limit) {
            throw AlertingRules.limitExceeded(limit, samples.size() / 2);
        }
        return samples;
    }

    /// Whether a held incident goes on when its alert returns. If the receivers know the incident,
    /// it does unless they have heard of its end. Otherwise it does within the tolerance.
    private boolean bridges(Track track, Instant at, Duration tolerance) {
        Instant since = track.fold.hold().orElseThrow().since();
        Optional<Span> incident = track.fold.firedAt().map(firedAt -> new Span(firedAt, since));
        if (incident.isEmpty()) {
            return false;
        }
        return notified.getOrDefault(track.result.labels().fingerprint(), List.of()).stream()
                .filter(incident.get()::overlaps)
                .map(Span::end)
                .max(Comparator.naturalOrder())
                .orElse(since.plus(tolerance).plusMillis(1))
                .isAfter(at);
    }

    /// The state of an alert that has returned to a held incident, had it not continued that.
    AlertFold onItsOwn(Firing continued) {
        Instant activeAt = continued.activeAt();
        Instant firedAt = activeAt.plus(group.wholeIntervals(spec.holdFor()));
        return AlertFold.of(
                firedAt.isAfter(last)
                        ? new Pending(activeAt)
                        : new Firing(activeAt, firedAt, continued.keptSince()));
    }

    /// The number of alerts and ended incidents that it keeps in memory.
    public long size() {
        return tracks.values().stream().mapToLong(track -> 1L + track.resolved.size()).sum();
    }

    /// The last evaluation at which an alert was firing.
    public Optional<Instant> lastFired() {
        return lastFired;
    }

    Map<Fingerprint, Track> tracks() {
        return tracks;
    }

    public Instant first() {
        return first;
    }

    /// The last evaluation that it has applied.
    public Instant last() {
        return last;
    }
}
