package tocsin.server.environment;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/// Decides which of two running members with the same generated name gives it up. A disk image
/// keeps the name's file as it is, so a clone shows only when it meets its original. Thread-safe.
final class CloneDetector {
  /// For this long, the other member may be about to give up the name.
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final String address;
  private final boolean hasMoved;
  private final LongSupplier monotonicNanos;
  private final AtomicReference<Optional<Meeting>> meeting =
      new AtomicReference<>(Optional.empty());

  /// Greetings without a long pause between them.
  private record Meeting(long firstNanos, long lastNanos) {}

  /// @param previousAddress what the data directory's last process advertised; empty if unknown
  CloneDetector(String address, String previousAddress, LongSupplier monotonicNanos) {
    this.address = address;
    this.hasMoved = !previousAddress.equals(address);
    this.monotonicNanos = monotonicNanos;
  }

  /// Notes a greeting from the other member, and returns whether this one is the clone. That is the
  /// one whose data directory has moved, or else the one with the higher address.
  boolean isClone(String otherAddress) {
    long now = monotonicNanos.getAsLong();
    long first =
        meeting
            .updateAndGet(before -> Optional.of(continued(before, now)))
            .orElseThrow()
            .firstNanos();
    return hasMoved || (now - first >= TIMEOUT.toNanos() && address.compareTo(otherAddress) > 0);
  }

  private static Meeting continued(Optional<Meeting> before, long now) {
    long first =
        before
            .filter(last -> now - last.lastNanos() <= TIMEOUT.toNanos())
            .map(Meeting::firstNanos)
            .orElse(now);
    return new Meeting(first, now);
  }
}
