package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import tocsin.cluster.ClusterTiming;
import tocsin.notify.Integration;
import tocsin.notify.Receiver;
import tocsin.notify.RouteLabels;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.testkit.SimLoop;

/// A cluster in virtual time with a receiver and an alert source. The source stops resending once a
/// member accepts an alert, so the cluster must not lose it.
final class PipelineCluster implements AutoCloseable {
  static final Duration GROUP_WAIT = Duration.ofSeconds(2);
  static final Duration GROUP_INTERVAL = Duration.ofSeconds(5);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);

  final SimCluster members;
  final SimLoop time;
  final SimNetwork network;
  final SimReceiver receiver;
  private final SplittableRandom random;

  PipelineCluster(long seed, int members) {
    this(seed, members, ClusterTiming.DEFAULT.peerTimeout());
  }

  PipelineCluster(long seed, int members, Duration peerTimeout) {
    this(seed, members, PipelineCluster::config, peerTimeout);
  }

  /// @param config gives the configuration of a member that starts or reloads
  PipelineCluster(
      long seed,
      int size,
      BiFunction<String, SimReceiver, PipelineConfig> config,
      Duration peerTimeout) {
    random = new SplittableRandom(seed);
    members = new SimCluster(random.split(), size);
    time = members.time;
    network = members.network;
    receiver = members.receiver;
    members.setup.notifiers = (member, _) -> config.apply(member, receiver);
    members.setup.peerTimeout = peerTimeout;
    members.setup.replication = Optional.empty();
    members.startAll();
  }

  List<String> names() {
    return members.names();
  }

  Map<String, SimMember> live() {
    return members.live();
  }

  void advance(Duration span) {
    time.advance(span);
  }

  private static PipelineConfig config(String member, SimReceiver receiver) {
    var pager =
        new Integration(
            "webhook",
            0,
            true,
            false,
            0,
            request -> receiver.receive(member, request.notification()));
    var root =
        new RouteSpec(
            Optional.of("pager"),
            List.of(),
            false,
            Optional.of(GroupBy.names("alertname")),
            Optional.of(GROUP_WAIT),
            Optional.of(GROUP_INTERVAL),
            Optional.of(Duration.ofHours(4)),
            List.of(),
            List.of(),
            Map.of(),
            List.of());
    return new PipelineConfig(
        Route.tree(root),
        List.of(new Receiver("pager", List.of(pager))),
        List.of(),
        Map.of(),
        PipelineConfig.RESOLVE_TIMEOUT,
        RouteLabels.VERBATIM);
  }

  /// Fires an alert.
  Episode begin(String group, String instance) {
    var episode = new Episode(group, instance, time.now());
    post(episode);
    return episode;
  }

  /// Resolves an alert.
  void end(Episode episode) {
    episode.end(time.now());
    post(episode);
  }

  /// Posts the current version to a random member, and retries until one accepts it.
  void post(Episode episode) {
    Instant end = episode.endsAt();
    members
        .balance(random)
        .ifPresent(member -> {
          var _ =
              member
                  .post(now -> episode.alert(end, now))
                  .thenAccept(_ -> episode.accepted(end, time.now()));
        });
    time.after(
        RETRY_INTERVAL,
        () -> {
          if (end.equals(episode.endsAt()) && !episode.isAccepted()) {
            post(episode);
          }
        });
  }

  @Override
  public void close() {
    members.close();
  }
}
