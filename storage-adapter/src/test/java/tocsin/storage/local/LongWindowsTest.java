package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.Prepared;
import tocsin.promql.eval.Result;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink.Sample;

/// A rule that keeps its windows between evaluations gets the results of a query that scans them.
class LongWindowsTest {
  private static final long START = 1_767_225_600_000L;
  private static final long INTERVAL = 30_000;
  private static final long HOUR = 3_600_000;
  private static final int SEEDS = Integer.getInteger("tocsin.windows.seeds", 8);
  private static final List<String> KINDS =
      List.of("counter", "gauge", "steps", "sparse", "pod", "histogram", "mixed");

  private static final List<String> EXACT =
      List.of(
          "rate(m[W])",
          "increase(m[W] offset 1h)",
          "delta(m[W])",
          "irate(m[W])",
          "idelta(m[W])",
          "resets(m[W])",
          "changes(m[W])",
          "count_over_time(m[W])",
          "present_over_time(m[W])",
          "first_over_time(m[W])",
          "last_over_time(m[W])",
          "min_over_time(m[W])",
          "max_over_time(m[W])",
          "ts_of_min_over_time(m[W])",
          "ts_of_max_over_time(m[W])",
          "ts_of_first_over_time(m[W])",
          "histogram_count(rate(m[W]))",
          "max_over_time(sum by (kind) (rate(m[5m]))[W:2m])",
          "count_over_time((m > 3)[W:1m] offset 10m)",
          "quantile_over_time(0.9, m[W:5m])",
          "min_over_time(max_over_time(m[2h])[W:10m])",
          "changes(max_over_time(m[20m:1m])[W:7m])",
          "count_over_time((m offset -5m > 3)[W:5m])",
          "max_over_time((m @ end())[W:5m])");

  private static final List<String> ROUNDED =
      List.of(
          "sum_over_time(m[W])",
          "avg_over_time(m[W])",
          "stddev_over_time(m[W])",
          "stdvar_over_time(m[W])",
          "deriv(m[W])",
          // A line through a short series that ended long ago is ill-conditioned.
          "predict_linear(m{kind!='pod'}[W], 3600)",
          "avg_over_time(rate(m[5m])[W:3m])",
          "sum_over_time(m[W:1m])");

  @TempDir Path folder;
  private LocalStore store;
  private Engine engine;
  private MemoryPool caches;

