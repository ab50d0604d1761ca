package tocsin.outbox;

import java.time.Duration;
import java.time.Instant;

/// A token bucket, stored as the instant when it will be full (the generic cell rate algorithm).
/// Each member gets an equal share of the cluster's rate, because groups are spread evenly.
final class RateLimiter {
    private final Terms.Rate rate;
    private Instant fullAt = Instant.EPOCH;
    private Duration lastInterval = Duration.ZERO;

    RateLimiter(Terms.Rate rate) {
        this.rate = rate;
    }

    /// How long until a token may be taken.
    Duration wait(Instant now, int members) {
        Duration interval = interval(members);
        Duration burst = interval.multipliedBy(rate.burst());
        Instant from = fullAt.isAfter(now) ? fullAt : now;
        Duration wait = Duration.between(now, from.plus(interval).minus(burst));
        return wait.isNegative() ? Duration.ZERO : wait;
    }

    void take(Instant now, int members) {
        lastInterval = interval(members);
        fullAt = (fullAt.isAfter(now) ? fullAt : now).plus(lastInterval);
    }

    /// Returns the last token unused.
    void giveBack() {
        fullAt = fullAt.minus(lastInterval);
        lastInterval = Duration.ZERO;
    }

    private Duration interval(int members) {
        return Duration.ofNanos((long) (1e9 / rate.perSecond() * Math.max(1, members)));
    }
}
