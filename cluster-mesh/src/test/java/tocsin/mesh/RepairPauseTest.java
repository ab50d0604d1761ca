package tocsin.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RepairPauseTest {
  @Test
  void rejectedRepairsPauseWhileNewWritesAreSent() {
    var queue = new PeerDeltaQueue<Integer>(0);
    queue.repair(IntStream.range(0, 10_000).boxed().toList(), 0);
    assertThat(queue.next(0, _ -> new byte[1])).isNotEmpty();
    queue.acknowledged(queue.number(), false, 0);
    queue.add(-1, 0);
    assertThat(queue.next(0, _ -> new byte[1])).hasSize(1);
    queue.acknowledged(queue.number(), true, 0);
    assertThat(queue.next(0, _ -> new byte[1])).isEmpty();
    assertThat(queue.next(PeerDeltaQueue.REPAIR_PAUSE.toNanos(), _ -> new byte[1])).isNotEmpty();
  }
}
