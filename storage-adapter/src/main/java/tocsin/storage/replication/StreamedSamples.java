package tocsin.storage.replication;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.head.Batch;
import tocsin.storage.head.Exemplars.Exemplar;
import tocsin.storage.head.MemSeries;
import tocsin.storage.head.RefusedSeriesException;
import tocsin.storage.wal.WalRecords;
import tocsin.storage.wal.WalVisitor;

/// The decoded samples of a peer's WAL records, which wait for their series ids to be resolved.
final class StreamedSamples implements WalVisitor {
  private final List<Sample> samples = new ArrayList<>();

  /// Of the last correction that was added.
  private long version = CorrectionOrder.UNVERSIONED;

  /// A float by its bits, unless `other` is a histogram, an exemplar or a replacement.
  private record Sample(int id, long timestamp, long bits, @Nullable Object other) {}

  /// The new value is the sample's float, unless there is a histogram.
  private record Replacement(@Nullable FloatHistogram histogram, long version) {}

  void add(Change.Samples change) throws CorruptDataException {
    version = change.isCorrection() ? change.version() : version;
    WalRecords.read(new ByteIn(change.record()), this);
  }

  @Override
  public WalVisitor replacements() {
    return new WalVisitor() {
      @Override
      public void sample(long ref, long timestamp, long bits) {
        samples.add(new Sample((int) ref, timestamp, bits, new Replacement(null, version)));
      }

      @Override
      public void histogram(long ref, long timestamp, FloatHistogram histogram) {
        samples.add(new Sample((int) ref, timestamp, 0, new Replacement(histogram, version)));
      }
    };
  }

  @Override
  public void sample(long ref, long timestamp, long bits) {
    samples.add(new Sample((int) ref, timestamp, bits, null));
  }

  @Override
  public void histogram(long ref, long timestamp, IntHistogram histogram) {
    samples.add(new Sample((int) ref, timestamp, 0, histogram));
  }

  @Override
  public void histogram(long ref, long timestamp, FloatHistogram histogram) {
    samples.add(new Sample((int) ref, timestamp, 0, histogram));
  }

  @Override
  public void exemplar(long ref, long timestamp, double value, Labels labels) {
    samples.add(new Sample((int) ref, timestamp, 0, new Exemplar(labels, value, timestamp)));
  }

  void commit(PeerSeries series, Batch batch, CorrectionOrder order)
      throws IOException, InterruptedException {
    PeerSeries.Table table = series.resolve(samples.stream().mapToInt(Sample::id));
    if (version == CorrectionOrder.UNVERSIONED) {
      store(table, batch, order);
    } else {
      order.exclusively(() -> store(table, batch, order));
    }
  }

  private void store(PeerSeries.Table table, Batch batch, CorrectionOrder order)
      throws IOException {
    try {
      for (Sample sample : samples) {
        MemSeries target = table.get(sample.id());
        if (target != null
            && (!(sample.other() instanceof Replacement each)
                || order.admit(target.id(), sample.timestamp(), each.version()))) {
          batch.select(target);
          add(sample, batch);
        }
      }
    } catch (RefusedSeriesException e) {
      throw new IOException("a series was dropped and cannot be created again", e);
    } finally {
      batch.commit();
    }
  }

  private static void add(Sample sample, Batch batch) throws IOException, RefusedSeriesException {
    switch (sample.other()) {
      case IntHistogram histogram -> batch.add(sample.timestamp(), histogram);
      case FloatHistogram histogram -> batch.add(sample.timestamp(), histogram);
      case Exemplar exemplar -> batch.add(exemplar);
      case Replacement(FloatHistogram histogram, _) -> {
        if (histogram == null) {
          batch.replace(sample.timestamp(), Double.longBitsToDouble(sample.bits()));
        } else {
          batch.replace(sample.timestamp(), histogram);
        }
      }
      case null, default -> batch.add(sample.timestamp(), Double.longBitsToDouble(sample.bits()));
    }
  }
}
