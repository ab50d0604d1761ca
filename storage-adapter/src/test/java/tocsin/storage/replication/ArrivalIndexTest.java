package tocsin.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArrivalIndexTest {
  @TempDir Path folder;

  private ArrivalIndex open(Instant now) throws IOException {
    return new ArrivalIndex(
        new StateFile(folder.resolve("arrivals")), now, () -> 0, new Random(now.getEpochSecond()));
  }

  @Test
  void aBackfillIsRememberedAfterACrashAndAClockStep() throws IOException {
    ArrivalIndex index = open(ReplicaCluster.NOW);
    index.record(9_000_000, true);
    Cursor cursor = index.cursor();
    index.record(1_000_000, true);
    index.record(990_000, true);
    assertThat(index.oldestSince(cursor, Duration.ZERO)).isEqualTo(990_000);
    assertThat(open(Instant.EPOCH).oldestSince(cursor, Duration.ZERO))
        .isBetween(900_000L, 990_000L);
  }

  @Test
  void aCopyStartsAfterWhatArrivedBeforeTheCursor() throws IOException {
    ArrivalIndex first = open(ReplicaCluster.NOW);
    first.record(1_000_000, true);
    first.record(9_000_000, true);
    first.save();
    ArrivalIndex second = open(ReplicaCluster.NOW.plusSeconds(600));
    assertThat(second.oldestSince(second.cursor(), Duration.ofSeconds(60)))
        .isBetween(8_900_000L, 9_000_000L);
  }

  @Test
  void aDamagedFileMakesPeersCompareEverything() throws IOException {
    Cursor cursor = open(ReplicaCluster.NOW).cursor();
    Files.writeString(folder.resolve("arrivals"), "damaged");
    assertThat(open(Instant.EPOCH).oldestSince(cursor, Duration.ZERO)).isEqualTo(Long.MIN_VALUE);
  }
}
