package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink.Sample;

/// A sender writes the same series as a rule. Times are in seconds.
final class RecordedTwiceTest {
  private static final long START = 1_767_225_600_000L;

  @TempDir Path folder;
  private LocalStore store;
  private String metric = "job:queue:sum";

  @BeforeEach
  void open() throws IOException {
    store =
        LocalStore.openChecked(
            StoreSettings.of(folder),
            new PrometheusRegistry(),
            new Random(1),
            new MemoryBudget(1 << 30, Map.of()));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private List<Sample> sample(int second, double value) {
    return List.of(new Sample(Labels.of("__name__", metric), START + 1_000L * second, value));
  }

  private void send(int second) {
    store.append(sample(second, second));
  }

  private void evaluate(int second, double value) {
    var clock = InstantSource.fixed(Instant.ofEpochMilli(START).plusSeconds(second));
    assertThat(store.own(clock).append(sample(second, value))).isEmpty();
  }

  private List<Integer> stored() throws SourceException {
    var samples = new SampleBuffer();
    try (var selector = store.prepare(List.of(Matcher.equal("__name__", metric)))) {
      selector.select(0, Long.MAX_VALUE).series().getFirst().read(0, Long.MAX_VALUE, samples);
    }
    return IntStream.range(0, samples.size())
        .mapToObj(i -> (int) ((samples.timestamp(i) - START) / 1_000))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"job:queue:sum", "ALERTS"})
  void aRuleTakesTheSeriesOverAndGivesItBack(String name) throws SourceException {
    metric = name;
    send(5);
    evaluate(0, 1);
    send(20);
    evaluate(15, 1);
    send(35);
    evaluate(30, StaleMarker.VALUE);
    send(50);
    assertThat(stored()).containsExactly(0, 5, 15, 30, 50);
  }

  @Test
  void aRuleDoesNotShutOutTheScrapesOfAMetric() throws SourceException {
    metric = "queue_length";
    evaluate(0, 1);
    send(20);
    evaluate(15, 1);
    send(35);
    assertThat(stored()).containsExactly(0, 15, 20, 35);
  }

  @Test
  void aRuleThatHasStoppedLosesTheSeries() throws SourceException {
    evaluate(0, 1);
    send(299);
    send(301);
    assertThat(stored()).containsExactly(0, 301);
  }
}
