package tocsin.storage.wal;

import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram;
import tocsin.storage.chunk.IntHistogram;

/// Receives the contents of a WAL in order.
public interface WalVisitor {
  /// A series and its id.
  default void series(long ref, Labels labels) {}

  /// A float.
  default void sample(long ref, long timestamp, long bits) {}

  /// A histogram with integer counts.
  default void histogram(long ref, long timestamp, IntHistogram histogram) {}

  /// A histogram with float counts.
  default void histogram(long ref, long timestamp, FloatHistogram histogram) {}

  /// A deletion, both ends included.
  default void tombstone(long ref, long minTime, long maxTime) {}

  /// The visitor for a peer's samples that replace any at their timestamps. By default they are
  /// ignored.
  default WalVisitor replacements() {
    return new WalVisitor() {};
  }

  /// An exemplar.
  default void exemplar(long ref, long timestamp, double value, Labels labels) {}

  /// The metadata of a series' metric, with the type's number in Prometheus.
  default void metadata(long ref, int type, String unit, String help) {}
}
