package tocsin.problem;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.problem.Problem.State;

/// The one list of a member's problems. It dates what detectors find, and decides which alerts
/// fire:
///
/// - An alert starts when its detector has said [State#FIRING] for the kind's delay.
/// - One that any member has started goes on while its detector does not say [State#QUIET].
///
/// One thread updates it, and any may read it.
public final class ProblemList {
  private static final Logger LOG = LoggerFactory.getLogger(ProblemList.class);

  /// The alerts of one kind and team. Further problems stay pending.
  private static final int MAX_ALERTS = 20;

  /// A longer time between two updates means that the process was paused.
  private static final Duration PAUSE = Duration.ofSeconds(45);

  private final Function<Problem, Optional<Alert>> firingAlert;
  private final Function<Problem, Optional<Absence>> absence;
  private Map<Key, Entry> entries = Map.of();
  private Instant updatedAt = Instant.EPOCH;
  private volatile List<ListedProblem> current = List.of();

  private record Key(ProblemKind kind, Labels subject) {}

  private record Quota(ProblemKind kind, Optional<String> team) {}

  private static final class Entry {
    private Instant since;
    private Optional<Instant> dueSince = Optional.empty();

    private State state = State.QUIET;

    Entry(Instant since) {
      this.since = since;
    }
  }

  /// @param firingAlert the alert of a problem, if any member has raised it
  /// @param absence the absence that a problem reports
  public ProblemList(
      Function<Problem, Optional<Alert>> firingAlert,
      Function<Problem, Optional<Absence>> absence,
      PrometheusRegistry registry) {
    this.absence = absence;
    this.firingAlert = firingAlert;
    GaugeWithCallback.builder()
        .name("tocsin_problems")
        .help("Problems that this member sees, by kind and by the state of their alert.")
        .labelNames("kind", "state")
        .callback(gauge ->
            current.stream()
                .map(ListedProblem::problem)
                .collect(
                    Collectors.groupingBy(
                        each -> List.of(each.kind().word(), each.state().word()),
                        Collectors.counting()))
                .forEach((labels, count) ->
                    gauge.call(count.doubleValue(), labels.toArray(String[]::new))))
        .register(registry);
  }

  /// In the order of their kinds and subjects.
  public List<ListedProblem> current() {
    return current;
  }

  /// Replaces the list.
  ///
  /// @param allowed whether an alert may be raised
  public void update(
      List<Problem> found,
      Predicate<ProblemKind.Alarm> allowed,
      Optional<String> teamLabel,
      Instant now) {
    if (Duration.between(updatedAt, now).abs().compareTo(PAUSE) > 0) {
      entries.values().forEach(entry -> entry.dueSince = Optional.empty());
    }
    updatedAt = now;
    var next = new HashMap<Key, Entry>();
    var listed = new ArrayList<ListedProblem>();
    var used = new HashMap<Quota, Integer>();
    entries.forEach((key, entry) -> {
      if (entry.state == State.FIRING) {
        used.merge(new Quota(key.kind(), teamLabel.flatMap(key.subject()::find)), 1, Integer::sum);
      }
    });
    for (Problem problem :
        found.stream()
            .sorted(Comparator.comparing(Problem::kind).thenComparing(Problem::subject))
            .toList()) {
      Entry entry =
          next.computeIfAbsent(
              new Key(problem.kind(), problem.subject()),
              key -> entries.getOrDefault(key, new Entry(now)));
      Optional<String> team = teamLabel.flatMap(problem.subject()::find);
      State state =
          problem
              .kind()
              .alarm()
              .map(alarm -> allowed.test(alarm) ? judge(problem, alarm, entry, now) : State.QUIET)
              .orElse(problem.state());
      if (state == State.FIRING && entry.state != State.FIRING && isLimited(problem)) {
        state = admit(problem, used.merge(new Quota(problem.kind(), team), 1, Integer::sum));
      }
      entry.state = state;
      listed.add(new ListedProblem(problem.with(state), entry.since, team, absence.apply(problem)));
    }
    entries = next;
    current = withCounts(listed);
  }

  /// Where not every problem can have an alarm, each alarm says how many others there are.
  private static List<ListedProblem> withCounts(List<ListedProblem> listed) {
    var counts = new HashMap<Quota, Integer>();
    for (ListedProblem each : listed) {
      if (each.problem().state() != State.QUIET) {
        counts.merge(new Quota(each.problem().kind(), each.team()), 1, Integer::sum);
      }
    }
    var counted = new ArrayList<ListedProblem>();
    for (ListedProblem each : listed) {
      Problem problem = each.problem();
      int count = counts.getOrDefault(new Quota(problem.kind(), each.team()), 0);
      if (count > MAX_ALERTS && problem.state() == State.FIRING && isLimited(problem)) {
        problem = problem.among(count - 1);
      }
      counted.add(new ListedProblem(problem, each.since(), each.team(), each.absence()));
    }
    return List.copyOf(counted);
  }

  private static boolean isLimited(Problem problem) {
    return problem.kind().alarm().filter(alarm -> !alarm.isReleased()).isPresent();
  }

  private static State admit(Problem problem, int position) {
    if (position > MAX_ALERTS) {
      return State.PENDING;
    }
    LOG.atWarn()
        .addKeyValue("kind", problem.kind().word())
        .addKeyValue("problem", problem.summary())
        .log("A problem raises an alert");
    return State.FIRING;
  }

  private State judge(Problem problem, ProblemKind.Alarm alarm, Entry entry, Instant now) {
    entry.dueSince =
        problem.state() == State.FIRING
            ? Optional.of(entry.dueSince.orElse(now))
            : Optional.empty();
    if (problem.state() == State.QUIET) {
      return State.QUIET;
    }
    Optional<Alert> alert = firingAlert.apply(problem);
    alert.ifPresent(found -> entry.since = Instants.earlier(entry.since, found.startsAt()));
    if (alert.isPresent() || entry.state == State.FIRING) {
      return State.FIRING;
    }
    return entry.dueSince.filter(since -> !now.isBefore(since.plus(alarm.delay()))).isPresent()
        ? State.FIRING
        : State.PENDING;
  }
}
