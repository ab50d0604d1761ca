package tocsin.storage.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.promql.value.StaleMarker;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.head.AppendResult;
import tocsin.storage.head.Batch;
import tocsin.storage.head.LabelKey;
import tocsin.storage.local.Contents;
import tocsin.storage.local.DataFolder;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.read.RemoteReadSource;

/// The store writes floats, native histograms, out-of-order samples and deletions. Then `promtool`,
/// Prometheus and the store again must read the same data from its directory.
@Tag("peers")
class FoldersIT {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path folder;
  private final long start =
      Instant.now().minus(HOUR.multipliedBy(15)).toEpochMilli() / 7_200_000 * 7_200_000;

  private LocalStore open() throws IOException {
    return LocalStore.open(
        StoreSettings.of(folder.resolve("data")).withLateWindow(HOUR.multipliedBy(5)),
        new PrometheusRegistry(),
        new Random(1));
  }

  private static IntHistogram histogram(long step) {
    return new IntHistogram(
        CounterResetHint.UNKNOWN,
        1,
        0.001,
        1,
        2 * step + 1,
        step / 4.0,
        new Spans(new int[] {0, 3}, new int[] {1, 1}),
        new long[] {step, 0},
        Spans.NONE,
        new long[0],
        new double[0]);
  }

  private void fill(LocalStore store, int fromHour, int toHour) throws Exception {
    for (long at = fromHour * HOUR.toSeconds(); at < toHour * HOUR.toSeconds(); at += 30) {
      long time = start + 1000 * at;
      Batch batch = store.batch();
      for (int s = 0; s < 6; s++) {
        batch.on(LabelKey.of(Labels.of("__name__", "m" + s, "n", "ö" + s)));
        boolean ends = at % 5000 == 0;
        AppendResult verdict =
            switch (s) {
              case 0 -> batch.add(time, histogram(at));
              case 1 -> batch.add(time, histogram(at).toFloat());
              default -> batch.add(time, ends ? StaleMarker.VALUE : at * s % 1001);
            };
        assertThat(verdict).isEqualTo(AppendResult.STORED);
      }
      batch.commit();
    }
  }

  private void lately(LocalStore store, int hour) throws Exception {
    Batch batch = store.batch();
    batch.on(LabelKey.of(Labels.of("__name__", "m2", "n", "ö2")));
    for (int i = 0; i < 50; i++) {
      AppendResult late = batch.add(start + hour * HOUR.toMillis() + 1 + i * 1000L, 0.5);
      assertThat(late).isEqualTo(AppendResult.STORED_LATE);
    }
    batch.commit();
  }

  private static void maintain(LocalStore store) throws IOException {
    for (int i = 0; i < 3; i++) {
      store.maintain(Instant.now());
    }
  }

  private SortedMap<String, String> filled() throws Exception {
    try (LocalStore store = open()) {
      fill(store, 0, 8);
      maintain(store);
      lately(store, 5);
      fill(store, 8, 13);
      maintain(store);
      List<Matcher> some = List.of(Matcher.equal("__name__", "m3"));
      store.delete(some, start + HOUR.toMillis(), start + 3 * HOUR.toMillis());
      assertThat(store.blocks()).hasSizeGreaterThan(2);
      return Contents.of(store);
    }
  }

  private String promtool(String... arguments) throws Exception {
    var line = new java.util.ArrayList<>(List.of("promtool", "tsdb"));
    line.addAll(List.of(arguments));
    line.add(folder.resolve("data").toString());
    Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  @Test
  void aDataDirectoryMovesToPrometheusAndBack() throws Exception {
    SortedMap<String, String> before = filled();
    assertThat(promtool("list").lines().count()).isGreaterThan(3);
    assertThat(promtool("analyze")).contains("Series: ");
    String floats = before.get("{__name__=\"m4\", n=\"ö4\"}");
    assertThat(promtool("dump", "--match={__name__=\"m4\"}").lines().count())
        .isEqualTo(floats.split(" ").length);

    try (Peer prometheus =
        Peer.prometheus(folder, "global: {}\n", "--enable-feature=native-histograms")) {
      var source =
          new RemoteReadSource(
              new RemoteReadSource.Settings(
                  List.of(prometheus.at("/api/v1/read")), HOUR, true, 10_000_000),
              new JdkTransport(HttpClient.newHttpClient(), Map.of(), 256 << 20),
              InstantSource.system());
      assertThat(Contents.of(source)).isEqualTo(before);
    }
    assertThat(Contents.of(DataFolder.open(folder.resolve("data")))).isEqualTo(before);
    try (LocalStore store = open()) {
      assertThat(Contents.of(store)).isEqualTo(before);
      fill(store, 13, 14);
    }
  }
}
