package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.head.Batch;
import tocsin.storage.head.LabelKey;

/// Cached reads return the same samples as uncached ones, however the series changes.
class ReadAgainTest {
  private static final long START = 1_767_225_600_000L;
  private static final long INTERVAL = 15_000;
  private static final int SEEDS = 40;
  private static final int TICKS = 700;
  private static final Labels SERIES = Labels.of("__name__", "m");
  private static final List<Matcher> ALL = List.of(Matcher.equal("__name__", "m"));

  /// How far readers look back: rules of one minute up to two hours.
  private static final long[] SPANS = {60_000, 300_000, 300_000, 1_800_000, 7_200_000};

  /// How far readers are behind the newest sample.
  private static final long[] LAGS = {0, 0, 6_000, 20_000, 200_000};

  @TempDir Path folder;

  private static FloatHistogram histogram(double count) {
    return new FloatHistogram(
        CounterResetHint.UNKNOWN,
        0,
        0,
        count,
        count,
        count,
        Spans.NONE,
        new double[0],
        Spans.NONE,
        new double[0],
        new double[0]);
  }

  private static String read(Series series, long from, long to, boolean again) throws Exception {
    var into = new SampleBuffer();
    into.add(1, 1);
    if (again) {
      series.readAgain(from, to, into);
    } else {
      series.read(from, to, into);
    }
    var text = new StringBuilder();
    for (int i = 0; i < into.size(); i++) {
      text.append(into.timestamp(i)).append('=');
      text.append(Long.toHexString(Double.doubleToRawLongBits(into.value(i))));
      text.append(into.histogram(i) == null ? " " : "h ");
    }
    return text.toString();
  }

  private static void assertLastSample(Series series, long from, long to) throws Exception {
    var all = new SampleBuffer();
    series.read(from, to, all);
    var last = new SampleBuffer();
    series.last(from, to, last);
    assertThat(last.size() == 0).isEqualTo(all.size() == 0);
    if (all.size() > 0) {
      assertThat(last.timestamp(last.size() - 1)).isEqualTo(all.timestamp(all.size() - 1));
      assertThat(Double.doubleToRawLongBits(last.value(last.size() - 1)))
          .isEqualTo(Double.doubleToRawLongBits(all.value(all.size() - 1)));
    }
  }

  private static void happen(LocalStore store, Random random, long at) throws Exception {
    switch (random.nextInt(300)) {
      case 0 -> store.delete(ALL, at - random.nextInt(600_000), at);
      case 1 -> put(store, at - 1 - random.nextInt(600_000), 7);
      case 2 -> {
        Batch batch = store.batch();
        batch.on(LabelKey.of(SERIES));
        batch.add(at, histogram(random.nextInt(9)));
        batch.commit();
      }
      case 3 -> store.maintain(Instant.ofEpochMilli(at));
      case 4, 5, 6, 7, 8 -> put(store, at, StaleMarker.VALUE);
      case 9, 10, 11, 12, 13, 14 -> {}
      default -> put(store, at + random.nextInt(40), random.nextInt(1_000) / 8.0);
    }
  }

  private static void put(LocalStore store, long at, double value) {
    store.append(List.of(new Sample(SERIES, at, value)));
  }

  private void runs(int seed) throws Exception {
    var random = new Random(seed);
    StoreSettings settings =
        StoreSettings.of(folder.resolve("" + seed)).withLateWindow(Duration.ofHours(1));
    long lag = LAGS[seed % LAGS.length];
    long[] spans = new long[1 + random.nextInt(3)];
    for (int i = 0; i < spans.length; i++) {
      spans[i] = SPANS[random.nextInt(SPANS.length)];
    }
    try (LocalStore store = LocalStore.open(settings, new PrometheusRegistry(), random);
        var selector = store.prepare(ALL)) {
      for (int tick = 0; tick < TICKS; tick++) {
        long at = START + tick * INTERVAL;
        happen(store, random, at);
        long to = at + random.nextInt(3) * 50 - 20 - lag;
        boolean sleeps = tick % 350 > 250;
        for (long span : spans) {
          for (Series each : selector.select(to - span, to).series()) {
            assertLastSample(each, to - span, to);
            if (!sleeps) {
              assertThat(read(each, to - span, to, true))
                  .as("seed %d, tick %d, %d ms", seed, tick, span)
                  .isEqualTo(read(each, to - span, to, false));
            }
          }
        }
      }
    }
  }

  @Test
  void cachedReadsEqualUncachedReads() throws Exception {
    for (int seed = 0; seed < SEEDS; seed++) {
      runs(seed);
    }
  }
}
