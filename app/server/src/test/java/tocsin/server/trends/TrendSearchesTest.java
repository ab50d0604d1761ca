package tocsin.server.trends;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.layout.Trend;

final class TrendSearchesTest {
  private static final List<Alert> ALERTS =
      List.of(
          new Alert(
              Labels.of("a", "b"),
              Labels.EMPTY,
              Instant.EPOCH,
              Instant.MAX,
              Instant.EPOCH,
              "",
              false));
  private static final Optional<Trend> TREND =
      Optional.of(new Trend(List.of(1.0), List.of(), Duration.ofHours(1)));

  private Instant now = Instant.EPOCH;
  private final TrendSearches searches = new TrendSearches(() -> now, new PrometheusRegistry());
  private final AtomicInteger queries = new AtomicInteger();

  @Test
  void aStormGetsFewTrends() throws Throwable {
    searches.use(_ ->
        _ -> {
          queries.incrementAndGet();
          return TREND;
        });
    for (int i = 0; i < 1_000; i++) {
      searches.find("r", ALERTS);
    }
    assertThat(queries).hasValueLessThanOrEqualTo(TrendSearches.BURST);
    now = now.plusSeconds(60);
    eventually(() -> assertThat(searches.find("r", ALERTS)).hasSize(1));
  }

  @Test
  void aStorageThatHangsIsAskedOnce() throws Throwable {
    var answer = new CountDownLatch(1);
    searches.use(_ ->
        _ -> {
          queries.incrementAndGet();
          answer.await();
          return TREND;
        });
    assertThat(searches.find("r", ALERTS)).isEmpty();
    assertThat(searches.find("r", ALERTS)).isEmpty();
    eventually(() -> assertThat(queries).hasValue(1));
    answer.countDown();
    eventually(() -> assertThat(searches.find("r", ALERTS)).hasSize(1));
  }

  @Test
  void aFailedQueryFailsNoMessage() throws InterruptedException {
    searches.use(_ ->
        _ -> {
          throw new IllegalArgumentException("parse error");
        });
    assertThat(searches.find("r", ALERTS)).isEmpty();
  }

  @Test
  void theFirstSearchMayBeSlow() throws InterruptedException {
    searches.use(_ ->
        _ -> {
          Thread.sleep(1_000);
          return TREND;
        });
    assertThat(searches.find("r", ALERTS)).hasSize(1);
  }
}
