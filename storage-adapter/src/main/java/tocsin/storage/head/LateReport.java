package tocsin.storage.head;

import java.util.function.ObjLongConsumer;
import tocsin.labels.Labels;

/// Reports the samples of one batch that rules have missed. Of consecutive samples of one series,
/// it reports the oldest and the newest.
final class LateReport {
  private final Head head;
  private final ObjLongConsumer<Labels> listener;
  private final long evaluatedThrough;
  private int id;
  private long oldest = Long.MAX_VALUE;
  private long newest = Long.MIN_VALUE;

  LateReport(Head head, ObjLongConsumer<Labels> listener, long evaluatedThrough) {
    this.head = head;
    this.listener = listener;
    this.evaluatedThrough = evaluatedThrough;
  }

  /// Adds a sample, unless no rule has read its time yet.
  void add(int seriesId, long timestamp) {
    if (timestamp > evaluatedThrough) {
      return;
    }
    if (seriesId != id) {
      flush();
      id = seriesId;
    }
    oldest = Math.min(oldest, timestamp);
    newest = Math.max(newest, timestamp);
  }

  /// Adds a range in which a series has changed.
  void add(int seriesId, long first, long last) {
    if (first <= evaluatedThrough) {
      add(seriesId, first);
      add(seriesId, Math.min(last, evaluatedThrough));
    }
  }

  /// Reports the last series.
  void flush() {
    MemSeries series = oldest > newest ? null : head.byId(id);
    if (series != null) {
      listener.accept(series.labels(), oldest);
      if (newest != oldest) {
        listener.accept(series.labels(), newest);
      }
    }
    oldest = Long.MAX_VALUE;
    newest = Long.MIN_VALUE;
  }
}
