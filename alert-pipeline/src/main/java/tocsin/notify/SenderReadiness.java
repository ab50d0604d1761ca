package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.cluster.RendezvousHash;
import tocsin.duration.Instants;
import tocsin.loop.EventLoop;
import tocsin.notify.SenderStatusSchema.SenderStatus;
import tocsin.replica.ReplicatedMap;
import tocsin.routing.Route;

/// Tracks which members are ready to send. A member that is still synchronizing, or has another
/// routing tree during a rollout, may never flush a group, so no peer waits for it. Nor does one
/// wait for a member that is not steady: one that is still slow after its start, or keeps coming
/// and going. Confined to the loop of its map.
public final class SenderReadiness extends ForwardingPeers {
  /// How long a member that starts slowly stays out of the order. Higher leaves more work to peers
  /// that may be just as slow; lower gives pages to a process that is still warming up.
  private static final Duration LONGEST_WARM_UP = Duration.ofMinutes(1);

  private static final Duration WARM_UP_CHECK_INTERVAL = Duration.ofSeconds(1);

  private static final Duration OLDEST_SINCE = Duration.ofHours(12);
  private static final Duration RENEW_INTERVAL = Duration.ofHours(6);

  private final Peers peers;
  private final ReplicatedMap<String, SenderStatus> statuses;
  private final EventLoop loop;
  private SenderStatus status;
  private boolean warm;

  /// Announces this member as not ready.
  public SenderReadiness(
      Peers peers,
      ReplicatedMap<String, SenderStatus> statuses,
      EventLoop loop,
      Route routingTree) {
    super(peers);
    this.peers = peers;
    this.statuses = statuses;
    this.loop = loop;
    this.status = new SenderStatus(false, loop.now(), hash(routingTree));
    write(status);
  }

  /// Announces this member as ready once it keeps up with its peers, while it is fit.
  public void begin() {
    warmUp(loop.monotonicNanos());
    watch(() ->
        loop.executeUnbounded(() -> {
          if (statuses.get(self()).map(SenderStatus::begun).orElse(true) != isReady()) {
            announce();
          }
        }));
    renewLater();
  }

  private void renewLater() {
    loop.after(
        RENEW_INTERVAL,
        () -> {
          write(status);
          renewLater();
        });
  }

  private void warmUp(long startNanos) {
    warm =
        backlog().compareTo(ClusterTiming.DEFAULT.ackTimeout()) <= 0
            || loop.monotonicNanos() - startNanos >= LONGEST_WARM_UP.toNanos();
    if (warm) {
      announce();
    } else {
      loop.after(WARM_UP_CHECK_INTERVAL, () -> warmUp(startNanos));
    }
  }

  private boolean isReady() {
    return warm && isFit();
  }

  private void announce() {
    write(new SenderStatus(isReady(), loop.now(), status.routes()));
  }

  /// Announces a new routing tree.
  public void use(Route routingTree) {
    write(new SenderStatus(status.begun(), status.since(), hash(routingTree)));
  }

  /// An entry expires a day after its `since`, so that is never written as older than
  /// [#OLDEST_SINCE].
  private void write(SenderStatus next) {
    Instant since = Instants.later(next.since(), loop.now().minus(OLDEST_SINCE));
    status = new SenderStatus(next.begun(), since, next.routes());
    var _ = statuses.put(self(), status);
  }

  /// Equal on all members, because Java specifies the hash codes of strings and lists.
  private static int hash(Route routingTree) {
    var routes = new ArrayList<String>();
    routingTree.walk(route -> {
      routes.add(route.key());
      routes.add(route.receiver());
      routes.add(route.continues() + " " + route.groupBy().all());
      routes.addAll(route.groupBy().names());
    });
    return routes.hashCode();
  }

  @Override
  public List<String> readySenders() {
    var ready = new ArrayList<String>();
    for (String member : live()) {
      if (!isStarting(member)
          && statuses.get(member).map(this::isReadyWithSameRoutes).orElse(true)) {
        ready.add(member);
      }
    }
    return ready;
  }

  /// A member that is not ready comes last, unless no member is.
  @Override
  public int rank(String key) {
    List<String> order = readySenders();
    order.removeIf(this::isFlapping);
    if (isReady()) {
      return RendezvousHash.rank(order, self(), key);
    }
    order.remove(self());
    return order.isEmpty() && isFit() ? RendezvousHash.rank(live(), self(), key) : order.size();
  }

  /// A slow peer may not have read this member's announcement yet.
  @Override
  public boolean isRankAgreed() {
    Instant readByAll = status.since().plus(longestLag().multipliedBy(2));
    return status.begun() && !loop.now().isBefore(readByAll);
  }

  private boolean isReadyWithSameRoutes(SenderStatus other) {
    return other.begun() && (other.routes() == 0 || other.routes() == status.routes());
  }

  /// Whether a peer was up to receive a refresh of this alert.
  public boolean wouldHaveHeard(Alert alert) {
    Instant latest = alert.refreshDueAt();
    return live().stream()
        .filter(member -> !member.equals(self()))
        .anyMatch(member -> {
          Optional<SenderStatus> status = statuses.get(member);
          return status.isEmpty()
              || (status.get().begun() && status.get().since().isBefore(latest));
        });
  }

  @Override
  public boolean isStandby() {
    return peers.isStandby();
  }

  @Override
  public void watch(Runnable listener) {
    peers.watch(listener);
    statuses.watch((_, _, _) -> listener.run());
  }
}
