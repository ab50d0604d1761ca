package tocsin.server.environment;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/// Decides which of two running members with the same generated name gives it up. A disk image
/// keeps the name's file as it is, so a clone shows only when it meets its original. Thread-safe.
final class CloneDetector {
    /// For this long, the other member may be about to give up the name.
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final String address;
    private final boolean hasMoved;
    private final LongSupplier monotonicNanos;
    private OptionalLong firstMetNanos = OptionalLong.empty();
    private long lastMetNanos;

    /// @param previousAddress what the data directory's last process advertised; empty if unknown
    CloneDetector(String address, String previousAddress, LongSupplier monotonicNanos) {
        this.address = address;
        this.hasMoved = !previousAddress.equals(address);
        this.monotonicNanos = monotonicNanos;
    }

    /// Notes a greeting from the other member, and returns whether this one is the clone. That is
    /// the one whose data directory has moved, or else the one with the higher address.
    synchronized boolean isClone(String otherAddress) {
        long now = monotonicNanos.getAsLong();
        if (firstMetNanos.isEmpty() || now - lastMetNanos > PATIENCE.toNanos()) {
            firstMetNanos = OptionalLong.of(now);
        }
        lastMetNanos = now;
        return hasMoved
                || (now - firstMetNanos.getAsLong() >= PATIENCE.toNanos()
                        && address.compareTo(otherAddress) > 0);
    }
}
