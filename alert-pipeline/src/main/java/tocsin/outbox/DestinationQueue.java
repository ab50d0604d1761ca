package tocsin.outbox;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tocsin.duration.Instants;
import tocsin.loop.EventLoop;
import tocsin.outbox.WaitingList.Position;
import tocsin.quota.TokenBucket;

/// The queue of one destination, which is one integration of one receiver. A delivery needs a
/// *permit* for each request. The queue grants permits within the rate limit, a `Retry-After`
/// pause, the [Pace] of a provider that throttles, and the concurrency limit. Confined to the
/// pipeline's loop.
///
/// A pause that only a peer was asked for may belong to that peer's gateway. It holds this member
/// for [Owner#peerTimeout]. One request then shows whether it applies here too.
///
/// Failure state and pace belong to a [Target]. A destination has one, or one for each URL if that
/// is templated. The next permit goes to the first delivery whose target has room, in this order:
///
/// 1. Groups with a firing alert go before groups that have resolved.
/// 2. First attempts go before retries, but a retry is passed only three times in a row.
/// 3. Targets take turns.
///
/// A templated target gets a permit only while it holds fewer than are free, and the retries of all
/// templated targets get at most half of the permits. Requests that hang therefore leave room for
/// other targets, even before the first of them has failed.
///
/// A provider's limit may cover all of its URLs, and a URL with one delivery cannot show a rate. So
/// once such a delivery is throttled, it moves to a target that it shares with others of its kind.
/// A failure of that target sends them back to their own.
///
/// Invariants: a delivery waits at most once; no more permits are out than the concurrency limit at
/// the time of the last grant; a templated target exists only while a delivery refers to it.
///
/// @param <V> a queued delivery
public final class DestinationQueue<V extends QueuedDelivery> {
  /// The maximum number of groups in a digest.
  private static final int MAX_IN_DIGEST = 1_000;

  /// A digest takes no further group beyond this many alerts.
  private static final int MAX_DIGEST_ALERTS = 2_000;

  /// Resolved groups that may wait for one destination. Further ones become dead letters.
  private static final int MAX_RESOLVED_BACKLOG = 100_000;

  /// How many first attempts in a row may pass a retry. Higher delays retries during a storm.
  private static final int MAX_PASSES = 3;

  /// For this long after its own success, a member ignores a peer's report that a destination is
  /// down. Higher sends more requests to a failed destination; lower lets one member's network
  /// fault slow all.
  private static final Duration TRUST_OWN_SUCCESS = Duration.ofMinutes(1);

  /// A `Retry-After` that extends a pause by less is not replicated again.
  private static final Duration PAUSE_RESOLUTION = Duration.ofSeconds(1);

  private static final String SHARED_TARGET = "shared";

  private final EventLoop loop;
  private final Owner<V> owner;
  private final WaitingList<V> waiting = new WaitingList<>();
  private final Target<V> fixedTarget;
  private final Map<String, Target<V>> templatedTargets = new HashMap<>();

  /// The target of each delivery that is waiting, sending or backing off.
  private final Map<V, Target<V>> targetOf = new HashMap<>();

  /// The deliveries without a firing alert, whether or not they are waiting.
  private final Set<V> resolved = new HashSet<>();

  private QueueLimits limits;
  private @Nullable TokenBucket limiter;
  private Instant pausedUntil = Instant.EPOCH;

  /// The end of a peer's pause that no request of this member has confirmed or refuted.
  private Instant doubtedUntil = Instant.EPOCH;

  private Instant trustedUntil = Instant.MIN;

  /// The request that tests a peer's pause.
  private @Nullable Granted probe;

  private int inFlight;
  private int retriesInFlight;
  private int retriesPassedInARow;
  private boolean serving;

  /// The earliest time at which the pace admits a target that the last search has skipped.
  private @Nullable Instant nextPaced;

  private EventLoop.@Nullable Timer timer;

  /// Connects a queue to its deliveries, its peers and its metrics.
  public interface Owner<V> {
    /// Hands a permit to one delivery, or to several that form a digest.
    void permitGranted(List<V> deliveries, Permit permit);

    /// The number of members that share the rate limit.
    int members();

    /// How long a pause of a peer holds this member.
    Duration peerTimeout();

    /// The end of the pause that was last replicated.
    Instant replicatedPause();

    /// Replicates the pause, and whether a destination with a fixed target is down.
    void replicate(Instant pausedUntil, boolean down);

    /// Returns the earliest time of the next request, for a destination whose requests must be far
    /// apart, such as calls to one phone. Each such request is a digest of all waiting deliveries.
    default Optional<Instant> turn() {
      return Optional.empty();
    }

