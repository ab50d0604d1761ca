package tocsin.promql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.ConstantLabelFinder.Targets;
import tocsin.promql.ast.Expr;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Selector;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;

/// Finds the [ConstantLabels] of one query from the targets whose series it reads, directly or
/// through recording rules. So another sender changes none of its results. Thread-safe.
///
/// Nothing is read while all targets of the store are alike, as those of one server usually are.
public final class QueryTargets implements AutoCloseable {
  private static final long RECENT = TargetLabels.REMEMBERED;

  /// Evaluations within this time share one result, unless a series is added.
  private static final long STEP = Duration.ofMinutes(1).toMillis();

  /// Series that have become too old are dropped after this time.
  private static final long RENEWAL = Duration.ofMinutes(10).toMillis();

  private final ConstantLabelFinder finder;
  private final SeriesSource source;
  private final Expr query;
  private final Function<String, Expr> parser;
  private final ReentrantLock lock = new ReentrantLock();
  private List<Selector> selectors = List.of();

  /// The recording rules that the selectors follow; null while there are no selectors.
  private @Nullable Map<String, List<String>> followed;

  private List<Selection> selections = List.of();
  private Map<Labels, List<Series>> byTarget = Map.of();
  private Inputs inputs = new Inputs(new TargetLabels(List.of()), Optional.empty(), 0);
  private long step;
  private Optional<ConstantLabels> own = Optional.empty();

  /// What a query reads.
  ///
  /// @param withoutTarget the labels that its series share, if none of them has an `up`
  private record Inputs(TargetLabels targets, Optional<Labels> withoutTarget, long at) {}

  /// @param source what the query reads
  /// @param parser for the expressions of recording rules
  public QueryTargets(
      ConstantLabelFinder finder, SeriesSource source, Expr query, Function<String, Expr> parser) {
    this.finder = finder;
    this.source = source;
    this.query = query;
    this.parser = parser;
  }

  /// The constant labels at a time. Blocks.
  public ConstantLabels at(long at) throws SourceException {
    ConstantLabelFinder.Settings settings = finder.settings();
    Targets all = finder.targetsAt(at);
    ConstantLabels found = all.byTarget().isEmpty() ? all.ofAll() : among(all, at);
    return settings.external().isEmpty() ? found : found.withExternal(Labels.EMPTY);
  }

  private ConstantLabels among(Targets all, long at) throws SourceException {
    ConstantLabels ofAll = all.ofAll();
    Optional<ConstantLabels> read = ofInputs(all.byTarget(), at);
    if (read.isEmpty()) {
      return ofAll;
    }
    Labels external = read.get().external();
    return new ConstantLabels(
        read.get()
            .all()
            .filter(name ->
                ofAll.all().has(name)
                    || external.has(name)
                    || !TargetLabels.KUBERNETES.contains(name)),
        // The targets of one job may share a label, such as `team`, that is not their server's.
        external.filter(name ->
            ofAll.external().get(name).equals(external.get(name))
                || all.remembered().contains(external.retain(List.of(name)))),
        ofAll.renames());
  }

  /// Empty if it reads no series.
  @SuppressWarnings("ReferenceEquality") // What is unchanged is the same instance.
  private Optional<ConstantLabels> ofInputs(Map<Labels, List<Series>> targets, long at)
      throws SourceException {
    lock.lock();
    try {
      Map<String, List<String>> recorded = finder.settings().recorded();
      if (recorded != followed) {
        close();
        selectors = matchers(recorded).stream().map(source::prepare).toList();
        followed = recorded;
      }
      boolean hasChanged =
          targets != byTarget || selections.isEmpty() || Math.abs(at - inputs.at()) > RENEWAL;
      var now = new ArrayList<Selection>(selectors.size());
      for (Selector selector : selectors) {
        now.add(selector.select(at - RECENT, at));
        hasChanged = hasChanged || now.getLast() != selections.get(now.size() - 1);
      }
      if (hasChanged) {
        selections = now;
        byTarget = targets;
        inputs = findInputs(at);
      }
      if (hasChanged || step != at / STEP || own.isEmpty()) {
        step = at / STEP;
        own = shared(at);
      }
      return own;
    } finally {
      lock.unlock();
    }
  }

