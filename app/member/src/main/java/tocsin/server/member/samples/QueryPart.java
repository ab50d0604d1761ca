package tocsin.server.member.samples;

import java.util.function.Supplier;
import tocsin.config.settings.Settings;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.promql.ast.Expr;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MemberSettings;

/// Creates query engines with the features and limits set by flags.
public final class QueryPart {
  /// The sample limit of all queries together, as a multiple of one query's.
  private static final long SHARE = 4;

  private final EngineOptions settings;
  private final Engine.Limits limits;
  private final Engine.Limits ruleLimits;
  private final EngineMetrics metrics;

  /// Registers the metrics that all engines share.
  ///
  /// @param own the current `tocsin.yml`
  public QueryPart(MemberSettings.Query query, Supplier<Settings> own, Environment environment) {
    MemoryBudget memory = environment.memory();
    metrics = new EngineMetrics(environment.registry());
    settings = query.promql().engineOptions(() -> own.get().evaluation().interval());
    limits =
        new Engine.Limits(
                query.maxSeries(),
                query.maxSamples(),
                query.maxSamples() * SHARE,
                query.timeout(),
                query.maxConcurrency(),
                query.maxWaiting())
            .withMemory(memory.pool(MemoryUse.QUERIES), memory.pool(MemoryUse.CACHES));
    ruleLimits =
        limits.withMemory(memory.pool(MemoryUse.RULE_EVALUATION), memory.pool(MemoryUse.CACHES));
  }

  /// Creates the one engine for ad-hoc queries, whose limits are exported as metrics.
  public Engine forApi(SeriesSource source) {
    return Engine.watched(source, settings, limits, metrics);
  }

  /// Creates an engine with its own concurrency and memory limits, so that ad-hoc queries cannot
  /// delay rules.
  public Engine forRules(SeriesSource source) {
    return new Engine(source, settings, ruleLimits, metrics);
  }

  /// The enabled parser features.
  public ParserOptions language() {
    return settings.parser();
  }

  /// Parses an expression, or throws [IllegalArgumentException].
  public Expr parse(String text) {
    return Parser.parse(text, settings.parser());
  }

  /// How the member evaluates expressions.
  public EngineOptions options() {
    return settings;
  }

  /// The limits of ad-hoc queries and replays.
  public Engine.Limits limits() {
    return limits;
  }
}
