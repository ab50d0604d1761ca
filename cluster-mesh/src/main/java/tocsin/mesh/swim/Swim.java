package tocsin.mesh.swim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import tocsin.loop.EventLoop;

/// The SWIM membership protocol of one member. Confined to its loop.
///
/// A suspect whose connection was closed or refused is declared dead within seconds. One that only
/// does not reply may be slow, paused or cut off, and stays a member for the *silence timeout*.
///
/// Time during which this process was paused or starved does not count towards timeouts. A suspect
/// is informed by every packet sent to it, and refutes with a higher incarnation.
public final class Swim {
  private static final int PROBED_AT_ONCE = 3;
  private static final int GOSSIP_FAN_OUT = 3;
  private static final int REPORTED_AT_ONCE = 16;
  private static final int RUMOURS_BESIDE = 8;
  private static final int RUMOURS_IN_GOSSIP = 64;
  private static final int EXPECTED_TO_AGREE = 3;

  /// A silent suspect gets this many times any local delay, and at most this many timeouts, more.
  private static final int EXCUSE_FACTOR = 3;

  private static final Duration LEFT_RETENTION = Duration.ofMinutes(5);
  private static final Duration FAR_FUTURE = Duration.ofDays(365);
  private static final Duration IMPOSTOR_EVERY = Duration.ofSeconds(10);
  private static final Duration GOSSIP_TO_THE_DEAD = Duration.ofSeconds(30);

  private final SwimTiming timing;

  /// The part of the silence timeout that is left when a probe has failed.
  private final long silentSuspicionNanos;

  private final EventLoop loop;
  private final Network network;
  private final Observer observer;
  private final Roster roster;
  private final GossipQueue rumours = new GossipQueue();
  private final Health health = new Health();
  private final Probes probes = new Probes(new Asker());
  private final ReconnectSchedule reach;
  private Claim self;
  private boolean started;
  private boolean left;
  private long expectedNanos;
  private EventLoop.Timer timer = () -> {};
  private long sleptNanos;
  private long probeAt;
  private long gossipAt;
  private long syncAt;
  private long impostorAt = Long.MIN_VALUE / 2;

  /// Creates a member with no peers. Its incarnation starts at the wall time, so that it supersedes
  /// updates about an earlier process.
  ///
  /// @param silenceTimeout how long a peer stays a member without replying
  public Swim(
      String name,
      String address,
      SwimTiming timing,
      Duration silenceTimeout,
      EventLoop loop,
      Network network,
      IntegrationStatuses integrations) {
    this.timing = timing;
    this.silentSuspicionNanos =
        silenceTimeout.minus(timing.probeInterval()).minus(timing.probeTimeout()).toNanos();
    this.loop = loop;
    this.network = network;
    this.observer = integrations.observer();
    this.roster = new Roster(integrations.random());
    this.reach = new ReconnectSchedule(timing.reconnectInterval(), loop.monotonicNanos());
    this.self = Claim.alive(name, address, Math.max(0, loop.now().toEpochMilli()));
  }

  /// The observer, and the source of randomness for choosing peers.
  public record IntegrationStatuses(Observer observer, Random random) {}

  /// Starts the protocol's timers.
  public void start() {
    expectedNanos = loop.monotonicNanos();
    long now = activeNanos();
    probeAt = now + timing.probeInterval().toNanos();
    gossipAt = now;
    syncAt = now + timing.syncInterval().toNanos();
    started = true;
    tick();
  }

  /// Updates the seed addresses.
  public void seeds(Set<String> addresses) {
    reach.seeds(addresses, activeNanos());
    reschedule();
  }

  /// The live peers, sorted by name.
  public List<Claim> members() {
    return roster.claims(MemberState::isMember);
  }

  /// The addresses of the dead members that are still remembered.
  public List<String> missing() {
    return roster.claims(it -> it.is(Standing.DEAD)).stream().map(Claim::address).toList();
  }

