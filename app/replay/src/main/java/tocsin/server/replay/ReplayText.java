package tocsin.server.replay;

import static tocsin.text.LogText.oneLine;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tocsin.server.replay.ReplayReport.Pages;
import tocsin.server.replay.ReplayReport.Run;

/// Renders a report for a terminal.
public final class ReplayText {
  private final ReplayReport report;
  private final StringBuilder out = new StringBuilder();

  private ReplayText(ReplayReport report) {
    this.report = report;
  }

  /// The report as text.
  public static String of(ReplayReport report) {
    var text = new ReplayText(report);
    text.write();
    return text.out.toString();
  }

  private void write() {
    out.append("Replay from ").append(report.from()).append(" to ").append(report.to());
    ReplaySummary verdict = ReplaySummary.of(report);
    out.append("\n").append(oneLine(verdict.sentence())).append(".\n");
    verdict.details().forEach(line -> out.append("  ").append(oneLine(line)).append('\n'));
    verdict
        .warnings()
        .forEach(warning -> out.append("Warning: ").append(oneLine(warning)).append('\n'));
    out.append(verdict.scope()).append(".\n");
    totals("receiver", verdict.receivers());
    totals("alert", verdict.alerts());
    verdict.people().forEach(this::person);
    out.append("\n");
    report.before().ifPresent(run -> summary("before", run));
    summary(report.before().isPresent() ? "after " : "run   ", report.after());
    table("Alerts that would have started firing", rows(Run::fired, Object::toString));
    table(
        "Notifications by receiver (firing+resolved)",
        rows(Run::pages, pages -> pages.firing() + "+" + pages.resolved()));
  }

  private void summary(String name, Run run) {
    Pages pages = run.allPages("");
    out.append(
        String.format(
            Locale.ROOT,
            "%s: %d rules, %d alerts fired, %d firing and %d resolved notifications"
                + " (in %.1f s)%n",
            name,
            run.rules(),
            run.allFired(),
            pages.firing(),
            pages.resolved(),
            run.took().toMillis() / 1e3));
  }

  /// What changed, by receiver or alert.
  private void totals(String what, List<ReplaySummary.Line> lines) {
    for (ReplaySummary.Line line : lines) {
      if (report.before().isPresent() && line.before() != line.after()) {
        out.append(
            String.format(
                Locale.ROOT,
                "  %s %s: %s, %d instead of %d%n",
                what,
                oneLine(line.name()),
                line.change(),
                line.after(),
                line.before()));
      }
    }
  }

  private void person(ReplaySummary.Line line) {
    out.append(
        "  person %s: %s, %d at night"
            .formatted(
                oneLine(line.name()),
                ReplaySummary.count(line.after(), "notification"),
                line.nightAfter()));
    if (report.before().isPresent()) {
      out.append(" (before: %d, %d at night)".formatted(line.before(), line.nightBefore()));
    }
    out.append('\n');
  }

  private record Row(String name, String day, String before, String after) {}

  private interface Counts<T> {
    SortedMap<String, SortedMap<LocalDate, T>> of(Run run);
  }

  private interface CellFormat<T> {
    String of(T value);
  }

  private <T> List<Row> rows(Counts<T> counts, CellFormat<T> format) {
    SortedMap<String, SortedMap<LocalDate, T>> after = counts.of(report.after());
    SortedMap<String, SortedMap<LocalDate, T>> before =
        report.before().map(counts::of).orElseGet(TreeMap::new);
    var names = new TreeSet<>(after.keySet());
    names.addAll(before.keySet());
    var rows = new ArrayList<Row>();
    for (String name : names) {
      Map<LocalDate, T> now = after.getOrDefault(name, new TreeMap<>());
      Map<LocalDate, T> then = before.getOrDefault(name, new TreeMap<>());
      var days = new TreeSet<>(now.keySet());
      days.addAll(then.keySet());
      for (LocalDate day : days) {
        rows.add(
            new Row(
                oneLine(name), day.toString(), cell(then, day, format), cell(now, day, format)));
      }
    }
    return rows;
  }

  private static <T> String cell(Map<LocalDate, T> days, LocalDate day, CellFormat<T> format) {
    T value = days.get(day);
    return value == null ? "-" : format.of(value);
  }

  private void table(String title, List<Row> rows) {
    out.append('\n').append(title).append(":\n");
    if (rows.isEmpty()) {
      out.append("  none\n");
      return;
    }
    int width = rows.stream().mapToInt(row -> row.name().length()).max().orElse(0);
    boolean both = report.before().isPresent();
    if (both) {
      out.append(
          String.format(
              Locale.ROOT, "  %-" + width + "s  %-10s  %8s  %8s%n", "", "", "before", "after"));
    }
    for (Row row : rows) {
      out.append(
          both
              ? String.format(
                  Locale.ROOT,
                  "%s %-" + width + "s  %s  %8s  %8s%n",
                  row.before().equals(row.after()) ? " " : "~",
                  row.name(),
                  row.day(),
                  row.before(),
                  row.after())
              : String.format(
                  Locale.ROOT,
                  "  %-" + width + "s  %s  %8s%n",
                  row.name(),
                  row.day(),
                  row.after()));
    }
  }
}
