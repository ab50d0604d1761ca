package tocsin.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.loop.VirtualLoop;
import tocsin.testkit.Await;

final class CompactionTest {
  @Test
  void aSmallLogLosesItsSupersededRecordsAfterAnHour(@TempDir Path folder) throws Exception {
    var loop = new VirtualLoop(Instant.parse("2026-01-01T00:00:00Z"));
    var shared =
        new MapReplica.Shared(
            null,
            new HybridClock("a"),
            new MeshMetrics(new PrometheusRegistry()),
            null,
            MeshTiming.defaults(),
            0,
            Optional.empty(),
            new PeerHealth(loop),
            new PauseCounter(loop),
            () -> {},
            _ -> true);
    try (var disk = new DiskThread("disk")) {
      var log = DurableLog.open(folder, disk);
      var store = new ReplicaStore<>(RecoveryTest.SCHEMA, loop, log, shared);
      for (int i = 0; i < 100; i++) {
        store.write("key", "value" + i);
      }
      loop.advanceTo(loop.now().plus(Duration.ofMinutes(59)));
      store.tick();
      assertThat(log.canCompact()).as("no compaction has begun").isTrue();
      loop.advanceTo(loop.now().plus(Duration.ofMinutes(1)));
      store.tick();
      Await.until("the compaction ends", () -> log.trouble().isPresent() || log.canCompact());
      assertThat(log.trouble()).isEmpty();
    }
    try (var disk = new DiskThread("disk")) {
      var records = new ArrayList<byte[]>();
      DurableLog.open(folder, disk).recover(records::add);
      assertThat(records)
          .singleElement()
          .satisfies(record -> assertThat(record).asString().contains("value99"));
    }
  }
}
