package tocsin.outbox;

import tocsin.loop.EventLoop;
import tocsin.outbox.internal.DestinationQueue;
import tocsin.outbox.internal.Permit;
import tocsin.outbox.internal.QueueLimits;
import tocsin.outbox.internal.QueuedDelivery;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.IntSupplier;

/// The queue of one destination, with one failure state for all of its targets.
///
/// @param <V> a queued delivery
/// @deprecated The pipeline creates its own queues, which are not API. `Notifications.destinations`
///   shows their state.
@Deprecated
public final class Desk<V extends Desk.Visitor> {
    private final Place place;
    private final With<V> context;
    private final DestinationQueue<Queued<V>> queue;
    private final Queue<Permit> permits = new ArrayDeque<>();
    private Place address;
    private Terms terms;
    private Health health = Health.UNKNOWN;
    private Instant manualRetryAt = Instant.MIN;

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
        this.queue = new DestinationQueue<>(context.loop(), limits(terms), new Adapter());
        context.pauses().of(address).ifPresent(this::heard);
    }

    private static QueueLimits limits(Terms terms) {
        var rate = terms.rate().map(each -> new QueueLimits.Rate(each.perSecond(), each.burst()));
        return new QueueLimits(
                terms.atOnce(), rate, terms.digest().above(), terms.digest().after());
    }

    /// The destination's key in [Pauses].
    public Place address() {
        return address;
    }

    /// Switches to a reconfigured destination, and drops the pause and failures of the old one.
    public void move(Place newAddress) {
        if (!newAddress.equals(address)) {
            address = newAddress;
            queue.reset();
            context.pauses().of(address).ifPresent(this::heard);
        }
    }

    /// Ends all pauses, for a manual retry.
    public void hurry() {
        manualRetryAt = now();
        queue.resume();
    }

    /// Applies a recovered or replicated pause.
    public void heard(Pause pause) {
        queue.applyReplicated(pause.end(now()), pause.down());
    }

    /// Replaces the delivery policy.
    public void use(Terms newTerms) {
        terms = newTerms;
        queue.use(limits(newTerms));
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
        return queue.pausedUntil();
    }

    /// Whether recent failures have lowered the concurrency limit.
    public boolean isNarrow() {
        return queue.isLimited();
    }

    /// Queues a delivery.
    public void queue(V delivery) {
        queue.enqueue(new Queued<>(delivery), Optional.empty(), false);
    }

    /// Removes a delivery for its backoff. It is called back when the destination recovers.
    public void stepAside(V delivery) {
        queue.backOff(new Queued<>(delivery));
    }

    /// Removes a finished delivery.
    public void leave(V delivery) {
        queue.remove(new Queued<>(delivery));
    }

    /// Sets whether a delivery has a firing alert. Those without one are served last.
    public void prioritize(V delivery, boolean firing) {
        queue.setFiring(new Queued<>(delivery), firing);
    }

    /// Whether too many deliveries without a firing alert are pending.
    public boolean isBacklogFull() {
        return queue.isBacklogFull();
    }

    /// Returns an unused permit.
    public void left() {
        permits.remove().returnUnused();
    }

    /// Returns a permit after a success.
    public void succeeded(Duration took) {
        health = health.succeeded(now(), took);
        permits.remove().succeeded();
    }

    /// Returns a permit after a rejection, which shows that the destination is up.
    public void refused(Health.Failure failure, Duration took) {
        health = health.failed(failure, took);
        permits.remove().rejected();
    }

    /// Returns a permit after a retryable failure.
    ///
    /// @param pause how long no member may send to the destination
    public void failed(Health.Failure failure, Duration took, Duration pause) {
        health = health.failed(failure, took);
        permits.remove().failed(pause);
    }

    /// Returns a permit after one target of a templated destination asked for a pause.
    public void throttled(String target, Health.Failure failure, Duration took, Duration pause) {
        health = health.failed(failure, took);
        if (pause.compareTo(targetPause(target)) > 0) {
            context.pauses().pauseTarget(address, target, now(), pause);
        }
        permits.remove().throttled();
    }

    /// The remaining pause of one target, or zero.
    public Duration targetPause(String target) {
        return context.pauses().targetPause(address, target, manualRetryAt, now());
    }

    private Instant now() {
        return context.loop().now();
    }

    private record Queued<V extends Visitor>(V visitor) implements QueuedDelivery {
        @Override
        public void destinationRecovered() {
            visitor.called();
        }

        @Override
        public boolean mayBeDigested() {
            return visitor.mayBeDigested();
        }

        @Override
        public int alertCount() {
            return visitor.alertCount();
        }
    }

    private final class Adapter implements DestinationQueue.Owner<Queued<V>> {
        @Override
        public void permitGranted(List<Queued<V>> deliveries, Permit permit) {
            permits.add(permit);
            if (deliveries.size() == 1) {
                deliveries.getFirst().visitor().served();
            } else {
                context.digester()
                        .digest(Desk.this, deliveries.stream().map(Queued::visitor).toList());
            }
        }

        @Override
        public int members() {
            return context.members().getAsInt();
        }

        @Override
        public Instant replicatedPause() {
            return context.pauses().of(address).map(Pause::until).orElse(Instant.EPOCH);
        }

        @Override
        public void replicate(Instant pausedUntil, boolean down) {
            context.pauses().write(address, new Pause(now(), pausedUntil, down));
        }

        @Override
        public void report(int queued, boolean paused) {
            context.metrics().queueChanged(place, queued, paused);
        }
    }
}
