package tocsin.rules.internal.state;

import tocsin.labels.Labels;
import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.RuleIndex;
import tocsin.rules.internal.replicated.AlertTimeline.Span;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What current evaluations need to know about late samples. The defaults are those of rules
/// without a schedule, of which nothing is evaluated again. Confined to the rules loop.
public interface LateSamples {
    LateSamples NONE = new LateSamples() {};

    /// The selectors on which a rule's result depends.
    default List<RuleIndex.Source> sources(Rule rule) {
        return List.of();
    }

    /// Whether a rewind of the rule is waiting or running, so that its state may yet change.
    default boolean awaitsRewind(Rule rule) {
        return false;
    }

    /// Whether a backlog of a series may be arriving. Any thread may call it.
    default boolean isArriving(Labels series) {
        return false;
    }

    default boolean isInMajority() {
        return true;
    }

    /// Whether peers may have samples for an evaluation that this member lacks, because it has no
    /// majority or has just regained it.
    default boolean awaitsPeers(Instant at) {
        return false;
    }

    /// The last time in which this member was cut off, if regaining the majority ended that.
    default Optional<Span> lastCutOff() {
        return Optional.empty();
    }

    /// Since when this member has reached neither a majority nor a sender.
    default Optional<Instant> cutOffSince() {
        return Optional.empty();
    }
}
