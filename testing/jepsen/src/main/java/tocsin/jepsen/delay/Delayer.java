package tocsin.jepsen.delay;

import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// Delays the packets of a netfilter queue: `QUEUE MILLISECONDS JITTER SEED`. Jitter reorders them.
public final class Delayer {
  private Delayer() {}

  /// Runs until it is killed.
  public static void main(String[] words) {
    var queue = new PacketQueue(Integer.parseInt(words[0]));
    long delay = TimeUnit.MILLISECONDS.toMicros(Long.parseLong(words[1]));
    long jitter = TimeUnit.MILLISECONDS.toMicros(Long.parseLong(words[2]));
    var random = new SplittableRandom(Long.parseLong(words[3]));
    System.out.println("ready");
    try (var timer = Executors.newSingleThreadScheduledExecutor()) {
      queue.read(packet -> {
        long wait = Math.max(0, delay + random.nextLong(-jitter, jitter + 1));
        var _ = timer.schedule(() -> queue.accept(packet), wait, TimeUnit.MICROSECONDS);
      });
    }
  }
}
