package tocsin.storage.replication;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;
import tocsin.labels.Labels;
import tocsin.storage.head.HeadReplica;
import tocsin.storage.head.MemSeries;
import tocsin.storage.head.RefusedSeriesException;

/// Maps the series ids of one stream to local series. It asks the peer for the labels of each id
/// once, so streamed samples need neither labels nor a lookup by hash. Thread-safe.
final class PeerSeries {
  private static final int PAGE = 1024;
  private final String peer;
  private final long streamId;
  private final HeadReplica head;
  private final RejectedSeries rejected;
  private final ReplicationClient client;
  private final ReplicationMetrics metrics;
  private final AtomicReference<Table> current = new AtomicReference<>(new Table(-1));

  private final AtomicLong unresolved = new AtomicLong();

  /// The mappings made between two truncations of the head.
  static final class Table {
    private final long truncations;
    private final Map<Integer, AtomicReferenceArray<MemSeries>> pages = new ConcurrentHashMap<>();

    private Table(long truncations) {
      this.truncations = truncations;
    }

    /// Returns null for a series that the peer has dropped, or that local limits rejected.
    @Nullable MemSeries get(int id) {
      var page = pages.get(id / PAGE);
      return page == null ? null : page.get(id % PAGE);
    }

    private void put(int id, MemSeries series) {
      pages
          .computeIfAbsent(id / PAGE, _ -> new AtomicReferenceArray<>(PAGE))
          .set(id % PAGE, series);
    }
  }

  PeerSeries(
      String peer,
      long streamId,
      LocalReplica local,
      ReplicationClient client,
      ReplicationMetrics metrics) {
    this.peer = peer;
    this.streamId = streamId;
    this.head = local.head();
    this.rejected = local.rejected();
    this.client = client;
    this.metrics = metrics;
  }

  long streamId() {
    return streamId;
  }

  /// How often [#resolve] has left an id without a series, so that its samples were not stored.
  long unresolved() {
    return unresolved.get();
  }

  /// Returns a table that maps these ids, and creates the series that are new here.
  Table resolve(IntStream ids) throws IOException, InterruptedException {
    long truncations = head.truncations();
    // An older table would keep dropped series in memory.
    Table table =
        current.updateAndGet(
            known -> known.truncations == truncations ? known : new Table(truncations));
    var missing = new RoaringBitmap();
    ids.filter(id -> table.get(id) == null).forEach(missing::add);
    while (!missing.isEmpty()) {
      for (var series : client.series(peer, streamId, missing).entrySet()) {
        missing.remove(series.getKey());
        if (series.getValue().isEmpty()) {
          unresolved.incrementAndGet();
        } else {
          create(table, series.getKey(), series.getValue());
        }
      }
    }
    return table;
  }

  private void create(Table table, int id, Labels labels) throws IOException {
    try {
      table.put(id, head.series(labels));
    } catch (RefusedSeriesException e) {
      metrics.rejectedSeries.inc();
      rejected.add(labels);
      unresolved.incrementAndGet();
    }
  }
}
