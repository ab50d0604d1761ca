package tocsin.server.http.security;

import tocsin.config.web.WebConfig.RateLimit;

import java.util.concurrent.locks.ReentrantLock;

/// A rate limiter that gains one token per interval, up to `burst`.
final class TokenBucket {
    private final RateLimit limit;
    private final ReentrantLock lock = new ReentrantLock();
    private double tokens;
    private long lastNanos;

    TokenBucket(RateLimit limit, long nowNanos) {
        this.limit = limit;
        this.tokens = limit.burst();
        this.lastNanos = nowNanos;
    }

    RateLimit limit() {
        return limit;
    }

    /// Takes a token if one is available.
    boolean take(long nowNanos) {
        lock.lock();
        try {
            double earned = (double) (nowNanos - lastNanos) / limit.interval().toNanos();
            tokens = Math.min(limit.burst(), tokens + earned);
            lastNanos = nowNanos;
            if (tokens < 1) {
                return false;
            }
            tokens--;
            return true;
        } finally {
            lock.unlock();
        }
    }
}
