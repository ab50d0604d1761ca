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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the senders of alerts that have died: their `Watchdog` was refreshed regularly, and has
/// expired without a resolution.
final class ExpiredWatchdogs implements Detector {
    /// For how long a `Watchdog` must have been refreshed.
    private static final Duration REGULAR = Duration.ofMinutes(2);

    /// A restart with other external labels is over within this time.
    private static final Duration RESTART = Duration.ofMinutes(15);

    /// The time that an alarm needs before its end, to say that its sender is not back.
    private static final Duration REWORDING = Duration.ofMinutes(1);

    private final ProblemMonitor.Parts parts;
    private final Supplier<ProblemMonitor.Config> config;

    /// When each was first posted, if this member saw that. A script may backdate its one alert.
    private Optional<Map<Labels, Optional<Instant>>> firstPosts = Optional.empty();

    /// By sender. The store forgets an expired alert while the only sender is still away.
    private Map<Labels, Alert> dead = Map.of();

    /// By sender, when a search last found that no other sender lived.
    private final Map<Labels, Instant> aloneAt = new HashMap<>();

    private List<Labels> labels = List.of();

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
        firstPosts =
                Optional.of(
                        all.stream().collect(Collectors.toMap(Alert::labels, this::seenFirstAt)));
        var lastOfPair = new HashMap<>(dead);
        all.forEach(alert -> lastOfPair.remove(sender(alert)));
        for (Alert alert : all) {
            lastOfPair.merge(
                    sender(alert),
                    alert,
                    BinaryOperator.maxBy(Comparator.comparing(Alert::endsAt)));
        }
        labels =
                Stream.concat(all.stream(), dead.values().stream())
                        .map(Alert::labels)
                        .distinct()
                        .toList();
        lastOfPair.values().removeIf(alert -> !hasDied(alert, all, now));
        dead = lastOfPair;
        aloneAt.keySet().retainAll(dead.keySet());
        return dead.isEmpty() ? List.of() : problems(now);
    }

    /// A sender may have been retired on purpose, so its report ends, unless no other is left.
    private List<Problem> problems(Instant now) {
        Instant othersHeardAt = lastHeardOfAnySender();
        var reported =
                DeadSenders.besides(
                        ProblemKind.WATCHDOG_EXPIRED,
                        parts.pipeline().views(),
                        config.get().teamLabel());
        var found = new ArrayList<Problem>();
        for (Alert alert : List.copyOf(dead.values())) {
            Labels sender = sender(alert);
            Instant end =
                    Instants.later(
                            alert.endsAt().plus(Problem.MAYBE_INTENDED),
                            aloneAt.getOrDefault(sender, Instant.EPOCH).plus(REWORDING));
            if (!othersHeardAt.isAfter(alert.endsAt())) {
                aloneAt.put(sender, now);
                found.add(problem(alert, reported, now));
            } else if (now.isBefore(end)) {
                found.add(problem(alert, reported, now).reportedUntil(end, now));
            } else {
                dead.remove(sender);
            }
        }
        return found;
    }

    /// The labels of every `Watchdog` at the last search.
    List<Labels> labels() {
        return labels;
    }

    /// The alerts of Tocsin's own rules count, because these may have replaced the sender's.
    private Instant lastHeardOfAnySender() {
        return parts.pipeline().views().all().stream()
                .filter(alert ->
                        !AlarmLabels.isAlarm(alert.labels())
                                && !alert.generatorUrl().equals(parts.externalUrl()))
                .map(Alert::updatedAt)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    private boolean hasDied(Alert watchdog, List<Alert> all, Instant now) {
        if (!watchdog.isExpired(now) || isWatchedOtherwise(watchdog)) {
            return false;
        }
        Instant firstPost =
                Instants.later(
                        watchdog.startsAt(), seenFirstAt(watchdog).orElse(watchdog.startsAt()));
        boolean wasRegular =
                dead.containsValue(watchdog)
                        || !firstPost.plus(REGULAR).isAfter(watchdog.updatedAt());
        return wasRegular && all.stream().noneMatch(other -> replaces(other, watchdog));
    }

    /// Empty for an alert that was there when this member started.
    private Optional<Instant> seenFirstAt(Alert alert) {
        return firstPosts.flatMap(
                known -> known.getOrDefault(alert.labels(), Optional.of(alert.updatedAt())));
    }

    /// Whether the same Prometheus goes on with other external labels. Servers in different
    /// clusters often have one URL, so the new alert must also have begun as the old one stopped. A
    /// reload keeps the start of an alert.
    private boolean replaces(Alert newer, Alert old) {
        if (old.generatorUrl().isEmpty()
                || !old.generatorUrl().equals(newer.generatorUrl())
                || !newer.updatedAt().isAfter(old.updatedAt())) {
            return false;
        }
        if (seenFirstAt(newer).isEmpty() && newer.startsAt().equals(old.startsAt())) {
            return true;
        }
        Instant began = seenFirstAt(newer).orElse(newer.startsAt());
        return began.isAfter(old.updatedAt()) && began.isBefore(old.updatedAt().plus(RESTART));
    }

    /// It comes from one of Tocsin's rules, or a heartbeat has the user's own timeout for it.
    private boolean isWatchedOtherwise(Alert alert) {
        return parts.hasRaised(alert)
                || config.get().heartbeats().stream()
                        .anyMatch(each ->
                                !each.matchers().isEmpty()
                                        && Matcher.all(each.matchers(), alert.labels()));
    }

    private static Labels sender(Alert alert) {
        return AlarmLabels.withoutReplica(AlarmLabels.subject(alert.labels()));
    }

    /// Without a majority, the refreshes may be going to the other members. Whoever has silenced
    /// the `Watchdog` knows that its sender may stop.
    private Problem problem(Alert alert, DeadSenders reported, Instant now) {
        Labels sender = sender(alert);
        boolean isNews =
                parts.cluster().isInMajority()
                        && parts.pipeline().silences().muting(alert.labels(), now).isEmpty()
                        && !reported.includes(sender, alert.updatedAt());
        return new Problem(
                ProblemKind.WATCHDOG_EXPIRED,
                sender,
                isNews ? State.FIRING : State.PENDING,
                "The sender of Watchdog%s has stopped; it was last heard at %s"
                        .formatted(
                                sender.isEmpty() ? "" : sender,
                                alert.updatedAt().truncatedTo(ChronoUnit.SECONDS)),
                "Check that Prometheus, and do not trust the resolutions of its alerts. While other"
                    + " senders live, this alert will end within an hour even if it stays away.");
    }
}
