package tocsin.promql.eval;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.HiddenLabels;
import tocsin.promql.JoinedByConstantLabels;
import tocsin.promql.PartitionedSource;
import tocsin.promql.QueryTargets;
import tocsin.promql.ScopedSelectors;
import tocsin.promql.ScopedSource;
import tocsin.promql.SourceSeries;
import tocsin.promql.TenantIds;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.ValueType;
import tocsin.promql.parse.ParseException;
import tocsin.promql.parse.Parser;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// Evaluates PromQL over a source of series. Thread-safe; a query runs on the calling thread.
public final class Engine {
  /// A response is small if it needs less than the global budget divided by this.
  private static final long SMALL = 100;

  private final SeriesSource source;
  private final EngineOptions options;
  private final Limits limits;
  private final EngineMetrics metrics;
  private final QuerySlots slots;
  private final MemoryRetries retries;
  private final AtomicLong samples;

  /// The samples in responses that are being written.
  private final AtomicLong written;

  private final PendingResponses responses;

  /// Applied to each query after parsing.
  private final UnaryOperator<Expr> rewrite;

  /// The labels that expressions do not see.
  private final List<String> hidden;

  /// Evaluates the queries that name a hidden label; null if those do not see it either.
  private final @Nullable Engine labelled;

  /// Null for plain PromQL.
  private final @Nullable ConstantLabelFinder constants;

  /// An engine over a source.
  public Engine(SeriesSource source, EngineOptions options, Limits limits, EngineMetrics metrics) {
    this.source = source;
    this.options = options;
    this.limits = limits;
    this.metrics = metrics;
    this.slots = new QuerySlots(limits.maxConcurrency(), limits.maxWaiting(), metrics);
    this.samples = new AtomicLong();
    this.written = new AtomicLong();
    this.responses = new PendingResponses(System::nanoTime);
    this.retries = new MemoryRetries(limits, samples::get, responses, metrics);
    this.rewrite = UnaryOperator.identity();
    this.hidden = List.of();
    this.labelled = null;
    this.constants = null;
  }

  private Engine(Engine whole, Scope scope, UnaryOperator<Expr> rewrite) {
    this(
        whole,
        ScopedSource.of(whole.source, scope),
        rewrite,
        whole.hidden,
        null,
        whole.constantsOf(scope));
  }

  private Engine(
      Engine whole,
      SeriesSource source,
      UnaryOperator<Expr> rewrite,
      List<String> hidden,
      @Nullable Engine labelled,
      @Nullable ConstantLabelFinder constants) {
    this.constants = constants;
    this.hidden = hidden;
    this.labelled = labelled;
    this.source = source;
    this.options = whole.options;
    this.limits = whole.limits;
    this.metrics = whole.metrics;
    this.slots = whole.slots;
    this.retries = whole.retries;
    this.samples = whole.samples;
    this.written = whole.written;
    this.responses = whole.responses;
    this.rewrite = rewrite;
  }

  /// A view of the embedded store in which joins and groupings ignore the [ConstantLabels], so that
  /// they give what they do on the server that sent the samples.
  public Engine ignoring(ConstantLabelFinder finder) {
    return new Engine(this, source, rewrite, hidden, null, finder);
  }

  private @Nullable ConstantLabelFinder constantsOf(Scope scope) {
    return constants == null ? null : constants.confinedTo(scope);
  }

  /// Null for plain PromQL.
  @Nullable QueryTargets targetsOf(Expr query) {
    return constants == null ? null : new QueryTargets(constants, source, query, this::parse);
  }

  private boolean isRecorded(String metric) {
    return constants != null && constants.settings().recorded().containsKey(metric);
  }

  /// A view of this engine that reads only the series in a scope. It shares all limits.
  public Engine confinedTo(Scope scope) {
    return new Engine(this, scope, rewrite);
  }

  /// Like [#confinedTo], for rules: the scope's matcher replaces a selector's own on that label.
  public Engine forRulesOf(Scope scope) {
    return source instanceof PartitionedSource parts && !parts.hasScopeLabel()
        ? confinedTo(scope)
        : new Engine(this, scope, expr -> ScopedSelectors.replace(expr, scope));
  }

