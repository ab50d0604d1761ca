package tocsin.rules.replay;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.memory.MemoryUse;
import tocsin.promql.AttributedSeries;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.TemplateExpander;
import tocsin.rules.group.RecordedMetrics;
import tocsin.rules.group.ScopedExpressions;
import tocsin.rules.group.UnlabelledSink;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.memory.Overlay;

/// Gives each replayed group its storage. A rule sees the results of the rules on the same storage,
/// and they stay in memory.
final class ReplayedStorages implements Expressions, SampleSink, TemplateExpander {
  private final Function<RuleGroupSpec, SeriesSource> historyOf;
  private final Map<SeriesSource, Storage> storages = new HashMap<>();
  private final Storage fallback;

  private record Storage(
      Expressions expressions, BoundedResults results, TemplateExpander templates) {}

  ReplayedStorages(
      RuleReplay.Dependencies dependencies,
      Function<RuleGroupSpec, SeriesSource> historyOf,
      long endMillis) {
    this.historyOf = historyOf;
    dependencies.groups().stream()
        .collect(Collectors.groupingBy(historyOf))
        .forEach((history, groups) ->
            storages.put(history, open(dependencies, history, groups, endMillis)));
    fallback =
        storages.computeIfAbsent(
            dependencies.history(), history -> open(dependencies, history, List.of(), endMillis));
  }

  private static Storage open(
      RuleReplay.Dependencies dependencies,
      SeriesSource history,
      List<RuleGroupSpec> groups,
      long endMillis) {
    Map<String, List<String>> recorded = RecordedMetrics.of(groups);
    Set<String> names = recorded.keySet();
    Engine.Limits limits = dependencies.limits();
    var written = new MemorySeries();
    SeriesSource stored =
        history instanceof RemoteSource
            ? new ReadAhead(history, endMillis, limits.plans())
            : history;
    var engine =
        new Engine(
            new AttributedSeries(
                new Overlay(stored, written, names), AttributedSeries.lookupOf(history)),
            dependencies.options(),
            limits,
            new EngineMetrics(new PrometheusRegistry()));
    if (isEmbeddedStore(history)) {
      var settings =
          new ConstantLabelFinder.Settings(dependencies.settings().externalLabels(), recorded);
      engine = engine.ignoring(new ConstantLabelFinder(history, () -> settings));
    }
    return new Storage(
        new WindowedExpressions(engine, history, names, endMillis, limits.plans()),
        new BoundedResults(written, limits.evaluations().budget().pool(MemoryUse.SERIES)),
        dependencies
            .templating()
            .of(
                engine,
                dependencies.settings().externalUrl(),
                dependencies.settings().externalLabels()));
  }

  private static boolean isEmbeddedStore(SeriesSource history) {
    return (history instanceof AttributedSeries attributed ? attributed.all() : history)
        instanceof WithoutOwnSeries;
  }

  private Storage of(RuleGroupSpec group) {
    return storages.getOrDefault(historyOf.apply(group), fallback);
  }

  /// Whether the group's storage is its team's alone, and so needs no matcher.
  private boolean isTenant(RuleGroupSpec group) {
    return group.scope().isPresent()
        && historyOf.apply(group) instanceof RemoteSource remote
        && remote.isTenant();
  }

  void dropResultsBefore(long millis) {
    storages.values().forEach(storage -> storage.results().dropBefore(millis));
  }

  @Override
  public Expression compile(String text) {
    return fallback.expressions().compile(text);
  }

  @Override
  public Expressions expressionsOf(RuleGroupSpec group) {
    Expressions all = of(group).expressions();
    return isTenant(group)
        ? new ScopedExpressions(all, group.scope().orElseThrow(), all).onTenant(true)
        : all.expressionsOf(group);
  }

  @Override
  public List<Refused> append(List<Sample> samples) {
    return fallback.results().append(samples);
  }

  @Override
  public SampleSink sinkOf(RuleGroupSpec group) {
    SampleSink results = of(group).results();
    return isTenant(group)
        ? new UnlabelledSink(results, group.scope().orElseThrow().label())
        : results;
  }

  @Override
  public String expand(String text, Data data) {
    return fallback.templates().expand(text, data);
  }

  @Override
  public TemplateExpander templatesOf(RuleGroupSpec group) {
    TemplateExpander all = of(group).templates();
    return isTenant(group) ? all : all.templatesOf(group);
  }
}
