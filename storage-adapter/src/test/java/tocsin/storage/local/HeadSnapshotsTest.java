package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.promql.value.StaleMarker;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.ChunkedSeries;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.head.AppendResult;
import tocsin.storage.head.Batch;
import tocsin.storage.head.Exemplars.Exemplar;
import tocsin.storage.head.LabelKey;

/// Starting from a snapshot gives the same result as replaying the whole WAL, and a damaged
/// snapshot is harmless.
class HeadSnapshotsTest {
  private static final long START = 1_767_225_600_000L;
  private static final int SERIES = 60;

  @TempDir Path root;
  private final Random random = new Random(5);
  private int generation;
  private LocalStore store;
  private long now = START;
  private boolean reorders = true;

  private Path folder() {
    return root.resolve("of-" + generation);
  }

  @BeforeEach
  void open() throws IOException {
    store =
        LocalStore.open(
            StoreSettings.of(folder()).withLateWindow(Duration.ofMinutes(30)),
            new PrometheusRegistry(),
            random);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private static Labels labels(int series) {
    return Labels.of("__name__", "m" + series % 4, "n", "é" + series);
  }

  private static IntHistogram integers(int step, boolean stale) {
    long[] deltas = step % 7 > 3 ? new long[] {step, 1} : new long[] {step};
    var spans = new Spans(new int[] {1}, new int[] {deltas.length});
    return new IntHistogram(
        CounterResetHint.UNKNOWN,
        1,
        0.001,
        stale ? 0 : step,
        stale ? 0 : 4L * step,
        stale ? StaleMarker.VALUE : step / 2.0,
        stale ? Spans.NONE : spans,
        stale ? new long[0] : deltas,
        Spans.NONE,
        new long[0],
        new double[0]);
  }

  /// Floats, both kinds of histograms, out-of-order samples, stale markers and exemplars.
  private void write(int scrapes) throws Exception {
    for (int i = 0; i < scrapes; i++) {
      now += 15_000;
      Batch batch = store.batch();
      for (int s = 0; s < SERIES; s++) {
        batch.on(LabelKey.of(labels(s)));
        int step = (int) ((now - START) / 15_000);
        boolean stale = random.nextInt(50) == 0;
        AppendResult verdict =
            switch (s % 5) {
              case 0 -> batch.add(now, integers(step, stale));
              case 1 -> batch.add(now, integers(step, stale).toFloat());
              default -> batch.add(now, stale ? StaleMarker.VALUE : random.nextInt(9));
            };
        assertThat(verdict).isEqualTo(AppendResult.STORED);
        if (reorders && s % 5 == 2 && random.nextInt(4) == 0) {
          batch.add(now - 1 - random.nextInt(900_000), 0.5);
          batch.add(new Exemplar(Labels.of("trace", "t" + now), s, now));
        }
      }
      batch.commit();
    }
  }

  private SortedMap<String, String> all() throws Exception {
    SortedMap<String, String> all = Contents.of(store);
    all.put("exemplars", store.exemplars().find(List.of(List.of()), 0, now).toString());
    return all;
  }

  /// Continues on a copy of the directory, as after a crash.
  private void die() throws IOException {
    Path left = folder();
    generation++;
    try (Stream<Path> files = Files.walk(left)) {
      for (Path file : files.toList()) {
        Files.copy(file, folder().resolve(left.relativize(file).toString()));
      }
    }
    store.close();
  }

  @Test
  void theWalBeforeASnapshotIsNotNeeded() throws Exception {
    write(300);
    store.saveSnapshot();
    write(3);
    SortedMap<String, String> before = all();
    die();
    Files.delete(folder().resolve("wal/00000000"));
    Files.delete(folder().resolve("wbl/00000000"));
    open();
    assertThat(all()).isEqualTo(before);
  }

  /// A restart must not change the chunks that end up in blocks. With out-of-order samples they
  /// depend on when those are merged.
  @Test
  void openChunksContinueAfterARestart() throws Exception {
    reorders = false;
    write(50);
    store.close();
    open();
    write(100);
    List<String> before = chunks();
    die();
    Files.delete(folder().resolve("head_image"));
    open();
    assertThat(chunks()).isEqualTo(before);
  }

  private List<String> chunks() throws Exception {
    var chunks = new ArrayList<String>();
    try (var selector = store.prepare(List.of(Matcher.promql(MatchType.MATCHES, "n", ".+")))) {
      for (var series : selector.select(0, now).series()) {
        for (Chunk chunk : ((ChunkedSeries) series).chunks(0, now)) {
          chunks.add(series.labels() + " " + HexFormat.of().formatHex(chunk.data()));
        }
      }
    }
    return chunks;
  }

  @ParameterizedTest
  @ValueSource(strings = {"head_image", "head_chunks"})
  void aDamagedSnapshotFallsBackToTheWal(String what) throws Exception {
    write(300);
    store.saveSnapshot();
    write(20);
    SortedMap<String, String> before = all();
    for (int i = 0; i < 12; i++) {
      die();
      damage(folder().resolve(what));
      open();
      assertThat(all()).isEqualTo(before);
      store.saveSnapshot();
    }
  }

  private void damage(Path file) throws IOException {
    Path one = file;
    if (Files.isDirectory(file)) {
      try (Stream<Path> files = Files.list(file)) {
        one = files.findFirst().orElseThrow();
      }
    }
    try (var bytes = new RandomAccessFile(one.toFile(), "rw")) {
      long at = random.nextLong(Math.min(10_000, bytes.length()));
      bytes.seek(at);
      int was = bytes.read();
      bytes.seek(at);
      bytes.write(was ^ 1 << random.nextInt(8));
      if (random.nextInt(3) == 0) {
        bytes.setLength(at);
      }
    }
  }

  @Test
  void deletionsAfterASnapshotAreReplayed() throws Exception {
    write(100);
    store.saveSnapshot();
    store.delete(List.of(Matcher.equal("__name__", "m2")), now - 600_000, now);
    write(10);
    store.delete(List.of(Matcher.equal("__name__", "m3")), now - 60_000, now);
    SortedMap<String, String> before = all();
    die();
    open();
    assertThat(all()).isEqualTo(before);
  }

  @Test
  void blocksAndSnapshotHoldEachSampleOnce() throws Exception {
    for (int i = 0; i < 8; i++) {
      write(200);
      SortedMap<String, String> before = all();
      store.maintain(Instant.ofEpochMilli(now));
      store.maintain(Instant.ofEpochMilli(now));
      assertThat(all()).isEqualTo(before);
      die();
      open();
      assertThat(all()).isEqualTo(before);
    }
    assertThat(store.blocks()).hasSizeGreaterThan(1);
  }

  @Test
  void aHistogramSentAgainAfterARestartIsNoError() throws Exception {
    write(10);
    FloatHistogram last = integers(10, false).toFloat();
    Batch batch = store.batch();
    batch.on(LabelKey.of(Labels.of("__name__", "h")));
    batch.add(now, last);
    batch.commit();
    store.close();
    open();
    Batch again = store.batch();
    again.on(LabelKey.of(Labels.of("__name__", "h")));
    assertThat(again.add(now, last)).isEqualTo(AppendResult.SAME);
  }
}
