package tocsin.server.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

final class BackupSourceTest {
  @TempDir Path data;

  @Test
  void aBackupFindsADamagedBlockAndArchivesItsMarker() throws IOException {
    Path archive = data.resolve("backup.zip");
    Files.createDirectories(data.resolve("history"));
    try (var store =
        LocalStore.open(
            StoreSettings.of(data.resolve("samples")), new PrometheusRegistry(), new Random(1))) {
      assertThat(store.append(List.of(new Sample(Labels.of("__name__", "up"), 1_000, 1))))
          .isEmpty();
      store.replica().flushHead(60_000, Instant.ofEpochSecond(60));
      Path block = store.replica().blocks().getFirst().folder();
      Files.write(block.resolve("chunks/000001"), new byte[12], StandardOpenOption.WRITE);

      try (var out = Files.newOutputStream(archive)) {
        new BackupSource(
                data, 1, Map::of, store, InstantSource.system(), () -> Instant.EPOCH, () -> true)
            .writeTo(out, BackupSource.Samples.REQUIRED);
      }

      try (var zip = new ZipFile(archive.toFile())) {
        assertThat(zip.getEntry(data.relativize(block) + "/damaged")).isNotNull();
        assertThat(zip.getInputStream(zip.getEntry("manifest.json")))
            .asString(UTF_8)
            .contains("samples of the damaged block " + block.getFileName());
      }
    }
  }
}
