package tocsin.oncall;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import tocsin.alert.Announcements;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;

/// Raises the alerts about handoffs and about the problems of schedules. Confined to the loop of
/// its map.
///
/// Members can have different schedules during a rollout. So that they do not undo each other's
/// work, each announces a change or resolves a problem only when its own view changes.
public final class ScheduleNotices {
  private static final String SCHEDULE = "schedule";
  private static final String PERSON = "person";
  private static final String PROBLEM = "problem";

  /// The labels that the configuration cannot set.
  public static final Set<String> RESERVED = Set.of(SCHEDULE, PERSON, PROBLEM);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);

  private final ReplicatedMap<String, AnnouncedSchema.Entry> announced;
  private final EventLoop loop;
  private final Rosters rosters;
  private final Function<Roster, List<ScheduleProblem>> problems;
  private final BuiltInAlerts notices;

  /// By schedule, as of the last check.
  private Map<String, Seen> seen = Map.of();

  private BiConsumer<Schedule, Person> newcomers = (_, _) -> {};
  private boolean started;
  private boolean checking;

  private record Seen(Set<String> people, Set<Labels> problems) {}

  public ScheduleNotices(
      Replication replication,
      EventLoop loop,
      Rosters rosters,
      Function<Roster, List<ScheduleProblem>> problems,
      BuiltInAlerts notices) {
    this.problems = problems;
    this.announced = replication.open(AnnouncedSchema.MAP, loop);
    this.loop = loop;
    this.rosters = rosters;
    this.notices = notices;
  }

  /// Sets the listener for each person whose shift has just begun.
  public void onHandoff(BiConsumer<Schedule, Person> listener) {
    newcomers = listener;
  }

  /// Begins to check, once the state of peers has arrived.
  public void start() {
    started = true;
    reloaded();
  }

  /// Call it when there may be new schedules.
  public void reloaded() {
    if (!started) {
      return;
    }
    for (Roster roster : rosters.all()) {
      Schedule schedule = roster.schedule();
      // A handoff may come before the first check. A calendar has that time to arrive.
      if (schedule.calendar().isEmpty() && announced.get(schedule.name()).isEmpty()) {
        announce(schedule, Set.copyOf(roster.at(loop.now()).keySet()));
      }
    }
    if (!checking && !(seen.isEmpty() && rosters.isEmpty())) {
      checking = true;
      loop.after(CHECK_INTERVAL, this::check);
    }
  }

  /// The problems that have an alert.
  public List<Problem> problems() {
    return seen.values().stream()
        .flatMap(each -> each.problems().stream())
        .flatMap(labels -> notices.firing(labels).stream())
        .map(alert ->
            Problem.of(
                ProblemKind.SCHEDULE_PROBLEM, alert, "Correct the schedule or its calendar."))
        .toList();
  }

  private void check() {
    checking = false;
    reloaded();
    var ended = new HashSet<Labels>();
    seen.values().forEach(each -> ended.addAll(each.problems()));
    var current = new HashMap<String, Seen>();
    for (Roster roster : rosters.all()) {
      Schedule schedule = roster.schedule();
      Seen before = seen.get(schedule.name());
      if (before == null) {
        // They may have been raised before a restart.
        Stream.of(ScheduleProblem.Kind.values()).forEach(kind -> ended.add(labels(schedule, kind)));
      }
      var now = new Seen(Set.copyOf(roster.at(loop.now()).keySet()), raiseProblems(roster));
      if (before == null || !before.people().equals(now.people())) {
        announce(schedule, now.people());
      }
      ended.removeAll(now.problems());
      current.put(schedule.name(), now);
    }
    ended.forEach(notices::resolve);
    seen = current;
  }

  private Set<Labels> raiseProblems(Roster roster) {
    var raised = new HashSet<Labels>();
    if (roster.schedule().reporting().problems()) {
      for (ScheduleProblem problem : problems.apply(roster)) {
        Labels labels = labels(roster.schedule(), problem.kind());
        notices.raise(labels, Labels.of(Map.of("summary", problem.summary())));
        raised.add(labels);
      }
    }
    return raised;
  }

  private void announce(Schedule schedule, Set<String> people) {
    Optional<Set<String>> before =
        announced.get(schedule.name()).map(AnnouncedSchema.Entry::people);
    if (before.equals(Optional.of(people))) {
      return;
    }
    if (before.isPresent() && schedule.reporting().changes()) {
      Labels labels = labels(schedule, Announcements.ON_CALL_CHANGED, "info");
      Labels annotations =
          Labels.of(
              Map.of(
                  "summary",
                  "On call for %s: %s, after %s"
                      .formatted(schedule.name(), names(people), names(before.get()))));
      if (people.isEmpty()) {
        notices.announce(labels, annotations);
      }
      people.forEach(person -> notices.announce(labels.with(PERSON, person), annotations));
    }
    people.stream()
        .filter(name -> before.isPresent() && !before.get().contains(name))
        .flatMap(name -> schedule.find(name).stream())
        .forEach(person -> newcomers.accept(schedule, person));
    var _ = announced.put(schedule.name(), new AnnouncedSchema.Entry(people, loop.now()));
  }

  private static String names(Set<String> people) {
    return people.isEmpty() ? "nobody" : String.join(" and ", new TreeSet<>(people));
  }

  private static Labels labels(Schedule schedule, ScheduleProblem.Kind kind) {
    return labels(schedule, "TocsinScheduleProblem", "warning").with(PROBLEM, kind.word());
  }

  private static Labels labels(Schedule schedule, String alertName, String severity) {
    Labels own = schedule.reporting().labels();
    return (own.has("severity") ? own : own.with("severity", severity))
        .with(Labels.ALERT_NAME, alertName)
        .with(SCHEDULE, schedule.name());
  }
}
