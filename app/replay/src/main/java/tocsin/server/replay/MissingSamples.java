package tocsin.server.replay;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.parse.Parser;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.replay.QuerySource;
import tocsin.rules.replay.RemoteSource;

/// Finds metrics that rules read and that lack samples in a replay's range. It checks whole
/// metrics, because a selector such as `{code="500"}` is often rightly empty.
final class MissingSamples {
  private static final int MAX_PERIODS = 100;
  private static final int MAX_NAMED_RULES = 3;
  private static final Duration MIN_PERIOD = Duration.ofMinutes(10);

  private MissingSamples() {}

  /// What some groups read.
  ///
  /// @param team the matcher of their scope, unless they have none or the storage is theirs alone
  private record Origin(SeriesSource storage, Optional<Matcher> team) {
    static Origin of(SeriesSource storage, RuleGroupSpec group) {
      boolean tenant = storage instanceof RemoteSource remote && remote.isTenant();
      return new Origin(storage, tenant ? Optional.empty() : group.readScope().map(Scope::matcher));
    }
  }

  /// A metric that lacks samples.
  ///
  /// @param readers the names of the rules that read it
  /// @param isTotal whether the whole range lacks them
  record Gap(String metric, Set<String> readers, boolean isTotal, String extent) {
    String warning() {
      return "Missing data: %s %s (read by %s%s)"
          .formatted(
              metric,
              extent,
              readers.stream().limit(MAX_NAMED_RULES).collect(Collectors.joining(", ")),
              readers.size() > MAX_NAMED_RULES ? " and others" : "");
    }
  }

  static List<Gap> gaps(ReplayRun.Input input, List<RuleGroupSpec> groups) {
    return groups.stream()
        .collect(
            Collectors.groupingBy(
                group -> Origin.of(input.samples().apply(group), group),
                LinkedHashMap::new,
                Collectors.toList()))
        .entrySet()
        .stream()
        .flatMap(each -> gaps(input, each.getKey(), each.getValue()).stream())
        .toList();
  }

  private static List<Gap> gaps(ReplayRun.Input input, Origin origin, List<RuleGroupSpec> groups) {
    List<RuleSpec> rules = groups.stream().flatMap(group -> group.rules().stream()).toList();
    Map<String, Set<String>> readers = new TreeMap<>();
    for (RuleSpec rule : rules) {
      metrics(Parser.parse(rule.expression(), input.options().parser()))
          .forEach(
              metric -> readers.computeIfAbsent(metric, _ -> new TreeSet<>()).add(rule.name()));
    }
    rules.stream()
        .filter(RuleSpec.Recording.class::isInstance)
        .forEach(rule -> readers.remove(rule.name()));
    readers.keySet().removeAll(Set.of("ALERTS", "ALERTS_FOR_STATE"));
    return readers.entrySet().stream()
        .flatMap(each -> gap(input, origin, each.getKey(), each.getValue()).stream())
        .toList();
  }

  /// The results of a replay reach neither a server nor, from a group that it evaluates, other
  /// rules. Such an expression is not parsed, so it counts as reading every name that it contains.
  static List<String> unreplayedInputs(ReplayRun.Input input, List<RuleGroupSpec> groups) {
    Set<RuleGroupSpec> opaque = groups.stream().filter(input::isOpaque).collect(Collectors.toSet());
    var names = new TreeSet<String>();
    for (RuleGroupSpec own : opaque) {
      for (RuleGroupSpec other : groups) {
        names.addAll(recordedAndRead(own, other));
        names.addAll(recordedAndRead(other, own));
      }
    }
    return names.isEmpty()
        ? List.of()
        : List.of(
            "Some rules read the stored samples of these metrics, not the replayed"
                + " ones, because only a storage can evaluate their reader or their"
                + " recording rule: "
                + String.join(", ", names));
  }

  private static List<String> recordedAndRead(RuleGroupSpec writer, RuleGroupSpec reader) {
    return writer.rules().stream()
        .filter(RuleSpec.Recording.class::isInstance)
        .map(RuleSpec::name)
        .filter(name ->
            reader.rules().stream()
                .anyMatch(rule -> !rule.name().equals(name) && rule.expression().contains(name)))
        .toList();
  }

