package tocsin.storage.local;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.head.AppendResult;
import tocsin.storage.head.Deletion;
import tocsin.storage.head.Exemplars.Exemplar;
import tocsin.storage.head.Head;
import tocsin.storage.head.MemSeries;
import tocsin.storage.head.Window;
import tocsin.storage.wal.WalVisitor;

/// Replays WAL records into the head. In the out-of-order log, a sample that follows the deletion
/// of exactly its timestamp is a replacement.
final class Replay implements WalVisitor {
  private static final int DENSE = 1 << 26;

  private final Head head;
  private final Window inOrder;
  private final Window late;
  private Window window;
  private @Nullable MemSeries[] dense = new MemSeries[1024];
  private final Map<Long, MemSeries> sparse = new HashMap<>();

  /// By series id, the last timestamp that the snapshot restored.
  private long[] held = {};

  /// The timestamps whose next sample is a replacement.
  private final Set<Slot> replaced = new HashSet<>();

  /// The series with deletions. The out-of-order log repeats those, for the samples that are not
  /// yet in chunks.
  private final Set<MemSeries> deleted = new HashSet<>();

  private record Slot(long ref, long timestamp) {}

  private long samplesRead;
  private long unknown;

  Replay(Head head) {
    this.head = head;
    this.inOrder = head.bounds().replay();
    this.late = head.bounds().replayLate();
    this.window = inOrder;
  }

  @Override
  public void series(long ref, Labels labels) {
    if (head.admitStored(ref, labels)) {
      know(ref, head.restore(ref, labels));
    }
  }

  /// Registers a series from the snapshot, so that its samples in the WAL are not added twice.
  void resumed(MemSeries series, long end) {
    know(series.id(), series);
    if (series.id() < DENSE) {
      if (series.id() >= held.length) {
        int from = held.length;
        held = Arrays.copyOf(held, Math.max(series.id() + 1, 2 * from));
        Arrays.fill(held, from, held.length, Long.MIN_VALUE);
      }
      held[series.id()] = end;
    }
  }

  private void know(long ref, MemSeries series) {
    if (ref < 0 || ref >= DENSE) {
      sparse.put(ref, series);
      return;
    }
    if (ref >= dense.length) {
      dense = Arrays.copyOf(dense, (int) Math.max(ref + 1, 2L * dense.length));
    }
    dense[(int) ref] = series;
  }

  private @Nullable MemSeries known(long ref) {
    MemSeries series =
        ref < 0 || ref >= DENSE ? sparse.get(ref) : ref < dense.length ? dense[(int) ref] : null;
    unknown += series == null ? 1 : 0;
    return series;
  }

  /// Returns the sample's series, or null if it is unknown or already has the sample.
  private @Nullable MemSeries lacking(long ref, long timestamp) {
    samplesRead++;
    boolean isHeld =
        window == inOrder && ref >= 0 && ref < held.length && timestamp <= held[(int) ref];
    return isHeld ? null : known(ref);
  }

  @Override
  public void sample(long ref, long timestamp, long bits) {
    MemSeries series = lacking(ref, timestamp);
    if (series != null) {
      stored(
          series,
          isReplacement(ref, timestamp)
              ? series.overwrite(timestamp, bits, window)
              : series.append(timestamp, bits, window));
    }
  }

  @Override
  public void histogram(long ref, long timestamp, IntHistogram histogram) {
    MemSeries series = lacking(ref, timestamp);
    if (series != null) {
      head.reserveHistogram(
          series, histogram.positiveDeltas().length + histogram.negativeDeltas().length);
      stored(series, series.append(timestamp, histogram, window));
    }
  }

  @Override
  public void histogram(long ref, long timestamp, FloatHistogram histogram) {
    MemSeries series = lacking(ref, timestamp);
    if (series != null) {
      head.reserveHistogram(
          series, histogram.positiveBuckets().length + histogram.negativeBuckets().length);
      stored(
          series,
          isReplacement(ref, timestamp)
              ? series.overwrite(timestamp, histogram, window)
              : series.append(timestamp, histogram, window));
    }
  }

  private boolean isReplacement(long ref, long timestamp) {
    return !replaced.isEmpty() && replaced.remove(new Slot(ref, timestamp));
  }

  private void stored(MemSeries series, AppendResult verdict) {
    if (verdict == AppendResult.STORED_LATE && !deleted.contains(series)) {
      head.storedLate(series, window);
    }
    head.moveMany(window);
  }

  @Override
  public void tombstone(long ref, long minTime, long maxTime) {
    MemSeries series = known(ref);
    if (series == null) {
      return;
    }
    if (ref >= 0 && ref < held.length) {
      // Deleted samples may have been sent again.
      held[(int) ref] = Long.MIN_VALUE;
    }
    var deletion = new Deletion(minTime, maxTime);
    if (window == late) {
      series.deleteLate(deletion);
      if (minTime == maxTime) {
        replaced.add(new Slot(ref, minTime));
      }
    } else {
      series.delete(deletion);
      deleted.add(series);
    }
  }

  @Override
  public void exemplar(long ref, long timestamp, double value, Labels labels) {
    MemSeries series = known(ref);
    if (series != null) {
      head.restore(series, new Exemplar(labels, value, timestamp));
    }
  }

  /// Switches to the out-of-order log.
  Replay late() {
    window = late;
    return this;
  }

  /// Finishes the replay and updates the head's bounds.
  void done() {
    for (Window each : List.of(inOrder, late)) {
      each.close();
      head.moveAll(each);
    }
    head.foldLate();
  }

  long samplesRead() {
    return samplesRead;
  }

  /// The number of samples without a series record.
  long unknown() {
    return unknown;
  }
}
