package tocsin.server.explain;

import static tocsin.duration.DurationText.format;
import static tocsin.pipeline.DeliveryStatus.time;
import static tocsin.server.explain.LiveData.print;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Quoting;
import tocsin.promql.ast.Expr;
import tocsin.reason.Reason;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.explain.path.ShortForms;

/// Finds out why a selector matches nothing, or why its window has too few samples.
public record SelectorAnalysis(LiveData data) {
  /// The default of `--query.lookback-delta`.
  private static final Duration LOOKBACK = Duration.ofMinutes(5);

  private static final int MAX_SHOWN_VALUES = 5;
  private static final Set<String> NEED_TWO_SAMPLES =
      Set.of(
          "rate",
          "irate",
          "increase",
          "delta",
          "idelta",
          "deriv",
          "predict_linear",
          "double_exponential_smoothing",
          "holt_winters",
          "changes",
          "resets");

  /// Explains an instant or range selector that has no series of interest.
  public Cause whyEmpty(Expr expr) {
    Expr.VectorSelector selector = Expressions.selector(expr).orElseThrow();
    String subject = "the selector " + print(expr);
    LiveData.Sighting sighting = data.lastSeen(selector);
    if (!sighting.found()) {
      return neverSeen(expr, selector, sighting.searched());
    }
    if (sighting.last().isEmpty()) {
      return new Cause(
          Reason.SERIES_STOPPED,
          "the series of %s stopped within the last %s"
              .formatted(subject, format(sighting.searched())));
    }
    Instant last = sighting.last().get();
    boolean isCurrent =
        data.interval(selector).filter(interval -> isCurrent(last, interval)).isPresent();
    Optional<Cause> gaps = isCurrent ? gaps(expr) : Optional.empty();
    if (gaps.isPresent()) {
      return gaps.get();
    }
    if (!selector.modifiers().equals(Expr.Modifiers.NONE) && isCurrent(last, LOOKBACK)) {
      return new Cause(
          Reason.TOO_FEW_SAMPLES,
          subject + " has recent samples, but none at the time that it reads");
    }
    return stopped(subject, last);
  }

  /// Reports an instant or range selector that is empty between its samples.
  public Optional<Cause> gaps(Expr expr) {
    boolean isRange = Expr.bare(expr) instanceof Expr.MatrixSelector;
    Duration window =
        Expr.bare(expr) instanceof Expr.MatrixSelector range ? window(range) : LOOKBACK;
    return Expressions.selector(expr)
        .filter(selector -> selector.extension() == Expr.Extension.NONE)
        .flatMap(data::interval)
        .filter(usual -> usual.compareTo(window) > 0)
        .map(usual ->
            new Cause(
                Reason.WINDOW_TOO_SHORT,
                "the selector %s is often empty: its samples come every %s, which is longer than %s"
                    .formatted(
                        print(expr),
                        format(usual),
                        isRange ? "its window" : "the default lookback of 5m")));
  }

  private boolean isCurrent(Instant last, Duration interval) {
    return last.plus(interval.multipliedBy(2)).isAfter(data.now());
  }

  private static Cause stopped(String subject, Instant last) {
    return new Cause(
        Reason.SERIES_STOPPED,
        "the series of %s stopped: the last sample is from %s".formatted(subject, time(last)));
  }

  private Cause neverSeen(Expr expr, Expr.VectorSelector selector, Duration searched) {
    String none = "the selector " + print(expr) + " matches no series";
    List<Labels> others = data.unfiltered(expr).stream().map(Value::labels).sorted().toList();
    if (!others.isEmpty()) {
      return new Cause(
          Reason.LABEL_MISMATCH,
          none
              + " with the requested labels, only "
              + ShortForms.some(
                  others.stream()
                      .map(each ->
                          ShortForms.cut(each.without(Set.of(Labels.METRIC_NAME)).toString()))
                      .toList()));
    }
    String never =
        none + (searched.isZero() ? "" : ", and matched none in the last " + format(searched));
    Optional<String> narrowed =
        selector.matchers().size() > 1 ? Expressions.metric(selector) : Optional.empty();
    return narrowed
        .flatMap(metric -> mismatch(metric, selector))
        .map(detail -> new Cause(Reason.LABEL_MISMATCH, never + ": " + detail))
        .orElseGet(() -> new Cause(Reason.SERIES_MISSING, never));
  }

