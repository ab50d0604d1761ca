package tocsin.rules.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.memory.Admission;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;

class RuleMemoryTest {
  @Test
  void theTimelinesOfAFloodLeaveRoomForASmallRule() {
    var budget = new MemoryBudget(100 << 20, Map.of());
    var memory = new RuleMemory(budget);
    MemoryPool state = budget.pool(MemoryUse.RULE_STATE);
    state.add("Flood", state.limit() * 4 / 5);
    state.add(RuleMemory.TIMELINES, state.limit() / 2);
    assertThat(memory.fits("Small", 1_000, Admission.NEW)).isTrue();
    assertThat(memory.fits("Flood", 1_000, Admission.NEW)).isFalse();

    state.add("Others", state.limit() / 2);
    assertThat(memory.fits("Small", 1_000, Admission.NEW)).as("beyond the headroom").isFalse();
  }
}