  /// A view in which expressions read the series that have these labels, and do not see the labels:
  /// as on the server that added them to what it sent.
  public Engine forSource(Labels labels) {
    return labels.isEmpty()
        ? this
        : new Engine(
            this,
            new SourceSeries(source, labels),
            rewrite,
            List.of(),
            null,
            constants == null ? null : constants.forSource(labels));
  }

  /// A view of the embedded store that has the members' own series only for the selectors that ask
  /// for them.
  public Engine withoutOwnSeries() {
    return new Engine(this, new WithoutOwnSeries(source), rewrite, hidden, null, constants);
  }

  /// A view of an engine that is confined to one tenant. Only the queries that name the tenant's
  /// label see it.
  public Engine forTenant(Scope tenant) {
    return tenant.onlyValue().isEmpty()
        ? this
        : new Engine(this, source, rewrite, List.of(tenant.label()), this, constants);
  }

  /// A view that reads the series of some tenants. As in Mimir, they have their tenant in
  /// `__tenant_id__`, and not in the scope's label.
  public Engine forTenants(Scope tenants) {
    return new Engine(
        this,
        new TenantIds(ScopedSource.of(source, tenants), tenants.label()),
        rewrite,
        List.of(),
        null,
        constantsOf(tenants));
  }

  /// The view for a query that names tenants in its header. One for several sees `__tenant_id__` if
  /// it names that label.
  public Engine forTenants(Scope tenants, String query) {
    return tenants.onlyValue().isEmpty() && HiddenLabels.isNamed(TenantIds.LABEL, query)
        ? forTenants(tenants)
        : forTenant(tenants);
  }

  private Expr parse(String query) {
    return rewrite.apply(Parser.parse(query, options.parser()));
  }

  /// Creates the engine for user queries, whose limits are exported as metrics.
  public static Engine watched(
      SeriesSource source, EngineOptions options, Limits limits, EngineMetrics metrics) {
    var engine = new Engine(source, options, limits, metrics);
    metrics.watch(limits, engine.samples::get);
    return engine;
  }

  /// Creates an engine over the same source with separate slots and memory, so that user queries
  /// cannot starve rules.
  public Engine apart() {
    return new Engine(source, options, limits, metrics);
  }

  /// Creates an engine with the same limits over another source.
  public Engine over(SeriesSource other) {
    return new Engine(other, options, limits, metrics);
  }

  /// The source of series.
  public SeriesSource source() {
    return source;
  }

  /// The default lookback of instant selectors.
  public Duration lookback() {
    return options.lookback();
  }

  /// What queries may use.
  ///
  /// @param maxSeries `--query.max-series`: series one query may select, each as often as a
  ///   selector does
  /// @param maxSamples `--query.max-samples`: samples one query may hold
  /// @param maxSamplesOfAll samples that all queries together may hold
  /// @param timeout `--query.timeout`, the wait for a slot included
  /// @param maxConcurrency `--query.max-concurrency`
  /// @param maxWaiting `--query.max-waiting`: queries that may wait until they may run
  /// @param evaluations the memory of running queries and of results being sent
  /// @param plans the memory that prepared queries keep between evaluations
  public record Limits(
      long maxSeries,
      long maxSamples,
      long maxSamplesOfAll,
      Duration timeout,
      int maxConcurrency,
      int maxWaiting,
      MemoryPool evaluations,
      MemoryPool plans) {
    private static final MemoryPool UNLIMITED = MemoryBudget.unlimited().pool(MemoryUse.QUERIES);
    private static final long OF_HEAP = 4;

    /// The server's defaults.
    public static final Limits SERVER =
        new Limits(2_000_000, 50_000_000, 200_000_000, Duration.ofMinutes(2), 20, 1_000);

    /// Limits without a memory budget.
    public Limits(
        long maxSeries,
        long maxSamples,
        long maxSamplesOfAll,
        Duration timeout,
        int maxConcurrency,
        int maxWaiting) {
      this(
          maxSeries,
          maxSamples,
          maxSamplesOfAll,
          timeout,
          maxConcurrency,
          maxWaiting,
          UNLIMITED,
          UNLIMITED);
    }

    /// Returns a copy that reserves memory from these pools.
    public Limits withMemory(MemoryPool forEvaluations, MemoryPool forPlans) {
      return new Limits(
          maxSeries,
          maxSamples,
          maxSamplesOfAll,
          timeout,
          maxConcurrency,
          maxWaiting,
          forEvaluations,
          forPlans);
    }

    /// Caps samples at a quarter of the heap, which alerting also needs.
    public Limits withinHeap() {
      long room = Runtime.getRuntime().maxMemory() / OF_HEAP / Double.BYTES;
      return new Limits(
          maxSeries,
          Math.min(maxSamples, room),
          Math.min(maxSamplesOfAll, room),
          timeout,
          maxConcurrency,
          maxWaiting,
          evaluations,
          plans);
    }

    /// Applies a caller's timeout if it is shorter.
    public Limits within(Duration shorter) {
      return shorter.compareTo(timeout) < 0
          ? new Limits(
              maxSeries,
              maxSamples,
              maxSamplesOfAll,
              shorter,
              maxConcurrency,
              maxWaiting,
              evaluations,
              plans)
          : this;
    }
  }

