package tocsin.simulation;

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

/// Members with pipelines and disks in virtual time, somebody who is paged, and a sender that says
/// each thing until it is acknowledged, and then never again: what was acknowledged must not be
/// lost.
final class PipelineCluster {
    static final Duration GROUP_WAIT = Duration.ofSeconds(2);
    static final Duration GROUP_INTERVAL = Duration.ofSeconds(5);

    private static final Duration ASK_AGAIN = Duration.ofSeconds(3);

    final SimLoop time = new SimLoop();
    final SplittableRandom chance;
    final SimNetwork network;
    final SimReceiver receiver = new SimReceiver(time);
    private final Map<String, SimDisk> disks = new TreeMap<>();
    private final Map<String, PipelineMember> live = new TreeMap<>();
    private final List<String> names;

    private final BiFunction<String, SimReceiver, PipelineConfig> config;
    private final Set<String> legacy;

    PipelineCluster(long seed, int members) {
        this(seed, members, PipelineCluster::config, Set.of());
    }

    /// @param config gives the configuration of a member that starts
    /// @param legacy the members without protocol capabilities
    PipelineCluster(
            long seed,
            int members,
            BiFunction<String, SimReceiver, PipelineConfig> config,
            Set<String> legacy) {
        this.config = config;
        this.legacy = legacy;
        this.chance = new SplittableRandom(seed);
        this.network = new SimNetwork(time, chance.split());
        this.names = List.of("a", "b", "c", "d", "e").subList(0, members);
        names.forEach(name -> disks.put(name, new SimDisk(time, chance.split())));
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
                    var ground =
                            new PipelineMember.Ground(
                                    time,
                                    network,
                                    receiver,
                                    chance.split(),
                                    config,
                                    names.size(),
                                    legacy);
                    return new PipelineMember(name, ground, disk(name), Duration.ZERO);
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
        names.forEach(name -> disks.put(name, new SimDisk(time, chance.split())));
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
        var pager = new Integration("webhook", 0, true, told -> receiver.receive(member, told));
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

    /// Something begins to be wrong.
    Episode begin(String group, String instance) {
        var episode = new Episode(group, instance, time.now());
        say(episode);
        return episode;
    }

    /// It is right again.
    void end(Episode episode) {
        episode.end(time.now());
        say(episode);
    }

    /// Says how it stands now. Goes by a load balancer: to any member, and to another when no
    /// answer comes.
    void say(Episode episode) {
        Instant end = episode.endsAt();
        List<PipelineMember> members = List.copyOf(live.values());
        if (!members.isEmpty()) {
            var _ =
                    members.get(chance.nextInt(members.size()))
                            .post(now -> episode.alert(end, now))
                            .thenAccept(_ -> episode.heard(end, time.now()));
        }
        time.after(
                ASK_AGAIN,
                () -> {
                    if (end.equals(episode.endsAt()) && !episode.isHeard()) {
                        say(episode);
                    }
                });
    }
}
