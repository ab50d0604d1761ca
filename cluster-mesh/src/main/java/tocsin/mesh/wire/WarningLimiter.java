package tocsin.mesh.wire;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Allows one warning a minute for each host, and warnings for at most 100 hosts a minute.
/// Thread-safe.
final class WarningLimiter {
  private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_HOSTS = 100;

  private final Map<String, Long> warnedAt = new ConcurrentHashMap<>();

  boolean tryAcquire(String host, long nowNanos) {
    warnedAt.values().removeIf(at -> nowNanos - at >= INTERVAL_NANOS);
    return warnedAt.size() < MAX_HOSTS && warnedAt.putIfAbsent(host, nowNanos) == null;
  }
}
