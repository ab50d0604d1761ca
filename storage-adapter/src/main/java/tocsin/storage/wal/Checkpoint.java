package tocsin.storage.wal;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.LongPredicate;
import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.codec.ByteOut;

/// Rewrites the records of old segments that are still needed, so that the segments can be deleted.
/// A checkpoint is a directory of segments, renamed into place when complete.
public final class Checkpoint {
  private final Path folder;
  private final WalMetrics metrics;

  /// Prepares checkpoints for the WAL in a directory.
  public Checkpoint(Path folder, WalMetrics metrics) {
    this.folder = folder;
    this.metrics = metrics;
  }

  /// Replaces all segments before `current`.
  ///
  /// @param live tests whether to keep a series
  /// @param from the oldest sample to keep
  public void write(int current, LongPredicate live, long from) throws IOException {
    int upTo = current - 1;
    if (upTo < 0) {
      return;
    }
    Path draft = folder.resolve(WalFormat.CHECKPOINT + "tmp");
    WalReplay.removeFolder(draft);
    var quiet = new WalMetrics(new PrometheusRegistry());
    try (Wal into = Wal.open(WalSettings.of(draft), quiet)) {
      var filter = new Filter(into, live, from);
      new WalReplay(folder, metrics).readBefore(current, filter);
      filter.flush();
      into.endSegment();
    } catch (UncheckedIOException e) {
      throw new IOException("writing the WAL checkpoint failed: " + e.getMessage(), e);
    }
    Path place = WalFormat.checkpoint(folder, upTo);
    WalReplay.removeFolder(place);
    WalReplay.moveInPlace(draft, place);
    WalReplay.removeBefore(folder, upTo);
    metrics.truncated();
  }

  /// Copies the records that are still needed.
  private static final class Filter implements WalVisitor {
    private static final int MAX_COUNT = 4096;

    private final LogSink into;
    private final LongPredicate live;
    private final long from;
    private final ByteOut record = new ByteOut(1 << 16);
    private final ByteOut single = new ByteOut(1024);
    private long baseRef;
    private long baseTime;
    private int samples;

    Filter(LogSink into, LongPredicate live, long from) {
      this.into = into;
      this.live = live;
      this.from = from;
    }

    private boolean keeps(long ref, long timestamp) {
      return timestamp >= from && live.test(ref);
    }

    private void add(ByteOut bytes) {
      try {
        into.await(into.append(bytes));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void flush() {
      if (samples > 0) {
        samples = 0;
        add(record);
      }
    }

    @Override
    public void series(long ref, Labels labels) {
      if (live.test(ref)) {
        flush();
        WalRecords.beginSeries(single);
        WalRecords.series(single, ref, labels);
        add(single);
      }
    }

    @Override
    public void sample(long ref, long timestamp, long bits) {
      if (!keeps(ref, timestamp)) {
        return;
      }
      if (samples == 0) {
        baseRef = ref;
        baseTime = timestamp;
        WalRecords.beginSamples(record, ref, timestamp);
      }
      WalRecords.sample(record, ref - baseRef, timestamp - baseTime, bits);
      if (++samples == MAX_COUNT) {
        flush();
      }
    }

    @Override
    public void tombstone(long ref, long minTime, long maxTime) {
      if (keeps(ref, maxTime)) {
        flush();
        WalRecords.beginTombstones(single);
        WalRecords.tombstone(single, ref, minTime, maxTime);
        add(single);
      }
    }

    @Override
    public void exemplar(long ref, long timestamp, double value, Labels labels) {
      if (keeps(ref, timestamp)) {
        WalRecords.exemplar(single, ref, timestamp, value, labels);
        add(single);
      }
    }

    @Override
    public void histogram(long ref, long timestamp, IntHistogram histogram) {
      if (keeps(ref, timestamp)) {
        boolean custom = histogram.schema() == FloatHistogram.CUSTOM_BUCKETS_SCHEMA;
        WalRecords.beginHistograms(single, custom, ref, timestamp);
        single.varint(0).varint(0);
        HistogramRecords.write(single, histogram);
        add(single);
      }
    }

    @Override
    public void histogram(long ref, long timestamp, FloatHistogram histogram) {
      if (keeps(ref, timestamp)) {
        boolean custom = histogram.schema() == FloatHistogram.CUSTOM_BUCKETS_SCHEMA;
        WalRecords.beginFloatHistograms(single, custom, ref, timestamp);
        single.varint(0).varint(0);
        HistogramRecords.write(single, histogram);
        add(single);
      }
    }
  }
}
