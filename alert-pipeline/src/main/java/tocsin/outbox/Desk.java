package tocsin.outbox;

import org.jspecify.annotations.Nullable;

import tocsin.loop.EventLoop;
import tocsin.loop.EventLoop.Timer;
import tocsin.ratelimit.internal.TokenBucket;
import tocsin.replica.Replication;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;

/// The queue of one destination. It grants permits within the rate limit, `Retry-After` pauses and
/// an adaptive concurrency limit. Each failure halves that limit and each success doubles it, so a
/// destination that is down gets one request at a time. Its recovery ends all backoffs.
///
/// Pauses and outages are replicated and survive restarts. Each group is queued at most once.
/// Confined to the pipeline's loop.
///
/// @param <V> a queued delivery
public final class Desk<V extends Desk.Visitor> {
    /// The maximum number of groups in a digest.
    private static final int MAX_IN_DIGEST = 1_000;

    /// Consecutive failures after which a destination counts as down.
    private static final int DOWN_AFTER_FAILURES = 3;

    /// A digest takes no further group beyond this many alerts.
    private static final int MAX_DIGEST_ALERTS = 2_000;

    private final Place place;
    private Place address;
    private final With<V> context;
    private final WaitingList<V> queue = new WaitingList<>();
    private final Set<V> backingOff = new LinkedHashSet<>();
    private Terms terms;
    private @Nullable TokenBucket limiter;
    private Health health = Health.UNKNOWN;
    private Instant pausedUntil = Instant.EPOCH;
    private Instant manualRetryAt = Instant.MIN;
    private int concurrency;
    private int inFlight;
    private int failures;
    private boolean serving;
    private @Nullable Timer timer;

    /// A delivery that can be queued.
    public interface Visitor {
        /// Grants a permit. Return it with one call of [Desk#left], [Desk#succeeded],
        /// [Desk#refused], [Desk#failed] or [Desk#throttled].
        void served();

        /// The destination has recovered, so a backoff may end.
        void called();

        /// Whether it may be part of a digest.
        boolean mayBeDigested();

        /// The number of alerts that it would add to a digest.
        default int alertCount() {
            return 1;
        }
    }

    /// Dependencies.
    ///
    /// @param members the number of members that share the rate limit
    public record With<V extends Visitor>(
            EventLoop loop,
            OutboxMetrics metrics,
            Pauses pauses,
            IntSupplier members,
            Digester<V> digester) {}

    /// Sends several deliveries as one digest.
    public interface Digester<V extends Visitor> {
        /// Grants one permit for all of them.
        void digest(Desk<V> desk, List<V> visitors);
    }

    /// Creates an empty queue.
    ///
    /// @param address the destination's key in [Pauses]
    public Desk(Place place, Place address, Terms terms, With<V> context) {
        this.place = place;
        this.address = address;
        this.context = context;
        this.terms = terms;
        this.concurrency = terms.atOnce();
        use(terms);
        context.pauses().of(address).ifPresent(this::heard);
    }

    /// The destination's key in [Pauses].
    public Place address() {
        return address;
    }

    /// Switches to a reconfigured destination, and drops the pause and failure count of the old
    /// one.
    public void move(Place newAddress) {
        if (!newAddress.equals(address)) {
            address = newAddress;
            pausedUntil = Instant.EPOCH;
            recover();
            concurrency = terms.atOnce();
            context.pauses().of(address).ifPresent(this::heard);
            serve();
        }
    }

    /// Ends all pauses, for a manual retry.
    public void hurry() {
        manualRetryAt = context.loop().now();
        pausedUntil = Instant.EPOCH;
        serve();
    }

