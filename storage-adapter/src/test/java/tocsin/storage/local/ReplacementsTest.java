package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink;
import tocsin.rules.SampleSink.Reason;
import tocsin.rules.SampleSink.Refused;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.ChunkedSeries;
import tocsin.testkit.Draw;
import tocsin.testkit.Seeded;

/// Compares a store that takes replacements and reordered samples with a sorted map.
final class ReplacementsTest {
  private static final long START = 1_767_225_600_000L;
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final Labels PUSHED = Labels.of("__name__", "pushed");
  private static final List<Labels> RESULTS =
      List.of(
          Labels.of("__name__", "job:a"),
          Labels.of("__name__", "ALERTS"),
          Labels.of("__name__", "job:only_replaced"));

  @TempDir Path folder;
  private final Random names = new Random(1);
  private final Map<Labels, NavigableMap<Long, String>> model = new HashMap<>();
  private Path directory;
  private MemoryBudget budget;
  private LocalStore store;
  private long now;

  private LocalStore open(Path from) throws IOException {
    budget = new MemoryBudget(1 << 30, Map.of());
    var settings = StoreSettings.of(from).withLateWindow(Duration.ofHours(4));
    return LocalStore.openChecked(settings, new PrometheusRegistry(), names, budget);
  }

  private void begin() throws IOException {
    directory = Files.createTempDirectory(folder, "store");
    store = open(directory);
    model.clear();
    now = START;
  }

  private SampleSink results() {
    return store.own(() -> Instant.ofEpochMilli(now));
  }

  private void maintain() throws IOException {
    store.maintain(Instant.ofEpochMilli(now));
  }

  @Test
  void theLatestReplacementWinsInEveryRead() {
    Seeded.forAll(
        Integer.getInteger("cases", 12),
        draw -> draw,
        draw -> {
          begin();
          for (int step = 0; step < 70; step++) {
            step(draw);
            check(store, draw);
          }
          String name = store.snapshot(true, Instant.ofEpochMilli(now));
          check(store, draw);
          store.close();
          try (LocalStore restored = open(directory.resolve("snapshots").resolve(name))) {
            check(restored, draw);
          }
        });
  }

  private void step(Draw draw) throws IOException {
    switch (draw.intBetween(0, 12)) {
      case 0, 1, 2 -> advance(draw);
      case 3, 4, 5 -> replace(draw);
      case 6 -> fillGaps(draw);
      case 7, 8 -> maintain();
      case 9 -> store.saveSnapshot();
      case 10 -> delete(draw);
      case 11 -> {
        store.close();
        store = open(directory);
      }
      default -> {
        // A crash, after which the snapshot may be unusable.
        if (draw.random().nextBoolean()) {
          Files.deleteIfExists(directory.resolve("head_image"));
        }
        store = open(directory);
      }
    }
  }

  private void advance(Draw draw) {
    var pushed = new ArrayList<Sample>();
    var recorded = new ArrayList<Sample>();
    for (int i = draw.intBetween(1, 90); i > 0; i--) {
      now += MINUTE;
      pushed.add(new Sample(PUSHED, now, now));
      recorded.add(new Sample(RESULTS.get(0), now, draw.intBetween(0, 2)));
      recorded.add(result(RESULTS.get(1), now, draw));
    }
    stored(pushed, store.append(pushed));
    stored(recorded, results().append(recorded));
  }

  private void replace(Draw draw) {
    int reach = draw.oneOf(List.of(2, 30, 240));
    List<Sample> samples =
        draw.list(
            1,
            120,
            () ->
                result(
                    draw.oneOf(RESULTS), now - MINUTE / 2 * draw.intBetween(0, 2 * reach), draw));
    stored(samples, results().replace(samples));
  }

  private void delete(Draw draw) throws IOException {
    Labels series = draw.oneOf(List.of(PUSHED, RESULTS.get(0), RESULTS.get(2)));
    long from = now - MINUTE / 2 * draw.intBetween(0, 480);
    long to = from + MINUTE * draw.oneOf(List.of(0, 30));
    store.delete(List.of(Matcher.equal("__name__", series.get("__name__"))), from, to);
    model.getOrDefault(series, new TreeMap<>()).subMap(from, true, to, true).clear();
  }

  private void fillGaps(Draw draw) {
    var samples = new ArrayList<Sample>(List.of(new Sample(PUSHED, now, now)));
    for (int i = draw.intBetween(1, 200); i > 0; i--) {
      long at = now - MINUTE / 4 * draw.intBetween(0, 4 * 240);
      samples.add(new Sample(PUSHED, at, at));
    }
    stored(samples, store.append(samples));
  }

  private static Sample result(Labels series, long at, Draw draw) {
    int value = draw.intBetween(1, 3);
    return switch (draw.intBetween(0, 5)) {
      case 0 -> new Sample(series, at, StaleMarker.VALUE);
      case 1, 2 -> new Sample(series, at, 0, histogram(value));
      default -> new Sample(series, at, value);
    };
  }

