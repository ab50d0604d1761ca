package tocsin.promql.eval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryUse;
import tocsin.promql.MemorySource;
import tocsin.promql.eval.Engine.QueryOptions;

/// Resource limits and cancellation latency.
final class LimitsTest {
  private static final int SERIES = 300;
  private static final int SAMPLES = 400;
  private static final long END = SAMPLES * 15_000L;

  /// Samples that may be read after cancellation: less than 100 ms of work.
  private static final int CHECK_INTERVAL = 50_000;

  private static final MemorySource MEMORY = series();

  private final CountingSource source = new CountingSource(MEMORY);

  private Engine engine(Engine.Limits limits) {
    return new Engine(
        source, EngineOptions.SCRIPTS, limits, new EngineMetrics(new PrometheusRegistry()));
  }

  private static MemorySource series() {
    var memory = new MemorySource();
    for (int i = 0; i < SERIES; i++) {
      Labels labels = Labels.of("__name__", "m", "i", "" + i, "g", "" + i % 7);
      for (int at = 0; at < SAMPLES; at++) {
        memory.add(labels, at * 15_000L, (i * 31 + at * 17) % 1_000);
      }
    }
    return memory;
  }

  @Test
  void aQueryMayNotSelectTooManySeries() {
    Engine small = engine(limits(SERIES - 1, 1_000_000));
    assertThatThrownBy(() -> small.instant("sum(m)", END, QueryOptions.none()))
        .isInstanceOf(QueryException.class)
        .hasMessage("query selects 300 series or more, and may select 299");
    assertThat(small.instant("sum(m{g=\"1\"})", END, QueryOptions.none()).warnings()).isEmpty();
  }

  private static Engine.Limits limits(long series, long samples) {
    return new Engine.Limits(series, samples, 1_000_000_000, Duration.ofMinutes(1), 1, 2);
  }

  private static Budget budget(AtomicLong all, long mostOfAll) {
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    return new Budget(limits(10, 100), all, mostOfAll, deadline, new Cancellation());
  }

  @Test
  void rejectedSamplesAreNotReleased() {
    var all = new AtomicLong();
    try (var budget = budget(all, 1_000)) {
      budget.hold(60);
      assertThatThrownBy(() -> budget.hold(60)).hasMessageContaining("too many samples");
      assertThat(all).hasValue(60);
    }
    assertThat(all).hasValue(0);
  }

  @Test
  void queriesTogetherMayNotHoldTooMuch() {
    var all = new AtomicLong();
    try (var first = budget(all, 150);
        var second = budget(all, 150)) {
      first.hold(90);
      assertThatThrownBy(() -> second.hold(70))
          .hasMessageContaining("all queries together would hold too many samples");
    }
    assertThat(all).hasValue(0);
  }

  @Test
  void memoryIsReservedBeforeAllocation() {
    var all = new AtomicLong();
    try (var first = budget(all, 150);
        var second = budget(all, 150)) {
      assertThat(first.room(9, 10)).isEqualTo(90);
      assertThat(all).hasValue(90);
      first.hold(80);
      assertThat(all).hasValue(90);
      first.hold(20);
      assertThat(all).hasValue(100);
      assertThatThrownBy(() -> second.room(7, 10))
          .isInstanceOfSatisfying(
              QueryException.class, e -> assertThat(e.kind()).isEqualTo(QueryException.Kind.BUSY));
    }
    assertThat(all).hasValue(0);
  }