    /// Applies a recovered or replicated pause. A member with a recent success ignores a reported
    /// outage, because its network path may differ.
    public void heard(Pause pause) {
        Instant now = context.loop().now();
        boolean reached =
                health.lastSuccess()
                        .filter(at -> at.plus(OutboxLimits.TRUST_OWN_SUCCESS).isAfter(now))
                        .isPresent();
        if (pause.down() && failures < DOWN_AFTER_FAILURES && !reached) {
            failures = DOWN_AFTER_FAILURES;
            concurrency = 1;
        } else if (!pause.down() && failures >= DOWN_AFTER_FAILURES) {
            recover();
        }
        pause(pause.end(now));
    }

    /// Replaces the delivery policy.
    public void use(Terms newTerms) {
        boolean same = limiter != null && newTerms.rate().equals(terms.rate());
        if (!same) {
            limiter = newTerms.rate().map(rate -> new TokenBucket(rate.burst())).orElse(null);
        }
        concurrency = failures < DOWN_AFTER_FAILURES ? newTerms.atOnce() : 1;
        terms = newTerms;
        serve();
    }

    /// The destination.
    public Place place() {
        return place;
    }

    /// The delivery policy.
    public Terms terms() {
        return terms;
    }

    /// The results of this member's attempts.
    public Health health() {
        return health;
    }

    /// The number of queued deliveries.
    public int queued() {
        return queue.size();
    }

    /// The end of a `Retry-After` pause; in the past if there is none.
    public Instant pausedUntil() {
        return pausedUntil;
    }

    /// Whether recent failures have lowered the concurrency limit.
    public boolean isNarrow() {
        return concurrency < terms.atOnce();
    }

    /// Queues a delivery.
    public void queue(V delivery) {
        backingOff.remove(delivery);
        queue.add(delivery, context.loop().now());
        serve();
    }

    /// Removes a delivery for its backoff. It is called back when the destination recovers.
    public void stepAside(V delivery) {
        queue.remove(delivery);
        backingOff.add(delivery);
    }

    /// Removes a finished delivery.
    public void leave(V delivery) {
        queue.forget(delivery);
        backingOff.remove(delivery);
        context.metrics().queued(place, queue.size());
    }

    /// Sets whether a delivery has a firing alert. Those without one are served last.
    public void prioritize(V delivery, boolean firing) {
        queue.prioritize(delivery, firing);
    }

    /// Whether too many deliveries without a firing alert are pending.
    public boolean isBacklogFull() {
        return queue.resolvedCount() > OutboxLimits.MAX_RESOLVED_BACKLOG;
    }

    private void serve() {
        if (serving) {
            return;
        }
        serving = true;
        try {
            while (!queue.isEmpty() && inFlight < concurrency) {
                Instant now = context.loop().now();
                Duration wait = wait(now);
                if (wait.isPositive()) {
                    arm(wait);
                    break;
                }
                if (limiter != null) {
                    limiter.take(now, tokenInterval());
                }
                inFlight++;
                next(now);
            }
        } finally {
            serving = false;
            context.metrics().queued(place, queue.size());
            context.metrics().paused(place, pausedUntil.isAfter(context.loop().now()));
        }
    }

    private void next(Instant now) {
        V first = queue.first();
        List<V> many = isDigestDue(now) ? digestible() : List.of();
        if (many.size() > 1) {
            many.forEach(queue::remove);
            context.digester().digest(this, many);
        } else {
            queue.remove(first);
            first.served();
        }
    }

    private boolean isDigestDue(Instant now) {
        Terms.Digest digest = terms.digest();
        return digest.above() > 0
                && queue.size() > digest.above()
                && queue.hasWaitedSince(now.minus(digest.after()));
    }

    private List<V> digestible() {
        var many = new ArrayList<V>();
        int alerts = 0;
        for (Iterator<V> waiting = queue.inOrder();
                waiting.hasNext() && many.size() < MAX_IN_DIGEST; ) {
            V delivery = waiting.next();
            alerts += delivery.alertCount();
            if (alerts > MAX_DIGEST_ALERTS) {
                break;
            }
            if (delivery.mayBeDigested()) {
                many.add(delivery);
            }
        }
        return many;
    }

