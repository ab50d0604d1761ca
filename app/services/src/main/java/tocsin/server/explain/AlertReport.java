package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.asClause;

import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;
import tocsin.pipeline.Explanation;
import tocsin.reason.Reason;
import tocsin.server.explain.path.Finding;
import tocsin.server.explain.path.PathTracer;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
        String outcome,
        Optional<Explanation> current,
        List<EventLine> history,
        boolean truncated,
        PathTracer.Trace trace) {
    /// The outcomes that a near miss or the cause of a notification can account for.
    private static final Set<Reason> ROUTED =
            EnumSet.of(
                    Reason.SENT,
                    Reason.NO_INTEGRATIONS,
                    Reason.GROUP_WAIT,
                    Reason.GROUP_INTERVAL,
                    Reason.TIME_MUTED,
                    Reason.NOT_NEEDED);

    /// The outcome with its most unusual cause.
    public String verdict() {
        return outcome + lead().map(text -> "; " + text).orElse("");
    }

    /// The cause of the last notification or else a near miss, as a clause, if it is unusual.
    Optional<String> lead() {
        Stream<Finding> lastSend =
                path().stream().filter(each -> each.kind() == Finding.Kind.TRIGGER).limit(1);
        Stream<Finding> misses =
                path().stream().filter(each -> each.kind() == Finding.Kind.NEAR_MISS);
        return Stream.concat(lastSend, misses)
                .filter(each -> each.leads() && ROUTED.contains(reason))
                .findFirst()
                .map(each -> asClause(each.text()));
    }

    /// What each stage decided.
    public List<Finding> path() {
        return trace.findings();
    }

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
        return new Cause(reason, outcome);
    }
}
