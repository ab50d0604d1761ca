package tocsin.rules.replay;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tocsin.memory.Admission;
import tocsin.memory.MemoryPool;
import tocsin.rules.SampleSink;
import tocsin.rules.memory.MemorySeries;

/// Stores the results of replayed rules within a memory budget.
final class BoundedResults implements SampleSink {
  private static final String OWNER = "replayed results";

  /// A sample in arrays that grow by doubling.
  private static final long SAMPLE_BYTES = 32;

  private static final long SERIES_BYTES = 400;
  private static final long MINUTE = 60_000;

  private final MemorySeries series;
  private final MemoryPool pool;
  private final TreeMap<Long, Long> bytesByMinute = new TreeMap<>();

  BoundedResults(MemorySeries series, MemoryPool pool) {
    this.series = series;
    this.pool = pool;
  }

  @Override
  public List<Refused> append(List<Sample> samples) {
    long bytes = SAMPLE_BYTES * samples.size();
    if (!pool.fits(OWNER, bytes + SERIES_BYTES * series.size(), Admission.NEW)) {
      String message = pool.explain(OWNER);
      return samples.stream().map(sample -> new Refused(sample, Reason.LIMIT, message)).toList();
    }
    if (!samples.isEmpty()) {
      pool.add(OWNER, bytes);
      bytesByMinute.merge(samples.getLast().timestampMillis() / MINUTE, bytes, Long::sum);
    }
    return series.append(samples);
  }

  void dropBefore(long millis) {
    series.dropBefore(millis);
    Map<Long, Long> dropped = bytesByMinute.headMap(millis / MINUTE);
    dropped.values().forEach(bytes -> pool.add(OWNER, -bytes));
    dropped.clear();
  }
}
