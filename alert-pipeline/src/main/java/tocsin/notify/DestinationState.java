package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.DestinationQueue;
import tocsin.outbox.Health;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Pause;
import tocsin.outbox.Pauses;
import tocsin.outbox.Permit;
import tocsin.outbox.QueueLimits;

/// One destination on this member: its queue, policy and health, and its replicated pauses.
/// Confined to the pipeline's loop.
final class DestinationState implements DestinationQueue.Owner<DeliveryRunner> {
  /// A storm of dead letters is replicated at most this often.
  private static final Duration GIVE_UP_RESOLUTION = Duration.ofSeconds(1);

  private final IntegrationId place;
  private final SendExecutor sender;
  private final Pauses pauses;
  private final Peers peers;
  private final Duration peerTimeout;
  private final DestinationQueue<DeliveryRunner> queue;

  /// The key in [Pauses], which changes with the integration's settings.
  private IntegrationId address;

  private Standing standing;
  private DeliveryPolicy policy;
  private Optional<CallSpacing> spacing = Optional.empty();
  private Health health = Health.UNKNOWN;
  private Instant manualRetryAt = Instant.MIN;

  DestinationState(
      IntegrationId place,
      IntegrationId address,
      DeliveryPolicy policy,
      SendExecutor sender,
      Pauses pauses,
      Peers peers,
      Duration peerTimeout) {
    this.place = place;
    this.address = address;
    this.policy = policy;
    this.sender = sender;
    this.pauses = pauses;
    this.peers = peers;
    this.peerTimeout = peerTimeout;
    this.standing = new Standing(pauses, peers.self(), address, now());
    this.queue = new DestinationQueue<>(sender.loop(), limits(policy), this);
    pauses.of(address).ifPresent(this::apply);
  }

  private static QueueLimits limits(DeliveryPolicy policy) {
    return new QueueLimits(
        policy.atOnce(),
        policy.rate().map(rate -> new QueueLimits.Rate(rate.perSecond(), rate.burst())),
        policy.digest().above(),
        policy.digest().after());
  }

  /// Applies a reload. Other settings drop the pause and the failures of the old ones.
  void reload(
      IntegrationId newAddress, DeliveryPolicy newPolicy, Optional<CallSpacing> newSpacing) {
    spacing = newSpacing.map(next -> spacing.filter(next::hasSettingsOf).orElse(next));
    if (!newAddress.equals(address)) {
      address = newAddress;
      standing = new Standing(pauses, peers.self(), address, now());
      queue.reset();
      pauses.of(address).ifPresent(this::apply);
    }
    policy = newPolicy;
    queue.use(limits(newPolicy));
  }

  void pauseChanged(IntegrationId key, Pause pause) {
    if (key.equals(address)) {
      apply(pause);
    } else if (key.receiver().equals(place.receiver()) && key.equals(address.ofTest())) {
      health = health.workedAt(pause.at());
    } else if (spacing.isPresent() && spacing.get().observe(key, pause)) {
      queue.turnChanged();
    }
  }

  private void apply(Pause pause) {
    queue.applyReplicated(pause.end(now()), pause.down(), pauses.isFrom(address, peers.self()));
  }

  /// Reports a delivery by a peer.
  ///
  /// @param isRepair whether this member had failed with that notification
  void peerDelivered(Instant at, boolean isRepair) {
    health = health.workedAt(at);
    if (isRepair) {
      standing.repaired(now());
    }
  }

  /// Reports to all members that this one has delivered a test message.
  void tested() {
    standing.succeeded(now());
    pauses.write(address.ofTest(), new Pause(now(), Instant.EPOCH, false));
  }

  /// The live members that go last for this destination.
  Set<String> last() {
    return standing.last(peers.live());
  }

  /// Ends all pauses, for a manual retry.
  void resume() {
    manualRetryAt = now();
    queue.resume();
  }

  IntegrationId place() {
    return place;
  }

  DeliveryPolicy policy() {
    return policy;
  }

  DestinationQueue<DeliveryRunner> queue() {
    return queue;
  }

  Destination view() {
    return new Destination(place, policy, health, queue.size(), queue.pausedUntil());
  }

