package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.notify.RouteLabels;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.pipeline.World.Member;

/// A notification that hangs or cannot be built holds up no other.
final class FaultIsolationTest {
  private static final SendResult OK = new SendResult.Delivered(Map.of(), "ok");
  private static final SendResult TIMEOUT =
      new SendResult.Retryable(Duration.ZERO, FailureReason.CONTEXT_DEADLINE_EXCEEDED, "timeout");

  private final World world = new World();

  @ParameterizedTest
  @CsvSource({"true, 20, 200", "true, 300, 1", "true, 300, 200", "false, 20, 200"})
  void aPageIsSentAtOnceWhileOtherGroupsTimeOut(boolean templated, int groups, int after) {
    world.templatedTarget = templated;
    world.sendTakes = Duration.ofSeconds(60);
    world.answer = sent -> sent.groupLabels().get("alertname").equals("Page") ? OK : TIMEOUT;
    Member a = world.start("a");
    for (int i = 0; i < groups; i++) {
      a.post(world.firing("Down" + i, "down"));
    }
    world.advance(after);
    a.post(world.firing("Page", "up"));
    world.advance(71);
    assertThat(world.sent).contains((after + 70) + "s pager, first notification: +up");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNotificationThatCannotBeBuiltIsLeftToAPeer(boolean templated) {
    world.templatedTarget = templated;
    world.start("a", unbuildable());
    Member b = world.start("b");
    world.advance(1);
    for (int i = 0; i < 8; i++) {
      b.post(world.firing("Down" + i, "x" + i));
    }
    world.advance(45);
    assertThat(world.delivered()).hasSize(8).doesNotHaveDuplicates();
  }

  @Test
  void aNotificationThatCannotBeBuiltIsADeadLetter() {
    Member a = world.start("a", unbuildable());
    for (int i = 0; i < 200; i++) {
      a.post(world.firing("Down" + i, "x"));
    }
    world.advance(15);
    assertThat(a.pipeline.notifications().outboxEntries().open())
        .hasSize(200)
        .allSatisfy(entry ->
            assertThat(entry.outboxEntry().cause())
                .endsWith("internal error: IllegalStateException"));
  }

  private PipelineConfig unbuildable() {
    PipelineConfig config = world.config(World.groupedByName());
    RouteLabels failing =
        (_, _) -> {
          throw new IllegalStateException("a bug in a template function");
        };
    return new PipelineConfig(
        config.route(),
        config.receivers(),
        config.inhibitRules(),
        config.timeIntervals(),
        config.resolveTimeout(),
        failing,
        config.outbox());
  }
}
