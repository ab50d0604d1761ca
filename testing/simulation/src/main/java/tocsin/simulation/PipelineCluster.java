package tocsin.simulation;

import tocsin.cluster.ClusterTiming;
import tocsin.notify.Integration;
import tocsin.notify.Receiver;
import tocsin.notify.RouteLabels;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.testkit.SimLoop;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;

/// A cluster in virtual time with a receiver and an alert source. The source stops resending once a
/// member accepts an alert, so the cluster must not lose it.
final class PipelineCluster {
    static final Duration GROUP_WAIT = Duration.ofSeconds(2);
    static final Duration GROUP_INTERVAL = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);

    final SimLoop time = new SimLoop();
    final SplittableRandom random;
    final SimNetwork network;
    final SimReceiver receiver = new SimReceiver(time);
    private final Map<String, SimDisk> disks = new TreeMap<>();
    private final Map<String, PipelineMember> live = new TreeMap<>();
    private final List<String> names;

    private final BiFunction<String, SimReceiver, PipelineConfig> config;
    private final Set<String> legacy;
    private final Duration peerTimeout;

    PipelineCluster(long seed, int members) {
        this(seed, members, ClusterTiming.DEFAULT.peerTimeout());
    }

    PipelineCluster(long seed, int members, Duration peerTimeout) {
        this(seed, members, PipelineCluster::config, Set.of(), peerTimeout);
    }

    /// @param config gives the configuration of a member that starts
    /// @param legacy the members without protocol capabilities
    PipelineCluster(
            long seed,
            int members,
            BiFunction<String, SimReceiver, PipelineConfig> config,
            Set<String> legacy,
            Duration peerTimeout) {
        this.peerTimeout = peerTimeout;
        this.config = config;
        this.legacy = legacy;
        this.random = new SplittableRandom(seed);
        this.network = new SimNetwork(time, random.split());
        this.names = List.of("a", "b", "c", "d", "e").subList(0, members);
        names.forEach(name -> disks.put(name, new SimDisk(time, random.split())));
        names.forEach(this::start);
    }

    List<String> names() {
        return names;
    }

    Map<String, PipelineMember> live() {
        return live;
    }

    SimDisk disk(String name) {
        return Optional.ofNullable(disks.get(name)).orElseThrow();
    }

    void start(String name) {
        live.computeIfAbsent(
                name,
                _ -> {
                    var environment =
                            new PipelineMember.Environment(
                                    time,
                                    network,
                                    receiver,
                                    random.split(),
                                    config,
                                    names.size(),
                                    legacy,
                                    peerTimeout);
                    return new PipelineMember(name, environment, disk(name), Duration.ZERO);
                });
    }

    void crash(String name) {
        PipelineMember member = live.remove(name);
        if (member != null) {
            member.crash();
        }
    }

    /// Restarts all members with empty disks.
    void wipe() {
        names.forEach(this::crash);
        names.forEach(name -> disks.put(name, new SimDisk(time, random.split())));
        names.forEach(this::start);
    }

    void isolate(String name) {
        for (String other : names) {
            network.cut(name, other);
            network.cut(other, name);
        }
    }

    void advance(Duration span) {
        time.advance(span);
    }

    private static PipelineConfig config(String member, SimReceiver receiver) {
        var pager =
                new Integration(
                        "webhook", 0, true, notification -> receiver.receive(member, notification));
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
        List<PipelineMember> members = List.copyOf(live.values());
        if (!members.isEmpty()) {
            var _ =
                    members.get(random.nextInt(members.size()))
                            .post(now -> episode.alert(end, now))
                            .thenAccept(_ -> episode.accepted(end, time.now()));
        }
        time.after(
                RETRY_INTERVAL,
                () -> {
                    if (end.equals(episode.endsAt()) && !episode.isAccepted()) {
                        post(episode);
                    }
                });
    }
}
