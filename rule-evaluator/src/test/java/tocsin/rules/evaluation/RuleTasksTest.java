package tocsin.rules.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.testkit.SimLoop;

class RuleTasksTest {
  private final SimLoop loop = new SimLoop();
  private final ArrayDeque<Runnable> threads = new ArrayDeque<>();
  private final RuleTasks tasks = new RuleTasks(loop, threads::add);
  private final List<String> done = new ArrayList<>();

  private void submit(String name, Runnable meanwhile) {
    tasks.run(
        true,
        () -> {
          meanwhile.run();
          return () -> done.add(name);
        });
  }

  private void runThread() {
    threads.remove().run();
    loop.advance(Duration.ZERO);
  }

  @Test
  void copiesThatAreDueTogetherShareAThread() {
    submit("a", () -> {});
    submit("b", () -> {});
    loop.advance(Duration.ZERO);
    runThread();
    loop.advance(Duration.ofSeconds(1));
    assertThat(done).containsExactly("a", "b");
    assertThat(threads).isEmpty();
  }

  @Test
  void aSlowCopyHoldsUpNeitherThoseBeforeItNorThoseAfterIt() {
    submit("before", () -> {});
    submit(
        "slow",
        () -> {
          loop.advance(Duration.ofMillis(50));
          assertThat(done).containsExactly("before");
          runThread();
        });
    submit("after", () -> {});
    loop.advance(Duration.ZERO);
    runThread();
    assertThat(done).containsExactly("before", "after", "slow");
  }
}
