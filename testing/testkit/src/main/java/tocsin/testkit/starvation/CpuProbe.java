package tocsin.testkit.starvation;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/// Measures the share of a core that a busy thread of this JVM gets, by computing briefly once a
/// second.
///
/// The load average would count work at a low priority, which starves nobody. The delay of a timer
/// would miss starvation, because the scheduler prefers a thread that has been asleep.
final class CpuProbe {
  /// Several time slices, so that the probe has to compete for the core.
  private static final Duration WORK = Duration.ofMillis(15);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// The usual deadline of a test, in pauses.
  private static final int MAX_SAMPLES = 60;

  private final Deque<Sample> samples = new ConcurrentLinkedDeque<>();

  /// One computation. `end` is a value of [System#nanoTime].
  record Sample(long end, long cpuNanos, long wallNanos) {}

  /// Returns a probe that measures until the JVM exits.
  static CpuProbe start() {
    var probe = new CpuProbe();
    Thread.ofPlatform().name("cpu-probe").daemon().start(probe::measure);
    return probe;
  }

  private void measure() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    try {
      while (true) {
        long start = System.nanoTime();
        long cpuStart = threads.getCurrentThreadCpuTime();
        long cpu = 0;
        while (cpu < WORK.toNanos()) {
          cpu = threads.getCurrentThreadCpuTime() - cpuStart;
        }
        long end = System.nanoTime();
        add(new Sample(end, cpu, end - start));
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void add(Sample sample) {
    samples.addLast(sample);
    if (samples.size() > MAX_SAMPLES) {
      samples.removeFirst();
    }
  }

  /// The share of a core, from 0 to 1, in about the last minute but not before `start`, which is a
  /// value of [System#nanoTime]. Without a sample it is 1: nothing was measured.
  double shareSince(long start) {
    long cpu = 0;
    long wall = 0;
    for (Sample sample : samples) {
      if (sample.end() - start >= 0) {
        cpu += sample.cpuNanos();
        wall += sample.wallNanos();
      }
    }
    return wall == 0 ? 1 : (double) cpu / wall;
  }
}
