package tocsin.jepsen.admission;

import java.util.concurrent.Semaphore;

/// The JVMs that tests may run at once. Requests are served in order, so small tests cannot keep a
/// large one waiting for ever.
final class JvmSlots {
  private final int capacity;
  private final Semaphore free;

  JvmSlots(int capacity) {
    this.capacity = capacity;
    this.free = new Semaphore(capacity, true);
  }

  /// Waits for slots, which closing the result gives back. A test that needs more than there are
  /// gets all of them, and so runs alone.
  AutoCloseable take(int jvms) throws InterruptedException {
    int slots = Math.min(jvms, capacity);
    free.acquire(slots);
    return () -> free.release(slots);
  }
}
