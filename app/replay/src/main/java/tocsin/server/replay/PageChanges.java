package tocsin.server.replay;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Places;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;

/// What a change does to paging: the pages that it loses, moves or adds.
///
/// A page survives if its receiver hears of the same alert during an overlapping period. An alert
/// that the change has only renamed or labelled differently counts as the same. The page of a
/// person also survives as a new page to another person.
///
/// @param lost the acknowledged ones first, and then oldest first
/// @param delayed longest delay first
/// @param earlier largest gain first
/// @param added oldest first
/// @param tellingLabels by title, the labels in which the alerts of that title differ
public record PageChanges(
    List<FirstPage> lost,
    List<Delay> delayed,
    List<Delay> earlier,
    List<Added> added,
    Map<String, Set<String>> tellingLabels) {
  private static final int MAX_LINES = 20;

  /// A page, as it was before the change, and how much later it comes. That can be negative.
  public record Delay(FirstPage page, Duration by) {}

  /// A page that only the change sends.
  ///
  /// @param wakes whether it goes to a person who did not hear of that alert before
  /// @param inPlaceOf the person who no longer gets it, or empty
  public record Added(FirstPage page, boolean wakes, String inPlaceOf) {}

  /// The pages of one run, by alert.
  ///
  /// @param relabelled the pages of the alerts that the other run lacks, by [#subject]
  private record Side(
      ReplayReport.Edits edits,
      Map<Labels, List<FirstPage>> byAlert,
      Map<String, List<FirstPage>> relabelled) {
    static Side of(List<FirstPage> own, List<FirstPage> others, ReplayReport.Edits edits) {
      Set<Labels> known = others.stream().map(FirstPage::labels).collect(Collectors.toSet());
      return new Side(
          edits,
          own.stream().collect(Collectors.groupingBy(FirstPage::labels)),
          own.stream()
              .filter(page -> !known.contains(page.labels()))
              .collect(Collectors.groupingBy(page -> subject(page, edits))));
    }

    /// Its pages about the incident of a page of the other run, oldest first.
    List<FirstPage> about(FirstPage page) {
      List<FirstPage> candidates = byAlert.get(page.labels());
      if (candidates == null) {
        candidates = relabelled.getOrDefault(subject(page, edits), List.of());
      }
      return candidates.stream()
          .filter(each -> page.overlaps(each) && agree(page, each))
          .sorted(Comparator.comparing(FirstPage::at))
          .toList();
    }

    /// Whether no label that both alerts have from their series differs.
    private boolean agree(FirstPage one, FirstPage other) {
      Labels first = ofSeries(one, edits);
      Labels second = ofSeries(other, edits);
      return first.filter(second::has).equals(second.filter(first::has));
    }

    private static Labels ofSeries(FirstPage page, ReplayReport.Edits edits) {
      return page.labels()
          .filter(name -> !name.equals(Labels.ALERT_NAME) && !edits.ruleLabels().contains(name));
    }

    private static String subject(FirstPage page, ReplayReport.Edits edits) {
      return edits.renamedAlerts().getOrDefault(page.name(), page.name())
          + " "
          + Places.of(ofSeries(page, edits));
    }
  }

  /// Compares the runs of a report; empty if it has only one.
  public static PageChanges of(ReplayReport report) {
    List<FirstPage> after = report.after().firstPages();
    List<FirstPage> before = report.before().map(ReplayReport.Run::firstPages).orElse(after);
    Side old = Side.of(before, after, report.edits());
    Side changed = Side.of(after, before, report.edits());
    Predicate<FirstPage> inRange =
        page -> !page.at().isBefore(report.from()) && !page.at().isAfter(report.to());
    // An alert that fires since before the range has a page too.
    Predicate<FirstPage> matters =
        page ->
            inRange.test(page)
                || (page.at().isBefore(report.from()) && page.end().isAfter(report.from()));
    Predicate<FirstPage> wakes =
        page ->
            !page.person().isEmpty()
                && old.about(page).stream().noneMatch(each -> each.person().equals(page.person()));

    var lost = new ArrayList<FirstPage>();
    var moved = new ArrayList<Delay>();
    var kept = new HashSet<FirstPage>();
    var substitutes = new Substitutes(wakes);
    for (FirstPage page : before) {
      List<FirstPage> now = changed.about(page);
      Optional<FirstPage> same =
          now.stream().filter(each -> each.receiver().equals(page.receiver())).findFirst();
      // One long incident can stand for several short ones, and is no earlier page for those.
      boolean isFirstUse = same.map(kept::add).orElse(false);
      FirstPage counterpart = same.or(() -> substitutes.find(page, now)).orElse(null);
      if (counterpart != null) {
        Duration by = Duration.between(page.at(), counterpart.at()).truncatedTo(ChronoUnit.SECONDS);
        if (by.isPositive()
            ? inRange.test(page)
            : by.isNegative() && isFirstUse && inRange.test(counterpart)) {
          moved.add(new Delay(page, by));
        }
      } else if (matters.test(page)) {
        lost.add(page.notBefore(report.from()));
      }
    }
    lost.sort(
        Comparator.comparing((FirstPage page) -> !page.acknowledged())
            .thenComparing(FirstPage::at));
    moved.sort(Comparator.comparing((Delay delay) -> delay.by().abs()).reversed());
    return new PageChanges(
        lost,
        moved.stream().filter(delay -> delay.by().isPositive()).toList(),
        moved.stream().filter(delay -> delay.by().isNegative()).toList(),
        after.stream()
            .filter(page -> matters.test(page) && !kept.contains(page))
            .sorted(Comparator.comparing(FirstPage::at))
            .map(page ->
                new Added(
                    page.notBefore(report.from()), wakes.test(page), substitutes.replacedBy(page)))
            .toList(),
        tellingLabels(Iterables.concat(before, after)));
  }

  /// Gives the pages of a person about an incident to one newly woken person, who stands in for
  /// nobody else in it.
  private static final class Substitutes {
    private record Turn(String person, Labels alert, Instant start) {
      Turn(FirstPage page) {
        this(page.person(), page.labels(), page.start());
      }
    }

    private final Predicate<FirstPage> wakes;
    private final Map<Turn, String> replaced = new HashMap<>();

    Substitutes(Predicate<FirstPage> wakes) {
      this.wakes = wakes;
    }

    Optional<FirstPage> find(FirstPage page, List<FirstPage> now) {
      if (page.person().isEmpty()) {
        return Optional.empty();
      }
      for (FirstPage each : now) {
        if (wakes.test(each)
            && replaced.computeIfAbsent(new Turn(each), _ -> page.person()).equals(page.person())) {
          return Optional.of(each);
        }
      }
      return Optional.empty();
    }

    String replacedBy(FirstPage page) {
      return replaced.getOrDefault(new Turn(page), "");
    }
  }

  private static Map<String, Set<String>> tellingLabels(Iterable<FirstPage> pages) {
    var first = new HashMap<String, Labels>();
    var telling = new HashMap<String, Set<String>>();
    for (FirstPage page : pages) {
      Labels own = page.labels();
      Labels other = first.computeIfAbsent(page.title(), _ -> own);
      Sets.union(own.toMap().keySet(), other.toMap().keySet()).stream()
          .filter(name -> !own.get(name).equals(other.get(name)))
          .forEach(name -> telling.computeIfAbsent(page.title(), _ -> new HashSet<>()).add(name));
    }
    return telling;
  }

  /// Such as `2 pages would be lost, and 1 page would come up to 8m later`; empty if no page is
  /// lost, later or added.
  String sentence() {
    var parts = new StringJoiner(", and ");
    if (!lost.isEmpty()) {
      parts.add(ReplaySummary.count(lost.size(), "page") + " would be lost");
    }
    if (!delayed.isEmpty()) {
      parts.add(
          ReplaySummary.count(delayed.size(), "page")
              + " would come up to "
              + DurationText.format(delayed.getFirst().by())
              + " later");
    }
    if (!added(true).isEmpty()) {
      parts.add(ReplaySummary.count(added(true).size(), "page") + " would newly wake somebody");
    }
    if (!added(false).isEmpty()) {
      parts.add(ReplaySummary.count(added(false).size(), "page") + " would be added");
    }
    return parts.toString();
  }

  /// The added pages that newly wake somebody, or the others.
  public List<Added> added(boolean wakes) {
    return added.stream().filter(each -> each.wakes() == wakes).toList();
  }

  /// A line for each of the first pages of each kind.
  public List<String> lines() {
    return Stream.of(
            lines(
                "Lost",
                lost,
                page ->
                    describe(page)
                        + (page.acknowledged() ? ", which somebody had acknowledged" : "")),
            lines("Later", delayed, this::describe),
            lines(
                "Newly woken",
                added(true),
                each ->
                    each.page().person()
                        + (each.inPlaceOf().isEmpty() ? "" : " in place of " + each.inPlaceOf())
                        + ", by "
                        + describe(each.page())),
            lines("Added", added(false), each -> describe(each.page())),
            lines("Earlier", earlier, this::describe))
        .flatMap(each -> each)
        .toList();
  }

  static <T> Stream<String> lines(String kind, List<T> all, Function<T, String> text) {
    Stream<String> more =
        all.size() > MAX_LINES ? Stream.of(all.size() - MAX_LINES + " more") : Stream.empty();
    return Stream.concat(all.stream().limit(MAX_LINES).map(text), more)
        .map(line -> kind + ": " + line);
  }

  private String describe(Delay delay) {
    return describe(delay.page()) + ", by " + DurationText.format(delay.by().abs());
  }

  private String describe(FirstPage page) {
    Labels telling =
        page.labels().filter(tellingLabels.getOrDefault(page.title(), Set.of())::contains);
    return "%s%s to %s at %s"
        .formatted(
            page.title(),
            telling.isEmpty() ? "" : " " + telling,
            page.receiver(),
            DeliveryStatus.time(page.at()));
  }
}
