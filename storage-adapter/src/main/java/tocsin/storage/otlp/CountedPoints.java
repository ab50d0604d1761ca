package tocsin.storage.otlp;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.labels.Labels;

/// The delta points that this process has counted in the milliseconds of its latest samples. A
/// sample has no nanoseconds, so only this tells a further point of its millisecond from a retry.
final class CountedPoints {
  /// Beyond this many samples and points, the oldest are forgotten.
  private static final int MAX_SIZE = 20_000;

  /// Guards this, and the running totals.
  final Lock lock = new ReentrantLock();

  /// The amount of each point, by its nanoseconds.
  private final LinkedHashMap<Sample, Map<Long, Double>> bySample = new LinkedHashMap<>();

  private int size;

  private record Sample(long series, long millis) {}

  /// Notes a sample that has just been stored, and has no points yet.
  void stored(Labels series, long millis) {
    Map<Long, Double> earlier =
        bySample.put(new Sample(series.fingerprintBits(), millis), HashMap.newHashMap(1));
    size += earlier == null ? 1 : -earlier.size();
    trim();
  }

  /// The points of a sample; empty if another process has stored it, or it is forgotten.
  Optional<Map<Long, Double>> of(Labels series, long millis) {
    return Optional.ofNullable(bySample.get(new Sample(series.fingerprintBits(), millis)));
  }

  void add(Labels series, long millis, long nanos, double amount) {
    Optional<Map<Long, Double>> points = of(series, millis);
    if (points.isPresent() && points.get().put(nanos, amount) == null) {
      size++;
      trim();
    }
  }

  private void trim() {
    while (size > MAX_SIZE) {
      size -= 1 + bySample.pollFirstEntry().getValue().size();
    }
  }
}
