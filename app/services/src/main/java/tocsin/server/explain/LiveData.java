package tocsin.server.explain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Printer;
import tocsin.promql.ast.ValueType;
import tocsin.promql.eval.QueryException;
import tocsin.server.explain.RuleSource.Value;

/// Asks one storage about one moment, with standard PromQL only, and remembers the answers. Use an
/// instance for one rule.
public final class LiveData {
  /// How far back a stopped series is searched, and with which resolution.
  private static final List<Lookback> LOOKBACKS =
      List.of(
          new Lookback(Duration.ofMinutes(10), Duration.ofSeconds(5)),
          new Lookback(Duration.ofHours(2), Duration.ofSeconds(30)),
          new Lookback(Duration.ofDays(1), Duration.ofMinutes(4)),
          new Lookback(Duration.ofDays(14), Duration.ofMinutes(4)));

  private static final int MEASURED_SERIES = 3;
  private static final int MEASURED_GAPS = 10;

  private record Lookback(Duration range, Duration step) {}

  /// The past of a selector.
  ///
  /// @param searched how far back it was searched
  /// @param last empty if the series were too short-lived for the search's resolution
  record Sighting(boolean found, Duration searched, Optional<Instant> last) {}

  private final Function<String, List<Value>> query;
  private final List<Matcher> matchers;
  private final Map<String, List<Value>> results = new HashMap<>();

  /// @param query throws [QueryException] if an evaluation fails
  /// @param matchers select the series of interest
  public LiveData(Function<String, List<Value>> query, List<Matcher> matchers) {
    this.query = query;
    this.matchers = matchers;
  }

  /// Ignores matchers for absent labels, which the rule or the external labels may add later.
  static boolean mayMatch(List<Matcher> matchers, Labels labels) {
    return matchers.stream()
        .allMatch(matcher -> !labels.has(matcher.name()) || matcher.matches(labels));
  }

  boolean isOfInterest(Labels series) {
    return mayMatch(matchers, series);
  }

  int queries() {
    return results.size();
  }

  /// The series of interest in the result of an expression.
  public List<Value> evaluate(String expression) {
    return all(expression).stream().filter(each -> isOfInterest(each.labels())).toList();
  }

  /// Like [#evaluate]. A range vector gives the last value of each series.
  public List<Value> values(Expr expr) {
    return evaluate(instant(expr));
  }

  /// All series of an expression, of interest or not.
  List<Value> unfiltered(Expr expr) {
    return all(instant(expr));
  }

  private static String instant(Expr expr) {
    return expr.type() == ValueType.MATRIX ? "last_over_time(" + print(expr) + ")" : print(expr);
  }

  private List<Value> all(String expression) {
    return results.computeIfAbsent(expression, query);
  }

  /// Evaluates a query that only adds detail. Empty if it fails, as over a query limit.
  public Optional<List<Value>> probe(String expression) {
    try {
      return Optional.of(evaluate(expression));
    } catch (QueryException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// The time of the queries, after any query offset.
  Instant now() {
    return instant(all("vector(time())").getFirst().value());
  }

  private static Instant instant(double seconds) {
    return Instant.ofEpochMilli(Math.round(seconds * 1_000));
  }

  /// Searches for the last sample of a selector, in growing ranges.
  Sighting lastSeen(Expr.VectorSelector selector) {
    String plain = ofInterest(selector);
    Duration searched = Duration.ZERO;
    for (Lookback lookback : LOOKBACKS) {
      String range = DurationText.format(lookback.range());
      Optional<List<Value>> found = probe("last_over_time(%s[%s])".formatted(plain, range));
      if (found.isEmpty()) {
        break;
      }
      searched = lookback.range();
      if (!found.get().isEmpty()) {
        String step = DurationText.format(lookback.step());
        // A subquery ends at a multiple of its step, so it can miss the newest sample.
        return new Sighting(
            true,
            searched,
            probe(
                    "timestamp(%s) or max_over_time(timestamp(%s)[%s:%s])"
                        .formatted(plain, plain, range, step))
                .orElse(List.of())
                .stream()
                .map(each -> instant(each.value()))
                .max(Comparator.naturalOrder()));
      }
    }
    return new Sighting(false, searched, Optional.empty());
  }

  /// The usual time between the samples of a selector's sparsest series; empty if none has two.
  Optional<Duration> interval(Expr.VectorSelector selector) {
    String plain = ofInterest(selector);
    for (String range : List.of("2h", "1d")) {
      List<Value> counts =
          probe("count_over_time(%s[%s]) > 1".formatted(plain, range)).orElse(List.of());
      // One gap alone may be an outage.
      boolean hasLonger = counts.stream().anyMatch(each -> each.value() > 2);
      Optional<Duration> longest =
          counts.stream()
              .filter(each -> !hasLonger || each.value() > 2)
              .sorted(Comparator.comparingDouble(Value::value).thenComparing(Value::labels))
              .limit(MEASURED_SERIES)
              .flatMap(each ->
                  probe(narrowed(selector, each.labels()) + "[" + range + "]")
                      .orElse(List.of())
                      .stream())
              .flatMap(each -> usualGap(each.times()).stream())
              .max(Comparator.naturalOrder());
      if (longest.isPresent()) {
        return longest;
      }
    }
    return Optional.empty();
  }

  /// Narrows a selector to the series of interest, because searching a large metric is costly.
  private String ofInterest(Expr.VectorSelector selector) {
    var all = new ArrayList<>(selector.matchers());
    for (Matcher each : matchers) {
      if (each.type() == MatchType.EQUAL && !each.name().equals(Labels.METRIC_NAME)) {
        all.add(equalOrAbsent(each.name(), each.value()));
      }
    }
    return plain(selector.name(), all);
  }

  private static String narrowed(Expr.VectorSelector selector, Labels series) {
    var all = new ArrayList<>(selector.matchers());
    series
        .without(Set.of(Labels.METRIC_NAME))
        .forEachLabel((name, value) -> all.add(Matcher.equal(name, value)));
    return plain(selector.name(), all);
  }

  /// The median of the latest gaps, without the jitter of scrapes.
  private static Optional<Duration> usualGap(List<Instant> times) {
    List<Long> gaps =
        IntStream.range(Math.max(1, times.size() - MEASURED_GAPS), times.size())
            .mapToObj(i -> Duration.between(times.get(i - 1), times.get(i)).toMillis())
            .sorted()
            .toList();
    if (gaps.isEmpty()) {
      return Optional.empty();
    }
    long millis = gaps.get((gaps.size() - 1) / 2);
    return Optional.of(
        millis < 1_000 ? Duration.ofMillis(millis) : Duration.ofSeconds(Math.round(millis / 1e3)));
  }

  /// A selector without modifiers.
  public static String plain(String name, List<Matcher> matchers) {
    return Printer.print(
        new Expr.VectorSelector(name, matchers, Expr.Modifiers.NONE, Expr.Extension.NONE, 0));
  }

  /// Matches the series that have this value of a label, or lack the label.
  public static Matcher equalOrAbsent(String name, String value) {
    return Matcher.promql(
        MatchType.MATCHES, name, value.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0") + "|");
  }

  /// An expression without its outer parentheses.
  public static String print(Expr expr) {
    return Printer.print(Expr.bare(expr));
  }
}
