package tocsin.server.explain;

import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;
import tocsin.pipeline.Explanation;
import tocsin.reason.Reason;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What happened to one alert.
///
/// @param state `firing`, `resolved`, `expired`, `rejected`, or `forgotten` if only the history
///   still has it
/// @param current empty for a past time or a forgotten alert
/// @param history its latest events, oldest first
/// @param truncated whether it has older events
public record AlertReport(
        Fingerprint fingerprint,
        Labels labels,
        String state,
        Reason reason,
        String verdict,
        Optional<Explanation> current,
        List<EventLine> history,
        boolean truncated) {
    public String name() {
        return labels.isEmpty() ? fingerprint.toString() : DeliveryStatus.name(labels);
    }

    /// The history with repeated attempts folded.
    public List<EventLine> timeline() {
        return EventLine.fold(history);
    }

    /// Whether it fires, or its sender lately tried to make it fire.
    boolean isActive(Instant at) {
        return state.equals("firing")
                || (state.equals(PastState.REJECTED) && changedWithin(RejectionSearch.RECENT, at));
    }

    boolean changedWithin(Duration age, Instant at) {
        return !history.isEmpty() && history.getLast().event().at().plus(age).isAfter(at);
    }

    Cause cause() {
        return new Cause(reason, verdict);
    }
}
