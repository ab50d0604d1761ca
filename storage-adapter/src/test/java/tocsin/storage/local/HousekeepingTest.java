package tocsin.storage.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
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
import tocsin.rules.SampleSink.Sample;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;

class HousekeepingTest {
  private static final Labels UP = Labels.of("__name__", "up");

  @TempDir Path folder;
  private final SimLoop loop = new SimLoop();
  private final Skewed member = new Skewed(loop, Duration.ZERO);

  private LocalStore store;
  private Housekeeping housekeeping;
  private int handoffs;

  @BeforeEach
  void open() throws IOException {
    store = LocalStore.open(StoreSettings.of(folder), new PrometheusRegistry(), new Random(1));
    housekeeping =
        Housekeeping.start(
            store,
            member,
            task -> {
              handoffs++;
              task.run();
            });
    Instant now = loop.now();
    for (Instant at = now.minus(Duration.ofHours(12)); at.isBefore(now); at = at.plusSeconds(600)) {
      store.append(List.of(new Sample(UP, at.toEpochMilli(), 1)));
    }
    loop.advance(Duration.ofMinutes(5));
  }

  @AfterEach
  void close() throws IOException {
    housekeeping.close();
    store.close();
  }

  @Test
  void blocksAreWrittenAndAClockThatIsAheadForAMomentDeletesNone() throws Exception {
    assertThat(store.blocks()).isNotEmpty();
    var before = Contents.of(store);
    member.skew(Duration.ofDays(400));
    loop.advance(Duration.ofMinutes(30));
    assertThat(Contents.of(store)).isEqualTo(before);
    member.skew(Duration.ZERO);
    loop.advance(Duration.ofMinutes(5));
    assertThat(Contents.of(store)).isEqualTo(before);
  }

  @Test
  void aClockThatStaysAheadIsTrustedAfterAnHour() {
    member.skew(Duration.ofDays(400));
    loop.advance(Duration.ofMinutes(65));
    assertThat(store.blocks()).isEmpty();
  }

  @Test
  void anIdleStoreIsOnlyMaintainedAndAWriteIsSyncedWithinASecond() {
    handoffs = 0;
    loop.advance(Duration.ofMinutes(2));
    assertThat(handoffs).isEqualTo(2);

    store.append(List.of(new Sample(UP, loop.now().toEpochMilli(), 1)));
    assertThat(store.needsSync()).isTrue();
    loop.advance(Duration.ofSeconds(1));
    assertThat(store.needsSync()).isFalse();
  }
}
