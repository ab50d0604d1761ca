package tocsin.rules.internal.replicated;

import tocsin.rules.AlertState;
import tocsin.rules.RuleGroupView.LateAlert;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The recent past of one alert of a rule. With the alert's current state, it gives the state at
/// any time that a rewind can start from, and what the receivers have already heard.
///
/// @param episodes the ended periods in which it was pending or firing, oldest first
/// @param notified the ended incidents that were sent, oldest first
/// @param correction what the last rewind changed for its receivers
public record AlertTimeline(
        Optional<Hold> hold,
        List<Episode> episodes,
        List<Span> notified,
        Optional<Correction> correction,
        Instant updatedAt) {
    public static final AlertTimeline EMPTY =
            new AlertTimeline(
                    Optional.empty(), List.of(), List.of(), Optional.empty(), Instant.EPOCH);

    /// An alert can end at most this often within the default number of evaluations that a rewind
    /// covers.
    private static final int MAX_ENTRIES = 120;

    /// The alert has left the result, and keeps its state.
    ///
    /// @param since the evaluation at which it would have ended
    /// @param began when the tolerance began to run, which is later if evaluations were missed
    /// @param returnedAt when a pending alert came back; its start is in doubt until a rewind
    public record Hold(Instant since, Instant began, Optional<Instant> returnedAt) {}

    /// A period that ended at the first evaluation at which the alert was not active.
    ///
    /// @param firedAt before `activeAt` if it continued an incident that was held
    public record Episode(Instant activeAt, Optional<Instant> firedAt, Instant endedAt) {}

    /// An incident as its receivers know it.
    public record Span(Instant start, Instant end) {
        public boolean overlaps(Span other) {
            return start.isBefore(other.end) && other.start.isBefore(end);
        }
    }

    /// A change that a rewind made for the receivers.
    ///
    /// @param withdrawn whether an incident was resolved as wrong, instead of found
    public record Correction(boolean withdrawn, Instant at) {
        public LateAlert.Effect effect() {
            return withdrawn ? LateAlert.Effect.WITHDRAWN : LateAlert.Effect.FROM_BACKLOG;
        }
    }

    public AlertTimeline {
        episodes = newest(episodes);
        notified = newest(notified);
    }

    private static <T> List<T> newest(List<T> entries) {
        return List.copyOf(
                entries.subList(Math.max(0, entries.size() - MAX_ENTRIES), entries.size()));
    }

    /// Its hold, unless that belongs to an earlier state of the alert.
    public Optional<Hold> holdOf(Optional<AlertState> state) {
        return hold.filter(held ->
                state.filter(known ->
                                !(known instanceof AlertState.Resolved)
                                        && known.activeAt().isBefore(held.since()))
                        .isPresent());
    }

    /// Whether a rewind has sent an incident so late that the pipeline has had it for less than
    /// half of its length. That time may lie between two flushes of its group.
    public boolean wasSentLate(Span incident, Instant now) {
        Duration half = Duration.between(incident.start(), incident.end()).dividedBy(2);
        return correction
                .filter(found -> !found.withdrawn() && found.at().isAfter(now.minus(half)))
                .isPresent();
    }

    /// The timeline after one more evaluation, which may repeat an earlier one.
    public AlertTimeline after(
            Optional<Hold> next, Optional<Episode> ended, Optional<Span> resolved) {
        var allEpisodes = new ArrayList<>(episodes);
        ended.ifPresent(episode -> {
            allEpisodes.removeIf(other -> !other.activeAt().isBefore(episode.activeAt()));
            allEpisodes.add(episode);
        });
        var allNotified = new ArrayList<>(notified);
        resolved.filter(span -> !notified.contains(span)).ifPresent(allNotified::add);
        return new AlertTimeline(next, allEpisodes, allNotified, correction, updatedAt);
    }

    /// The timeline to store at `now`, without what ended before `oldest`.
    public AlertTimeline stored(Instant now, Instant oldest) {
        return new AlertTimeline(
                hold,
                episodes.stream().filter(episode -> episode.endedAt().isAfter(oldest)).toList(),
                notified.stream().filter(span -> span.end().isAfter(oldest)).toList(),
                correction,
                now);
    }
}
