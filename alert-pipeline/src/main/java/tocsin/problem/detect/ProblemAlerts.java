package tocsin.problem.detect;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tocsin.alert.AlarmText;
import tocsin.alert.Alert;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.problem.AlarmLabels;
import tocsin.problem.ListedProblem;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.problem.ProblemKind.Origin;

/// Keeps the alarms of problems firing, with the labels that [AlarmRouter] has chosen. Confined to
/// the pipeline's loop.
///
/// A label set fires until its problem ends, so that nobody gets a false resolution. Members can
/// see different things, as during a rollout. So that they do not undo each other's work, each
/// resolves or rewords an alarm only when its own view changes.
final class ProblemAlerts {
  private static final Duration FORWARD_INTERVAL = Duration.ofSeconds(30);

  private final AlarmOutlet outlet;
  private final Supplier<AlarmRouter> router;

  /// By the usual labels of each alarm, before relabeling.
  private Map<Labels, Raised> raised = Map.of();

  private static final class Raised {
    private final ProblemKind kind;

    /// This member's last wording for each label set that fires.
    private final Map<Labels, Labels> wordings = new TreeMap<>();

    private Instant forwardedAt = Instant.EPOCH;

    Raised(ProblemKind kind) {
      this.kind = kind;
    }
  }

  ProblemAlerts(AlarmOutlet outlet, Supplier<AlarmRouter> router) {
    this.outlet = outlet;
    this.router = router;
  }

  /// Takes over the alarms of these problems from before a restart, whose cause may be gone.
  void adopt(List<Problem> problems) {
    raised = new TreeMap<>();
    for (Problem problem : problems) {
      Labels usual = usualLabels(problem);
      if (outlet.firing(problem.kind(), usual).isPresent()) {
        raised
            .computeIfAbsent(usual, _ -> new Raised(problem.kind()))
            .wordings
            .put(usual, Labels.EMPTY);
      }
    }
  }

  /// The alarm of a problem, if any member has raised it.
  Optional<Alert> firing(Problem problem) {
    return routedAs(problem).flatMap(usual -> firing(problem, usual, router.get()).findFirst());
  }

  private Stream<Alert> firing(Problem problem, Labels usual, AlarmRouter current) {
    return current.possible(problem, usual).stream()
        .flatMap(labels -> outlet.firing(problem.kind(), labels).stream());
  }

  /// Keeps the alarms of exactly these problems firing.
  void raise(List<ListedProblem> problems) {
    var next = new TreeMap<Labels, Raised>();
    for (ListedProblem listed : problems) {
      Problem problem = listed.problem();
      Labels key = usualLabels(problem);
      Raised alarm = raised.getOrDefault(key, new Raised(problem.kind()));
      if (next.putIfAbsent(key, alarm) == null) {
        routedAs(problem).ifPresent(usual -> raise(problem, usual, alarm));
        forwardIfDue(listed, alarm);
      }
    }
    raised.forEach((key, alarm) -> {
      if (!next.containsKey(key) && origin(alarm.kind) == Origin.PIPELINE) {
        alarm.wordings.keySet().forEach(labels -> outlet.resolve(alarm.kind, labels));
      }
    });
    raised = next;
  }

  private void raise(Problem problem, Labels usual, Raised alarm) {
    AlarmRouter current = router.get();
    var wanted = new TreeSet<>(alarm.wordings.keySet());
    firing(problem, usual, current).forEach(found -> wanted.add(found.labels()));
    Set<Labels> firing = Set.copyOf(wanted);
    for (Labels chosen : current.choose(problem, usual)) {
      if (isNews(chosen, firing, current)) {
        wanted.add(chosen);
      }
    }
    if (origin(problem.kind()) == Origin.DETECTOR) {
      wanted.remove(usual);
    }
    for (Labels labels : wanted) {
      Labels own = annotations(problem, labels);
      boolean isUnchanged = own.equals(alarm.wordings.put(labels, own));
      Optional<Alert> stored = outlet.firing(problem.kind(), labels);
      outlet.raise(
          problem.kind(),
          labels,
          isUnchanged && stored.isPresent() ? stored.get().annotations() : own);
    }
  }

  /// The choice changes as lost alerts come and go. Another label set is worth a notification if it
  /// reaches a new receiver, or a receiver that has only had a less urgent one.
  private static boolean isNews(Labels chosen, Set<Labels> firing, AlarmRouter router) {
    if (firing.isEmpty() || AlarmLabels.isLastResort(chosen)) {
      return true;
    }
    var unaware = new HashSet<>(router.hearing(chosen));
    firing.stream()
        .filter(labels -> Severity.of(labels).isUrgent() || !Severity.of(chosen).isUrgent())
        .forEach(labels -> unaware.removeAll(router.hearing(labels)));
    return !unaware.isEmpty();
  }

  private void forwardIfDue(ListedProblem listed, Raised alarm) {
    Instant now = outlet.parts().loop().now();
    if (origin(alarm.kind) == Origin.MEMBER
        && Duration.between(alarm.forwardedAt, now).abs().compareTo(FORWARD_INTERVAL) >= 0) {
      alarm.forwardedAt = now;
      outlet.forward(usualAlert(listed.problem(), listed.since()));
    }
  }

  /// The usual labels of an alarm in the own pipeline. Empty if it does not get there.
  private Optional<Labels> routedAs(Problem problem) {
    if (origin(problem.kind()) == Origin.PIPELINE) {
      return Optional.of(usualLabels(problem));
    }
    Alert alert = usualAlert(problem, outlet.parts().loop().now());
    return outlet.config().get().relabel().apply(List.of(alert)).stream()
        .map(Alert::labels)
        .findFirst();
  }

  private Alert usualAlert(Problem problem, Instant start) {
    Labels labels = usualLabels(problem);
    return outlet.alert(problem.kind(), labels, annotations(problem, labels), start);
  }

  /// An alarm with a team's label is that team's to see, so it names only that team's alerts.
  private Labels annotations(Problem problem, Labels alarm) {
    Optional<String> teamLabel = outlet.config().get().teamLabel().filter(alarm::has);
    Problem visible =
        teamLabel
            .map(label ->
                problem.losing(
                    problem.lost().stream()
                        .filter(lost -> lost.get(label).equals(alarm.get(label)))))
            .orElse(problem);
    return AlarmText.complete(
        Labels.of("summary", visible.summary(), "description", problem.advice()));
  }

  private Labels usualLabels(Problem problem) {
    return outlet.usualLabels(problem);
  }

  private static Origin origin(ProblemKind kind) {
    return kind.alarm().orElseThrow().origin();
  }
}
