package tocsin.server.storages;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.config.TocsinFile;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.promql.ast.Expr;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.server.flags.Options;

import java.util.Set;
import java.util.function.Supplier;

/// Creates query engines with the features and limits set by flags.
public final class QueryPart {
    /// The sample limit of all queries together, as a multiple of one query's.
    private static final long SHARE = 4;

    private final ParserOptions syntax;
    private final EngineOptions settings;
    private final Engine.Limits limits;
    private final Engine.Limits ruleLimits;

    private QueryPart(
            ParserOptions syntax,
            EngineOptions settings,
            Engine.Limits limits,
            Engine.Limits ruleLimits) {
        this.ruleLimits = ruleLimits;
        this.syntax = syntax;
        this.settings = settings;
        this.limits = limits;
    }

    /// The parser features that the flags enable.
    public static ParserOptions syntax(Options.Query query) {
        Set<String> features = query.features();
        return new ParserOptions(
                features.contains("promql-experimental-functions"),
                true,
                features.contains("promql-extended-range-selectors"),
                features.contains("promql-binop-fill-modifiers"));
    }

    /// Reads the flags.
    ///
    /// @param own the current `tocsin.yml`
    public static QueryPart of(
            Options options, Supplier<TocsinFile.Read> own, MemoryBudget memory) {
        Options.Query query = options.query();
        Set<String> features = query.features();
        var settings =
                new EngineOptions(
                        syntax(query),
                        query.lookback(),
                        () -> own.get().evaluation().interval(),
                        features.contains("promql-delayed-name-removal"),
                        features.contains("use-start-timestamps"),
                        features.contains("type-and-unit-labels"));
        var limits =
                new Engine.Limits(
                                query.maxSeries(),
                                query.maxSamples(),
                                query.maxSamples() * SHARE,
                                query.timeout(),
                                query.maxConcurrency(),
                                query.maxWaiting())
                        .withMemory(memory.pool(MemoryUse.QUERIES), memory.pool(MemoryUse.CACHES));
        return new QueryPart(
                syntax(query),
                settings,
                limits,
                limits.withMemory(
                        memory.pool(MemoryUse.RULE_EVALUATION), memory.pool(MemoryUse.CACHES)));
    }

    /// An engine over a source.
    public Engine engine(SeriesSource source, PrometheusRegistry registry) {
        return Engine.watched(source, settings, limits, new EngineMetrics(registry));
    }

    /// The enabled parser features.
    public ParserOptions language() {
        return syntax;
    }

    /// Parses an expression, or throws [IllegalArgumentException].
    public Expr parse(String text) {
        return Parser.parse(text, syntax);
    }

    /// The limits of ad-hoc queries and replays.
    public Engine.Limits limits() {
        return limits;
    }

    /// The limits of rules, which have their own memory.
    public Engine.Limits ruleLimits() {
        return ruleLimits;
    }
}
