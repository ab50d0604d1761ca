package tocsin.simulation;

import tocsin.rules.SampleSink.Sample;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Sends samples through a load balancer as Prometheus does: in order, one request at a time, and
/// again until a member has accepted them.
final class SimSender {
    private static final Duration BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);
    private static final int MAX_SAMPLES = 100;

    private final SimCluster cluster;
    private final RandomGenerator random;
    private final ArrayDeque<Queued> queue = new ArrayDeque<>();
    private final List<Accepted> accepted = new ArrayList<>();
    private boolean sending;
    private boolean stalled;
    private Duration delay = Duration.ZERO;

    private record Queued(Sample sample, Instant at) {}

    /// A request that a member has accepted.
    record Accepted(Instant at, String member, List<Sample> samples) {}

    SimSender(SimCluster cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.random = random;
    }

    /// Queues samples at a time.
    void send(Instant at, List<Sample> samples) {
        cluster.at(
                at,
                () -> {
                    samples.forEach(sample -> queue.add(new Queued(sample, cluster.time.now())));
                    next();
                    if (delay.isPositive()) {
                        cluster.time.after(delay, this::next);
                    }
                });
    }

    /// Stalls for a delay, then stays that far behind, and catches up at the end.
    void fallBehind(Instant from, Instant to, Duration by) {
        cluster.at(from, () -> delay = by);
        cluster.at(
                to,
                () -> {
                    delay = Duration.ZERO;
                    next();
                });
    }

    /// Sends nothing for a while.
    void stall(Instant from, Instant to) {
        cluster.at(from, () -> stalled = true);
        cluster.at(
                to,
                () -> {
                    stalled = false;
                    next();
                });
    }

    List<Accepted> accepted() {
        return accepted;
    }

    private void next() {
        if (sending || stalled || !hasDue()) {
            return;
        }
        var batch = new ArrayList<Sample>();
        while (batch.size() < MAX_SAMPLES && hasDue()) {
            batch.add(queue.remove().sample());
        }
        sending = true;
        attempt(batch);
    }

    private boolean hasDue() {
        return !queue.isEmpty() && !queue.element().at().plus(delay).isAfter(cluster.time.now());
    }

    private void attempt(List<Sample> batch) {
        cluster.balance(random)
                .ifPresentOrElse(
                        member -> write(member, batch),
                        () ->
                                cluster.time.after(
                                        Duration.ofMillis(random.nextLong(MAX_BACKOFF.toMillis())),
                                        () -> attempt(batch)));
    }

    private void write(SimMember member, List<Sample> batch) {
        CompletableFuture<?> response =
                member.write(batch)
                        .thenAccept(refused -> {
                            if (!refused.isEmpty()) {
                                throw new IllegalStateException(
                                        member.name() + " refused " + refused);
                            }
                            accepted.add(new Accepted(cluster.time.now(), member.name(), batch));
                            sending = false;
                            next();
                        });
        retryIfLost(member, response, batch);
    }

    /// A crash resets the connection.
    private void retryIfLost(SimMember member, CompletableFuture<?> response, List<Sample> batch) {
        cluster.time.after(
                BACKOFF,
                () -> {
                    if (response.isDone()) {
                        response.join();
                    } else if (member.loop().isDead()) {
                        attempt(batch);
                    } else {
                        retryIfLost(member, response, batch);
                    }
                });
    }
}
