package tocsin.storage.ha;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink;

/// Keeps the recent stale markers of standby replicas for a failover. Otherwise a series that ended
/// while the elected replica was silent would stay visible for the whole lookback period.
/// Thread-safe.
final class StandbyStaleMarkers {
  private static final int MAX_CHARACTERS = 2 << 20;
  private final ReentrantLock lock = new ReentrantLock();
  private final ArrayDeque<Marker> markers = new ArrayDeque<>();
  private final long retentionNanos;
  private int characters;

  private record Marker(
      String pair, String replica, SampleSink.Sample sample, int characters, long nanos) {}

  StandbyStaleMarkers(Duration retention) {
    retentionNanos = retention.toNanos();
  }

  /// Adds a marker. At the size limit, the oldest are dropped.
  void add(String pair, String replica, Labels series, long timestamp, long nowNanos) {
    var marker =
        new Marker(
            pair,
            replica,
            new SampleSink.Sample(series, timestamp, StaleMarker.VALUE),
            series.toString().length(),
            nowNanos);
    lock.lock();
    try {
      markers.add(marker);
      characters += marker.characters();
      expire(nowNanos);
    } finally {
      lock.unlock();
    }
  }

  List<SampleSink.Sample> of(String pair, String replica, long nowNanos) {
    lock.lock();
    try {
      expire(nowNanos);
      return markers.stream()
          .filter(marker -> marker.pair().equals(pair) && marker.replica().equals(replica))
          .map(Marker::sample)
          .toList();
    } finally {
      lock.unlock();
    }
  }

  private void expire(long nowNanos) {
    while (!markers.isEmpty()
        && (characters > MAX_CHARACTERS || nowNanos - markers.element().nanos() > retentionNanos)) {
      characters -= markers.remove().characters();
    }
  }
}
