package tocsin.storage.local;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import tocsin.labels.Labels;
import tocsin.promql.source.ArrivalListener;

/// Keeps what a store reports.
public final class RecordedArrivals implements ArrivalListener {
  public final List<Long> received = new CopyOnWriteArrayList<>();
  public final List<Late> late = new CopyOnWriteArrayList<>();
  public final List<Late> lateFromSenders = new CopyOnWriteArrayList<>();
  public final List<Long> punctual = new CopyOnWriteArrayList<>();
  private final long through;

  /// One report of a late sample.
  public record Late(Labels series, long timestamp) {}

  /// Watches a store for rules that have read up to a time.
  public RecordedArrivals(LocalStore store, long through) {
    this.through = through;
    store.watch(this);
  }

  @Override
  public long evaluatedThrough() {
    return through;
  }

  @Override
  public void received(long oldest) {
    received.add(oldest);
  }

  @Override
  public void late(Labels series, long timestamp) {
    late.add(new Late(series, timestamp));
  }

  @Override
  public void lateFromSender(Labels series, long timestamp) {
    late(series, timestamp);
    lateFromSenders.add(new Late(series, timestamp));
  }

  @Override
  public boolean wantsPunctual() {
    return !lateFromSenders.isEmpty();
  }

  @Override
  public void punctualFromSender(Labels series, long timestamp) {
    punctual.add(timestamp);
  }
}
