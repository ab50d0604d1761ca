package tocsin.server.replay;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import tocsin.labels.Labels;

/// The result of a replay.
///
/// @param before the run of the original configuration, if there is a comparison
public record ReplayReport(
    Instant from, Instant to, Night night, Run after, Optional<Run> before, Edits edits) {
  /// A report that knows nothing about the change.
  public ReplayReport(Instant from, Instant to, Night night, Run after, Optional<Run> before) {
    this(from, to, night, after, before, new Edits(Set.of(), Map.of(), List.of()));
  }

  /// What is known of a change, apart from its results.
  ///
  /// @param ruleLabels the labels to which a changed rule gives a fixed value
  /// @param renamedAlerts new names by old ones
  /// @param unevaluated what has changed, and of which the runs say nothing
  public record Edits(
      Set<String> ruleLabels, Map<String, String> renamedAlerts, List<String> unevaluated) {}

  /// An estimate of the bytes that the report takes in memory.
  public long size() {
    return ReplayCost.of(this);
  }

  /// The result of one configuration.
  ///
  /// @param fired alerts that started firing, by name and UTC day
  /// @param pages notifications by receiver and UTC day
  /// @param nights firing notifications at night, by receiver
  /// @param people by name, for those who were notified
  /// @param episodes oldest first; `moreEpisodes` counts those beyond the limit
  /// @param notices oldest first; `moreNotices` counts those beyond the limit
  /// @param failing the first error of each rule that failed
  /// @param scope a sentence on what was replayed
  /// @param warnings failed rules and missing data
  public record Run(
      SortedMap<String, SortedMap<LocalDate, Integer>> fired,
      SortedMap<String, SortedMap<LocalDate, Pages>> pages,
      SortedMap<String, Integer> nights,
      SortedMap<String, PersonPages> people,
      List<Episode> episodes,
      long moreEpisodes,
      List<Notice> notices,
      long moreNotices,
      List<FirstPage> firstPages,
      Map<String, String> failing,
      int rules,
      Duration took,
      String scope,
      List<String> warnings) {
    /// Copies the lists.
    public Run {
      episodes = List.copyOf(episodes);
      notices = List.copyOf(notices);
    }

    /// The number of alerts that started firing.
    public long allFired() {
      return fired.values().stream()
          .flatMap(days -> days.values().stream())
          .mapToLong(Integer::longValue)
          .sum();
    }

    /// The number of firing notifications at night.
    public int allNights() {
      return nights.values().stream().mapToInt(Integer::intValue).sum();
    }

    /// The notifications of a receiver, or of all receivers if the name is empty.
    public Pages allPages(String receiver) {
      Pages sum = Pages.NONE;
      for (Map.Entry<String, SortedMap<LocalDate, Pages>> each : pages.entrySet()) {
        if (receiver.isEmpty() || receiver.equals(each.getKey())) {
          for (Pages day : each.getValue().values()) {
            sum = sum.plus(day);
          }
        }
      }
      return sum;
    }
  }

  /// Counts notifications with a firing alert, and those with only resolved alerts.
  public record Pages(int firing, int resolved) {
    static final Pages NONE = new Pages(0, 0);

    Pages plus(Pages other) {
      return new Pages(firing + other.firing, resolved + other.resolved);
    }
  }

  /// The firing notifications to the receivers of one person.
  public record PersonPages(int firing, int atNight) {
    static final PersonPages NONE = new PersonPages(0, 0);

    PersonPages plus(PersonPages other) {
      return new PersonPages(firing + other.firing, atNight + other.atNight);
    }
  }

  /// A period in which an alert fired.
  ///
  /// @param end empty if it was firing when the replay ended
  public record Episode(String name, Labels labels, Instant start, Optional<Instant> end) {}

  /// A notification.
  ///
  /// @param alerts the number of its alerts
  public record Notice(
      Instant at,
      String receiver,
      String integration,
      Labels groupLabels,
      boolean firing,
      String reason,
      int alerts) {}
}
