package tocsin.server.cli.alert;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Table;
import tocsin.server.cli.output.TerminalStream;
import tocsin.server.responses.ExplainResponse;
import tocsin.server.responses.ExplainResponse.Alert;
import tocsin.server.responses.ExplainResponse.Finding;
import tocsin.server.responses.ExplainResponse.FoldedEvent;
import tocsin.server.responses.ExplainResponse.Route;
import tocsin.server.responses.ExplainResponse.Rule;

/// Lays out an explanation. A short one fits a screen: after the verdict, the room goes to notes,
/// rules, one alert of each story, and events, in that order.
///
/// @param full whether to show every alert with its whole path
/// @param wantsEvents whether the events were asked for, so that they need not fit
record ExplainText(
    ExplainResponse report, ReportPrinter out, boolean full, int events, boolean wantsEvents) {
  private static final int COLUMNS = 80;

  /// Leaves room for the closing lines on a screen of 40.
  private static final int ROWS = 36;

  private static final int MAX_LISTED = 3;
  private static final int MAX_CHARS = 5 * COLUMNS;

  List<String> lines(List<Alert> alerts) {
    var lines = new ArrayList<>(List.of(line(verdict())));
    List<String> remarks = remarks();
    lines.addAll(remarks.subList(0, full ? remarks.size() : Math.min(MAX_LISTED, remarks.size())));
    boolean isCut = lines.size() <= remarks.size();
    for (Rule rule : report.context().rules()) {
      isCut |= !add(lines, rule(rule), alerts.isEmpty() ? ROWS : ROWS / 2);
    }
    List<List<Alert>> stories = stories(alerts);
    for (List<Alert> story : stories) {
      isCut |= !add(lines, story(story, stories.size() > 1), ROWS);
      if (wantsEvents || stories.size() == 1) {
        addTimeline(lines, story.getFirst());
      }
    }
    if (!full && (isCut || !alerts.isEmpty())) {
      lines.addAll(
          List.of(
              "",
              isCut
                  ? "Not everything fits; --full shows the rest"
                  : "--full shows the whole path"));
    }
    if (report.more()) {
      lines.add("More alerts or rules match; add matchers to see them");
    }
    return lines;
  }

  private String verdict() {
    return report.verdict();
  }

  private boolean isInVerdict(String sentence) {
    return verdict().toLowerCase(Locale.ROOT).contains(sentence.toLowerCase(Locale.ROOT));
  }

  private String line(String text) {
    return cut(TerminalStream.oneLine(out.local(text)));
  }

  private String cut(String line) {
    return full || line.codePointCount(0, line.length()) <= MAX_CHARS
        ? line
        : line.substring(0, line.offsetByCodePoints(0, MAX_CHARS - 1)) + "…";
  }

  private static int rows(List<String> lines) {
    return lines.stream().mapToInt(line -> Math.max(1, Math.ceilDiv(line.length(), COLUMNS))).sum();
  }

  /// Adds as much of a section as fits, but no bare heading. Returns whether that was all of it.
  private boolean add(List<String> lines, List<String> section, int limit) {
    int count = section.size();
    while (!full
        && !(wantsEvents && events > 0)
        && count > 0
        && rows(lines) + rows(section.subList(0, count)) > limit) {
      count--;
    }
    if (count == section.size() || count > MAX_LISTED) {
      lines.addAll(section.subList(0, count));
    }
    return count == section.size();
  }

  private List<String> remarks() {
    return Stream.concat(
            report.context().warnings().stream().map(each -> "Incomplete: " + each),
            report.context().notes().stream()
                .map(each -> each.text())
                .filter(note -> !isInVerdict(note))
                .map(note -> "Note: " + note))
        .map(this::line)
        .toList();
  }

  /// The response for one fingerprint names no stories.
  private List<List<Alert>> stories(List<Alert> alerts) {
    if (full || report.stories().isEmpty()) {
      return alerts.stream().map(List::of).toList();
    }
    return report.stories().stream()
        .map(story ->
            story.alerts().stream()
                .flatMap(id -> alerts.stream().filter(each -> each.fingerprint().equals(id)))
                .toList())
        .toList();
  }

  private List<String> rule(Rule rule) {
    var lines = new ArrayList<>(List.of(""));
    if (rule.group().isEmpty()) {
      lines.add(line("Rule %s (in %s, not loaded)".formatted(rule.name(), rule.file())));
    } else {
      lines.add(
          line(
              "Rule %s (group %s in %s%s)"
                  .formatted(
                      rule.name(),
                      rule.group(),
                      rule.file(),
                      !rule.owner().isEmpty() ? ", evaluated on " + rule.owner() : "")));
      lines.add(line("  " + rule.expression()));
    }
    if (!isInVerdict(rule.verdict())) {
      lines.add(line("  " + rule.verdict()));
    }
    lines.addAll(path(rule.path()));
    return lines;
  }

  private List<String> path(List<Finding> path) {
    return path.stream()
        .filter(each -> full || (each.notable() && !isInVerdict(each.text())))
        .map(each -> line("  %-10s  %s".formatted(each.title(), each.text())))
        .toList();
  }

  private List<String> story(List<Alert> story, boolean hasOthers) {
    Alert alert = story.getFirst();
    String state = alert.state();
    String since =
        (state.equals("firing") ? alert.startsAt() : alert.endsAt())
            .map(at -> " since " + at)
            .orElse("");
    var lines = new ArrayList<>(List.of(""));
    lines.add(
        line(
            "Alert %s: %s%s"
                .formatted(alert.name(), state.equals("forgotten") ? "ended" : state, since)));
    lines.add(cut("  " + Output.labels(alert.labels())));
    if (story.size() > 1) {
      lines.add(cut("  The same for %d more: %s".formatted(story.size() - 1, others(story))));
    }
    if ((hasOthers || story.size() == 1) && !alert.verdict().equals(verdict())) {
      lines.add(line("  " + alert.verdict()));
    }
    lines.addAll(path(alert.path()));
    if (full || !hasOthers) {
      alert.routes().orElse(List.of()).stream()
          .flatMap(this::integrations)
          .distinct()
          .map(each -> line("  " + each))
          .forEach(lines::add);
    }
    return lines;
  }

  /// The labels in which the next few alerts differ from the first.
  private static String others(List<Alert> story) {
    Map<String, String> first = story.getFirst().labels();
    return story.stream()
        .skip(1)
        .limit(MAX_LISTED)
        .map(alert -> {
          var labels = new HashMap<>(alert.labels());
          labels.entrySet().removeIf(each -> each.getValue().equals(first.get(each.getKey())));
          return Output.labels(labels.isEmpty() ? alert.labels() : labels).strip();
        })
        .collect(Collectors.joining(", ", "", story.size() - 1 > MAX_LISTED ? ", …" : ""));
  }

  private Stream<String> integrations(Route route) {
    return route.integrations().isEmpty()
        ? Stream.of(route.receiver() + ": no integrations")
        : route.integrations().stream().map(each -> each.integration() + ": " + each.reason());
  }

  private void addTimeline(List<String> lines, Alert alert) {
    List<FoldedEvent> all = alert.timeline();
    for (int count = Math.min(events, all.size()); count > 0; count--) {
      List<String> table = table(all.subList(all.size() - count, all.size()));
      if (count < all.size() || alert.truncated()) {
        table.add("For older events, run: tocsin history " + alert.fingerprint());
      }
      if (wantsEvents || rows(lines) + rows(table) <= ROWS) {
        lines.addAll(table);
        return;
      }
    }
  }

  private List<String> table(List<FoldedEvent> timeline) {
    var table = new Table("At", "Event", "Receiver", "Member", "Detail");
    for (FoldedEvent event : timeline) {
      int count = event.count();
      String repeats = count > 1 ? " (%d times, last at %s)".formatted(count, event.lastAt()) : "";
      table.line(
          out.date(event.at()),
          event.title(),
          event.receiver(),
          event.host(),
          out.local(event.summary() + repeats));
    }
    var lines = new ArrayList<>(List.of(""));
    table.rows().forEach(row -> lines.add(cut(row.stripTrailing())));
    return lines;
  }
}