    /// Updates the metrics.
    void report(int queued, boolean paused);
  }

  /// Creates an empty queue.
  public DestinationQueue(EventLoop loop, QueueLimits limits, Owner<V> owner) {
    this.loop = loop;
    this.owner = owner;
    this.limits = limits;
    this.limiter = limiter(limits);
    this.fixedTarget = new Target<>("", limits.concurrency());
  }

  private static @Nullable TokenBucket limiter(QueueLimits limits) {
    return limits.rate().map(rate -> new TokenBucket(rate.burst())).orElse(null);
  }

  /// Replaces the limits.
  public void use(QueueLimits newLimits) {
    if (!newLimits.rate().equals(limits.rate())) {
      limiter = limiter(newLimits);
    }
    limits = newLimits;
    allTargets().forEach(target -> target.limitTo(newLimits.concurrency()));
    serve();
  }

  /// Forgets the pause and all failures, after the destination was reconfigured.
  public void reset() {
    endPauses();
    for (Target<V> target : allTargets()) {
      target.reset();
      endBackoffs(target);
    }
    serve();
  }

  /// Reports that [Owner#turn] has changed.
  public void turnChanged() {
    serve();
  }

  /// Ends the pause, for a manual retry.
  public void resume() {
    endPauses();
    serve();
  }

  private void endPauses() {
    pausedUntil = Instant.EPOCH;
    doubtedUntil = Instant.EPOCH;
    allTargets().forEach(target -> target.pace().reset());
  }

  /// Applies a pause and an outage that a peer or an earlier process has reported. A member with a
  /// recent success ignores the outage, because its network path may differ.
  ///
  /// @param isOwn whether this member was asked for the pause
  public void applyReplicated(Instant pauseEnd, boolean down, boolean isOwn) {
    if (down && !fixedTarget.isDown() && !trustedUntil.isAfter(loop.now())) {
      fixedTarget.markDown();
    } else if (!down && fixedTarget.isDown()) {
      fixedTarget.responded();
      endBackoffs(fixedTarget);
    }
    Instant heldUntil = loop.now().plus(owner.peerTimeout());
    if (isOwn || !pauseEnd.isAfter(heldUntil)) {
      pause(pauseEnd);
    } else {
      if (!isInDoubt()) {
        pause(heldUntil);
      }
      doubtedUntil = pauseEnd;
    }
    report();
  }

  private boolean isInDoubt() {
    return doubtedUntil.isAfter(loop.now());
  }

  /// The number of waiting deliveries.
  public int size() {
    return waiting.size();
  }

  /// The end of a `Retry-After` pause; in the past if there is none.
  public Instant pausedUntil() {
    return pausedUntil;
  }

  /// Whether recent failures have lowered the concurrency limit of a target.
  public boolean isLimited() {
    return allTargets().stream().anyMatch(Target::isLimited);
  }

  /// Whether too many deliveries without a firing alert are pending.
  public boolean isBacklogFull() {
    return resolved.size() > MAX_RESOLVED_BACKLOG;
  }

  /// Queues a delivery.
  ///
  /// @param templatedTarget the rendered URL, if it is templated. Only its hash is kept
  /// @param retry whether an attempt at this notification has failed
  public void enqueue(V delivery, Optional<String> templatedTarget, boolean retry) {
    Target<V> target = templatedTarget.map(url -> targetFor(delivery, url)).orElse(fixedTarget);
    target.attach();
    detach(delivery);
    targetOf.put(delivery, target);
    waiting.put(delivery, target, Priority.of(!resolved.contains(delivery), retry), loop.now());
    serve();
  }

  /// Removes a delivery for its backoff. It is called back when its target recovers.
  public void backOff(V delivery) {
    waiting.remove(delivery);
    if (!targetOf.containsKey(delivery)) {
      fixedTarget.attach();
      targetOf.put(delivery, fixedTarget);
    }
    targetOf.getOrDefault(delivery, fixedTarget).backOff(delivery);
  }

  /// Removes a finished delivery.
  public void remove(V delivery) {
    waiting.remove(delivery);
    resolved.remove(delivery);
    detach(delivery);
    report();
  }

  /// Sets whether a delivery has a firing alert.
  public void setFiring(V delivery, boolean firing) {
    if (firing ? resolved.remove(delivery) : resolved.add(delivery)) {
      waiting.setFiring(delivery, firing);
    }
  }