  private Optional<ConstantLabels> shared(long at) throws SourceException {
    if (inputs.withoutTarget().isPresent()) {
      Labels shared = inputs.withoutTarget().get();
      return Optional.of(new ConstantLabels(shared, shared, List.of()));
    }
    Optional<ConstantLabels> live = inputs.targets().at(at);
    return live.isPresent() || inputs.targets().isEmpty()
        ? live
        : Optional.of(inputs.targets().atLastScrape(at - RECENT, at));
  }

  private Inputs findInputs(long at) {
    var targets = new LinkedHashSet<Series>();
    Labels shared = null;
    for (Selection selection : selections) {
      for (Series series : selection.series()) {
        if (series.mayHold(at - RECENT, at)) {
          Labels labels = series.labels();
          List<Series> up = byTarget.get(ExporterLabels.targetOf(labels));
          if (up == null) {
            shared = shared == null ? labels : shared.sharedWith(labels);
          } else {
            targets.add(closest(up, labels));
          }
        }
      }
    }
    return new Inputs(
        new TargetLabels(List.copyOf(targets)),
        shared == null || !targets.isEmpty() ? Optional.empty() : Optional.of(onAnyTarget(shared)),
        at);
  }

  /// Several servers may have a target of one name, such as `localhost:9100`.
  private static Series closest(List<Series> namesakes, Labels series) {
    Series closest = namesakes.getFirst();
    for (int i = 1; i < namesakes.size(); i++) {
      if (likeness(namesakes.get(i), series) > likeness(closest, series)) {
        closest = namesakes.get(i);
      }
    }
    return closest;
  }

  private static int likeness(Series up, Labels series) {
    return 2 * up.labels().sharedWith(series).size() - up.labels().size();
  }

  /// A series without an `up`, such as a federated one, also has labels of its own metric.
  private Labels onAnyTarget(Labels shared) {
    return shared
        .without(TargetLabels.IDENTITY)
        .filter(name ->
            byTarget.values().stream()
                .flatMap(List::stream)
                .anyMatch(up -> up.labels().get(name).equals(shared.get(name))));
  }

  /// Those of some external labels that its alerts get. A query on series that came by OTLP is not
  /// the server's, so it lacks a label if it reads series and none of them has it. Blocks.
  public Labels inherited(Labels external, long at) throws SourceException {
    Labels unseen = external;
    boolean readsSeries = false;
    for (List<Matcher> matchers : matchers(finder.settings().recorded())) {
      try (Selector selector = source.prepare(matchers)) {
        for (Series series : selector.select(at - RECENT, at).series()) {
          if (series.mayHold(at - RECENT, at)) {
            readsSeries = true;
            unseen = unseen.minus(series.labels());
          }
          if (unseen.isEmpty()) {
            return external;
          }
        }
      }
    }
    return readsSeries ? external.minus(unseen) : external;
  }

  /// The selectors of the query, with those of its recording rules in place of their results.
  private Set<List<Matcher>> matchers(Map<String, List<String>> recorded) {
    var found = new LinkedHashSet<List<Matcher>>();
    var metrics = new HashSet<String>();
    var waiting = new ArrayList<>(List.of(query));
    while (!waiting.isEmpty()) {
      Expr expr = waiting.removeLast();
      waiting.addAll(Expr.operands(expr));
      if (expr instanceof Expr.MatrixSelector matrix) {
        waiting.add(matrix.selector());
      } else if (expr instanceof Expr.VectorSelector selector) {
        String metric = metricOf(selector.matchers());
        List<String> recorders = recorded.get(metric);
        if (recorders == null) {
          found.add(selector.matchers());
        } else if (metrics.add(metric)) {
          recorders.forEach(text -> waiting.add(parser.apply(text)));
        }
      }
    }
    return found;
  }

  private static String metricOf(List<Matcher> selector) {
    return selector.stream()
        .filter(each -> each.name().equals(Labels.METRIC_NAME) && each.type() == MatchType.EQUAL)
        .map(Matcher::value)
        .findFirst()
        .orElse("");
  }

  /// Releases its selectors. A later call prepares them again.
  @Override
  public void close() {
    lock.lock();
    try {
      selectors.forEach(Selector::close);
      selectors = List.of();
      selections = List.of();
      followed = null;
    } finally {
      lock.unlock();
    }
  }
}
