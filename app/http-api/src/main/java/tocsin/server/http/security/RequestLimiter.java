package tocsin.server.http.security;

import java.time.Instant;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.config.web.WebConfig.RateLimit;
import tocsin.quota.TokenBucket;

/// Applies the web configuration's rate limit to concurrent requests.
final class RequestLimiter {
  private final RateLimit limit;
  private final ReentrantLock lock = new ReentrantLock();
  private final TokenBucket bucket;

  RequestLimiter(RateLimit limit) {
    this.limit = limit;
    this.bucket = new TokenBucket(limit.burst());
  }

  RateLimit limit() {
    return limit;
  }

  /// Takes a token if one is available.
  boolean take(long nowNanos) {
    Instant now = Instant.EPOCH.plusNanos(nowNanos);
    lock.lock();
    try {
      if (bucket.delay(now, limit.interval()).isPositive()) {
        return false;
      }
      bucket.take(now, limit.interval());
      return true;
    } finally {
      lock.unlock();
    }
  }
}
