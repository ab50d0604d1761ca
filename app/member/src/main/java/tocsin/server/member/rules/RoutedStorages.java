package tocsin.server.member.rules;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.rules.TemplateQueries;
import tocsin.config.settings.CatchUpWait;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.promql.AttributedSeries;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.eval.Engine;
import tocsin.promql.source.ArrivalListener;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.TemplateExpander;
import tocsin.rules.group.RecordedMetrics;
import tocsin.rules.promql.EmbeddedStoreExpressions;
import tocsin.server.explain.LateArrivals;
import tocsin.server.member.samples.QueryPart;
import tocsin.server.member.samples.StorePart;

/// The storages by name, and which rule group uses which.
public final class RoutedStorages {
  private static final Logger LOG = LoggerFactory.getLogger(RoutedStorages.class);
  private static final Set<String> ALERT_SERIES = Set.of("ALERTS", "ALERTS_FOR_STATE");

  private final Supplier<Settings> own;
  private final String externalUrl;
  private final Served embedded;
  private final LateArrivals late;
  private final ConstantLabelFinder constants;
  private volatile Routes routes;
  private volatile Duration catchUpWait = CatchUpWait.DEFAULT;
  private volatile Map<String, Map<String, List<String>>> recorded = Map.of();

  private record Routes(Storages storages, Map<String, Served> byName) {
    Served named(String name) {
      return Optional.ofNullable(byName.get(name))
          .orElseThrow(() -> new IllegalStateException("no storage " + name));
    }
  }

  /// A storage's query, write and template interfaces for rules.
  public record Served(Expressions expressions, SampleSink samples, TemplateExpander templates) {}

  /// Starts with the embedded store alone.
  ///
  /// @param own the current `tocsin.yml`
  public RoutedStorages(
      StorePart store,
      QueryPart queries,
      Supplier<Settings> own,
      String externalUrl,
      InstantSource clock) {
    this.own = own;
    this.late = new LateArrivals(clock);
    this.externalUrl = externalUrl;
    var samples = new AttributedSeries(new WithoutOwnSeries(store.store()), store.sources());
    constants =
        new ConstantLabelFinder(
            samples,
            () ->
                new ConstantLabelFinder.Settings(
                    own.get().externalLabels(), recordedOn(Storages.LOCAL)));
    Engine engine = queries.forRules(samples).ignoring(constants);
    embedded =
        new Served(
            new EmbeddedStoreExpressions(
                engine,
                () ->
                    own.get()
                        .evaluation()
                        .operation()
                        .lateDataTolerance()
                        .orElse(engine.lookback())),
            store.own(),
            templatesOver(TemplateQueries.of(engine)));
    routes = new Routes(Storages.NONE, Map.of(Storages.LOCAL, embedded));
  }

  /// The templates of rules whose function `query` reads from here.
  public TemplateExpander templatesOver(TemplateQueries queries) {
    return new RuleTemplates(queries, externalUrl, () -> own.get().externalLabels());
  }

  /// Replaces the storages. Groups whose `Served` instance changed switch to it at the next rule
  /// update.
  ///
  /// @param external an entry for every storage but the embedded store
  public void use(Storages storages, Map<String, Served> external) {
    var byName = new TreeMap<>(external);
    byName.put(Storages.LOCAL, embedded);
    routes = new Routes(storages, byName);
  }

  void catchUpWait(Duration wait) {
    catchUpWait = wait;
  }

  /// Records which metrics the rules of each storage write.
  public void rulesLoaded(List<RuleGroupSpec> groups) {
    Storages storages = routes.storages();
    recorded =
        groups.stream()
            .collect(
                Collectors.groupingBy(
                    storages::of,
                    Collectors.collectingAndThen(Collectors.toList(), RecordedMetrics::of)));
    storages.all().forEach(this::warnIfResultsAreInvisible);
  }

  private void warnIfResultsAreInvisible(Storages.Storage storage) {
    if (storage.source() instanceof Storages.Source.Query
        && storage.write().isEmpty()
        && !ALERT_SERIES.containsAll(recordedNames(storage.name()))) {
      LOG.atWarn()
          .addKeyValue("storage", storage.name())
          .log(
              "Rules on this query storage cannot read the series that they record;"
                  + " add a write section to send them there");
    }
  }

  /// The metric names that the rules of a storage write.
  public Set<String> recordedNames(String storage) {
    return recordedOn(storage).keySet();
  }

  private Map<String, List<String>> recordedOn(String storage) {
    return recorded.getOrDefault(storage, Map.of());
  }

  /// Finds the labels that the rules on the embedded store ignore.
  public ConstantLabelFinder constantLabels() {
    return constants;
  }

  boolean hasExternal() {
    return routes.byName().size() > 1;
  }

  /// The name of a group's storage.
  public String nameOf(RuleGroupSpec group) {
    return routes.storages().of(group);
  }

  private Served serving(RuleGroupSpec group) {
    Routes now = routes;
    return now.named(now.storages().of(group));
  }

  private Served common() {
    Routes now = routes;
    return now.named(now.storages().rules());
  }

  /// The series whose samples reached the rules late.
  public LateArrivals lateArrivals() {
    return late;
  }

  /// Each group's expressions.
  public Expressions expressions() {
    return new Expressions() {
      @Override
      public Expression compile(String text) {
        return common().expressions().compile(text);
      }

      @Override
      public Duration catchUpWait() {
        return catchUpWait;
      }

      @Override
      public void watch(ArrivalListener listener) {
        routes
            .byName()
            .values()
            .forEach(served -> served.expressions().watch(late.before(listener)));
      }

      @Override
      public Expressions expressionsOf(RuleGroupSpec group) {
        return serving(group).expressions().expressionsOf(group);
      }
    };
  }

  /// Where each group's results go.
  public SampleSink samples() {
    return new SampleSink() {
      @Override
      public List<Refused> append(List<Sample> samples) {
        return common().samples().append(samples);
      }

      @Override
      public SampleSink sinkOf(RuleGroupSpec group) {
        return serving(group).samples().sinkOf(group);
      }
    };
  }

  /// Each group's templates.
  public TemplateExpander templates() {
    return new TemplateExpander() {
      @Override
      public String expand(String text, Data data) {
        return common().templates().expand(text, data);
      }

      @Override
      public TemplateExpander templatesOf(RuleGroupSpec group) {
        return serving(group).templates().templatesOf(group);
      }
    };
  }
}