  /// Names the matcher that excludes all series of a metric; empty if it has none.
  private Optional<String> mismatch(String metric, Expr.VectorSelector selector) {
    String all = LiveData.plain("", List.of(Matcher.equal(Labels.METRIC_NAME, metric)));
    List<Labels> series =
        data.probe("last_over_time(" + all + "[10m])").orElse(List.of()).stream()
            .map(Value::labels)
            .toList();
    if (series.isEmpty()) {
      return Optional.empty();
    }
    for (Matcher matcher : selector.matchers()) {
      if (series.stream().noneMatch(matcher::matches)) {
        List<String> values =
            series.stream()
                .flatMap(each -> each.find(matcher.name()).stream())
                .distinct()
                .sorted()
                .map(Quoting::quote)
                .toList();
        return Optional.of(
            values.isEmpty()
                ? "%s exists, but has no label %s".formatted(metric, matcher.name())
                : "%s exists, but not with %s (only %s%s)"
                    .formatted(
                        metric,
                        matcher,
                        String.join(
                            ", ", values.subList(0, Math.min(values.size(), MAX_SHOWN_VALUES))),
                        values.size() > MAX_SHOWN_VALUES
                            ? " and " + (values.size() - MAX_SHOWN_VALUES) + " more"
                            : ""));
      }
    }
    return Optional.of(metric + " exists, but no series has all these labels together");
  }

  /// Reports a function that needs two samples, if its window does not always have them.
  public Optional<Cause> shortWindow(Expr.Call call) {
    return twoSampleWindow(call)
        .flatMap(range ->
            data.interval(range.selector())
                .filter(usual -> window(range).compareTo(usual.multipliedBy(2)) < 0)
                .map(usual ->
                    new Cause(
                        Reason.WINDOW_TOO_SHORT,
                        "the window of %s is too short: %s needs two samples, and they come every %s; use at least %s"
                            .formatted(
                                print(call),
                                call.function().name(),
                                format(usual),
                                format(usual.multipliedBy(4))))));
  }

  /// Explains a function that needs two samples, and has no result although its window has one.
  Optional<Cause> whyOneSample(Expr.Call call) {
    return twoSampleWindow(call)
        .filter(range ->
            data.probe("count_over_time(" + print(range) + ") > 1")
                .filter(List::isEmpty)
                .isPresent())
        .map(range ->
            shortWindow(call)
                .or(() -> stopping(range))
                .orElseGet(() ->
                    new Cause(
                        Reason.TOO_FEW_SAMPLES,
                        "the window of %s has only one sample, and %s needs two"
                            .formatted(print(call), call.function().name()))));
  }

  private Optional<Cause> stopping(Expr.MatrixSelector range) {
    return data.interval(range.selector())
        .flatMap(
            usual -> data.lastSeen(range.selector()).last().filter(last -> !isCurrent(last, usual)))
        .map(last -> stopped("the selector " + print(range), last));
  }

  /// With `anchored` or `smoothed`, a function also reads samples outside of its window.
  private static Optional<Expr.MatrixSelector> twoSampleWindow(Expr.Call call) {
    return NEED_TWO_SAMPLES.contains(call.function().name())
            && call.argument(0) instanceof Expr.MatrixSelector range
            && range.selector().extension() == Expr.Extension.NONE
        ? Optional.of(range)
        : Optional.empty();
  }

  private static Duration window(Expr.MatrixSelector range) {
    return Duration.ofMillis(Math.round(range.range().seconds(0, 0) * 1_000));
  }
}
