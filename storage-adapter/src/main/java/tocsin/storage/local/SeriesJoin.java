package tocsin.storage.local;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import tocsin.labels.Labels;
import tocsin.promql.source.CancellationCheck;
import tocsin.storage.block.BlockSeries;

/// Merges the series of blocks, which are sorted by labels, grouping equal label sets.
final class SeriesJoin {
  /// The cost of comparing two label sets, in samples read.
  private static final long COMPARISON = 10;

  private SeriesJoin() {}

  /// One series, with its parts in the order of the lists.
  record Joined(Labels labels, List<BlockSeries> parts) {}

  /// A position in one list.
  private static final class Reading {
    private final List<BlockSeries> list;
    private final int place;
    private int next;

    Reading(List<BlockSeries> list, int place) {
      this.list = list;
      this.place = place;
    }

    boolean hasNext() {
      return next < list.size();
    }

    BlockSeries series() {
      return list.get(next);
    }
  }

  static List<Joined> join(List<List<BlockSeries>> lists, CancellationCheck cancellationCheck) {
    var readings =
        new PriorityQueue<Reading>((a, b) -> {
          cancellationCheck.spend(COMPARISON);
          int order = a.series().labels().compareTo(b.series().labels());
          return order == 0 ? Integer.compare(a.place, b.place) : order;
        });
    int longest = 0;
    for (int i = 0; i < lists.size(); i++) {
      longest = Math.max(longest, lists.get(i).size());
      if (!lists.get(i).isEmpty()) {
        readings.add(new Reading(lists.get(i), i));
      }
    }
    var joined = new ArrayList<Joined>(longest);
    for (Reading first = readings.poll(); first != null; first = readings.poll()) {
      cancellationCheck.spend(COMPARISON);
      BlockSeries series = first.series();
      boolean same = !joined.isEmpty() && joined.getLast().labels().equals(series.labels());
      if (!same) {
        joined.add(new Joined(series.labels(), new ArrayList<>(2)));
      }
      joined.getLast().parts().add(series);
      first.next++;
      if (first.hasNext()) {
        readings.add(first);
      }
    }
    return joined;
  }
}
