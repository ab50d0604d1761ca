package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.promql.source.ArrivalListener;
import tocsin.rules.SampleSink;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.local.RecordedArrivals.Late;

final class ArrivalsTest {
  private static final Instant NOW = Instant.parse("2026-01-10T00:50:00Z");
  private static final long THROUGH = NOW.toEpochMilli();
  private static final Labels UP = Labels.of("__name__", "up");

  @TempDir Path folder;
  private LocalStore store;
  private RecordedArrivals arrivals;

  @BeforeEach
  void open() throws Exception {
    var settings = StoreSettings.of(folder).withLateWindow(Duration.ofHours(4));
    store = LocalStore.open(settings, new PrometheusRegistry(), new Random(1));
    arrivals = new RecordedArrivals(store, THROUGH);
  }

  @AfterEach
  void close() throws Exception {
    store.close();
  }

  private static Sample up(long offset) {
    return new Sample(UP, THROUGH + offset, 1);
  }

  @Test
  void theOldestSampleBeforeAListenerIsRemembered() {
    store.watch(ArrivalListener.NONE);
    store.append(List.of(up(-20), up(-10)));
    store.watch(arrivals);
    store.append(List.of(up(-30)));
    assertThat(store.oldestUnwatched()).isEqualTo(THROUGH - 20);
  }

  @Test
  void punctualSamplesAreReceivedAndNotLate() {
    store.append(List.of(up(1), up(2)));
    assertThat(arrivals.received).containsExactly(THROUGH + 1);
    assertThat(arrivals.late).isEmpty();
  }

  @Test
  void theMissedSamplesOfASenderAreLateOnlyOnce() {
    var samples = List.of(up(-20), up(-30), up(-10), up(0), up(10));
    assertThat(store.append(samples)).isEmpty();
    assertThat(store.append(samples)).isEmpty();
    assertThat(arrivals.received).containsExactly(THROUGH - 30);
    assertThat(arrivals.late)
        .extracting(Late::timestamp)
        .containsExactlyInAnyOrder(THROUGH - 30, THROUGH - 20, THROUGH - 10, THROUGH);
    assertThat(arrivals.punctual).containsExactly(THROUGH + 10);
    assertThat(arrivals.lateFromSenders).isEqualTo(arrivals.late);
  }

  @Test
  void ownMetricsCanBeLateButOwnResultsCannot() {
    SampleSink results = store.own(() -> NOW);
    for (String name : List.of("ALERTS", "job:up:sum")) {
      Labels series = Labels.of("__name__", name);
      assertThat(results.append(List.of(new Sample(series, THROUGH, 1)))).isEmpty();
      assertThat(results.replace(List.of(new Sample(series, THROUGH, 2)))).isEmpty();
    }
    store.ownMetrics(() -> NOW).append(List.of(up(-5)));
    assertThat(arrivals.received).isEmpty();
    assertThat(arrivals.late).containsExactly(new Late(UP, THROUGH - 5));
    assertThat(arrivals.lateFromSenders).isEmpty();
  }
}
