package tocsin.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.durable.NewerFormatException;
import tocsin.labels.Labels;
import tocsin.storage.codec.ByteOut;

/// A record of an unknown type that lies beyond the first mebibyte of its segment.
final class NewerRecordTest {
  @TempDir private Path folder;
  private final WalMetrics metrics = new WalMetrics(new PrometheusRegistry());

  @BeforeEach
  void writeLog() throws IOException {
    try (Wal wal = Wal.open(WalSettings.of(folder), metrics)) {
      var record = new ByteOut(1 << 21);
      WalRecords.beginSamples(record, 1, 0);
      var random = new Random(1);
      for (int i = 0; i < 200_000; i++) {
        WalRecords.sample(record, 0, i, random.nextLong());
      }
      wal.append(record);
      wal.append(record.clear().u8(12));
      WalRecords.beginSeries(record);
      WalRecords.series(record, 2, Labels.of("a", "b"));
      wal.append(record);
    }
  }

  @Test
  void failsTheCheckOfASegmentThatWillBeReplayed() {
    assertThatThrownBy(() -> WalReplay.checkFormat(folder, Optional.of(0)))
        .isInstanceOf(NewerFormatException.class);
  }

  @Test
  void failsTheCheckpointOfASegmentThatASnapshotCovers() throws IOException {
    Path segment = WalFormat.segment(folder, 0);
    long size = Files.size(segment);
    WalReplay.checkFormat(folder, Optional.of(1));
    assertThatThrownBy(() -> new Checkpoint(folder, metrics).write(1, _ -> true, 0))
        .isInstanceOf(NewerFormatException.class);
    assertThat(segment).hasSize(size);
    assertThat(WalFormat.checkpoints(folder)).isEmpty();
  }

  @Test
  void isSkippedInTheReadOnlyLogOfAnotherProgram() throws IOException {
    var refs = new ArrayList<Long>();
    WalReplay.readOnly(folder, metrics)
        .read(
            new WalVisitor() {
              @Override
              public void series(long ref, Labels labels) {
                refs.add(ref);
              }
            });
    assertThat(refs).containsExactly(2L);
  }
}
