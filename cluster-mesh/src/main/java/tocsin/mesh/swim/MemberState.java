package tocsin.mesh.swim;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;

/// The membership state of one peer.
final class MemberState {
  private static final int MAX_CONFIRMATIONS = 16;
  private static final long NEVER = Long.MIN_VALUE / 2;

  private final Set<String> accusers = new LinkedHashSet<>();
  private Claim claim;
  private long sinceNanos;
  private long heardNanos = NEVER;
  private long excusedNanos;
  private boolean disconnected;

  MemberState(Claim claim, long nowNanos) {
    this.claim = claim;
    take(claim, nowNanos);
  }

  Claim claim() {
    return claim;
  }

  boolean isMember() {
    return claim.standing().isMember();
  }

  /// Whether to gossip to it. A dead member is included for a while, so that it can refute.
  boolean hearsNews(long now, Duration afterDeath) {
    return isMember() || (is(Standing.DEAD) && ageNanos(now) < afterDeath.toNanos());
  }

  /// Whether it has been gone for long enough to be forgotten.
  boolean isOver(long now, Duration missedFor, Duration leftRetention) {
    return (is(Standing.DEAD) && ageNanos(now) > missedFor.toNanos())
        || (is(Standing.LEFT) && ageNanos(now) > leftRetention.toNanos());
  }

  boolean is(Standing standing) {
    return claim.standing() == standing;
  }

  /// Applies an update.
  void take(Claim newer, long nowNanos) {
    claim = newer;
    sinceNanos = nowNanos;
    excusedNanos = 0;
    accusers.clear();
    if (newer.standing() == Standing.SUSPECT) {
      accusers.add(newer.by());
    }
  }

  /// Adds a member that suspects it, and returns whether that one is new.
  boolean accuse(String by) {
    return accusers.size() < MAX_CONFIRMATIONS && accusers.add(by);
  }

  /// The number of confirmations of the suspicion.
  int agreeing() {
    return accusers.size() - 1;
  }

  /// The time since its status last changed.
  long ageNanos(long nowNanos) {
    return nowNanos - sinceNanos;
  }

  /// Gives it more time to refute the current suspicion, up to a total.
  void excuse(long nanos, long maxNanos) {
    excusedNanos = Math.min(excusedNanos + nanos, Math.max(0, maxNanos));
  }

  long excusedNanos() {
    return excusedNanos;
  }

  void heard(long nowNanos) {
    heardNanos = nowNanos;
    disconnected = false;
  }

  void disconnected() {
    disconnected = true;
  }

  /// Whether its address has refused or closed a connection since its last packet.
  boolean isDisconnected() {
    return disconnected;
  }

  /// Whether a packet came directly from it within this time.
  boolean spokeWithin(long nanos, long nowNanos) {
    return nowNanos - heardNanos < nanos;
  }
}
