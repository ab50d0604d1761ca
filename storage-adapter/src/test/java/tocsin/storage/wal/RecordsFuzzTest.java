package tocsin.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.storage.Mutants;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;

/// A valid checksum does not imply a well-formed record.
class RecordsFuzzTest {
  private static final WalVisitor NOBODY = new WalVisitor() {};

  private static final IntHistogram HISTOGRAM =
      new IntHistogram(
          CounterResetHint.UNKNOWN,
          -53,
          0,
          0,
          3,
          1.5,
          new Spans(new int[] {0}, new int[] {2}),
          new long[] {1, 1},
          Spans.NONE,
          new long[0],
          new double[] {0.5});

  private static List<byte[]> records() {
    var all = new ArrayList<byte[]>();
    var out = new ByteOut(64);
    WalRecords.beginSeries(out);
    WalRecords.series(out, 7, Labels.of("__name__", "m", "ä", "ö"));
    WalRecords.series(out, 8, Labels.of("__name__", "m"));
    all.add(out.toBytes());
    WalRecords.beginSamples(out, 7, 1000);
    WalRecords.sample(out, 0, 0, 5);
    WalRecords.sample(out, 1, -5, Long.MIN_VALUE);
    all.add(out.toBytes());
    WalRecords.beginTombstones(out);
    WalRecords.tombstone(out, 7, -5, 90_000);
    all.add(out.toBytes());
    WalRecords.exemplar(out, 7, 1000, 0.5, Labels.of("trace", "t"));
    all.add(out.toBytes());
    WalRecords.beginHistograms(out, true, 7, 1000);
    HistogramRecords.write(out.varint(0).varint(0), HISTOGRAM);
    all.add(out.toBytes());
    WalRecords.beginFloatHistograms(out, true, 7, 1000);
    HistogramRecords.write(out.varint(0).varint(0), HISTOGRAM.toFloat());
    all.add(out.toBytes());
    return all;
  }

  @Test
  void aDamagedRecordIsReadOrRefused() {
    for (byte[] record : records()) {
      int refused = Mutants.refused(record, bytes -> WalRecords.read(new ByteIn(bytes), NOBODY));
      assertThat(refused).isPositive();
    }
  }
}