    private Duration wait(Instant now) {
        if (pausedUntil.isAfter(now)) {
            return Duration.between(now, pausedUntil);
        }
        return limiter == null ? Duration.ZERO : limiter.delay(now, tokenInterval());
    }

    /// Each member gets an equal share of the cluster's rate, because groups are spread evenly.
    private Duration tokenInterval() {
        int members = Math.max(1, context.members().getAsInt());
        return Duration.ofNanos((long) (1e9 / terms.rate().orElseThrow().perSecond() * members));
    }

    private void arm(Duration wait) {
        if (timer != null) {
            timer.cancel();
        }
        timer =
                context.loop()
                        .after(
                                wait,
                                () -> {
                                    timer = null;
                                    serve();
                                });
    }

    /// Returns an unused permit.
    public void left() {
        if (limiter != null) {
            limiter.giveBack();
        }
        releasePermit();
    }

    private void releasePermit() {
        inFlight--;
        serve();
    }

    /// Returns a permit after a success.
    public void succeeded(Duration took) {
        health = health.succeeded(context.loop().now(), took);
        isUp();
        releasePermit();
    }

    /// Returns a permit after a rejection, which shows that the destination is up.
    public void refused(Health.Failure failure, Duration took) {
        health = health.failed(failure, took);
        isUp();
        releasePermit();
    }

    private void isUp() {
        if (failures >= DOWN_AFTER_FAILURES) {
            recover();
            write();
        } else {
            failures = 0;
            raiseConcurrency();
        }
    }

    private void recover() {
        failures = 0;
        raiseConcurrency();
        List<V> called = List.copyOf(backingOff);
        backingOff.clear();
        called.forEach(Visitor::called);
    }

    private void raiseConcurrency() {
        concurrency = Math.min(terms.atOnce(), concurrency * 2);
    }

    private void write() {
        context.pauses()
                .write(
                        address,
                        new Pause(
                                context.loop().now(),
                                pausedUntil,
                                failures >= DOWN_AFTER_FAILURES));
    }

    /// Returns a permit after a retryable failure.
    ///
    /// @param pause how long no member may send to the destination
    public void failed(Health.Failure failure, Duration took, Duration pause) {
        health = health.failed(failure, took);
        failures++;
        concurrency = Math.max(1, concurrency / 2);
        pause(context.loop().now().plus(pause));
        Instant written = context.pauses().of(address).map(Pause::until).orElse(Instant.EPOCH);
        if (failures == DOWN_AFTER_FAILURES
                || pausedUntil.isAfter(written.plus(OutboxLimits.PAUSE_RESOLUTION))) {
            write();
        }
        releasePermit();
    }

    /// Returns a permit after one target of a templated destination asked for a pause. Other
    /// targets are not affected.
    public void throttled(String target, Health.Failure failure, Duration took, Duration pause) {
        health = health.failed(failure, took);
        if (pause.compareTo(targetPause(target)) > 0) {
            Instant now = context.loop().now();
            context.pauses()
                    .write(address.withTarget(target), new Pause(now, now.plus(pause), false));
        }
        releasePermit();
    }

    /// The remaining pause of one target, or zero. A pause written by a clock that is far ahead is
    /// ignored.
    public Duration targetPause(String target) {
        Instant now = context.loop().now();
        return context.pauses()
                .of(address.withTarget(target))
                .filter(pause ->
                        pause.at().isAfter(manualRetryAt)
                                && pause.at().isBefore(now.plus(Replication.CLOCKS_APART)))
                .map(pause -> Duration.between(now, pause.end(pause.at())))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    private void pause(Instant until) {
        Instant now = context.loop().now();
        if (until.isAfter(now) && until.isAfter(pausedUntil)) {
            pausedUntil = until;
            arm(Duration.between(now, until));
        }
        context.metrics().paused(place, pausedUntil.isAfter(now));
    }
}
