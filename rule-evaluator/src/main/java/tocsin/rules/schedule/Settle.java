package tocsin.rules.schedule;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;
import tocsin.loop.EventLoop;
import tocsin.rules.time.RuleTiming;

/// Derives how long an evaluation waits after its time, so that it reads whole scrapes, from the
/// age of samples on arrival. An age that batching explains counts at once. A larger one counts
/// when it recurs, so that one backlog delays no later page, and never if it exceeds the cap.
/// Thread-safe.
final class Settle {
  private static final int BUCKETS = 60;

  /// A large age counts when this many buckets have one.
  private static final int RECURRENCES = 3;

  /// A bucket holds its number above the largest age in it, which has this many bits.
  private static final int AGE_BITS = 24;

  private static final long MAX_AGE = (1L << AGE_BITS) - 1;

  private final EventLoop loop;
  private final RuleTiming.Settling timing;
  private final Supplier<Duration> cap;
  private final long startNanos;
  private final AtomicLongArray batched = new AtomicLongArray(BUCKETS);
  private final AtomicLongArray large = new AtomicLongArray(BUCKETS);

  Settle(EventLoop loop, RuleTiming.Settling timing, Supplier<Duration> cap) {
    this.loop = loop;
    this.timing = timing;
    this.cap = cap;
    this.startNanos = loop.monotonicNanos();
  }

  void register(PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("tocsin_rule_settle_seconds")
        .help("How long evaluations wait after their time, so that they read whole" + " scrapes.")
        .callback(into -> into.call(get().toMillis() / 1e3))
        .register(registry);
  }

  /// Counts a batch whose oldest sample was this many milliseconds old.
  void observe(long age) {
    if (age <= timing.batchAge().toMillis()) {
      add(batched, age);
    } else if (age <= cap.get().toMillis()) {
      add(large, age);
    }
  }

  /// Starts from the settle time of an earlier process or a peer.
  void assume(Duration settle) {
    if (settle.isPositive()) {
      add(batched, settle.minus(timing.margin()).toMillis());
    }
  }

  private void add(AtomicLongArray buckets, long age) {
    long number = bucket();
    long entry = number << AGE_BITS | Math.clamp(age, 1, MAX_AGE);
    buckets.accumulateAndGet((int) (number % BUCKETS), entry, Math::max);
  }

  private long bucket() {
    return (loop.monotonicNanos() - startNanos) / (timing.window().toNanos() / BUCKETS);
  }

  /// Zero while no sender pushes samples.
  Duration get() {
    long age = Math.max(largest(batched, 1), largest(large, RECURRENCES));
    return age == 0
        ? Duration.ZERO
        : Collections.min(List.of(timing.margin().plusMillis(age), cap.get()));
  }

  private long largest(AtomicLongArray buckets, int rank) {
    long oldest = bucket() - BUCKETS;
    long[] ages = new long[BUCKETS];
    Arrays.setAll(ages, i -> buckets.get(i) >> AGE_BITS > oldest ? buckets.get(i) & MAX_AGE : 0);
    Arrays.sort(ages);
    return ages[BUCKETS - rank];
  }
}