  /// Returns the local health.
  public Health.Reading health() {
    return health.reading();
  }

  /// Announces that this member is leaving.
  public void leave() {
    if (!left) {
      self = self.accused(Standing.LEFT, self.name());
      announce(self);
      left = true;
    }
  }

  /// Handles a connection that the other end has refused or closed.
  public void unreachable(String address) {
    for (MemberState other : roster.all()) {
      if (other.claim().address().equals(address)) {
        other.disconnected();
      }
    }
    probes.unreachable(address, activeNanos());
    reschedule();
  }

  private long activeNanos() {
    return loop.monotonicNanos() - sleptNanos;
  }

  private void tick() {
    if (left) {
      return;
    }
    long late = loop.monotonicNanos() - expectedNanos;
    if (late > timing.tick().toNanos() / 4) {
      excuseSuspects(late);
    }
    if (late > timing.tick().toNanos()) {
      sleptNanos += late;
      if (late > timing.probeTimeout().toNanos() / 2) {
        health.worse(1);
      }
    }
    try {
      look(activeNanos());
    } finally {
      // Reschedule even after an exception, or failure detection would stop.
      schedule(untilWork());
    }
  }

  /// A member whose timers keep running late cannot judge its peers, since their replies may be
  /// waiting in its own queues. One short delay changes little.
  private void excuseSuspects(long lateNanos) {
    for (MemberState other : roster.all()) {
      if (other.is(Standing.SUSPECT)) {
        other.excuse(EXCUSE_FACTOR * lateNanos, EXCUSE_FACTOR * silentSuspicionNanos);
      }
    }
  }

  /// Moves the next tick after an event. One that is overdue stays, to measure the delay.
  private void reschedule() {
    long remaining = expectedNanos - loop.monotonicNanos();
    if (started && remaining > 0) {
      long wait = untilWork();
      if (wait < remaining || !isWaiting()) {
        schedule(wait);
      }
    }
  }

  private void schedule(long nanos) {
    timer.cancel();
    expectedNanos = loop.monotonicNanos() + nanos;
    timer = loop.after(Duration.ofNanos(nanos), this::tick);
  }

  /// Whether a timeout is running. Short ticks then find the pauses that must not count.
  private boolean isWaiting() {
    return !probes.isEmpty()
        || !rumours.isEmpty()
        || roster.all().stream().anyMatch(other -> !other.is(Standing.ALIVE));
  }

  private long untilWork() {
    return isWaiting()
        ? timing.tick().toNanos()
        : Math.max(0, Math.min(probeAt, reach.seedsAt()) - activeNanos());
  }

  private void look(long now) {
    probes.look(now);
    settleSuspicions(now);
    if (now >= probeAt) {
      probeAt = now + health.stretched(timing.probeInterval().toNanos());
      roster.turn(PROBED_AT_ONCE).forEach(this::probe);
      forget(now);
    }
    spread(now);
    reconnect(now);
  }

  private void probe(Claim target) {
    if (!probes.isUnderWay(target.name())) {
      probes.begin(target, activeNanos(), health.stretched(timing.probeTimeout().toNanos()));
    }
  }

  /// Declares suspects dead when their timeout expires.
  private void settleSuspicions(long now) {
    List<MemberState> suspects =
        roster.all().stream().filter(other -> other.is(Standing.SUSPECT)).toList();
    if (suspects.isEmpty()) {
      return;
    }
    int members = roster.members();
    int alive = roster.claims(other -> other.is(Standing.ALIVE)).size();
    int expected = Math.min(EXPECTED_TO_AGREE, alive);
    for (MemberState suspect : suspects) {
      long max = timing.suspicionNanos(members, suspect.agreeing(), expected);
      if (suspect.ageNanos(now) >= max && !mayBeSlow(suspect)) {
        Claim dead = suspect.claim().accused(Standing.DEAD, self.name());
        take(suspect, dead);
        announce(dead);
      }
    }
  }

