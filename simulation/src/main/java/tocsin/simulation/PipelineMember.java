package tocsin.simulation;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.MemoryHistory;
import tocsin.mesh.Links;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshClusterView;
import tocsin.mesh.MeshTiming;
import tocsin.mesh.Settling;
import tocsin.notify.Peers;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// One life of a member with its whole pipeline, put together as the product's is: the mesh below,
/// the alerts' way above, nothing told until it has settled.
final class PipelineMember {
    private static final int EVENTS = 10_000;
    private static final int EVENTS_SHOWN = 12;
    private static final Duration LOOK_EVERY = Duration.ofMillis(50);
    private static final Settling SETTLING =
            new Settling(Duration.ofSeconds(5), Duration.ofMinutes(1));

    private final Ground ground;
    private final String name;
    private final SimDisk disk;
    private final Skewed loop;
    private final Links links;
    private final Mesh mesh;
    private final MemoryHistory history = new MemoryHistory(EVENTS);
    private final AlertPipeline pipeline;
    private final Instant begun;
    private boolean open;
    private int sends;

    /// What members stand on and die above.
    ///
    /// @param config what a member's receiver is told goes through
    /// @param members how many there are in all
    record Ground(
            SimLoop time,
            SimNetwork network,
            SimReceiver receiver,
            RandomGenerator chance,
            BiFunction<String, SimReceiver, PipelineConfig> config,
            int members,
            Set<String> legacy) {}

    PipelineMember(String name, Ground ground, SimDisk disk, Duration skew) {
        this.name = name;
        this.ground = ground;
        this.disk = disk;
        this.begun = ground.time().now();
        this.loop = new Skewed(ground.time(), skew);
        this.links =
                new ConfiguredLinks(
                        ground.network().plug(name, loop), ground.members() - 1, ground.legacy());
        var registry = new PrometheusRegistry();
        this.mesh = new Mesh(links, disk, MeshTiming.defaults(), registry);
        this.pipeline =
                new AlertPipeline(
                        new AlertPipeline.Parts(
                                loop,
                                this::send,
                                mesh,
                                Peers.of(new MeshClusterView(links, mesh, loop)),
                                history,
                                () -> name + ground.chance().nextLong(),
                                ground.chance()),
                        PipelineSettings.defaults(),
                        ground.config().apply(name, ground.receiver()),
                        registry);
        loop.after(LOOK_EVERY, this::settle);
    }

    private void settle() {
        Duration passed = Duration.between(begun, ground.time().now());
        int inSight = links.peers().size();
        var _ =
                mesh.inStep()
                        .thenAccept(inStep -> {
                            if (SETTLING.isOver(
                                    passed, ground.members() - 1, inSight, inSight > 0 && inStep)) {
                                open = true;
                                pipeline.open();
                            } else {
                                loop.after(LOOK_EVERY, this::settle);
                            }
                        });
    }

    /// A request takes a while to arrive; that of a member which has died meanwhile may have been
    /// on its way already, or not.
    private void send(Runnable request) {
        sends++;
        Duration way =
                Duration.ofMillis(
                        1 + ground.chance().nextLong(ground.receiver().maxLatency().toMillis()));
        boolean hadLeft = ground.chance().nextBoolean();
        ground.time()
                .after(
                        way,
                        () -> {
                            if (hadLeft || !loop.isDead()) {
                                ground.receiver().serve(way, request);
                            }
                        });
    }

    /// Writes down what the member does in each task that does something.
    void watch(Map<Long, String> steps) {
        loop.watch(step -> {
            var what = new ArrayList<>(disk.touched());
            if (sends > 0) {
                what.add("send");
                sends = 0;
            }
            if (!what.isEmpty()) {
                steps.put(step, String.join(" ", what));
            }
        });
    }

    String name() {
        return name;
    }

    boolean isOpen() {
        return open;
    }

    Skewed loop() {
        return loop;
    }

    MemoryHistory history() {
        return history;
    }

    AlertPipeline pipeline() {
        return pipeline;
    }

    /// What it knows of an episode, and what happened to it last.
    String why(Episode episode) {
        Alert alert = episode.alert(episode.endsAt(), episode.start());
        var lines = new StringBuilder("\n" + name + ": ");
        List<Event> events = history.of(alert.fingerprint(), EVENTS_SHOWN);
        pipeline.explain(alert.fingerprint(), events).ifPresent(lines::append);
        events.forEach(event -> lines.append("\n    ").append(event));
        return lines.toString();
    }

    String digest(String map) {
        return mesh.digest(map);
    }

    /// Takes an alert in; the answer of a member that has died never comes.
    CompletableFuture<Integer> post(Function<Instant, Alert> alert) {
        var answer = new CompletableFuture<Integer>();
        loop.execute(() -> {
            var _ =
                    pipeline.put(List.of(alert.apply(loop.now())))
                            .thenAccept(leftOut -> loop.execute(() -> answer.complete(leftOut)));
        });
        return answer;
    }

    void crash() {
        loop.die();
        disk.crash();
        ground.network().unplug(name);
    }
}
