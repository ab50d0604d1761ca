package tocsin.promql.eval;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.eval.Result.Value;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.value.SampleBuffer;

/// Two rules of a group read the same selector.
class SharingTest {
  private static final List<String> RULES = List.of("sum(m)", "max(m)");

  private final CountingSource source = new CountingSource();
  private final Engine engine =
      new Engine(
          source,
          EngineOptions.SERVER,
          Engine.Limits.SERVER,
          new EngineMetrics(new PrometheusRegistry()));
  private final Sharing sharing = engine.sharing(RULES, Set.of());
  private final Prepared sum = engine.prepare(RULES.getFirst(), sharing);
  private final Prepared max = engine.prepare(RULES.getLast(), sharing);

  @Test
  void rulesKeepTheirPlansWhicheverComesFirst() {
    for (int time = 1; time < 40; time += 2) {
      evaluate(time, sum, max);
      evaluate(time + 1, max, sum);
    }

    assertThat(source.reads).hasValue(40);
    assertThat(source.closed).hasValue(0);
  }

  @Test
  void aRuleThatNoLongerComesFirstReleasesItsSeries() {
    evaluate(1, max, sum);
    for (int time = 2; time < 40; time++) {
      evaluate(time, sum, max);
    }

    assertThat(source.closed).hasValue(1);
  }

  @Test
  void rulesThatStartTogetherReadOnce() throws InterruptedException {
    Thread second = Thread.ofPlatform().unstarted(() -> evaluate(1, max));
    source.duringFirstRead =
        () -> {
          second.start();
          while (second.isAlive() && second.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
          }
        };

    evaluate(1, sum);
    second.join();

    assertThat(source.reads).hasValue(1);
  }

  private static void evaluate(long time, Prepared... rules) {
    for (Prepared rule : rules) {
      assertThat(((Value.Vector) rule.instant(time, Engine.QueryOptions.none()).value()).samples())
          .singleElement()
          .satisfies(sample -> assertThat(sample.value()).isEqualTo((double) time));
    }
  }

  /// One series, whose value is the time.
  private static final class CountingSource
      implements SeriesSource, SeriesSource.Selector, SeriesSource.Series {
    final AtomicInteger reads = new AtomicInteger();
    final AtomicInteger closed = new AtomicInteger();
    Runnable duringFirstRead = () -> {};

    @Override
    public Selector prepare(List<Matcher> matchers) {
      return this;
    }

    @Override
    public Selection select(
        long fromExclusive, long toInclusive, CancellationCheck cancellationCheck) {
      return new Selection(List.of(this), List.of());
    }

    @Override
    public void close() {
      closed.incrementAndGet();
    }

    @Override
    public Labels labels() {
      return Labels.of("__name__", "m");
    }

    @Override
    public void read(long fromExclusive, long toInclusive, SampleBuffer into) {
      if (reads.incrementAndGet() == 1) {
        duringFirstRead.run();
      }
      into.add(toInclusive, (double) toInclusive);
    }
  }
}
