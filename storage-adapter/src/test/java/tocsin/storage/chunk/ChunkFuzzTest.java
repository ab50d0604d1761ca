package tocsin.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.Mutants;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;

/// Chunks also come from remote servers, so any bytes must decode or be rejected.
class ChunkFuzzTest {
  private static IntHistogram histogram(int step) {
    return new IntHistogram(
        CounterResetHint.UNKNOWN,
        1,
        0.001,
        step,
        5L * step,
        step * 1.5,
        new Spans(new int[] {0, 2}, new int[] {1, 1}),
        new long[] {step, 1},
        new Spans(new int[] {-3}, new int[] {1}),
        new long[] {step},
        new double[0]);
  }

  private static List<OpenChunk> chunks() {
    var floats = new OpenXor();
    var integers = new OpenHistogram(ResetHeader.UNKNOWN, 1000, histogram(1));
    var floating = new OpenFloatHistogram(ResetHeader.GAUGE, 1000, histogram(1).toFloat());
    for (int i = 2; i < 40; i++) {
      floats.append(1000L * i + i % 3, Double.doubleToRawLongBits(Math.sqrt(i)));
      integers.append(1000L * i, histogram(i));
      floating.append(1000L * i, histogram(i).toFloat());
    }
    return List.of(floats, integers, floating);
  }

  @Test
  void aDamagedChunkIsReadOrRefused() {
    for (OpenChunk chunk : chunks()) {
      int refused =
          Mutants.refused(
              chunk.seal().array(),
              bytes ->
                  Chunk.of(chunk.encoding(), 0, 1, bytes)
                      .read(Long.MIN_VALUE, Long.MAX_VALUE, new SampleBuffer()));
      assertThat(refused).isPositive();
    }
  }

  @Test
  void aDamagedOpenChunkIsResumedOrRefused() throws Exception {
    for (OpenChunk chunk : chunks()) {
      var out = new ByteOut(64);
      chunk.saveTo(out);
      byte[] saved = out.toBytes();
      byte[] rest = Arrays.copyOfRange(saved, 1, saved.length);
      OpenChunk same = OpenChunk.resume(saved[0], new ByteIn(rest));
      assertThat(same.seal().array()).isEqualTo(chunk.seal().array());
      Mutants.refused(rest, bytes -> OpenChunk.resume(saved[0], new ByteIn(bytes)));
    }
  }
}
