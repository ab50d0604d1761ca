package tocsin.storage.head;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import tocsin.labels.Labels;
import tocsin.memory.Admission;
import tocsin.promql.source.ArrivalListener;
import tocsin.promql.source.SourceException;
import tocsin.storage.chunk.Chunk;

/// Exports samples of the head to peers, and imports theirs. Thread-safe.
public final class HeadReplica {
  private final Head head;
  private final LabelIndex index;

  HeadReplica(Head head, LabelIndex index) {
    this.head = head;
    this.index = index;
  }

  /// Ordered chunks of one series, at least one. None spans two block ranges.
  public record SeriesChunks(MemSeries series, List<Chunk> chunks) {}

  /// Sets the listener for all later commits.
  public void listen(CommitListener listener) {
    head.listen(listener);
  }

  /// The time before which samples belong in blocks.
  public long start() {
    return head.bounds().notBefore();
  }

  /// The largest timestamp in the head.
  public long newest() {
    return head.bounds().newest();
  }

  /// A number above the id of every series. Ids are not reused while the process runs.
  public int nextSeriesId() {
    return index.next();
  }

  /// How often series were removed from the head.
  public long truncations() {
    return index.drops();
  }

  /// The labels of a series; empty if it no longer exists.
  public Labels labels(int id) {
    MemSeries series = index.series(id);
    return series == null ? Labels.EMPTY : series.labels();
  }

  /// Finds or creates a series.
  public MemSeries series(Labels labels) throws RefusedSeriesException, IOException {
    return head.series(LabelKey.of(labels), Admission.REPLICATED);
  }

  /// Whether a series that was rejected would now be accepted with room to spare.
  public boolean hasRoomFor(Labels labels) {
    return head.hasRoomFor(labels);
  }

  /// Whether some stored series did not fit into memory at start-up.
  public boolean isPartial() {
    return head.unloadedBytes() > 0;
  }

  /// Begins a batch of a peer's samples, which is stored whatever the out-of-order window is.
  public Batch batch(SampleOrigin origin) {
    return new Batch(
        head, Window.replicated(head.bounds(), origin == SampleOrigin.CLIENT), origin, true);
  }

  /// The chunks of a series that end at or after `from`, without the samples before `start`.
  public List<Chunk> export(int id, long start, long from) throws SourceException {
    MemSeries series = index.series(id);
    if (series == null) {
      return List.of();
    }
    SeriesContents contents = series.settled();
    long range = head.bounds().chunkRangeMillis();
    var chunks = new ArrayList<Chunk>();
    for (long rangeStart : contents.ranges(range)) {
      if (rangeStart + range > Math.max(start, from)) {
        chunks.addAll(
            contents.between(series.labels(), Math.max(start, rangeStart), rangeStart + range));
      }
    }
    chunks.removeIf(chunk -> chunk.maxTime() < from);
    return chunks;
  }

  /// Merges a peer's chunks into the head. They bypass the WAL: only a head snapshot persists them.
  /// Where the peer has another value, this member keeps its own, and reports the sample as late so
  /// that rules evaluate its time again.
  ///
  /// @return whether any sample was new
  /// @throws IOException if the head no longer covers their time range
  public boolean merge(List<SeriesChunks> page) throws IOException {
    Window window = Window.replicated(head.bounds(), false);
    var differing = new LinkedHashMap<Integer, LongSummaryStatistics>();
    try {
      boolean changed = false;
      for (SeriesChunks each : page) {
        LongSummaryStatistics times = each.series().settled().differences(each.chunks());
        if (times.getCount() == 0) {
          continue;
        }
        differing.put(each.series().id(), times);
        AppendResult verdict = each.series().merge(each.chunks(), window);
        if (!verdict.isStored()) {
          throw new IOException("the head was truncated during the copy");
        }
        changed |= verdict.isNew();
      }
      return changed;
    } finally {
      window.close();
      head.moveAll(window);
      differing.values().forEach(times -> head.arrived(times.getMin()));
      ArrivalListener listener = head.arrivals();
      var report = new LateReport(head, listener::late, listener.evaluatedThrough());
      differing.forEach((id, times) -> report.add(id, times.getMin(), times.getMax()));
      report.flush();
    }
  }
}
