package tocsin.storage.head;

import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// A spin lock in one field, for objects that exist millions of times and are locked only briefly.
/// Nothing may block while holding it.
abstract class SpinLocked {
  private static final AtomicIntegerFieldUpdater<SpinLocked> LOCK =
      AtomicIntegerFieldUpdater.newUpdater(SpinLocked.class, "locked");

  @SuppressWarnings("unused") // Accessed through LOCK.
  private volatile int locked;

  final void lock() {
    for (int spins = 0; !LOCK.compareAndSet(this, 0, 1); spins++) {
      if (spins < 64) {
        Thread.onSpinWait();
      } else {
        LockSupport.parkNanos(1_000);
      }
    }
  }

  final void unlock() {
    LOCK.lazySet(this, 0);
  }

  /// Allocates a lambda, so hot paths call `lock` directly.
  final void locked(Runnable change) {
    lock();
    try {
      change.run();
    } finally {
      unlock();
    }
  }

  final <T> T readLocked(Supplier<T> question) {
    lock();
    try {
      return question.get();
    } finally {
      unlock();
    }
  }
}
