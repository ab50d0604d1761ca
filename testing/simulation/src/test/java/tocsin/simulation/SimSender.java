package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import tocsin.rules.SampleSink.Refused;
import tocsin.rules.SampleSink.Sample;

/// Sends samples through a load balancer as Prometheus does: in order, one request at a time, and
/// again until a member has accepted them.
final class SimSender {
  private static final Duration BACKOFF = Duration.ofMillis(100);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_SAMPLES = 100;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final ArrayDeque<Sample> queue = new ArrayDeque<>();
  private final List<Accepted> accepted = new ArrayList<>();
  private Optional<SimMember> connection = Optional.empty();
  private boolean keepsConnection;
  private boolean sending;
  private boolean stalled;
  private Function<Instant, Duration> delays = _ -> Duration.ZERO;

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
          Duration delay = delays.apply(at);
          if (delay.isPositive()) {
            cluster.time.after(delay, () -> enqueue(samples));
          } else {
            enqueue(samples);
          }
        });
  }

  private void enqueue(List<Sample> samples) {
    queue.addAll(samples);
    next();
  }

  /// Falls behind, stays there, and has caught up at the end.
  ///
  /// @param rise by how many seconds the delay grows with each second of samples
  /// @param fall by how many it shrinks. It must be below 1; near 1, the backlog comes at once
  void fallBehind(Instant from, Instant to, Duration by, double rise, double fall) {
    Function<Instant, Duration> others = delays;
    delays =
        at -> {
          double millis =
              Math.min(
                  rise * Duration.between(from, at).toMillis(),
                  fall * Duration.between(at, to).toMillis());
          return millis > 0
              ? Duration.ofMillis(Math.min((long) millis, by.toMillis()))
              : others.apply(at);
        };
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
    if (sending || stalled || queue.isEmpty()) {
      return;
    }
    var batch = new ArrayList<Sample>();
    while (batch.size() < MAX_SAMPLES && !queue.isEmpty()) {
      batch.add(queue.remove());
    }
    sending = true;
    attempt(batch);
  }

  /// Keeps a connection to one member until a request fails or times out, as behind a Service.
  void connectTo(SimMember member) {
    keepsConnection = true;
    connection = Optional.of(member);
  }

  private void attempt(List<Sample> batch) {
    connection
        .or(() -> cluster.balance(random))
        .ifPresentOrElse(
            member -> write(member, batch),
            () ->
                cluster.time.after(
                    Duration.ofMillis(random.nextLong(MAX_BACKOFF.toMillis())),
                    () -> attempt(batch)));
  }

  private void write(SimMember member, List<Sample> batch) {
    connection = keepsConnection ? Optional.of(member) : Optional.empty();
    CompletableFuture<Optional<List<Refused>>> response = member.tryToWrite(batch);
    CompletableFuture<?> handled =
        response.thenAccept(refused -> {
          if (refused.isEmpty()) {
            cluster.time.after(BACKOFF, () -> reconnect(batch));
            return;
          }
          if (!refused.get().isEmpty()) {
            throw new IllegalStateException(member.name() + " refused " + refused.get());
          }
          accepted.add(new Accepted(cluster.time.now(), member.name(), batch));
          sending = false;
          next();
        });
    retryIfLost(member, handled, cluster.time.now().plus(TIMEOUT), batch);
  }

  /// A crash resets the connection. Only a sender that keeps its connection has a timeout.
  private void retryIfLost(
      SimMember member, CompletableFuture<?> response, Instant deadline, List<Sample> batch) {
    cluster.time.after(
        BACKOFF,
        () -> {
          if (response.isDone()) {
            response.join();
          } else if (member.loop().isDead()
              || (keepsConnection && cluster.time.now().isAfter(deadline))) {
            response.cancel(false);
            reconnect(batch);
          } else {
            retryIfLost(member, response, deadline, batch);
          }
        });
  }

  private void reconnect(List<Sample> batch) {
    connection = Optional.empty();
    attempt(batch);
  }
}
