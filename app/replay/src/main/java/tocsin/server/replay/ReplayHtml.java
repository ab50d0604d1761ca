package tocsin.server.replay;

import com.github.mustachejava.DefaultMustacheFactory;
import com.github.mustachejava.Mustache;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import tocsin.server.replay.ReplayReport.Episode;
import tocsin.server.replay.ReplayReport.Notice;
import tocsin.server.replay.ReplayReport.Pages;
import tocsin.server.replay.ReplayReport.Run;

/// Renders a report as a self-contained page with timelines and daily counts.
public final class ReplayHtml {
  private static final int MAX_MARKS = 2_000;
  private static final Mustache TEMPLATE =
      new DefaultMustacheFactory("tocsin/server/replay").compile("report.mustache");

  private final ReplayReport report;
  private final boolean compares;

  record Model(
      Instant from,
      Instant to,
      String sentence,
      List<String> details,
      List<String> changedPages,
      List<String> warnings,
      boolean warns,
      int warningCount,
      String scope,
      boolean compares,
      List<Table> totals,
      boolean hasPeople,
      List<ReplaySummary.Line> people,
      List<Summary> runs,
      List<String> axis,
      List<Timeline> timelines,
      List<Table> days) {}

  record Table(String heading, List<Row> rows) {}

  /// @param note the change of a total, or the day of a count
  record Row(String name, String note, String before, String after, boolean changed) {}

  record Summary(String name, int rules, long fired, Pages pages, String seconds) {}

  record Timeline(String heading, boolean any, List<Lane> lanes) {}

  record Lane(String name, String kind, List<Mark> marks) {}

  /// @param left in percent of the range, as is `width`
  record Mark(String kind, String left, String width, String title) {}

  private ReplayHtml(ReplayReport report) {
    this.report = report;
    this.compares = report.before().isPresent();
  }

  /// The report as a page.
  public static String of(ReplayReport report) {
    return TEMPLATE.execute(new StringWriter(), new ReplayHtml(report).model()).toString();
  }

  private Model model() {
    ReplaySummary verdict = ReplaySummary.of(report);
    var runs = new ArrayList<Summary>();
    report.before().ifPresent(run -> runs.add(summary("before", run)));
    runs.add(summary(compares ? "after" : "replay", report.after()));
    return new Model(
        report.from().truncatedTo(ChronoUnit.SECONDS),
        report.to().truncatedTo(ChronoUnit.SECONDS),
        verdict.sentence(),
        verdict.details(),
        verdict.pages().lines(),
        verdict.warnings(),
        !verdict.warnings().isEmpty(),
        verdict.warnings().size(),
        verdict.scope(),
        compares,
        verdict.compares()
            ? List.of(
                totals("Notifications by receiver", verdict.receivers()),
                totals("Alerts that started firing", verdict.alerts()))
            : List.of(),
        verdict.hasPeople(),
        verdict.people(),
        runs,
        axis(),
        List.of(
            timeline("Alerts that would have fired", Run::episodes, Episode::name, this::mark),
            timeline("Notifications", Run::notices, Notice::receiver, this::mark)),
        List.of(
            days("Alert", Run::fired, Object::toString),
            days("Receiver", Run::pages, pages -> pages.firing() + " + " + pages.resolved())));
  }

  private static Table totals(String heading, List<ReplaySummary.Line> lines) {
    return new Table(
        heading,
        lines.stream()
            .map(line ->
                new Row(
                    line.name(),
                    line.change(),
                    "" + line.before(),
                    "" + line.after(),
                    line.before() != line.after()))
            .toList());
  }

  private static Summary summary(String name, Run run) {
    return new Summary(
        name,
        run.rules(),
        run.allFired(),
        run.allPages(""),
        String.format(Locale.ROOT, "%.1f", run.took().toMillis() / 1e3));
  }

  private List<String> axis() {
    Duration whole = Duration.between(report.from(), report.to());
    return IntStream.rangeClosed(0, 4)
        .mapToObj(i -> report.from().plus(whole.multipliedBy(i).dividedBy(4)))
        .map(at -> at.atOffset(ZoneOffset.UTC).toString().substring(0, 16).replace('T', ' '))
        .toList();
  }

  private <T> Timeline timeline(
      String heading,
      Function<Run, List<T>> items,
      Function<T, String> name,
      Function<T, Mark> mark) {
    Map<String, List<Mark>> after = marks(items.apply(report.after()), name, mark);
    Map<String, List<Mark>> before =
        marks(report.before().map(items).orElse(List.of()), name, mark);
    var lanes = new ArrayList<Lane>();
    for (String each : keys(before, after)) {
      if (compares) {
        lanes.add(new Lane(each, "before", before.getOrDefault(each, List.of())));
      }
      lanes.add(new Lane(compares ? "" : each, "after", after.getOrDefault(each, List.of())));
    }
    return new Timeline(heading, !lanes.isEmpty(), lanes);
  }

  private static <T> Map<String, List<Mark>> marks(
      List<T> items, Function<T, String> name, Function<T, Mark> mark) {
    var lanes = new TreeMap<String, List<Mark>>();
    for (T each : items) {
      List<Mark> marks = lanes.computeIfAbsent(name.apply(each), _ -> new ArrayList<>());
      if (marks.size() < MAX_MARKS) {
        marks.add(mark.apply(each));
      }
    }
    return lanes;
  }

  private Mark mark(Episode each) {
    return mark(
        "f", each.start(), each.end().orElse(report.to()), each.labels() + " from " + each.start());
  }

  private Mark mark(Notice each) {
    String title =
        each.at()
            + " "
            + each.integration()
            + " "
            + each.groupLabels()
            + ", "
            + each.alerts()
            + " alerts: "
            + each.reason();
    return mark(each.firing() ? "f" : "r", each.at(), each.at(), title);
  }

  private Mark mark(String kind, Instant from, Instant to, String title) {
    return new Mark(
        kind,
        String.format(Locale.ROOT, "%.3f", percent(from)),
        String.format(Locale.ROOT, "%.3f", percent(to) - percent(from)),
        title);
  }

  private double percent(Instant at) {
    double whole = Math.max(1, Duration.between(report.from(), report.to()).toMillis());
    return Math.clamp(100.0 * Duration.between(report.from(), at).toMillis() / whole, 0, 100);
  }

  private <T> Table days(
      String heading,
      Function<Run, SortedMap<String, SortedMap<LocalDate, T>>> counts,
      Function<T, String> format) {
    SortedMap<String, SortedMap<LocalDate, T>> after = counts.apply(report.after());
    SortedMap<String, SortedMap<LocalDate, T>> before =
        report.before().map(counts).orElseGet(TreeMap::new);
    var rows = new ArrayList<Row>();
    for (String name : keys(before, after)) {
      Map<LocalDate, T> then = before.getOrDefault(name, new TreeMap<>());
      Map<LocalDate, T> now = after.getOrDefault(name, new TreeMap<>());
      for (LocalDate day : keys(then, now)) {
        String was = cell(then, day, format);
        String is = cell(now, day, format);
        rows.add(new Row(name, day.toString(), was, is, compares && !was.equals(is)));
      }
    }
    return new Table(heading, rows);
  }

  private static <T> String cell(
      Map<LocalDate, T> days, LocalDate day, Function<T, String> format) {
    T value = days.get(day);
    return value == null ? "–" : format.apply(value);
  }

  private static <K extends Comparable<? super K>> Set<K> keys(Map<K, ?> one, Map<K, ?> other) {
    var keys = new TreeSet<>(one.keySet());
    keys.addAll(other.keySet());
    return keys;
  }
}