  /// Leaves out metrics whose absence the expression tests.
  private static Stream<String> metrics(Expr expr) {
    return switch (Expr.bare(expr)) {
      case Expr.VectorSelector selector ->
          selector.matchers().stream()
              .filter(matcher ->
                  matcher.name().equals(Labels.METRIC_NAME) && matcher.type() == MatchType.EQUAL)
              .map(Matcher::value);
      case Expr.MatrixSelector matrix -> metrics(matrix.selector());
      case Expr.Subquery subquery -> metrics(subquery.inner());
      case Expr.Call call when !call.function().name().startsWith("absent") ->
          call.arguments().stream().flatMap(MissingSamples::metrics);
      case Expr.Aggregate aggregate -> metrics(aggregate.operand());
      case Expr.Binary binary when binary.operator() == Operator.UNLESS -> metrics(binary.left());
      case Expr.Binary binary -> Stream.concat(metrics(binary.left()), metrics(binary.right()));
      case Expr.Unary unary -> metrics(unary.inner());
      default -> Stream.empty();
    };
  }

  private static Optional<Gap> gap(
      ReplayRun.Input input, Origin origin, String metric, Set<String> readers) {
    long length = Duration.between(input.from(), input.to()).toMillis();
    int periods = Math.clamp(length / MIN_PERIOD.toMillis(), 1, MAX_PERIODS);
    var range =
        new Periods(
            input.to().toEpochMilli(),
            Math.max(1, length / periods),
            periods,
            input.options().lookback().toMillis());
    SeriesSource storage = origin.storage();
    List<Matcher> matchers =
        Stream.concat(Stream.of(Matcher.equal(Labels.METRIC_NAME, metric)), origin.team().stream())
            .toList();
    long empty;
    try {
      empty =
          periods
              - (storage instanceof QuerySource server
                  ? countByQuery(server, matchers, range)
                  : countBySamples(storage, matchers, range, input.limits().evaluations()));
    } catch (SourceException | EvaluationException | MemoryLimitException e) {
      return Optional.of(new Gap(metric, readers, true, "cannot be read: " + e.getMessage()));
    }
    if (empty == 0) {
      return Optional.empty();
    }
    String part = empty == periods ? "" : 100 * empty / periods + "% of ";
    return Optional.of(
        new Gap(metric, readers, empty == periods, "has no samples in " + part + "the range"));
  }

  /// Consecutive periods, in milliseconds. A sample also counts for the lookback after it.
  private record Periods(long lastEnd, long length, int count, long lookback) {
    long end(int index) {
      return lastEnd - (count - 1 - index) * length;
    }

    /// Tries the end of each period first, so that a remote storage rarely sends all of it.
    long countWhere(SampleTest test) throws SourceException {
      int found = 0;
      for (int i = 0; i < count; i++) {
        long recent = end(i) - lookback;
        if (test.hasSample(recent, end(i)) || test.hasSample(recent - length, recent)) {
          found++;
        }
      }
      return found;
    }
  }

  private interface SampleTest {
    boolean hasSample(long fromExclusive, long toInclusive) throws SourceException;
  }

  private static long countByQuery(QuerySource server, List<Matcher> matchers, Periods periods)
      throws EvaluationException {
    String query =
        "count(count_over_time({%s}[%ds]))"
            .formatted(
                matchers.stream().map(Matcher::toString).collect(Collectors.joining(",")),
                Math.ceilDiv(periods.length() + periods.lookback(), 1000));
    return server.range(query, periods.end(0), periods.lastEnd(), periods.length()).size();
  }

  private static long countBySamples(
      SeriesSource storage, List<Matcher> matchers, Periods periods, MemoryPool memory)
      throws SourceException {
    try (SeriesSource.Selector selector = storage.prepare(matchers)) {
      if (storage instanceof RemoteSource) {
        return periods.countWhere((from, to) -> fetchesSample(selector, from, to, memory));
      }
      long start = periods.end(-1) - periods.lookback();
      List<SeriesSource.Series> all = selector.select(start, periods.lastEnd()).series();
      return periods.countWhere((from, to) -> hasSample(all, from, to));
    }
  }

  private static boolean fetchesSample(
      SeriesSource.Selector selector, long from, long to, MemoryPool memory)
      throws SourceException {
    try (MemoryLease lease = memory.lease()) {
      return hasSample(selector.select(from, to, charging(lease)).series(), from, to);
    }
  }

  private static boolean hasSample(List<SeriesSource.Series> all, long from, long to)
      throws SourceException {
    var buffer = new SampleBuffer();
    for (SeriesSource.Series series : all) {
      if (series.mayHold(from, to)) {
        series.last(from, to, buffer);
        if (buffer.size() > 0) {
          return true;
        }
      }
    }
    return false;
  }

  private static CancellationCheck charging(MemoryLease lease) {
    return new CancellationCheck() {
      @Override
      public void spend(long work) {}

      @Override
      public void reserve(long bytes) {
        lease.grow(bytes);
      }
    };
  }
}
