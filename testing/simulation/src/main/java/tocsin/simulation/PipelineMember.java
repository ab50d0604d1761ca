package tocsin.simulation;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.history.Event;
import tocsin.history.MemoryHistory;
import tocsin.labels.Matcher;
import tocsin.mesh.Links;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshClusterView;
import tocsin.mesh.MeshTiming;
import tocsin.mesh.Settling;
import tocsin.notify.Peers;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.silence.SilenceRequest;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// One process of a member: the real pipeline on the real mesh, opened once the mesh has settled.
final class PipelineMember {
    private static final int EVENTS = 10_000;
    private static final int EVENTS_SHOWN = 12;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Settling SETTLING =
            new Settling(ClusterTiming.DEFAULT.syncTimeout(), Duration.ofMinutes(1));

    private final Environment environment;
    private final String name;
    private final SimDisk disk;
    private final Skewed loop;
    private final Links links;
    private final Mesh mesh;
    private final MemoryHistory history = new MemoryHistory(EVENTS);
    private final AlertPipeline pipeline;
    private final Instant started;
    private boolean open;
    private int sends;

    /// The environment, which outlives a process.
    ///
    /// @param members the size of the cluster
    /// @param legacy the members without protocol capabilities
    record Environment(
            SimLoop time,
            SimNetwork network,
            SimReceiver receiver,
            RandomGenerator random,
            BiFunction<String, SimReceiver, PipelineConfig> config,
            int members,
            Set<String> legacy,
            Duration peerTimeout) {}

    PipelineMember(String name, Environment environment, SimDisk disk, Duration skew) {
        this.name = name;
        this.environment = environment;
        this.disk = disk;
        this.started = environment.time().now();
        this.loop = new Skewed(environment.time(), skew);
        this.links =
                new ConfiguredLinks(
                        environment.network().plug(name, loop),
                        environment.members() - 1,
                        environment.legacy());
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
                                () -> name + environment.random().nextLong(),
                                environment.random()),
                        settings(environment.peerTimeout()),
                        environment.config().apply(name, environment.receiver()),
                        registry);
        loop.after(POLL_INTERVAL, this::settle);
    }

    private static PipelineSettings settings(Duration peerTimeout) {
        var defaults = PipelineSettings.defaults();
        return new PipelineSettings(
                defaults.retention(),
                defaults.keepResolved(),
                defaults.startDelay(),
                peerTimeout,
                defaults.alerts(),
                defaults.maxGroups(),
                defaults.maxSilences(),
                defaults.maxSilenceBytes());
    }

    private void settle() {
        Duration passed = Duration.between(started, environment.time().now());
        int inSight = links.peers().size();
        var _ =
                mesh.inStep()
                        .thenAccept(inStep -> {
                            if (SETTLING.isOver(
                                    passed,
                                    environment.members() - 1,
                                    inSight,
                                    inSight > 0 && inStep)) {
                                open = true;
                                pipeline.open();
                            } else {
                                loop.after(POLL_INTERVAL, this::settle);
                            }
                        });
    }

    /// Delays a request. If the member crashes meanwhile, the request may still arrive.
    private void send(Runnable request) {
        sends++;
        Duration way =
                Duration.ofMillis(
                        1
                                + environment
                                        .random()
                                        .nextLong(environment.receiver().maxLatency().toMillis()));
        boolean hadLeft = environment.random().nextBoolean();
        environment
                .time()
                .after(
                        way,
                        () -> {
                            if (hadLeft || !loop.isDead()) {
                                environment.receiver().serve(way, request);
                            }
                        });
    }

    /// Records the steps that write or send something.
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

    /// The member's explanation and recent history of an alert.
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

    /// Posts an alert. A crashed member never responds.
    CompletableFuture<Integer> post(Function<Instant, Alert> alert) {
        var answer = new CompletableFuture<Integer>();
        loop.execute(() -> {
            var _ =
                    pipeline.put(List.of(alert.apply(loop.now())))
                            .thenAccept(leftOut -> loop.execute(() -> answer.complete(leftOut)));
        });
        return answer;
    }

    /// Creates a silence, and calls back once it is durable.
    void silence(Matcher matcher, Duration length, Runnable then) {
        var request =
                new SilenceRequest(
                        Optional.empty(),
                        List.of(matcher),
                        Optional.empty(),
                        loop.now().plus(length),
                        "simulation",
                        "maintenance",
                        Map.of());
        loop.execute(() -> pipeline.silences().put(request).thenRun(then));
    }

    void crash() {
        loop.die();
        disk.crash();
        environment.network().unplug(name);
    }
}