  /// Each query needs three fifths of the global budget.
  @Test
  void queriesWaitForMemory() throws Exception {
    int steps = 100;
    long each = (long) SERIES * steps;
    var limits = new Engine.Limits(1_000, 5 * each, 5 * each, Duration.ofMinutes(1), 8, 8);
    Engine engine = engine(limits);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var answers = new ArrayList<Future<Result>>();
      for (int i = 0; i < 8; i++) {
        String query = "abs(m) + " + i;
        answers.add(
            threads.submit(
                () -> engine.range(query, END - (steps - 1) * 15_000, END, 15_000, none())));
      }
      for (Future<Result> answer : answers) {
        var found = (Result.Value.Matrix) answer.get().value();
        assertThat(found.series()).hasSize(SERIES);
      }
    }
  }

  private static QueryOptions none() {
    return QueryOptions.none();
  }

  @Test
  void pendingResponsesCountAgainstTheBudget() {
    Engine engine = engine(new Engine.Limits(1_000, 50_000, 50_000, Duration.ofSeconds(1), 1, 1));
    var value = engine.range("m", END - 1_485_000, END, 15_000, QueryOptions.none()).value();
    assertThat(engine.hasRoomToWrite(value)).isFalse(); // more than half of all
    var small = engine.instant("sum(m)", END, QueryOptions.none()).value();
    try (Engine.Holding _ = engine.holding(value)) {
      assertThat(engine.hasRoomToWrite(small)).isTrue();
      assertThatThrownBy(() -> engine.range("m", END - 1_485_000, END, 15_000, none()))
          .isInstanceOfSatisfying(
              QueryException.class,
              e -> assertThat(e.kind()).isEqualTo(QueryException.Kind.TIMEOUT));
    }
    assertThat(engine.range("m", END - 1_485_000, END, 15_000, none()).value()).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "max_over_time(m[1d:1ms])",
        "sum(m @ end()) + count(rate(m[1y:1ms]))",
        "abs(count_values by (i) (\"v\", m))",
        "count(max_over_time(sum_over_time(m[1m])[100d:10ms]))"
      })
  void limitsAreCheckedBeforeAllocation(String query) {
    Engine small = engine(limits(1_000_000, 250_000));
    assertThatThrownBy(() -> small.range(query, 0, END, 15_000, QueryOptions.none()))
        .isInstanceOf(QueryException.class)
        .hasMessageContaining("too many samples");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sum by (g) (rate(m[5m]))",
        "quantile(0.9, m)",
        "topk(200, m)",
        "count_values(\"v\", m)",
        "m * on (i) group_left () m",
        "m and m",
        "abs(m) + 1",
        "quantile_over_time(0.5, m[1h])",
        "max_over_time(deriv(m[5m])[10m:])",
        "sort(m)",
        "label_replace(m, \"a\", \"$1\", \"i\", \"(.*)\")"
      })
  void aQueryThatIsCancelledReadsLittleMore(String query) {
    var engine = engine(Engine.Limits.SERVER);
    var cancellation = new Cancellation();
    int after = 10;
    source.reads = 0;
    source.onRead(() -> {
      if (source.reads == after) {
        cancellation.cancel();
      }
    });
    var queryOptions = new QueryOptions(null, null, cancellation);
    assertThatThrownBy(() -> engine.range(query, 0, END, 15_000, queryOptions))
        .isInstanceOfSatisfying(
            QueryException.class,
            e -> assertThat(e.kind()).isEqualTo(QueryException.Kind.CANCELED));
    assertThat((source.reads - after) * SAMPLES).isLessThanOrEqualTo(CHECK_INTERVAL);
  }

  @Test
  void rulesHaveSlotsOfTheirOwn() throws Exception {
    Engine users = engine(limits(1_000, 1_000_000));
    Engine rules = users.apart();
    var entered = new CountDownLatch(1);
    var leave = new CountDownLatch(1);
    source.onRead(() -> {
      entered.countDown();
      try {
        leave.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Result> slow = threads.submit(() -> users.instant("m", END, QueryOptions.none()));
      entered.await();
      assertThat(rules.instant("vector(1)", END, QueryOptions.none()).warnings()).isEmpty();
      assertThatThrownBy(() ->
              users.instant(
                  "vector(1)",
                  END,
                  new QueryOptions(Duration.ofMillis(1), null, new Cancellation())))
          .isInstanceOfSatisfying(
              QueryException.class,
              e -> assertThat(e.kind()).isEqualTo(QueryException.Kind.TIMEOUT));
      leave.countDown();
      assertThat(slow.get().warnings()).isEmpty();
    }
  }

  private Engine engine(MemoryBudget memory) {
    return engine(
        Engine.Limits.SERVER.withMemory(
            memory.pool(MemoryUse.QUERIES), memory.pool(MemoryUse.CACHES)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "count_values without () (\"v\", m + time())",
        "avg by (i) (m)",
        "m * m * m * m",
        "stddev by (i) (m) or m",
        "max_over_time(m[10m:1s])"
      })
  void intermediatesCountAgainstTheMemoryBudget(String query) {
    var memory = new MemoryBudget(1 << 30, Map.of(MemoryUse.QUERIES, 400_000L));
    Engine engine = engine(memory);

    assertThatThrownBy(() -> engine.range(query, 0, 600_000, 15_000, none()))
        .hasMessageContaining("not enough memory");
    assertThat(engine.range("sum(m)", 0, 600_000, 15_000, none()).warnings()).isEmpty();
    assertThat(memory.pools()).allMatch(pool -> pool.used() == 0);
  }

  /// A rule keeps its result until the rules before it have sent theirs, and a rewind its fold.
  @Test
  void aQueryDoesNotWaitUntilItsTimeoutForMemoryThatNoQueryHolds() {
    var memory = new MemoryBudget(1 << 30, Map.of(MemoryUse.QUERIES, 400_000L));
    Engine engine = engine(memory);

    try (MemoryLease laterRule = memory.pool(MemoryUse.QUERIES).lease()) {
      laterRule.grow(350_000);
      assertThatThrownBy(() -> engine.instant("m * m", END, none()))
          .hasMessageContaining("not enough memory")
          .hasCauseInstanceOf(MemoryLimitException.class);
    }
    assertThat(engine.instant("m * m", END, none()).warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1_000, 1_000_000})
  void aPlanIsKeptOnlyIfItFits(long limit) {
    var memory = new MemoryBudget(1 << 30, Map.of(MemoryUse.CACHES, limit));
    try (Prepared rule = engine(memory).prepare("m * m")) {
      Result.Value first = rule.instant(END, none()).value();

      assertThat(rule.instant(END, none()).value()).isEqualTo(first);
      assertThat(memory.pool(MemoryUse.CACHES).used() > 0).isEqualTo(limit > 1_000);
    }
    assertThat(memory.pool(MemoryUse.CACHES).used()).isZero();
  }

  @Test
  void onlySlowResponsesAreAbortedAndOnlyOnce() {
    var nanos = new AtomicLong();
    var aborted = new ArrayList<String>();
    var responses = new PendingResponses(nanos::get);
    responses.add(() -> aborted.add("slow"));
    nanos.set(Duration.ofSeconds(5).toNanos());
    responses.add(() -> aborted.add("new"));
    responses.abortSlow();
    responses.abortSlow();

    assertThat(aborted).containsExactly("slow");
  }
}