  private void open(Duration retention, long cacheBytes) throws IOException {
    var settings =
        StoreSettings.of(folder).withLateWindow(Duration.ofHours(4)).withRetention(retention);
    store = LocalStore.open(settings, new PrometheusRegistry(), new Random(1));
    var budget = new MemoryBudget(1L << 32, Map.of(MemoryUse.CACHES, cacheBytes));
    caches = budget.pool(MemoryUse.CACHES);
    engine =
        new Engine(
            store,
            EngineOptions.SCRIPTS,
            Engine.Limits.SERVER.withMemory(budget.pool(MemoryUse.QUERIES), caches),
            new EngineMetrics(new PrometheusRegistry()));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  static IntStream seeds() {
    return IntStream.range(0, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("long")
  void keptWindowsGiveTheResultsOfAScan(int seed) throws IOException {
    var random = new Random(seed);
    // Short retentions remove samples from windows, and long ones let blocks be compacted.
    open(Duration.ofHours(seed % 3 == 0 ? 3 : 100), seed % 8 == 7 ? 60_000 : 1 << 30);
    var rules = new TreeMap<String, Prepared>();
    var exact = new ArrayList<String>();
    for (int i = seed % 4; i < EXACT.size() + ROUNDED.size(); i += 4) {
      String pattern = i < EXACT.size() ? EXACT.get(i) : ROUNDED.get(i - EXACT.size());
      String text = pattern.replace("W", List.of("90m", "3h", "7h").get(random.nextInt(3)));
      rules.put(text, engine.prepare(text));
      if (i < EXACT.size()) {
        exact.add(text);
      }
    }
    double[] levels = new double[KINDS.size()];
    for (long now = START; now < START + 12 * HOUR; now += INTERVAL) {
      scrape(random, levels, now);
      disturb(random, now);
      if (random.nextInt(5) == 0) {
        long rewind = random.nextInt(20) == 0 ? random.nextLong(2 * HOUR) : 0;
        long at = now - random.nextInt(40_000) - rewind;
        rules.forEach((text, rule) -> compare(rule, at, exact.contains(text) ? 0 : 1e-12));
      }
    }
    rules.values().forEach(Prepared::close);
    assertThat(caches.used()).isZero();
  }

  private void scrape(Random random, double[] levels, long now) {
    var samples = new ArrayList<Sample>();
    for (int i = 0; i < levels.length; i++) {
      levels[i] = random.nextInt(200) == 0 ? 0 : levels[i] + random.nextInt(4);
      String kind = KINDS.get(i);
      boolean pauses = (now / (HOUR / 2) + i) % 9 == 0;
      if (!pauses && (!kind.equals("sparse") || random.nextInt(40) == 0)) {
        samples.add(sample(random, kind, now + random.nextInt(50), levels[i]));
      }
    }
    store.append(samples);
  }

  private static Sample sample(Random random, String kind, long at, double level) {
    String pod = kind.equals("pod") ? "p" + at / (2 * HOUR) : "only";
    Labels labels = Labels.of("__name__", "m", "kind", kind, "pod", pod);
    if (random.nextInt(150) == 0) {
      return new Sample(labels, at, StaleMarker.VALUE);
    }
    if (kind.equals("histogram") || (kind.equals("mixed") && at > START + 4 * HOUR)) {
      return new Sample(labels, at, 0, histogram(level, at / (5 * HOUR) % 2 == 0 ? 0 : 1));
    }
    double value =
        switch (kind) {
          case "gauge" -> 50 + (at - START) / 1e5 + random.nextGaussian();
          case "steps" ->
              random.nextInt(900) == 0
                  ? Double.NaN
                  : List.of(-0.0, 0.0, 1.0, 1.0, 5.0).get(random.nextInt(5));
          case "pod" -> random.nextInt(900) == 0 ? Double.POSITIVE_INFINITY : level;
          case "sparse" -> random.nextInt(30) == 0 ? Double.NaN : level;
          default -> level * 1.1;
        };
    return new Sample(labels, at, value);
  }

  private static FloatHistogram histogram(double level, int schema) {
    return new FloatHistogram(
        CounterResetHint.UNKNOWN,
        schema,
        0,
        0,
        3 * level + 2,
        level * 0.7,
        new Spans(new int[] {0}, new int[] {2}),
        new double[] {level + 1, 2 * level + 1},
        Spans.NONE,
        new double[0],
        new double[0]);
  }

  private void disturb(Random random, long now) throws IOException {
    String kind = KINDS.get(random.nextInt(KINDS.size()));
    long past = now - random.nextLong(4 * HOUR);
    switch (random.nextInt(150)) {
      case 0 -> {
        long from = past - random.nextLong(3 * HOUR);
        store.delete(List.of(Matcher.equal("kind", kind)), from, from + HOUR / 3);
      }
      case 1, 2, 3 -> store.append(List.of(sample(random, kind, past, 7)));
      case 4, 5 ->
          store
              .own(() -> Instant.ofEpochMilli(now))
              .replace(List.of(sample(random, kind, past, 900)));
      case 6, 7, 8, 9, 10 -> store.maintain(Instant.ofEpochMilli(now));
      default -> {}
    }
  }

  private void compare(Prepared rule, long at, double tolerance) {
    Result kept = rule.instant(at, Engine.QueryOptions.none());
    Result scanned = engine.instant(rule.text(), at, Engine.QueryOptions.none());
    Map<Labels, double[]> actual = numbers(kept);
    Map<Labels, double[]> expected = numbers(scanned);
    String place = rule.text() + " at +" + (at - START);
    assertThat(actual.keySet()).as(place).isEqualTo(expected.keySet());
    // A slope near zero is ill-conditioned, and the scan's own formula loses digits on it.
    double floor = rule.text().startsWith("deriv") ? 1 : rule.text().contains("line") ? 1e3 : 0;
    expected.forEach((labels, numbers) -> {
      double[] found = actual.get(labels).clone();
      for (int i = 0; i < Math.min(found.length, numbers.length); i++) {
        double allowed = tolerance * Math.max(floor, Math.abs(numbers[i]));
        found[i] = Math.abs(found[i] - numbers[i]) < allowed ? numbers[i] : found[i];
      }
      assertThat(Arrays.toString(found))
          .as("%s: %s", place, labels)
          .isEqualTo(Arrays.toString(numbers));
    });
    if (scanned.stats().samplesRead() > 0) {
      assertThat(kept.stats().samplesRead()).as("%s has data", place).isPositive();
    }
  }

  private static Map<Labels, double[]> numbers(Result result) {
    var all = new TreeMap<Labels, double[]>();
    for (Result.Sample sample : ((Result.Value.Vector) result.value()).samples()) {
      FloatHistogram histogram = sample.histogram();
      all.put(
          sample.labels(),
          histogram == null
              ? new double[] {sample.value()}
              : DoubleStream.concat(
                      Arrays.stream(histogram.positiveBuckets()),
                      DoubleStream.of(histogram.schema(), histogram.count(), histogram.sum()))
                  .toArray());
    }
    return all;
  }

  private void fill(long from, long to) {
    for (long at = from; at < to; at += INTERVAL) {
      double level = (at - START) / 1e3;
      store.append(
          List.of(
              new Sample(Labels.of("__name__", "m"), at, level),
              new Sample(Labels.of("__name__", "h"), at, 0, histogram(level, 0))));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rate(m[2d])",
        "rate(h[2d])",
        "avg_over_time(h[2d])",
        "changes(m[2d])",
        "min_over_time(m[2d])",
        "avg_over_time(m[2d])",
        "predict_linear(m[2d], 60)",
        "max_over_time(rate(m[5m])[2d:1m])"
      })
  void aRuleReadsLittleOfItsWindowAgain(String text) throws IOException {
    open(Duration.ofDays(15), 1 << 30);
    long now = START + 50 * HOUR;
    fill(START, now);
    try (Prepared rule = engine.prepare(text)) {
      long whole = rule.instant(now, Engine.QueryOptions.none()).stats().samplesRead();
      rule.instant(now, Engine.QueryOptions.none());
      long read = 0;
      int evaluations = 500;
      for (int i = 0; i < evaluations; i++, now += INTERVAL) {
        fill(now, now + 1);
        read += rule.instant(now, Engine.QueryOptions.none()).stats().samplesRead();
      }
      assertThat(read / evaluations).isBetween(1L, whole / 50);
      assertThat(caches.used()).isBetween(1L, 500_000L);
    }
  }

  @Test
  void aQueryFindsTheSamplesThatMoveToABlockWhileItRuns() throws IOException {
    open(Duration.ofDays(15), 1 << 30);
    long now = START + 6 * HOUR;
    fill(START, now);
    store.maintain(Instant.ofEpochMilli(now));
    var isFirst = new AtomicBoolean(true);
    Engine.QueryOptions interrupted =
        Engine.QueryOptions.none()
            .withView((SeriesSource.Series selected) -> {
              try {
                if (isFirst.getAndSet(false)) {
                  store.maintain(Instant.ofEpochMilli(now));
                }
                return selected;
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    assertThat(store.blocks()).isEmpty();

    Result result = engine.instant("count_over_time(m[1d])", now, interrupted);

    assertThat(store.blocks()).isNotEmpty();
    assertThat(numbers(result).values()).containsExactly(new double[] {720});
  }
}
