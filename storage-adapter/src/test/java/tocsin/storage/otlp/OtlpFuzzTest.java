package tocsin.storage.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.memory.MemoryBudget;
import tocsin.storage.Mutants;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

class OtlpFuzzTest {
  private static final long NOW = 1_767_225_600_000L;

  @TempDir private Path folder;

  private static ProtoOut out() {
    return new ProtoOut(64);
  }

  private static ProtoOut point() {
    return out()
        .f64(3, Double.longBitsToDouble(NOW * 1_000_000))
        .message(7, OtlpReceiverTest.attribute("path", "/ä"));
  }

  /// A sum, a classic histogram and an exponential one.
  private static byte[] request() {
    var sum = out().message(1, point().f64(4, 1.5)).varint(2, 2).varint(3, 1);
    var classic =
        out()
            .f64(3, Double.longBitsToDouble(NOW * 1_000_000))
            .message(9, OtlpReceiverTest.attribute("path", "/ä"))
            .f64(4, Double.longBitsToDouble(3))
            .f64(5, 1.5)
            .f64(6, Double.longBitsToDouble(1))
            .f64(6, Double.longBitsToDouble(2))
            .f64(7, 0.5);
    var buckets = out().varint(1, 2).bytes(2, new byte[] {1, 2});
    var exponential =
        out()
            .message(1, OtlpReceiverTest.attribute("path", "/ä"))
            .f64(3, Double.longBitsToDouble(NOW * 1_000_000))
            .f64(4, Double.longBitsToDouble(3))
            .f64(5, 1.5)
            .varint(6, 4)
            .message(8, buckets);
    return OtlpReceiverTest.request(
        out().text(1, "a.sum").text(3, "By").message(7, sum),
        out().text(1, "b").text(3, "s").message(9, out().message(1, classic).varint(2, 2)),
        out().text(1, "c").message(10, out().message(1, exponential).varint(2, 2)));
  }

  @Test
  void aDamagedRequestIsReadOrRefused() throws Exception {
    try (LocalStore store =
        LocalStore.open(StoreSettings.of(folder), new PrometheusRegistry(), new Random(1))) {
      var receiver =
          new OtlpReceiver(
              store,
              () -> Instant.ofEpochMilli(NOW),
              () -> OtlpTranslation.DEFAULT,
              new OtlpMetrics(new PrometheusRegistry()),
              new Metadata(MemoryBudget.unlimited()));
      assertThat(receiver.write(request())).isInstanceOf(OtlpOutcome.Read.class);
      int refused =
          Mutants.refused(
              request(),
              bytes -> {
                OtlpOutcome outcome = receiver.write(bytes);
                assertThat(outcome).isNotInstanceOf(OtlpOutcome.Failed.class);
                if (outcome instanceof OtlpOutcome.Unreadable(String reason)) {
                  throw new IOException(reason);
                }
              });
      assertThat(refused).isPositive();
    }
  }
}
