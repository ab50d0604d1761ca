package tocsin.server.api.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLimitException;
import tocsin.server.http.BoundedInput;

/// Decompression handles corrupt input and stays within the memory limit.
class SnappyTest {
  private static final int MUTANTS = Integer.getInteger("tocsin.fuzz", 20_000);

  private static byte[] read(byte[] body) throws IOException {
    try (MessageMemory.Lease lease =
        new MessageMemory(MemoryBudget.unlimited(), new PrometheusRegistry()).lease()) {
      return Snappy.read(new ByteArrayInputStream(body), lease);
    }
  }

  @Test
  void concurrentBodiesShareAMemoryLimit() throws IOException {
    var memory = new MessageMemory(new MemoryBudget(384 << 20, Map.of()), new PrometheusRegistry());
    byte[] body = Snappy.packed(new byte[MessageMemory.MAX_BYTES]);
    try (MessageMemory.Lease first = memory.lease();
        MessageMemory.Lease second = memory.lease()) {
      assertThat(Snappy.read(new ByteArrayInputStream(body), first)).hasSize(32 << 20);
      assertThat(Snappy.read(new ByteArrayInputStream(body), second)).hasSize(32 << 20);
      try (MessageMemory.Lease third = memory.lease()) {
        assertThatThrownBy(() -> Snappy.read(new ByteArrayInputStream(body), third))
            .isInstanceOf(MemoryLimitException.class);
      }
    }
    byte[] plain = new byte[MessageMemory.MAX_BYTES];
    new Random(1).nextBytes(plain);
    try (MessageMemory.Lease again = memory.lease()) {
      assertThat(again.read(new ByteArrayInputStream(plain))).isEqualTo(plain);
    }
    try (MessageMemory.Lease again = memory.lease()) {
      byte[] more = Arrays.copyOf(plain, plain.length + 1);
      assertThatThrownBy(() -> again.read(new ByteArrayInputStream(more)))
          .isInstanceOf(BoundedInput.TooLong.class);
    }
  }

  @Test
  void aCorruptBodyIsDecodedOrRejected() throws IOException {
    byte[] message = "ab abc abcd abcde ".repeat(20).getBytes(StandardCharsets.UTF_8);
    byte[] packed = Snappy.packed(message);
    assertThat(read(packed)).isEqualTo(message);
    var random = new Random(3);
    int refused = 0;
    for (int i = 0; i < MUTANTS; i++) {
      byte[] bad = Arrays.copyOf(packed, 1 + random.nextInt(packed.length));
      for (int flips = random.nextInt(4); flips > 0; flips--) {
        bad[random.nextInt(bad.length)] = (byte) random.nextInt();
      }
      try {
        read(bad);
      } catch (IllegalArgumentException _) {
        refused++;
      }
    }
    assertThat(refused).isPositive();
  }
}
