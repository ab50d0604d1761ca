package tocsin.pipeline.internal.problem;

import tocsin.alert.Alert;
import tocsin.duration.internal.Instants;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.problem.internal.AlarmLabels;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.Problem.State;
import tocsin.problem.internal.ProblemKind;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Finds the senders of alerts that have died: their `Watchdog` was refreshed regularly, and has
/// expired without a resolution.
final class ExpiredWatchdogs implements Detector {
    /// For how long a `Watchdog` must have been refreshed.
    private static final Duration REGULAR = Duration.ofMinutes(2);

    private final ProblemMonitor.Parts parts;
    private final Supplier<ProblemMonitor.Config> config;

    /// When each was first posted, if this member saw that, and otherwise its start. A script may
    /// backdate its one alert.
    private Optional<Map<Labels, Instant>> firstPosts = Optional.empty();

    ExpiredWatchdogs(ProblemMonitor.Parts parts, Supplier<ProblemMonitor.Config> config) {
        this.parts = parts;
        this.config = config;
    }

    @Override
    public Duration pause() {
        return Duration.ofSeconds(15);
    }

    @Override
    public List<Problem> find(Instant now) {
        List<Alert> all =
                parts.pipeline().views().candidates(List.of(AlarmLabels.WATCHDOG)).stream()
                        .filter(alert -> AlarmLabels.WATCHDOG.matches(alert.labels()))
                        .toList();
        Map<Labels, Instant> first =
                all.stream().collect(Collectors.toMap(Alert::labels, this::firstPost));
        firstPosts = Optional.of(first);
        Map<Labels, Alert> lastOfPair =
                all.stream()
                        .collect(
                                Collectors.toMap(
                                        ExpiredWatchdogs::sender,
                                        alert -> alert,
                                        BinaryOperator.maxBy(Comparator.comparing(Alert::endsAt))));
        List<Alert> expired =
                lastOfPair.values().stream()
                        .filter(alert ->
                                alert.isExpired(now)
                                        && !alert.isResolved(now.minus(Problem.MAYBE_INTENDED)))
                        .filter(alert ->
                                !firstPost(alert).plus(REGULAR).isAfter(alert.updatedAt())
                                        && !isWatchedOtherwise(alert))
                        .toList();
        if (expired.isEmpty()) {
            return List.of();
        }
        var reported =
                DeadSenders.besides(
                        ProblemKind.WATCHDOG_EXPIRED,
                        parts.pipeline().views(),
                        config.get().teamLabel());
        return expired.stream().map(alert -> problem(alert, reported)).toList();
    }

    private Instant firstPost(Alert alert) {
        return Instants.later(
                alert.startsAt(),
                firstPosts
                        .map(known -> known.getOrDefault(alert.labels(), alert.updatedAt()))
                        .orElse(alert.startsAt()));
    }

    /// It comes from one of Tocsin's rules, or a heartbeat has the user's own timeout for it.
    private boolean isWatchedOtherwise(Alert alert) {
        return alert.generatorUrl().startsWith(parts.externalUrl() + "/graph")
                || config.get().heartbeats().stream()
                        .anyMatch(each ->
                                !each.matchers().isEmpty()
                                        && Matcher.all(each.matchers(), alert.labels()));
    }

    private static Labels sender(Alert alert) {
        return AlarmLabels.withoutReplica(AlarmLabels.subject(alert.labels()));
    }

    /// Without a majority, the refreshes may be going to the other members.
    private Problem problem(Alert alert, DeadSenders reported) {
        Labels sender = sender(alert);
        return new Problem(
                ProblemKind.WATCHDOG_EXPIRED,
                sender,
                parts.cluster().isInMajority() && !reported.includes(sender, alert.updatedAt())
                        ? State.FIRING
                        : State.PENDING,
                "The sender of Watchdog%s has stopped; it was last heard at %s"
                        .formatted(
                                sender.isEmpty() ? "" : sender,
                                alert.updatedAt().truncatedTo(ChronoUnit.SECONDS)),
                "Check that Prometheus, and do not trust the resolutions of its alerts. This alert"
                        + " will end within an hour even if it stays away.");
    }
}
