package tocsin.rules.internal.state;

import tocsin.labels.Labels;
import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.RuleIndex;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/// What current evaluations need to know about late samples. Confined to the rules loop.
public interface LateSamples {
    /// Without a schedule, nothing is ever evaluated again.
    LateSamples NONE =
            new LateSamples() {
                @Override
                public List<RuleIndex.Source> sources(Rule rule) {
                    return List.of();
                }

                @Override
                public Predicate<Labels> lagged(Rule rule) {
                    return _ -> false;
                }

                @Override
                public boolean awaitsRewind(Rule rule) {
                    return false;
                }

                @Override
                public boolean awaitsBacklog(Rule rule) {
                    return false;
                }

                @Override
                public void rewind(Rule rule, Instant from) {}

                @Override
                public boolean isInMajority() {
                    return true;
                }

                @Override
                public boolean isCutOffSince(Instant time) {
                    return false;
                }

                @Override
                public boolean hasJustRejoined() {
                    return false;
                }
            };

    /// The selectors on which a rule's result depends.
    List<RuleIndex.Source> sources(Rule rule);

    /// Selects the series with a backlog that no rewind of the rule has covered. Any thread may use
    /// it.
    Predicate<Labels> lagged(Rule rule);

    /// Whether a rewind of the rule is waiting or running, so that its state may yet change.
    boolean awaitsRewind(Rule rule);

    /// Like [#awaitsRewind], but only for a rewind that late samples have caused.
    boolean awaitsBacklog(Rule rule);

    /// Asks for the rule's evaluations from this time on to be repeated.
    void rewind(Rule rule, Instant from);

    boolean isInMajority();

    /// Whether this member reaches no majority, and has received no sample since this time or since
    /// it lost the majority.
    boolean isCutOffSince(Instant time);

    /// Whether this member has just regained the majority, so that its peers' samples are to come.
    boolean hasJustRejoined();
}
