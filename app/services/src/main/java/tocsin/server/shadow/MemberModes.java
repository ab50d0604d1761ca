package tocsin.server.shadow;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.ClusterView;
import tocsin.loop.EventLoop;
import tocsin.notify.ForwardingPeers;

/// The cluster as delivery must see it when shadow members and paging members meet. A recorded
/// notification counts as sent, so a shadow member stands by unless it reaches all peers and they
/// are in shadow mode too: one that it cannot reach may be paging. A paging member ignores shadow
/// peers, and so never waits for them.
///
/// Members announce their mode as a mesh capability, which always describes the running process.
/// Thread-safe if the cluster's member list is.
public final class MemberModes extends ForwardingPeers {
  private static final Logger LOG = LoggerFactory.getLogger(MemberModes.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /// Only shared capabilities are visible. This one distinguishes a peer in the other mode from one
  /// that is not connected.
  private static final String ANNOUNCES_MODE = "delivery-mode";

  private final ClusterView cluster;
  private final BiPredicate<String, String> supports;
  private final IntSupplier unreachable;
  private final boolean shadow;

  /// Whether each peer was last seen in this member's mode.
  private final Map<String, Boolean> sameMode = new ConcurrentHashMap<>();

  private volatile boolean leavesAll;

  /// Wraps a cluster view.
  ///
  /// @param supports whether this member shares a capability with a peer
  /// @param unreachable the number of peers that failed, or that are configured and not live
  public MemberModes(
      ClusterView cluster,
      BiPredicate<String, String> supports,
      IntSupplier unreachable,
      boolean shadow) {
    super(cluster);
    this.unreachable = unreachable;
    this.cluster = cluster;
    this.supports = supports;
    this.shadow = shadow;
  }

  /// The capabilities that a member must announce.
  public static Set<String> capabilities(boolean shadow) {
    return Set.of(ANNOUNCES_MODE, capability(shadow));
  }

  private static String capability(boolean shadow) {
    return shadow ? "delivery-shadow" : "delivery-paging";
  }

  /// Starts to track the peers' modes, and to report a mix in the log and a metric.
  public void monitor(EventLoop loop, PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("tocsin_shadow_mixed_cluster")
        .help("1 if the cluster has both shadow members and paging members.")
        .callback(gauge -> gauge.call(mix().isPresent() ? 1 : 0))
        .register(registry);
    loop.execute(() -> check(loop, Optional.empty()));
  }

  private void check(EventLoop loop, Optional<String> logged) {
    Optional<String> mix = mix();
    if (!mix.equals(logged)) {
      mix.ifPresentOrElse(
          LOG::warn, () -> LOG.info("The cluster no longer mixes shadow and paging members"));
    }
    loop.after(CHECK_INTERVAL, () -> check(loop, mix));
  }

  /// A warning that names the peers in the other mode, if there are any.
  public Optional<String> mix() {
    String peers = String.join(", ", peersInOtherMode());
    if (peers.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        shadow
            ? "Mixed cluster: this shadow member leaves all notifications to " + peers
            : "Mixed cluster: members in shadow mode cannot take over notifications: " + peers);
  }

  /// Why this shadow member records nothing, if its peers are the reason.
  public Optional<String> pause() {
    return shadow ? mix().or(this::missingPeers) : Optional.empty();
  }

  private Optional<String> missingPeers() {
    int missing = unreachable.getAsInt();
    return missing <= 0
        ? Optional.empty()
        : Optional.of(
            "Shadow mode records nothing until it reaches all peers, because one may be"
                + " paging. Unreachable peers: "
                + missing);
  }

  /// A shadow member remembers paging peers that are down or cut off. What it recorded meanwhile
  /// would never be sent.
  private Set<String> peersInOtherMode() {
    List<String> live = cluster.live();
    var others = new TreeSet<String>();
    for (String peer : live) {
      if (isInSameMode(peer)) {
        sameMode.put(peer, true);
      } else if (isInOtherMode(peer)) {
        sameMode.put(peer, false);
      } else if (shadow && !sameMode.containsKey(peer)) {
        others.add(peer);
      }
    }
    sameMode.forEach((peer, same) -> {
      if (!same && (shadow || live.contains(peer))) {
        others.add(peer);
      } else if (!live.contains(peer)) {
        sameMode.remove(peer, same);
      }
    });
    return others;
  }

  private boolean isInSameMode(String member) {
    return member.equals(self()) || supports.test(member, capability(shadow));
  }

  /// Checks the connection twice, because it may open or close between the questions.
  private boolean isInOtherMode(String member) {
    boolean wasConnected = supports.test(member, ANNOUNCES_MODE);
    return wasConnected && !isInSameMode(member) && supports.test(member, ANNOUNCES_MODE);
  }

  /// Makes this member send nothing while it has a live peer, or ends that.
  public void leaveAllToPeers(boolean leaves) {
    leavesAll = leaves;
  }

  @Override
  public boolean isStandby() {
    if (leavesAll && live().size() > 1) {
      return true;
    }
    return shadow
        && !(unreachable.getAsInt() <= 0
            && peersInOtherMode().isEmpty()
            && cluster.live().stream().allMatch(this::isInSameMode));
  }

  @Override
  public List<String> live() {
    var live = new ArrayList<>(cluster.live());
    if (!shadow) {
      live.removeIf(this::isInOtherMode);
    }
    return live;
  }
}
