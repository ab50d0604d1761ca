package tocsin.promql.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;
import tocsin.promql.source.SeriesSource;

/// Lets the nodes of a plan keep samples and results between evaluations.
final class PlanCaches implements AutoCloseable {
  private final SeriesSource source;
  private final MemoryPool pool;
  private final List<MemoryLease> leases = new ArrayList<>();
  private boolean isRepeated;

  PlanCaches(SeriesSource source, MemoryPool pool) {
    this.source = source;
    this.pool = pool;
  }

  SeriesSource source() {
    return source;
  }

  /// Records that the plan outlived an evaluation. One that runs once builds no caches.
  void repeat() {
    isRepeated = true;
  }

  /// The revision of the source, which must be taken before samples are selected; empty if nothing
  /// should be cached for this grid.
  OptionalLong revision(Grid grid) {
    return isRepeated && grid.steps() == 1 ? source.revision() : OptionalLong.empty();
  }

  /// See [SeriesSource#oldestChange]. Without an earlier revision, everything has changed.
  long oldestChange(OptionalLong since, long fromExclusive) {
    return since.isEmpty() ? Long.MIN_VALUE : source.oldestChange(since.getAsLong(), fromExclusive);
  }

  /// The memory of one cache, which is released with the plan.
  MemoryLease lease() {
    MemoryLease lease = pool.lease();
    leases.add(lease);
    return lease;
  }

  /// Corrects a lease to what its cache holds now. If that exhausts the pool, the plan is dropped.
  static void resize(MemoryLease lease, long bytes) {
    if (bytes > lease.size()) {
      lease.add(bytes - lease.size());
    } else if (bytes < lease.size() - lease.size() / 8) {
      lease.close();
      lease.add(bytes);
    }
  }

  @Override
  public void close() {
    leases.forEach(MemoryLease::close);
  }
}