  /// Whether this member has no evidence yet that a peer is dead, and not only slow.
  private boolean mayBeSlow(MemberState peer) {
    long timeout = silentSuspicionNanos + peer.excusedNanos();
    boolean timedOut = peer.is(Standing.SUSPECT) && peer.ageNanos(activeNanos()) >= timeout;
    return !timedOut
        && !peer.isDisconnected()
        && !network.leadsElsewhere(peer.claim().name(), peer.claim().address());
  }

  private void spread(long now) {
    if (now >= gossipAt) {
      gossipAt = now + timing.gossipInterval().toNanos();
      gossip(now);
    }
    if (now >= syncAt) {
      int doublings = 32 - Integer.numberOfLeadingZeros(roster.members() / 32);
      syncAt = now + timing.syncInterval().toNanos() * (1 + doublings);
      roster.some(1, other -> other.is(Standing.ALIVE)).forEach(this::sync);
    }
  }

  private void gossip(long now) {
    if (rumours.isEmpty()) {
      return;
    }
    List<Claim> chosen =
        roster.some(GOSSIP_FAN_OUT, other -> other.hearsNews(now, GOSSIP_TO_THE_DEAD));
    for (Claim each : chosen) {
      sendPayload(each, new Packet.Gossip(), RUMOURS_IN_GOSSIP);
    }
  }

  private void sync(Claim with) {
    network.send(with.address(), everything(true).encode());
  }

  private Packet everything(boolean answerWanted) {
    return new Packet(self, new Packet.Sync(answerWanted), roster.claims(_ -> true));
  }

  private void reconnect(long now) {
    if (reach.isTimeForTheDead(now)) {
      // A member that left may have restarted without any seeds.
      for (Claim gone : roster.some(GOSSIP_FAN_OUT, other -> !other.isMember())) {
        network.renew(gone.address());
        sync(gone);
      }
    }
    for (String address : reach.missing(self, roster, now)) {
      network.renew(address);
      network.send(address, everything(true).encode());
    }
  }

  private void forget(long now) {
    if (roster.forget(other -> other.isOver(now, timing.missedFor(), LEFT_RETENTION))) {
      observer.changed();
    }
  }

  /// Sends a packet, with any suspicion of the recipient as its first update.
  private void sendPayload(Claim to, Packet.Payload payload, int max) {
    sendPayload(to.name(), to.address(), payload, max);
  }

  private void sendPayload(String name, String address, Packet.Payload payload, int max) {
    var beside = new ArrayList<Claim>();
    MemberState known = roster.of(name);
    if (known != null && !known.is(Standing.ALIVE)) {
      beside.add(known.claim());
    }
    if (!rumours.isEmpty()) {
      beside.addAll(rumours.next(max, roster.members()));
    }
    network.send(address, new Packet(self, payload, beside).encode());
  }

  /// Sends an update immediately to all peers, or to some in a large cluster, and gossips it.
  private void announce(Claim news) {
    rumours.add(news);
    var packet = new Packet(self, new Packet.Gossip(), List.of(news)).encode();
    for (Claim other : roster.some(REPORTED_AT_ONCE, MemberState::isMember)) {
      network.send(other.address(), packet);
    }
  }

  /// Handles a packet.
  public void received(byte[] bytes) {
    if (left) {
      return;
    }
    try {
      received(Packet.decode(bytes, loop.now().plus(FAR_FUTURE).toEpochMilli()));
    } catch (IllegalArgumentException e) {
      observer.refused("packet");
    }
    reschedule();
  }

