package tocsin.pipeline.internal.problem;

import tocsin.alert.Alert;
import tocsin.duration.internal.Instants;
import tocsin.labels.Labels;
import tocsin.oncall.internal.Notices;
import tocsin.problem.internal.AlarmLabels;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.ProblemKind.Outlet;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Raises, renews and resolves the alerts of problems, and their copies. Confined to the pipeline's
/// loop.
///
/// Members can see different things, as during a rollout. So that they do not undo each other's
/// work, each resolves or rewords an alert only when its own view changes.
final class ProblemAlerts {
    private static final Duration RESEND = Duration.ofSeconds(30);

    /// Of [Outlet#RULES]. A longer one delays the resolution. A shorter one ends while a single
    /// member restarts.
    private static final Duration LIFETIME = Duration.ofMinutes(2);

    /// Of the other alerts. It ends those whose cause went away during a restart.
    private static final Duration NOTICE_LIFETIME = Duration.ofMinutes(10);

    private final ProblemMonitor.Parts parts;
    private final Supplier<ProblemMonitor.Config> config;
    private final Notices notices;
    private final AlarmCopies copies;

    /// This member's last version of each alert, by its labels before any relabeling.
    private final Map<Labels, Alert> sent = new HashMap<>();

    /// What this member keeps firing in its pipeline.
    private Set<Labels> raised = Set.of();

    ProblemAlerts(
            ProblemMonitor.Parts parts,
            Supplier<ProblemMonitor.Config> config,
            AlarmDelivery delivery) {
        this.parts = parts;
        this.config = config;
        notices = parts.host().notices(parts.externalUrl());
        copies = new AlarmCopies(parts.pipeline(), notices, delivery);
    }

    /// Takes over the failed pages from before a restart, whose cause may be gone.
    void adopt() {
        raised =
                parts.host().reach().names().stream()
                        .map(name -> PagingFailures.problem(name, List.of(), parts.host().reach()))
                        .flatMap(problem -> firing(problem).stream())
                        .map(Alert::labels)
                        .collect(Collectors.toSet());
    }

    /// The alert of a problem, if any member has raised it.
    Optional<Alert> firing(Problem problem) {
        return routedAs(problem).flatMap(notices::firing);
    }

    /// Empty if relabeling drops it.
    private Optional<Labels> routedAs(Problem problem) {
        Alert alert = alert(problem, parts.loop().now(), text(problem));
        return switch (outlet(problem)) {
            case PIPELINE -> Optional.of(alert.labels());
            case LAST_RESORT ->
                    Optional.of(AlarmLabels.lastResort(alert.labels(), config.get().teamLabel()))
                            .filter(_ -> LastResort.isIn(parts.pipeline().config()));
            case RULES, DETECTOR ->
                    config.get().relabel().apply(List.of(alert)).stream()
                            .map(Alert::labels)
                            .findFirst();
        };
    }

    /// Keeps the alerts of exactly these problems firing.
    void raise(List<Problem> problems) {
        var wanted = new TreeMap<Labels, Labels>();
        var originals = new HashSet<Labels>();
        for (Problem problem : problems) {
            Optional<Labels> labels = routedAs(problem);
            switch (outlet(problem)) {
                case PIPELINE, LAST_RESORT ->
                        labels.ifPresent(found -> wanted.put(found, next(problem).annotations()));
                case RULES -> sendIfDue(problem);
                case DETECTOR -> {}
            }
            labels.filter(_ -> outlet(problem) != Outlet.LAST_RESORT).ifPresent(originals::add);
        }
        sent.keySet()
                .retainAll(
                        problems.stream().map(ProblemAlerts::labels).collect(Collectors.toSet()));
        if (config.get().settings().alerts()) {
            wanted.putAll(copies.needed(originals, config.get().teamLabel(), parts.loop().now()));
        }
        wanted.forEach((labels, text) -> notices.raise(labels, text, NOTICE_LIFETIME));
        raised.stream().filter(labels -> !wanted.containsKey(labels)).forEach(notices::resolve);
        raised = wanted.keySet();
    }

    private void sendIfDue(Problem problem) {
        Alert last = sent.get(labels(problem));
        if (last == null
                || Duration.between(last.updatedAt(), parts.loop().now()).abs().compareTo(RESEND)
                        >= 0) {
            parts.ruleAlerts().accept(List.of(next(problem)));
        }
    }

    /// The version to send now. It keeps a peer's wording, unless this member's has changed.
    private Alert next(Problem problem) {
        Optional<Alert> last = Optional.ofNullable(sent.get(labels(problem)));
        Optional<Alert> stored = firing(problem);
        Instant start = stored.or(() -> last).map(Alert::startsAt).orElse(parts.loop().now());
        Alert own = alert(problem, start, text(problem));
        sent.put(own.labels(), own);
        return stored.filter(
                        _ -> last.map(Alert::annotations).equals(Optional.of(own.annotations())))
                .map(found -> alert(problem, start, found.annotations()))
                .orElse(own);
    }

    private Alert alert(Problem problem, Instant start, Labels text) {
        Instant now = parts.loop().now();
        return new Alert(
                labels(problem),
                text,
                Instants.earlier(start, now),
                now.plus(LIFETIME),
                now,
                parts.externalUrl() + "/" + problem.kind().page(),
                false);
    }

    private static Labels labels(Problem problem) {
        return AlarmLabels.of(problem.kind(), problem.subject());
    }

    private static Labels text(Problem problem) {
        return Labels.of("summary", problem.summary(), "description", problem.advice());
    }

    private static Outlet outlet(Problem problem) {
        return problem.kind().alarm().orElseThrow().outlet();
    }
}
