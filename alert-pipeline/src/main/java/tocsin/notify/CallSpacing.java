package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import tocsin.loop.EventLoop;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Pause;
import tocsin.outbox.Pauses;

/// Keeps the calls, or the SMS, to one phone apart, across receivers and members.
///
/// A member reserves the phone before it calls, under a key of its own in the replicated map
/// `pauses`. All members rank themselves by the phone, and each waits one peer timeout longer than
/// the one before it. The first therefore calls for all groups. If two reserve at once, they learn
/// that while they take their leases, and step back. Members that are cut off from each other can
/// each make a call. Confined to the pipeline's loop.
final class CallSpacing {
  private static final Duration MAX_CLOCK_LEAD = Duration.ofMinutes(1);

  /// The time for a withdrawn or new reservation to reach the peers.
  private static final Duration STEP_BACK = Duration.ofSeconds(1);

  private final String phone;
  private final Duration gap;
  private final IntegrationId own;
  private final Pauses pauses;
  private final Peers peers;
  private final EventLoop loop;
  private final Duration peerTimeout;
  private final Map<IntegrationId, Pause> reservations = new HashMap<>();

  CallSpacing(
      String phone,
      Duration gap,
      Pauses pauses,
      Peers peers,
      EventLoop loop,
      Duration peerTimeout) {
    this.phone = phone;
    this.gap = gap;
    this.own = new IntegrationId(peers.self(), "phone#" + phone, 0);
    this.pauses = pauses;
    this.peers = peers;
    this.loop = loop;
    this.peerTimeout = peerTimeout;
    pauses.forEach(this::observe);
  }

  boolean hasSettingsOf(CallSpacing other) {
    return phone.equals(other.phone) && gap.equals(other.gap);
  }

  /// Returns whether an entry is a reservation of this phone. One from a clock that is far ahead is
  /// ignored.
  boolean observe(IntegrationId key, Pause pause) {
    if (!key.integration().equals(own.integration())
        || pause.at().isAfter(loop.now().plus(MAX_CLOCK_LEAD))) {
      return false;
    }
    reservations.values().removeIf(old -> old.until().plus(Pause.LONGEST).isBefore(loop.now()));
    reservations.put(key, pause);
    return true;
  }

  /// When this member may call.
  Instant turn() {
    return reservations.values().stream()
        .map(Pause::until)
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH)
        .plus(rankDelay());
  }

  /// How long to step back because a peer has reserved the phone too; zero if none has.
  ///
  /// @param followsRefusal whether a peer's call was refused. All other members then reserve at
  ///   once, and an escalation waits for each of them, so they take their turns quickly
  Duration conflict(boolean followsRefusal) {
    boolean isReservedByPeer =
        reservations.entrySet().stream()
            .anyMatch(
                each -> !each.getKey().equals(own) && each.getValue().until().isAfter(loop.now()));
    if (!isReservedByPeer) {
      return Duration.ZERO;
    }
    return STEP_BACK.plus(followsRefusal ? STEP_BACK.multipliedBy(peers.rank(phone)) : rankDelay());
  }

  private Duration rankDelay() {
    return peerTimeout.multipliedBy(peers.rank(phone));
  }

  void reserve() {
    write(loop.now().plus(gap));
  }

  /// Ends an attempt. One that made no call gives the peers their turn back.
  void finish(boolean mayHaveCalled) {
    write(mayHaveCalled ? loop.now().plus(gap) : Instant.EPOCH);
  }

  private void write(Instant until) {
    pauses.write(own, new Pause(loop.now(), until, false));
  }
}
