package tocsin.server.member.problems;

import tocsin.labels.Labels;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Detectors;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.ProblemKind;
import tocsin.server.member.configuration.ActiveConfiguration;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Notices that a reload has left no rules at all, as when their folder was emptied. Rules that are
/// paused, in shadow mode or stored in the cluster show that the change was meant.
final class RemovedRules implements Detector {
    private final ActiveConfiguration config;
    private Optional<Instant> lastSeen = Optional.empty();

    RemovedRules(ActiveConfiguration config) {
        this.config = config;
    }

    @Override
    public List<Problem> find(Instant now) {
        if (config.current().rules().stream()
                .anyMatch(group -> !group.rules().isEmpty() || group.extensions().paused())) {
            if (!config.serverRules().isEmpty()) {
                lastSeen = Optional.of(now);
            } else {
                // A reload replaces the files a moment before the rules in force.
                lastSeen = lastSeen.filter(now.minus(Detectors.INTERVAL.multipliedBy(2))::isBefore);
            }
            return List.of();
        }
        return lastSeen
                .filter(now.minus(Problem.MAYBE_INTENDED)::isBefore)
                .map(_ ->
                        new Problem(
                                ProblemKind.RULES_REMOVED,
                                Labels.EMPTY,
                                Problem.State.FIRING,
                                "A reload has removed all rules, and resolved their alerts",
                                "Restore the rule files, and reload. This alert will end within an"
                                        + " hour even if you do not."))
                .stream()
                .toList();
    }
}
