package tocsin.late.hold;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.testkit.HomeReplication;
import tocsin.testkit.SimLoop;

final class HoldsTest {
  @Test
  void aHoldIsChargedOnceForWhatItKeeps() {
    var loop = new SimLoop();
    MemoryPool memory = MemoryBudget.unlimited().pool(MemoryUse.ALERTS);
    var map = new HomeReplication("a").open(HoldSchema.MAP, loop);
    var holds = new Holds(map, loop::now, _ -> true, memory);
    Instant now = loop.now();
    var ended = new Alert(Labels.of("alertname", "A"), Labels.EMPTY, now, now, now, "", false);

    holds.hold(ended);
    long plain = memory.used();
    holds.correct(now.minusSeconds(60), now, List.of(ended));
    long withGap = memory.used();
    holds.correct(now, now, List.of(ended));

    assertThat(plain).isPositive().isLessThan(withGap).isEqualTo(memory.used());
  }
}