  /// How one query differs from others.
  ///
  /// @param timeout shorter than the engine's; null for the engine's
  /// @param lookback other than the engine's; null for the engine's
  /// @param view replaces each selected series with one that has the same labels; null for none
  public record QueryOptions(
      @Nullable Duration timeout,
      @Nullable Duration lookback,
      Cancellation cancellation,
      @Nullable UnaryOperator<SeriesSource.Series> view) {
    /// Options for a query that reads series as they are stored.
    public QueryOptions(
        @Nullable Duration timeout, @Nullable Duration lookback, Cancellation cancellation) {
      this(timeout, lookback, cancellation, null);
    }

    /// Returns a copy that reads series through a view.
    public QueryOptions withView(UnaryOperator<SeriesSource.Series> other) {
      return new QueryOptions(timeout, lookback, cancellation, other);
    }

    /// None.
    public static QueryOptions none() {
      return new QueryOptions(null, null, new Cancellation());
    }
  }

  /// Evaluates an instant query.
  ///
  /// @throws tocsin.promql.parse.ParseException if it is malformed
  /// @throws QueryException if evaluation fails
  public Result instant(String query, long atMillis, QueryOptions queryOptions) {
    try (Prepared prepared = prepare(query)) {
      return prepared.instant(atMillis, queryOptions);
    }
  }

  /// Evaluates a range query, including both ends.
  ///
  /// @throws tocsin.promql.parse.ParseException if it is malformed
  /// @throws QueryException if evaluation fails
  public Result range(
      String query, long startMillis, long endMillis, long stepMillis, QueryOptions queryOptions) {
    try (Prepared prepared = prepare(query)) {
      return prepared.range(startMillis, endMillis, stepMillis, queryOptions);
    }
  }

  /// Compiles a query that will be evaluated again and again; the caller closes it.
  ///
  /// @throws tocsin.promql.parse.ParseException when it is not well formed
  public Prepared prepare(String query) {
    if (labelled != null && HiddenLabels.isNamed(hidden.getFirst(), query)) {
      return labelled.prepare(query);
    }
    return new Prepared(this, query, parse(query), null);
  }

  /// Finds the common subexpressions of queries that run at the same timestamps.
  ///
  /// @param written the metric names that the queries record
  /// @throws tocsin.promql.parse.ParseException if a query is malformed
  public Sharing sharing(Collection<String> queries, Set<String> written) {
    return new Sharing(queries.stream().map(this::parse).toList(), written);
  }

  /// Compiles one of several queries that share what they have in common; the caller closes it.
  ///
  /// @throws tocsin.promql.parse.ParseException when it is not well formed
  public Prepared prepare(String query, Sharing sharing) {
    if (labelled != null && HiddenLabels.isNamed(hidden.getFirst(), query)) {
      return labelled.prepare(query);
    }
    return new Prepared(this, query, parse(query), sharing);
  }

