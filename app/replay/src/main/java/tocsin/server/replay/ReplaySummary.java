package tocsin.server.replay;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.pipeline.DeliveryStatus;
import tocsin.server.replay.ReplayReport.Episode;
import tocsin.server.replay.ReplayReport.PersonPages;
import tocsin.server.replay.ReplayReport.Run;

/// The summary of a replay.
///
/// @param compares whether there is a run before the change
/// @param unevaluated what has changed, and of which the replay says nothing
/// @param receivers notification counts, largest change first
/// @param people the same for people
/// @param alerts counts of alerts that started firing, in the same order
/// @param warnings failed rules and missing data in either run
public record ReplaySummary(
    String sentence,
    boolean compares,
    List<String> unevaluated,
    PageChanges pages,
    List<Line> receivers,
    List<Line> people,
    List<Line> alerts,
    String scope,
    List<String> warnings) {
  /// Copies the lists.
  public ReplaySummary {
    receivers = List.copyOf(receivers);
    people = List.copyOf(people);
    alerts = List.copyOf(alerts);
  }

  /// A receiver, a person or an alert.
  ///
  /// @param nightBefore how many of `before` were at night; 0 for alerts
  public record Line(String name, int before, int after, int nightBefore, int nightAfter) {
    /// `14 fewer`, `3 more` or `no change`.
    public String change() {
      return ReplaySummary.change(before, after);
    }
  }

  /// Summarizes a report.
  public static ReplaySummary of(ReplayReport report) {
    Run after = report.after();
    Optional<Run> before = report.before();
    List<Line> receivers =
        lines(
            names(before, after, Run::pages),
            before,
            after,
            (run, name) -> run.allPages(name).firing(),
            (run, name) -> run.nights().getOrDefault(name, 0));
    List<Line> alerts =
        lines(
            names(before, after, Run::fired),
            before,
            after,
            (run, name) -> sum(run.fired().getOrDefault(name, Collections.emptySortedMap())),
            (_, _) -> 0);
    PageChanges pages = PageChanges.of(report);
    return new ReplaySummary(
        sentence(report, receivers, pages),
        before.isPresent(),
        report.edits().unevaluated(),
        pages,
        receivers,
        lines(
            names(before, after, Run::people),
            before,
            after,
            (run, name) -> pages(run, name).firing(),
            (run, name) -> pages(run, name).atNight()),
        alerts,
        after.scope() + (before.isPresent() ? ". The text of messages is not compared" : ""),
        warnings(report));
  }

  /// What was not evaluated, and what becomes of pages.
  public List<String> details() {
    return Stream.concat(
            PageChanges.lines("Not evaluated", unevaluated, each -> each), pages.lines().stream())
        .toList();
  }

  /// Whether any person was notified.
  public boolean hasPeople() {
    return !people.isEmpty();
  }

  private static PersonPages pages(Run run, String person) {
    return run.people().getOrDefault(person, PersonPages.NONE);
  }

  private static List<String> warnings(ReplayReport report) {
    List<String> after = report.after().warnings();
    Stream<String> onlyBefore =
        report.before().stream()
            .flatMap(run -> run.warnings().stream())
            .filter(warning -> !after.contains(warning));
    return Stream.concat(
            after.stream(),
            onlyBefore.map(warning -> "Before the change: " + DeliveryStatus.asClause(warning)))
        .toList();
  }

  private interface Count {
    int of(Run run, String name);
  }

  private static TreeSet<String> names(
      Optional<Run> before, Run after, Function<Run, ? extends Map<String, ?>> counted) {
    var names = new TreeSet<>(counted.apply(after).keySet());
    before.ifPresent(run -> names.addAll(counted.apply(run).keySet()));
    return names;
  }

  private static int sum(SortedMap<LocalDate, Integer> days) {
    return days.values().stream().mapToInt(Integer::intValue).sum();
  }

  private static List<Line> lines(
      TreeSet<String> names, Optional<Run> before, Run after, Count all, Count nights) {
    var lines = new ArrayList<Line>();
    for (String name : names) {
      lines.add(
          new Line(
              name,
              before.map(run -> all.of(run, name)).orElse(0),
              all.of(after, name),
              before.map(run -> nights.of(run, name)).orElse(0),
              nights.of(after, name)));
    }
    lines.sort(
        Comparator.comparingInt((Line line) -> -Math.abs(line.after() - line.before()))
            .thenComparing(Line::name));
    return lines;
  }

  /// What becomes of pages comes before any count.
  private static String sentence(ReplayReport report, List<Line> receivers, PageChanges pages) {
    var sentences = new StringJoiner(". ");
    if (!pages.sentence().isEmpty()) {
      sentences.add(pages.sentence());
    }
    List<String> unevaluated = report.edits().unevaluated();
    if (!unevaluated.isEmpty()) {
      sentences.add(
          "Not evaluated: "
              + unevaluated.getFirst()
              + (unevaluated.size() > 1 ? ", and " + (unevaluated.size() - 1) + " more" : ""));
    }
    return sentences.add(counts(report, receivers, pages)).toString();
  }

  private static String counts(ReplayReport report, List<Line> receivers, PageChanges pages) {
    int before = receivers.stream().mapToInt(Line::before).sum();
    int after = receivers.stream().mapToInt(Line::after).sum();
    int nightBefore = receivers.stream().mapToInt(Line::nightBefore).sum();
    int nightAfter = receivers.stream().mapToInt(Line::nightAfter).sum();
    String total =
        "%s (%d at night, %s)".formatted(count(after, "notification"), nightAfter, report.night());
    if (report.before().isEmpty()) {
      return "Would have sent " + total;
    }
    if (before != after || nightBefore != nightAfter) {
      return "This change would have sent %s instead of %d (%d instead of %d at night, %s)"
          .formatted(count(after, "notification"), before, nightAfter, nightBefore, report.night());
    }
    if (receivers.stream().anyMatch(line -> line.before() != line.after())) {
      return "Different receivers, same total: " + total;
    }
    Run old = report.before().get();
    Run changed = report.after();
    if (!old.fired().equals(changed.fired()) || differ(old, changed, Episode::labels)) {
      return "Different alerts, same total: " + total;
    }
    boolean same =
        pages.lines().isEmpty()
            && Set.copyOf(old.notices()).equals(Set.copyOf(changed.notices()))
            && !differ(old, changed, episode -> since(report.from(), episode));
    if (!same) {
      return "Different timing or contents, same total: " + total;
    }
    return (report.edits().unevaluated().isEmpty() ? "No change: " : "Otherwise the same: ")
        + total;
  }

  /// Compares all periods of firing, because an alert that fires throughout the range never starts
  /// in it. Lists that were cut short are compared only by their full length.
  private static boolean differ(Run before, Run after, Function<Episode, ?> aspect) {
    if (before.moreEpisodes() > 0 || after.moreEpisodes() > 0) {
      return before.episodes().size() + before.moreEpisodes()
          != after.episodes().size() + after.moreEpisodes();
    }
    return !before.episodes().stream()
        .map(aspect)
        .collect(Collectors.toSet())
        .equals(after.episodes().stream().map(aspect).collect(Collectors.toSet()));
  }

  private static Episode since(Instant from, Episode episode) {
    return episode.start().isBefore(from)
        ? new Episode(episode.name(), episode.labels(), from, episode.end())
        : episode;
  }

  static String count(int count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  private static String change(int before, int after) {
    int by = after - before;
    return by == 0 ? "no change" : Math.abs(by) + (by < 0 ? " fewer" : " more");
  }
}
