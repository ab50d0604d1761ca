package tocsin.jepsen.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// A Java agent that leaks 1 MiB a day, as arrays of its own class, which a histogram lists apart.
public final class HeapLeak {
  private static final int REFERENCES_PER_HOUR = (1 << 20) / 24 / Integer.BYTES;
  private static final List<HeapLeak[]> LEAKED = new ArrayList<>();

  private HeapLeak() {}

  /// Starts the leaking thread.
  public static void premain(String arguments) {
    Thread.ofPlatform().daemon().start(HeapLeak::run);
  }

  private static void run() {
    long started = System.nanoTime();
    while (true) {
      while (LEAKED.size() < Duration.ofNanos(System.nanoTime() - started).toHours()) {
        LEAKED.add(new HeapLeak[REFERENCES_PER_HOUR]);
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }
}