  private Target<V> targetFor(V delivery, String url) {
    String id = UUID.nameUUIDFromBytes(url.getBytes(StandardCharsets.UTF_8)).toString();
    Target<V> last = targetOf.get(delivery);
    Target<V> shared = templatedTargets.get(SHARED_TARGET);
    boolean wasShared = last != null && last.equals(shared);
    boolean isThrottledAlone = last != null && last.id().equals(id) && last.isThrottledAlone();
    if ((wasShared || isThrottledAlone) && (shared == null || !shared.hasFailures())) {
      return templatedTarget(SHARED_TARGET);
    }
    Target<V> own = templatedTarget(id);
    if (wasShared && own.isUnused()) {
      // This keeps it from being shared again.
      own.markDown();
    }
    return own;
  }

  private Target<V> templatedTarget(String id) {
    return templatedTargets.computeIfAbsent(id, _ -> new Target<>(id, limits.concurrency()));
  }

  private List<Target<V>> allTargets() {
    var all = new ArrayList<>(templatedTargets.values());
    all.add(fixedTarget);
    return all;
  }

  private void detach(V delivery) {
    Target<V> target = targetOf.remove(delivery);
    if (target != null) {
      target.detach(delivery);
      dropIfUnused(target);
    }
  }

  private void dropIfUnused(Target<V> target) {
    if (target.isUnused()) {
      templatedTargets.remove(target.id());
    }
  }

  private void endBackoffs(Target<V> target) {
    target.endBackoffs().forEach(QueuedDelivery::destinationRecovered);
  }

  /// Grants permits until no waiting delivery can have one. A call from within a grant returns at
  /// once, because the running loop will see its change.
  private void serve() {
    if (serving) {
      return;
    }
    serving = true;
    try {
      boolean granted;
      do {
        nextPaced = null;
        granted =
            inFlight < limits.concurrency()
                && !(isInDoubt() && probe != null)
                && (grantNext(Priority.FIRING, Priority.FIRING_RETRY)
                    || grantNext(Priority.RESOLVED, Priority.RESOLVED_RETRY));
      } while (granted);
      if (nextPaced != null) {
        Duration delay = delay();
        serveAfter(delay.isPositive() ? delay : Duration.between(loop.now(), nextPaced));
      }
    } finally {
      serving = false;
      report();
    }
  }

  /// Grants one permit to a first attempt or a retry, and returns whether it could.
  private boolean grantNext(Priority firstAttempts, Priority retries) {
    Optional<Position<V>> first = next(firstAttempts);
    Optional<Position<V>> retry = next(retries);
    if (first.isEmpty() && retry.isEmpty()) {
      return false;
    }
    Duration delay = delay();
    if (delay.isPositive()) {
      serveAfter(delay);
      return false;
    }
    if (retry.isPresent() && (first.isEmpty() || retriesPassedInARow >= MAX_PASSES)) {
      retriesPassedInARow = 0;
      grant(retry.get());
    } else {
      retriesPassedInARow += retry.isPresent() ? 1 : 0;
      grant(first.orElseThrow());
    }
    return true;
  }

  /// Returns the first waiting delivery of a priority whose target has room. Only targets with a
  /// request in flight or a throttled backlog are skipped, so the search is short.
  private Optional<Position<V>> next(Priority priority) {
    boolean retry = priority.isRetry();
    if (retry
        && !templatedTargets.isEmpty()
        && retriesInFlight >= Math.max(1, limits.concurrency() / 2)) {
      return Optional.empty();
    }
    int free = limits.concurrency() - inFlight;
    return waiting.first(
        priority,
        target ->
            target.hasRoomFor(retry)
                && (target.equals(fixedTarget) || target.inFlight() < free)
                && keepsPace(target));
  }

  /// Whether the pace of a target admits a request now. If not, it notes when it will.
  private boolean keepsPace(Target<V> target) {
    Instant now = loop.now();
    Instant next = target.pace().next(now);
    // The deliveries of other URLs must not wait behind those that get nothing through.
    if (!next.isAfter(now) || (target.id().equals(SHARED_TARGET) && target.hasFailures())) {
      return true;
    }
    if (nextPaced == null || next.isBefore(nextPaced)) {
      nextPaced = next;
    }
    return false;
  }

  /// Grants one permit: to this delivery, or to several that are then sent as one message, a
  /// digest.
  private void grant(Position<V> next) {
    if (limiter != null) {
      limiter.take(loop.now(), tokenInterval());
    }
    List<V> digest = isDigestDue(next.target()) ? digest(next.target()) : List.of();
    List<V> deliveries = digest.size() > 1 ? digest : List.of(next.delivery());
    deliveries.forEach(waiting::remove);
    waiting.endTurn(next);
    owner.permitGranted(deliveries, new Granted(next.target(), next.priority().isRetry()));
  }