  private void received(Packet packet) {
    Claim speaker = packet.speaker();
    learn(speaker);
    MemberState known = roster.of(speaker.name());
    if (known == null) {
      // This member under another address, or the roster is full.
      return;
    }
    known.heard(activeNanos());
    packet.rumours().forEach(this::learn);
    switch (packet.payload()) {
      case Packet.Ping(var number, var target) -> {
        if (target.equals(self.name())) {
          sendPayload(speaker, new Packet.Ack(number, target), RUMOURS_BESIDE);
        }
      }
      case Packet.Ack ack -> probes.acknowledged(ack);
      case Packet.Nack nack -> probes.refusedBy(nack);
      case Packet.PingFor indirect -> probes.begin(speaker, indirect, activeNanos());
      case Packet.Sync(var answerWanted) -> {
        if (answerWanted) {
          network.send(speaker.address(), everything(false).encode());
        }
      }
      case Packet.Gossip() -> {}
    }
  }

  private void learn(Claim claim) {
    if (claim.name().equals(self.name())) {
      refute(claim);
      return;
    }
    rumours.heard(claim);
    MemberState known = roster.of(claim.name());
    if (known == null) {
      meet(claim);
    } else if (claim.standing() == Standing.SUSPECT
        && known.is(Standing.SUSPECT)
        && claim.incarnation() == known.claim().incarnation()) {
      if (known.accuse(claim.by())) {
        rumours.add(claim);
      }
    } else if (claim.beats(known.claim())) {
      long recently = health.stretched(timing.probeTimeout().toNanos());
      boolean spoke = known.spokeWithin(recently, activeNanos());
      boolean inDoubt = known.isMember() && (spoke || mayBeSlow(known));
      if (claim.standing() == Standing.DEAD && inDoubt) {
        learn(claim.accused(Standing.SUSPECT, claim.by()));
      } else {
        take(known, claim);
        rumours.add(claim);
      }
    }
  }

  /// Adds a new member. Unknown dead members are ignored, or they would be gossiped for ever.
  private void meet(Claim claim) {
    if (!claim.standing().isMember()) {
      return;
    }
    if (!roster.add(new MemberState(claim, activeNanos()))) {
      observer.refused("members");
      return;
    }
    rumours.add(claim);
    observer.changed();
  }

  private void take(MemberState known, Claim claim) {
    Claim before = known.claim();
    known.take(claim, activeNanos());
    boolean moved = !before.address().equals(claim.address());
    boolean gone = !claim.standing().isMember();
    if (moved || gone) {
      network.hangUp(before.address());
    }
    if (claim.standing() == Standing.SUSPECT) {
      probe(claim);
    }
    if (moved || before.standing().isMember() == gone) {
      observer.changed();
    }
  }

  /// Refutes an update about this member.
  private void refute(Claim claim) {
    if (claim.incarnation() < self.incarnation() || claim.equals(self)) {
      return;
    }
    if (claim.standing() != Standing.ALIVE) {
      health.refuted(claim.standing());
    } else if (!claim.address().equals(self.address())) {
      long now = activeNanos();
      if (now - impostorAt < IMPOSTOR_EVERY.toNanos()) {
        return;
      }
      impostorAt = now;
      observer.impostor(claim.address());
    }
    self = Claim.alive(self.name(), self.address(), claim.incarnation() + 1);
    announce(self);
  }

  private final class Asker implements Probes.Prober {
    @Override
    public void sendPayload(String name, String address, Packet.Payload payload) {
      Swim.this.sendPayload(name, address, payload, RUMOURS_BESIDE);
    }

    @Override
    public List<Claim> helpers(int max, String otherThan) {
      return roster.some(
          max, other -> other.is(Standing.ALIVE) && !other.claim().name().equals(otherThan));
    }

    @Override
    public void answered(String target) {
      health.better();
    }

    @Override
    public void unanswered(String target, int silent) {
      health.worse(silent);
      MemberState known = roster.of(target);
      if (known == null || !known.isMember()) {
        return;
      }
      Claim accusation = known.claim().accused(Standing.SUSPECT, self.name());
      if (known.is(Standing.ALIVE)) {
        health.accuses();
        take(known, accusation);
        announce(accusation);
      } else if (known.accuse(self.name())) {
        announce(accusation);
      }
    }

    @Override
    public void renew(String address) {
      network.renew(address);
    }
  }
}
