package tocsin.storage.head;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import tocsin.labels.Labels;
import tocsin.promql.source.SourceException;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.match.ValueTest;

/// An immutable view of the head's samples before a time, from which blocks are written.
public final class HeadCut {
  private final long before;
  private final List<Part> parts;

  private record Part(MemSeries series, SeriesContents contents) {}

  /// Receives the series of one block.
  @FunctionalInterface
  public interface Taker<E extends Exception> {
    /// Receives at least one chunk of a series.
    void take(Labels labels, List<Chunk> chunks) throws E;
  }

  private HeadCut(long before, List<Part> parts) {
    this.before = before;
    this.parts = parts;
  }

  static HeadCut of(Collection<MemSeries> series, long before) {
    var parts = new ArrayList<Part>();
    for (MemSeries each : series) {
      SeriesContents all = each.settled();
      List<Chunk> older = all.chunks().stream().filter(chunk -> chunk.minTime() < before).toList();
      LateSamples late = all.late() == null ? null : all.late().before(before);
      boolean hasLate = late != null && late.size() > 0;
      if (!older.isEmpty() || hasLate) {
        parts.add(new Part(each, new SeriesContents(older, hasLate ? late : null)));
      }
    }
    parts.sort(Comparator.comparing(part -> part.series().labels()));
    return new HeadCut(before, parts);
  }

  /// The exclusive end of the view.
  public long before() {
    return before;
  }

  /// The starts of the aligned ranges that contain samples, oldest first.
  public Collection<Long> ranges(long rangeMillis) {
    var starts = new TreeSet<Long>();
    for (Part part : parts) {
      starts.addAll(part.contents().ranges(rangeMillis));
    }
    return starts;
  }

  /// All label names and values, in byte order.
  public Collection<String> symbols() {
    var symbols = new TreeSet<String>(Labels.BYTE_ORDER);
    for (Part part : parts) {
      part.series()
          .labels()
          .forEachLabel((name, value) -> {
            symbols.add(name);
            symbols.add(value);
          });
    }
    return symbols;
  }

  /// Visits each series with samples in `[from, to)`, in label order.
  public <E extends Exception> void each(long from, long to, Taker<E> consumer)
      throws E, SourceException {
    for (Part part : parts) {
      Labels labels = part.series().labels();
      List<Chunk> chunks = part.contents().between(labels, from, to);
      if (!chunks.isEmpty()) {
        consumer.take(labels, chunks);
      }
    }
  }

  /// For each series with out-of-order samples in `[from, to)`, tests whether it has one at a
  /// timestamp. Only those can overlap an existing block.
  public Map<Labels, LongPredicate> outOfOrder(long from, long to) {
    var found = new HashMap<Labels, LongPredicate>();
    for (Part part : parts) {
      LateSamples late = part.contents().late();
      if (late != null && late.any(from - 1, to - 1)) {
        found.put(part.series().labels(), at -> at >= from && at < to && late.has(at));
      }
    }
    return found;
  }

  /// Returns a copy without deleted samples.
  public HeadCut without(List<ValueTest> tests, Deletion deleted) {
    var left = new ArrayList<Part>();
    for (Part part : parts) {
      boolean fits = ValueTest.pass(tests, part.series().labels());
      SeriesContents contents = part.contents();
      left.add(fits ? new Part(part.series(), contents.without(deleted)) : part);
    }
    return new HeadCut(before, left);
  }

  void forgetLate() {
    for (Part part : parts) {
      LateSamples late = part.contents().late();
      if (late != null) {
        part.series().forget(late);
      }
    }
  }
}
