package tocsin.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.storage.replication.Protocol.BlockInfo;

final class SampleCountsTest {
  private static final BlockInfo DENSE = block(2, 4, 900);
  private static final List<BlockInfo> PEERS = List.of(block(0, 2, 100), DENSE);

  private static BlockInfo block(long from, long to, long samples) {
    return new BlockInfo("id", from, to, samples, 0, 1, List.of());
  }

  @Test
  void compactingEarlierThanAPeerDoesNotMakeSamplesMissing() {
    assertThat(SampleCounts.isMissing(DENSE, PEERS, List.of(block(0, 4, 1_000)))).isFalse();
  }

  @Test
  void gapsAreFoundBeforeAndAfterCompaction() {
    assertThat(SampleCounts.isMissing(DENSE, PEERS, List.of())).isTrue();
    assertThat(SampleCounts.isMissing(DENSE, PEERS, List.of(block(2, 4, 800)))).isTrue();
    assertThat(SampleCounts.isMissing(DENSE, PEERS, List.of(block(0, 4, 900)))).isTrue();
  }
}
