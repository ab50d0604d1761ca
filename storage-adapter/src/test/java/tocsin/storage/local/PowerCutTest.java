package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.disk.FaultyDisk;
import tocsin.storage.head.SeriesLimits;

/// Cuts the power at random steps of appending, compaction, checkpointing and snapshotting. With
/// fsync before the response, no acknowledged sample may be lost. `-Dtocsin.powercuts=N` runs N
/// seeds.
class PowerCutTest {
  private static final long START = 1_767_225_600_000L;

  @TempDir Path folder;
  private final FaultyDisk disk = new FaultyDisk();
  private final TreeMap<String, SortedSet<String>> answered = new TreeMap<>();
  private final TreeMap<String, SortedSet<String>> tried = new TreeMap<>();
  private LocalStore store;
  private long now = START;

  static LongStream seeds() {
    return LongStream.rangeClosed(3, Integer.getInteger("tocsin.powercuts", 12));
  }

  private void open(Random random) throws IOException {
    var settings =
        new StoreSettings(
            disk.over(folder),
            RetentionLimits.NONE,
            Duration.ofHours(2),
            Duration.ZERO,
            true,
            100,
            SeriesLimits.DEFAULT);
    store = LocalStore.open(settings, new PrometheusRegistry(), random);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("long")
  void moreSeeds(long seed) throws Exception {
    acknowledgedSamplesSurviveAPowerFailure(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void acknowledgedSamplesSurviveAPowerFailure(long seed) throws Exception {
    var random = new Random(seed);
    open(random);
    for (int cut = 0; cut < 12; cut++) {
      disk.failFrom(1 + random.nextInt(random.nextBoolean() ? 40 : 400));
      try {
        while (true) {
          step(random);
        }
      } catch (IOException | UncheckedIOException _) {
        // The power is gone.
      }
      try {
        store.close();
      } catch (IOException _) {
        // Expected: the disk accepts no more writes.
      }
      disk.cutPower(folder, random);
      disk.repair();
      open(random);
      assertAnsweredIsThere("seed " + seed + " cut " + cut);
    }
    store.close();
  }

  private void step(Random random) throws IOException {
    switch (random.nextInt(24)) {
      case 0, 1 -> store.maintain(Instant.ofEpochMilli(now));
      case 2 -> store.saveSnapshot();
      case 3 -> store.sync();
      default -> append(random);
    }
    if (disk.hasFailed()) {
      throw new IOException("a harmless failure was not reported");
    }
  }

  private void append(Random random) {
    now += 1 + random.nextLong(Duration.ofMinutes(4).toMillis());
    var samples = new ArrayList<Sample>();
    for (int s = 0; s < 1 + random.nextInt(30); s++) {
      var labels = Labels.of("__name__", "m", "n", "x".repeat(random.nextInt(3) + 1) + s);
      samples.add(new Sample(labels, now, random.nextInt(100)));
    }
    note(samples, tried);
    assertThat(store.append(samples)).isEmpty();
    note(samples, answered);
  }

  private static void note(List<Sample> samples, SortedMap<String, SortedSet<String>> in) {
    for (Sample each : samples) {
      in.computeIfAbsent(each.labels().toString(), _ -> new TreeSet<>())
          .add(each.timestampMillis() + "=" + each.value());
    }
  }

  private void assertAnsweredIsThere(String when) throws Exception {
    var found = new TreeMap<String, SortedSet<String>>();
    Contents.of(store)
        .forEach(
            (series, text) -> found.put(series, new TreeSet<>(List.of(text.trim().split(" ")))));
    assertThat(missing(answered, found)).as("%s: acknowledged but lost", when).isEmpty();
    assertThat(missing(found, tried)).as("%s: stored but never written", when).isEmpty();
  }

  /// The samples of `expected` that `actual` lacks. AssertJ's `containsAll` takes quadratic time.
  private static List<String> missing(
      Map<String, SortedSet<String>> expected, Map<String, SortedSet<String>> actual) {
    var missing = new ArrayList<String>();
    expected.forEach((series, samples) -> {
      SortedSet<String> present = actual.getOrDefault(series, new TreeSet<>());
      samples.stream()
          .filter(sample -> !present.contains(sample))
          .forEach(sample -> missing.add(series + " " + sample));
    });
    return missing;
  }
}