  /// Whether a member has reported that the destination is down.
  boolean isDown() {
    return pauses.of(address).filter(Pause::down).isPresent();
  }

  /// Reports to all members that this one has given up a notification. The key has no hash of the
  /// settings, because a stale secret may be one of them.
  void gaveUp() {
    Optional<Instant> last = gaveUpAt(peers.self());
    if (last.isEmpty() || last.get().until(now()).abs().compareTo(GIVE_UP_RESOLUTION) > 0) {
      pauses.write(place.ofGivingUp(peers.self()), new Pause(now(), Instant.EPOCH, false));
    }
  }

  /// Whether every ready member has given up a notification since a time.
  boolean haveAllGivenUp(Instant since) {
    return peers.readySenders().stream()
        .allMatch(member -> gaveUpAt(member).filter(since::isBefore).isPresent());
  }

  private Optional<Instant> gaveUpAt(String member) {
    return pauses.of(place.ofGivingUp(member)).map(Pause::at);
  }

  /// The remaining pause of one templated target, or zero.
  Duration targetPause(String target) {
    return pauses.targetPause(address, target, peers.self(), peerTimeout, manualRetryAt, now());
  }

  /// How long a call must step back for that of a peer, or zero.
  Duration callConflict(boolean followsRefusal) {
    return spacing.map(calls -> calls.conflict(followsRefusal)).orElse(Duration.ZERO);
  }

  /// Records the result of a request and returns its permit.
  ///
  /// @param target the request's target, if it is templated
  /// @param recordsOnly whether no receiver was contacted
  void attempted(
      Permit permit,
      Optional<String> target,
      SendResult result,
      Duration took,
      boolean recordsOnly) {
    spacing.ifPresent(calls ->
        calls.finish(
            result instanceof SendResult.Delivered
                || (result instanceof SendResult.Retryable later && later.inDoubt())));
    switch (result) {
      case SendResult.Delivered _ -> {
        if (!recordsOnly) {
          health = health.succeeded(now(), took);
          standing.succeeded(now());
        }
        permit.succeeded();
      }
      case SendResult.Refused(var reason, String cause) -> {
        health = health.failed(new Health.Failure(now(), reason.label(), cause), took);
        standing.failed(reason);
        permit.rejected();
      }
      case SendResult.Retryable(var pause, var reason, String cause, _) -> {
        if (!recordsOnly) {
          health = health.failed(new Health.Failure(now(), reason.label(), cause), took);
          standing.failed(reason);
        }
        if (target.isPresent() && pause.isPositive()) {
          pauseTarget(target.get(), pause);
          permit.throttled();
        } else if (reason == SendResult.FailureReason.RATE_LIMITED && !pause.isPositive()) {
          permit.overRate();
        } else {
          permit.failed(pause);
        }
      }
    }
  }

  /// Returns a permit that no delivery needed any more.
  void unused(Permit permit) {
    spacing.ifPresent(calls -> calls.finish(false));
    permit.returnUnused();
  }

  private void pauseTarget(String target, Duration pause) {
    if (pause.compareTo(targetPause(target)) > 0) {
      pauses.pauseTarget(address, target, now(), pause);
    }
  }

  private Instant now() {
    return sender.loop().now();
  }

  @Override
  public void permitGranted(List<DeliveryRunner> deliveries, Permit permit) {
    spacing.ifPresent(CallSpacing::reserve);
    SendExecutor.SharedPermit shared = sender.share(this, permit, deliveries.size());
    deliveries.forEach(runner -> runner.offer(shared));
  }

  @Override
  public int members() {
    return peers.live().size();
  }

  @Override
  public Duration peerTimeout() {
    return peerTimeout;
  }

  @Override
  public Instant replicatedPause() {
    return pauses.of(address).map(Pause::until).orElse(Instant.EPOCH);
  }

  @Override
  public void replicate(Instant pausedUntil, boolean down) {
    pauses.write(address, new Pause(now(), pausedUntil, down));
  }

  @Override
  public void report(int queued, boolean paused) {
    sender.outboxMetrics().queueChanged(place, queued, paused);
  }

  @Override
  public Optional<Instant> turn() {
    return spacing.map(CallSpacing::turn);
  }
}
