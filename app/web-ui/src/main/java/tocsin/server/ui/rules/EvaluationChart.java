package tocsin.server.ui.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tocsin.rules.RuleGroupMark.Kind;
import tocsin.rules.RuleGroupMark.Tick;
import tocsin.rules.RuleGroupView.EvaluationView;
import tocsin.server.ui.page.Ago;

/// A bar chart of evaluations, oldest first. Height shows the duration and colour the outcome.
///
/// @param description the text for screen readers
record EvaluationChart(int width, List<Bar> bars, String description) {
  private static final int STEP = 7;
  private static final int HEIGHT = 22;
  private static final int MIN_HEIGHT = 3;

  /// An evaluation is late if its delay exceeds the usual one by the interval divided by this.
  private static final int LATE_SHARE = 10;

  /// Evaluations wait for whole scrapes, by default for at most this long.
  private static final Duration MAX_USUAL_DELAY = Duration.ofSeconds(15);

  /// A bar.
  ///
  /// @param kind `ok`, `late`, `failed` or `skipped`
  record Bar(int x, int y, int height, String kind, String title) {}

  /// The evaluations of a rule.
  static EvaluationChart of(List<EvaluationView> newestFirst, Duration interval) {
    double longest = longest(newestFirst.stream().map(EvaluationView::took).toList());
    Duration allowed = allowedDelay(newestFirst, interval);
    var bars = new ArrayList<Bar>();
    for (EvaluationView each : newestFirst.reversed()) {
      bars.add(bar(bars.size(), each.took().toNanos() / longest, kind(each, allowed), title(each)));
    }
    return of(bars);
  }

  /// The evaluations of a group.
  static EvaluationChart ofSlots(List<Tick> newestFirst, Duration interval) {
    double longest = longest(newestFirst.stream().map(Tick::took).toList());
    Duration allowed =
        allowedDelay(
            newestFirst.stream().filter(each -> each.kind() == Kind.IN_TIME).map(Tick::lateness),
            interval);
    var bars = new ArrayList<Bar>();
    for (Tick each : newestFirst.reversed()) {
      bars.add(bar(bars.size(), each.took().toNanos() / longest, kind(each, allowed), title(each)));
    }
    return of(bars);
  }

  private static EvaluationChart of(List<Bar> bars) {
    var counts = new ArrayList<String>();
    for (String kind : List.of("ok", "late", "failed", "skipped")) {
      long count = bars.stream().filter(bar -> bar.kind().equals(kind)).count();
      if (count > 0) {
        counts.add(count + " " + kind);
      }
    }
    String description = bars.size() + " evaluations: " + String.join(", ", counts);
    return new EvaluationChart(Math.max(1, bars.size() * STEP), List.copyOf(bars), description);
  }

  private static double longest(List<Duration> took) {
    return Math.max(1, took.stream().mapToLong(Duration::toNanos).max().orElse(1));
  }

  private static Bar bar(int place, double share, String kind, String title) {
    int height =
        kind.equals("skipped")
            ? HEIGHT
            : MIN_HEIGHT + (int) Math.round(share * (HEIGHT - MIN_HEIGHT));
    return new Bar(place * STEP, HEIGHT - height, height, kind, title);
  }

  static String kind(EvaluationView each, Duration allowed) {
    if (!each.skipped().isEmpty()) {
      return "skipped";
    }
    if (!each.error().isEmpty()) {
      return "failed";
    }
    return each.lateness().compareTo(allowed) > 0 ? "late" : "ok";
  }

  private static String kind(Tick each, Duration allowed) {
    return switch (each.kind()) {
      case TOO_SLOW, LET_GO -> "skipped";
      case CAUGHT_UP -> "late";
      case IN_TIME -> {
        String onTime = each.lateness().compareTo(allowed) > 0 ? "late" : "ok";
        yield each.failed() > 0 ? "failed" : onTime;
      }
    };
  }

  /// The longest delay that is not late.
  static Duration allowedDelay(List<EvaluationView> evaluations, Duration interval) {
    return allowedDelay(
        evaluations.stream().filter(each -> each.skipped().isEmpty()).map(EvaluationView::lateness),
        interval);
  }

  private static Duration allowedDelay(Stream<Duration> delays, Duration interval) {
    List<Duration> sorted = delays.sorted().toList();
    Duration usual = sorted.isEmpty() ? Duration.ZERO : sorted.get((sorted.size() - 1) / 2);
    return Collections.min(List.of(usual, MAX_USUAL_DELAY)).plus(interval.dividedBy(LATE_SHARE));
  }

  private static String title(EvaluationView each) {
    String end =
        each.skipped().isEmpty()
            ? "took " + millis(each.took()) + ", " + each.seriesOut() + " series"
            : "skipped: " + each.skipped();
    return each.due() + ": " + millis(each.lateness()) + " late, " + end;
  }

  private static String title(Tick each) {
    return each.slot()
        + " on "
        + each.member()
        + ": "
        + switch (each.kind()) {
          case IN_TIME -> "on schedule";
          case CAUGHT_UP -> "caught up";
          case TOO_SLOW, LET_GO -> "skipped";
        }
        + ", "
        + millis(each.lateness())
        + " late, took "
        + millis(each.took())
        + ", "
        + each.failed()
        + " failed";
  }

  /// Formats a duration, such as `1.2 ms`, `850 ms`, `3.4 s` or `12m`.
  static String millis(Duration duration) {
    double millis = duration.toNanos() / 1e6;
    if (millis < 10) {
      return String.format(Locale.ROOT, "%.1f ms", millis);
    }
    if (millis < 1_000) {
      return String.format(Locale.ROOT, "%.0f ms", millis);
    }
    return millis < 60_000
        ? String.format(Locale.ROOT, "%.1f s", millis / 1_000)
        : Ago.length(duration);
  }
}