  Plan plan(Expr expr, ConstantLabels constant, @Nullable Sharing sharing) {
    SeriesSource joined =
        constant.readsLike(ConstantLabels.NONE)
            ? source
            : new JoinedByConstantLabels(source, constant, this::isRecorded);
    return new Plan(
        expr,
        new Compiler(
            new PlanCaches(
                hidden.isEmpty() ? joined : new HiddenLabels(joined, hidden), limits.plans()),
            constant,
            options,
            metrics,
            sharing,
            expr),
        limits.plans().lease());
  }

  private interface Evaluation {
    Result.Value of(Plan plan, Run run);
  }

  Result instant(Prepared prepared, long atMillis, QueryOptions queryOptions) {
    return evaluate(prepared, QueryRange.instant(atMillis), queryOptions, Plan::instant);
  }

  Result range(Prepared prepared, QueryRange asked, QueryOptions queryOptions) {
    ValueType type = prepared.expr().type();
    if (type != ValueType.SCALAR && type != ValueType.VECTOR) {
      throw ParseException.inRange(type);
    }
    return evaluate(prepared, asked, queryOptions, Plan::range);
  }

  private Result evaluate(
      Prepared prepared, QueryRange time, QueryOptions queryOptions, Evaluation evaluation) {
    Duration timeout = queryOptions.timeout();
    Limits own = timeout == null ? limits : limits.within(timeout);
    long asked = System.nanoTime();
    long deadline = asked + own.timeout().toNanos();
    metrics.began();
    try {
      slots.take(deadline, queryOptions.cancellation());
      long began = System.nanoTime();
      long all = limits.maxSamplesOfAll();
      Supplier<Result> query =
          () -> {
            try (var budget =
                new Budget(own, samples, all, deadline, queryOptions.cancellation())) {
              return evaluate(prepared, time, queryOptions, budget, evaluation);
            }
          };
      try {
        Result result = retries.run(query, deadline, queryOptions.cancellation());
        metrics.evaluated(began - asked, System.nanoTime() - began, result.stats());
        return result;
      } finally {
        slots.release();
      }
    } finally {
      metrics.ended();
    }
  }

  /// Counts a result against the global budget until closed, while a client reads it.
  public Holding holding(Result.Value value) {
    long weight = MemoryCost.of(value);
    samples.addAndGet(weight);
    written.addAndGet(weight);
    MemoryLease memory = limits.evaluations().lease();
    memory.add(MemoryCost.bytes(value));
    return () -> {
      memory.close();
      samples.addAndGet(-weight);
      written.addAndGet(-weight);
    };
  }

  /// Like [#holding(Result.Value)], but calls `abort` if the client is slow and another query needs
  /// the memory.
  public Holding holding(Result.Value value, Runnable abort) {
    Holding held = holding(value);
    responses.add(abort);
    return () -> {
      responses.remove(abort);
      held.close();
    };
  }

  /// Whether a response may be written. Slow clients may hold half the global budget; small
  /// responses are always allowed.
  public boolean hasRoomToWrite(Result.Value value) {
    long weight = MemoryCost.of(value);
    long most = limits.maxSamplesOfAll();
    return weight <= most / SMALL || written.get() + weight <= most / 2;
  }

  /// Samples that are held.
  public interface Holding extends AutoCloseable {
    @Override
    void close();
  }

  private Result evaluate(
      Prepared prepared,
      QueryRange time,
      QueryOptions queryOptions,
      Budget budget,
      Evaluation evaluation) {
    budget.check();
    budget.room(1, time.steps().steps());
    var notes = new Annotations(prepared.text());
    Duration lookback = queryOptions.lookback();
    long millis = (lookback == null ? options.lookback() : lookback).toMillis();
    var run = new Run(time, millis, budget, notes, queryOptions.view());
    ConstantLabels constant;
    try {
      constant = prepared.constantLabels(time.end());
    } catch (SourceException e) {
      throw CachedSelector.failure(e);
    }
    Result.Value value =
        prepared.with(budget, constant, plan -> plan.verified(run, evaluation.of(plan, run)));
    return new Result(value, notes.warnings(), notes.infos(), budget.stats());
  }
}
