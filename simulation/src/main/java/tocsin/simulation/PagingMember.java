package tocsin.simulation;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.alert.Alert;
import tocsin.history.MemoryHistory;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.mesh.Links;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshClusterView;
import tocsin.mesh.MeshTiming;
import tocsin.notify.Delivery;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.notify.RouteLabels;
import tocsin.outbox.OutboxTerms;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.silence.SilenceRequest;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/// One life of a member with all that pages people: the real pipeline on the real mesh. Its
/// receiver writes down what it is told.
final class PagingMember {
    private static final Duration SEND_TAKES = Duration.ofMillis(20);
    private static final Duration SETTLED_WITHIN = Duration.ofSeconds(5);
    private static final Duration LOOK_EVERY = Duration.ofMillis(50);

    private final String name;
    private final Skewed loop;
    private final SimNetwork network;
    private final SimDisk disk;
    private final Links links;
    private final Mesh mesh;
    private final AlertPipeline pipeline;

    PagingMember(
            String name,
            SimLoop time,
            SimNetwork network,
            SimDisk disk,
            SplittableRandom chance,
            BiConsumer<String, Notification> receiver) {
        this.name = name;
        this.network = network;
        this.disk = disk;
        this.loop = new Skewed(time, Duration.ZERO);
        this.links = network.plug(name, loop);
        var registry = new PrometheusRegistry();
        this.mesh = new Mesh(links, disk, MeshTiming.defaults(), registry);
        long seed = chance.nextLong();
        var ids = new SplittableRandom(seed);
        this.pipeline =
                new AlertPipeline(
                        new AlertPipeline.Parts(
                                loop,
                                send -> loop.after(SEND_TAKES, send),
                                mesh,
                                Peers.of(new MeshClusterView(links, mesh, loop)),
                                new MemoryHistory(1_000),
                                () -> Long.toHexString(ids.nextLong()),
                                new Random(seed)),
                        PipelineSettings.defaults(),
                        config(receiver),
                        registry);
        settle(time.now().plus(SETTLED_WITHIN));
    }

    /// As the server waits for peers before it begins to tell.
    private void settle(Instant limit) {
        boolean inStep = !links.peers().isEmpty() && mesh.isInformed(loop);
        if (inStep || !loop.now().isBefore(limit)) {
            pipeline.open();
        } else {
            loop.after(LOOK_EVERY, () -> settle(limit));
        }
    }

    private PipelineConfig config(BiConsumer<String, Notification> receiver) {
        var route =
                new RouteSpec(
                        Optional.of("pager"),
                        List.of(),
                        false,
                        Optional.of(GroupBy.names("alertname")),
                        Optional.of(Duration.ofSeconds(5)),
                        Optional.of(Duration.ofSeconds(10)),
                        Optional.of(Duration.ofHours(4)),
                        List.of(),
                        List.of(),
                        Map.of(),
                        List.of());
        var sink =
                new Integration(
                        "webhook",
                        0,
                        true,
                        false,
                        0,
                        notification -> {
                            receiver.accept(name, notification);
                            return new Delivery.Delivered(Map.of(), "ok");
                        });
        return new PipelineConfig(
                Route.tree(route),
                List.of(new Receiver("pager", List.of(sink))),
                List.of(),
                Map.of(),
                Duration.ofHours(5),
                RouteLabels.VERBATIM,
                OutboxTerms.DEFAULT);
    }

    String name() {
        return name;
    }

    /// Posts an alert that fires for hours, or its end.
    void post(String alertname, boolean fires) {
        Instant now = loop.now();
        Instant end = fires ? now.plus(Duration.ofHours(3)) : now;
        var labels = Labels.of("alertname", alertname);
        var _ = pipeline.put(List.of(new Alert(labels, Labels.EMPTY, now, end, now, "", false)));
    }

    /// Silences an alert; calls back once that is safe.
    void silence(String alertname, Runnable then) {
        var wanted =
                new SilenceRequest(
                        Optional.empty(),
                        List.of(Matcher.equal("alertname", alertname)),
                        Optional.empty(),
                        loop.now().plus(Duration.ofHours(3)),
                        "me",
                        "quiet",
                        Map.of());
        var _ = pipeline.silences().put(wanted).thenRun(then);
    }

    void crash() {
        loop.die();
        disk.crash();
        network.unplug(name);
    }
}
