package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Receipt;

/// Rules whose results reach their storage through a queue.
class QueuedResultsTest {
  private final World world = new World();
  private Duration latency = Duration.ofMillis(100);
  private Optional<String> rejection = Optional.empty();

  QueuedResultsTest() {
    world.shared = true;
    world.result("load", Labels.EMPTY, 1);
    world.queue =
        samples -> {
          var settled = new CompletableFuture<Void>();
          world.loop.after(
              latency,
              () -> {
                world.results.put(samples.getFirst().labels().get(Labels.METRIC_NAME), samples);
                settled.complete(null);
              });
          return new Receipt(
              List.of(), settled, () -> settled.isDone() ? rejection : Optional.empty());
        };
  }

  /// Runs a group until ten seconds after its first evaluation is due.
  private void run(String rules) {
    world.run("groups: [{name: g, rules: [" + rules + "]}]");
    for (int i = 0; i < 60 && world.evaluated.isEmpty(); i++) {
      pass(1);
    }
    pass(9);
  }

  private void pass(int seconds) {
    world.loop.advance(Duration.ofSeconds(seconds));
  }

  private String error() {
    return world.groups().getFirst().rules().getFirst().lastError();
  }

  @Test
  void aRuleReadsWhatTheRulesBeforeItHaveRecorded() {
    run("{record: a, expr: load}, {record: b, expr: a}, {alert: High, expr: b}");
    assertThat(world.alerts).hasSize(1);
  }

  @Test
  void writesThatHangDelayAPageOnce() {
    latency = Duration.ofDays(1);
    world.result("a", Labels.EMPTY, 1);
    run(
        "{record: a, expr: load}, {record: b, expr: a}, {alert: High, expr: b}, {alert:"
            + " Other, expr: load}");
    assertThat(world.alerts).singleElement().matches(alert -> alert.name().equals("Other"));
  }

  @Test
  void independentRulesShareAWrite() {
    run("{record: a, expr: load}, {record: b, expr: load}, {alert: High, expr: load}");
    assertThat(world.writes).isOne();
    assertThat(world.results).containsKeys("a", "b", "ALERTS_FOR_STATE");
  }

  @Test
  void aRejectionShowsOnTheRuleUntilAWriteSucceeds() {
    rejection = Optional.of("series limit");
    run("{record: a, expr: load}");
    assertThat(error()).isEqualTo("series limit");

    rejection = Optional.empty();
    pass(30);
    assertThat(error()).isEmpty();
    assertThat(world.evaluated).hasSize(2);
  }

  @Test
  void aLateRejectionShowsInTheNextEvaluation() {
    rejection = Optional.of("series limit");
    latency = Duration.ofSeconds(20);
    run("{record: a, expr: load}");
    pass(30);
    assertThat(error()).isEqualTo("series limit");
  }
}