  private static FloatHistogram histogram(int count) {
    return new FloatHistogram(
        CounterResetHint.UNKNOWN,
        0,
        0,
        0,
        count,
        count,
        new Spans(new int[] {count}, new int[] {1}),
        new double[] {count},
        Spans.NONE,
        new double[0],
        new double[0]);
  }

  private void stored(List<Sample> samples, List<Refused> refused) {
    assertThat(refused).isEmpty();
    for (Sample each : samples) {
      model
          .computeIfAbsent(each.labels(), _ -> new TreeMap<>())
          .put(each.timestampMillis(), text(each.value(), each.histogram()));
    }
  }

  private static String text(double value, FloatHistogram histogram) {
    if (StaleMarker.is(histogram == null ? value : histogram.sum())) {
      return "stale";
    }
    return histogram == null ? String.valueOf(value) : "histogram " + histogram.count();
  }

  private static List<Map.Entry<Long, String>> entries(SampleBuffer samples, long from, long to) {
    var entries = new ArrayList<Map.Entry<Long, String>>();
    for (int i = 0; i < samples.size(); i++) {
      if (samples.timestamp(i) > from && samples.timestamp(i) <= to) {
        entries.add(Map.entry(samples.timestamp(i), text(samples.value(i), samples.histogram(i))));
      }
    }
    return entries;
  }

  private void check(LocalStore source, Draw draw) throws Exception {
    long past = now - MINUTE / 2 * draw.intBetween(0, 480);
    for (Labels labels : model.keySet()) {
      check(source, labels, 0, now);
      check(source, labels, now - 5 * MINUTE, now);
      check(source, labels, past - 2 * MINUTE, past);
    }
  }

  private void check(LocalStore source, Labels labels, long from, long to) throws Exception {
    var expected = List.copyOf(model.get(labels).subMap(from, false, to, true).entrySet());
    var read = new SampleBuffer();
    var again = new SampleBuffer();
    var last = new SampleBuffer();
    var chunked = new SampleBuffer();
    try (var selector =
        source.prepare(List.of(Matcher.equal("__name__", labels.get("__name__"))))) {
      for (var series : selector.select(from, to).series()) {
        assertThat(series.mayHold(from, to) || expected.isEmpty()).isTrue();
        series.read(from, to, read);
        series.readAgain(from, to, again);
        series.last(from, to, last);
        for (Chunk chunk : ((ChunkedSeries) series).chunks(from, to)) {
          chunk.read(from, to, chunked);
        }
      }
    }
    assertThat(entries(read, from, to)).as("read %s", labels).isEqualTo(expected);
    assertThat(entries(again, from, to)).as("readAgain %s", labels).isEqualTo(expected);
    assertThat(entries(chunked, from, to)).as("chunks %s", labels).isEqualTo(expected);
    assertThat(entries(last, from, to))
        .as("last %s", labels)
        .isEqualTo(expected.subList(Math.max(0, expected.size() - 1), expected.size()));
  }

  private void writeBlocks() throws IOException {
    begin();
    for (; now < START + 8 * HOUR; now += MINUTE) {
      store.append(List.of(new Sample(PUSHED, now, 1)));
    }
    maintain();
    maintain();
  }

  @Test
  void aReplacementOlderThanSixHoursIsTooOld() throws Exception {
    writeBlocks();
    var oldest = new Sample(RESULTS.getFirst(), now - 6 * HOUR, 1);
    var older = new Sample(RESULTS.getFirst(), now - 6 * HOUR - 1, 1);
    assertThat(results().replace(List.of(oldest, older)))
        .extracting(Refused::sample, Refused::reason)
        .containsExactly(tuple(older, Reason.TOO_OLD));
    store.close();
  }

  @Test
  @Tag("peers")
  void promtoolSeesOnlyTheNewValueOfASampleInABlock() throws Exception {
    writeBlocks();
    long at = now - 3 * HOUR;
    assertThat(results().replace(List.of(new Sample(PUSHED, at, 2)))).isEmpty();
    Path snapshot =
        directory.resolve("snapshots").resolve(store.snapshot(true, Instant.ofEpochMilli(now)));
    Files.createDirectory(snapshot.resolve("wal")); // promtool needs it, even if it is empty
    assertThat(DeletionTest.dump(snapshot)).hasSize(8 * 60).contains(PUSHED + " " + at + "=2.0");
    store.close();
  }

  @Test
  void replacementsTakeMemoryUntilTheyAreInChunks() throws Exception {
    writeBlocks();
    results().append(List.of(new Sample(RESULTS.getFirst(), now, 1)));
    long before = budget.pool(MemoryUse.SERIES).used();
    results().replace(List.of(new Sample(RESULTS.getFirst(), now, 2)));
    assertThat(budget.pool(MemoryUse.SERIES).used()).isGreaterThan(before);
    maintain();
    assertThat(budget.pool(MemoryUse.SERIES).used()).isEqualTo(before);
    store.close();
  }
}
