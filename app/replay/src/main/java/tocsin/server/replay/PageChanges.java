package tocsin.server.replay;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;

/// What a change does to the safety of paging: the pages that it loses or delays, and the people
/// whom it wakes.
///
/// A page survives if its receiver hears of the same alert during an overlapping period. An alert
/// whose labels the change has edited counts as the same, and so does another person on call.
///
/// @param lost the acknowledged ones first, and then oldest first
/// @param delayed longest delay first
/// @param woken the pages to people who did not get them before
public record PageChanges(List<FirstPage> lost, List<Delay> delayed, List<FirstPage> woken) {
  private static final int MAX_LINES = 20;

  /// A page, as it was before the change, and how much later it comes.
  public record Delay(FirstPage page, Duration by) {}

  /// The pages of one run, by alert.
  private record Side(
      Map<Labels, List<FirstPage>> byAlert, Map<String, List<FirstPage>> relabelled) {
    static Side of(List<FirstPage> own, List<FirstPage> others) {
      Set<Labels> known = others.stream().map(FirstPage::labels).collect(Collectors.toSet());
      return new Side(
          own.stream().collect(Collectors.groupingBy(FirstPage::labels)),
          own.stream()
              .filter(page -> !known.contains(page.labels()))
              .collect(Collectors.groupingBy(FirstPage::title)));
    }

    /// Its pages about the incident of a page of the other run.
    List<FirstPage> about(FirstPage page) {
      return byAlert
          .getOrDefault(page.labels(), relabelled.getOrDefault(page.title(), List.of()))
          .stream()
          .filter(page::overlaps)
          .toList();
    }
  }

  /// Compares the runs of a report; empty if it has only one.
  public static PageChanges of(ReplayReport report) {
    List<FirstPage> after = report.after().firstPages();
    List<FirstPage> before = report.before().map(ReplayReport.Run::firstPages).orElse(after);
    Side old = Side.of(before, after);
    Side changed = Side.of(after, before);
    List<FirstPage> woken =
        after.stream()
            .filter(page -> !page.at().isBefore(report.from()) && !page.person().isEmpty())
            .filter(page ->
                old.about(page).stream().noneMatch(each -> each.person().equals(page.person())))
            .toList();
    Set<FirstPage> substitutes = Set.copyOf(woken);
    var lost = new ArrayList<FirstPage>();
    var delayed = new ArrayList<Delay>();
    for (FirstPage page : before) {
      if (page.at().isBefore(report.from())) {
        continue;
      }
      changed.about(page).stream()
          .filter(each ->
              each.receiver().equals(page.receiver())
                  || (!page.person().isEmpty() && substitutes.contains(each)))
          .map(each -> Duration.between(page.at(), each.at()).truncatedTo(ChronoUnit.SECONDS))
          .min(Comparator.naturalOrder())
          .ifPresentOrElse(
              by -> {
                if (by.isPositive()) {
                  delayed.add(new Delay(page, by));
                }
              },
              () -> lost.add(page));
    }
    lost.sort(
        Comparator.comparing((FirstPage page) -> !page.acknowledged())
            .thenComparing(FirstPage::at));
    delayed.sort(Comparator.comparing(Delay::by).reversed());
    return new PageChanges(lost, delayed, woken);
  }

  /// Such as `2 pages would be lost, 1 would come up to 8m later`; empty if nothing has changed.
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
    if (!woken.isEmpty()) {
      parts.add(ReplaySummary.count(woken.size(), "page") + " would newly wake somebody");
    }
    return parts.toString();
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
            lines(
                "Later",
                delayed,
                delay -> describe(delay.page()) + ", by " + DurationText.format(delay.by())),
            lines("Newly woken", woken, page -> page.person() + ", by " + describe(page)))
        .flatMap(each -> each)
        .toList();
  }

  private static <T> Stream<String> lines(String kind, List<T> all, Function<T, String> text) {
    Stream<String> more =
        all.size() > MAX_LINES ? Stream.of(all.size() - MAX_LINES + " more") : Stream.empty();
    return Stream.concat(all.stream().limit(MAX_LINES).map(text), more)
        .map(line -> kind + ": " + line);
  }

  private static String describe(FirstPage page) {
    return page.title() + " to " + page.receiver() + " at " + DeliveryStatus.time(page.at());
  }
}