  private boolean isDigestDue(Target<V> target) {
    return owner.turn().isPresent()
        || (limits.digestAbove() > 0
            && waiting.size() > limits.digestAbove()
            && waiting.hasWaitedSince(target, loop.now().minus(limits.digestAfter())));
  }

  private List<V> digest(Target<V> target) {
    var digest = new ArrayList<V>();
    int alerts = 0;
    for (Iterator<V> candidates = waiting.inOrder(target);
        candidates.hasNext() && digest.size() < MAX_IN_DIGEST; ) {
      V delivery = candidates.next();
      alerts += delivery.alertCount();
      if (alerts > MAX_DIGEST_ALERTS) {
        break;
      }
      if (delivery.mayBeDigested()) {
        digest.add(delivery);
      }
    }
    return digest;
  }

  /// Returns how long the next request must wait for a pause, for [Owner#turn] or for the rate
  /// limit.
  private Duration delay() {
    Instant now = loop.now();
    Instant until = Instants.later(pausedUntil, owner.turn().orElse(pausedUntil));
    if (until.isAfter(now)) {
      return Duration.between(now, until);
    }
    return limiter == null ? Duration.ZERO : limiter.delay(now, tokenInterval());
  }

  /// Returns the time between two requests of this member. Each member gets an equal share of the
  /// cluster's rate, because groups are spread evenly.
  private Duration tokenInterval() {
    return Duration.ofNanos((long) (1e9 / limits.rate().orElseThrow().perSecond() * members()));
  }

  private int members() {
    return Math.max(1, owner.members());
  }

  private void pause(Instant until) {
    Instant now = loop.now();
    if (until.isAfter(now) && until.isAfter(pausedUntil)) {
      pausedUntil = until;
      serveAfter(Duration.between(now, until));
    }
  }

  private void serveAfter(Duration delay) {
    if (timer != null) {
      timer.cancel();
    }
    timer =
        loop.after(
            delay,
            () -> {
              timer = null;
              serve();
            });
  }

  private void report() {
    owner.report(waiting.size(), pausedUntil.isAfter(loop.now()));
  }

  /// A permit that is counted as in flight from its creation.
  private final class Granted implements Permit {
    private final Target<V> target;
    private final Pace pace;
    private final boolean retry;
    private final Instant start = loop.now();

    Granted(Target<V> target, boolean retry) {
      this.target = target;
      this.pace = target.pace();
      this.retry = retry;
      target.started(retry);
      pace.started(start);
      if (isInDoubt()) {
        probe = this;
      }
      inFlight++;
      retriesInFlight += retry ? 1 : 0;
    }

    @Override
    public void returnUnused() {
      if (limiter != null) {
        limiter.giveBack();
      }
      pace.unused(start);
      release();
    }

    @Override
    public void succeeded() {
      trustedUntil = loop.now().plus(TRUST_OWN_SUCCESS);
      responded();
    }

    @Override
    public void rejected() {
      responded();
    }

    private void responded() {
      boolean wasDown = target.isDown();
      boolean wasThrottled = pace.isThrottled();
      target.responded();
      pace.accepted(start, loop.now(), members());
      if (equals(probe)) {
        doubtedUntil = Instant.EPOCH;
      }
      if (wasDown || wasThrottled) {
        endBackoffs(target);
      }
      if (wasDown && target.equals(fixedTarget)) {
        owner.replicate(pausedUntil, false);
      }
      release();
    }

    @Override
    public void failed(Duration pause) {
      boolean wasDown = fixedTarget.isDown();
      target.failed();
      pause(loop.now().plus(pause));
      if (equals(probe) && pause.isPositive()) {
        doubtedUntil = Instant.EPOCH;
      }
      if (fixedTarget.isDown() != wasDown
          || pausedUntil.isAfter(owner.replicatedPause().plus(PAUSE_RESOLUTION))) {
        owner.replicate(pausedUntil, fixedTarget.isDown());
      }
      release();
    }

    @Override
    public void overRate() {
      pace.refused(start, loop.now(), members());
      if (equals(probe) && target.equals(fixedTarget)) {
        pause(doubtedUntil);
      }
      if (pace.isOutage(loop.now())) {
        failed(Duration.ZERO);
      } else {
        release();
      }
    }

    @Override
    public void throttled() {
      release();
    }

    private void release() {
      if (equals(probe)) {
        probe = null;
      }
      target.ended(retry);
      inFlight--;
      retriesInFlight -= retry ? 1 : 0;
      dropIfUnused(target);
      serve();
    }
  }
}
