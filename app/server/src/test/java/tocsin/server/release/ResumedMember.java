package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.alert.Alert;
import tocsin.config.AlertmanagerFile;
import tocsin.durable.DurableLog;
import tocsin.history.MemoryHistory;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.Labels;
import tocsin.labels.MatcherParser;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.notify.Delivery;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.AlertSink;
import tocsin.rules.GroupOwnership;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleManager;
import tocsin.rules.RuleMetrics;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleSink;
import tocsin.rules.promql.EmbeddedStoreExpressions;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.testkit.MemoryLog;
import tocsin.testkit.SimLoop;
import tocsin.yaml.Problems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// The store, the rules and the pipeline of a member that continues from a data directory, in
/// virtual time. It uses only released types, so it does not change with the rules' internal state.
final class ResumedMember implements AutoCloseable {
    private static final String URL = "http://tocsin.example";

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final List<Notification> notifications = new ArrayList<>();
    private final SimLoop loop;
    private final LocalStore store;
    private final Mesh mesh;

    /// @param rules the text of the file `rules.yml`
    ResumedMember(String name, Path data, SimLoop loop, String alertmanager, String rules)
            throws IOException {
        this.loop = loop;
        this.store =
                LocalStore.open(
                        StoreSettings.of(data.resolve("samples"))
                                .withLateWindow(Duration.ofHours(4)),
                        registry,
                        new Random(1));
        this.mesh =
                new Mesh(
                        new StoredMap.NoPeers(name, List.of()),
                        map -> copyOfLog(data.resolve("state").resolve(map)),
                        MeshTiming.defaults(),
                        registry);
        var pipeline =
                new AlertPipeline(
                        new AlertPipeline.Parts(
                                loop,
                                Runnable::run,
                                mesh,
                                Peers.alone(name),
                                new MemoryHistory(0),
                                () -> "unused",
                                new Random(1)),
                        PipelineSettings.defaults(),
                        captured(alertmanager),
                        registry);
        pipeline.open();
        startRules(name, rules, new Sink(pipeline, loop));
    }

    private void startRules(String name, String text, AlertSink alerts) {
        var engine =
                new Engine(
                        store,
                        EngineOptions.SERVER,
                        Engine.Limits.SERVER,
                        new EngineMetrics(registry));
        var manager =
                RuleManager.open(
                        new RuleManager.Surroundings(
                                loop,
                                loop,
                                mesh,
                                new EmbeddedStoreExpressions(engine, engine::lookback),
                                store.own(loop::now),
                                alerts,
                                (template, _) -> template,
                                new Alone(name),
                                new RuleMetrics(registry)),
                        RuleSettings.defaults(URL));
        loop.settle();
        var problems = new Problems();
        var updated = manager.join().update(RuleFile.read("rules.yml", text, _ -> {}, problems));
        loop.settle();
        assertThat(problems.isEmpty()).as(problems::report).isTrue();
        assertThat(updated).isCompleted();
    }

    /// The configuration, with each webhook replaced by one that records and accepts.
    private PipelineConfig captured(String text) {
        var network =
                Network.neverUsed(
                        new Network.Rules(
                                Destinations.DEFAULT,
                                Network.Limits.DEFAULT,
                                "test",
                                Map.of(),
                                loop::now));
        PipelineConfig config =
                new AlertmanagerFile(
                                new MatcherParser(MatcherParser.Mode.FALLBACK, "config"),
                                URL,
                                network)
                        .read(Path.of("alertmanager.yml"), text, new Problems())
                        .orElseThrow()
                        .pipeline();
        var webhook =
                new Integration(
                        "webhook",
                        0,
                        true,
                        notification -> {
                            notifications.add(notification);
                            return new Delivery.Delivered(Map.of(), "");
                        });
        return config.withReceivers(
                config.receivers().stream()
                        .map(each -> new Receiver(each.name(), each.labels(), List.of(webhook)))
                        .toList());
    }

    /// Stores a sender's sample.
    void write(String metric, Instant time, double value) {
        var sample =
                new SampleSink.Sample(
                        Labels.of(Labels.METRIC_NAME, metric), time.toEpochMilli(), value);
        assertThat(store.append(List.of(sample))).isEmpty();
    }

    LocalStore store() {
        return store;
    }

    /// What the receivers have got since the start.
    List<Notification> notifications() {
        return notifications;
    }

    @Override
    public void close() throws IOException {
        mesh.close();
        store.close();
    }

    private record Sink(AlertPipeline pipeline, SimLoop loop) implements AlertSink {
        @Override
        public void accept(List<Alert> alerts) {
            loop.execute(() -> {
                var _ = pipeline.putFromRules(alerts);
            });
        }

        @Override
        public void acceptMissed(List<Alert> incidents) {
            loop.execute(() -> {
                var _ = pipeline.putMissed(incidents);
            });
        }
    }

    private record Alone(String self) implements GroupOwnership {
        @Override
        public List<String> order(String group) {
            return List.of(self);
        }
    }

    private static MemoryLog copyOfLog(Path folder) throws IOException {
        var records = new ArrayList<byte[]>();
        if (Files.exists(folder)) {
            assertThat(DurableLog.read(folder, records::add)).as("corrupt bytes").isZero();
        }
        var log = new MemoryLog(Integer.MAX_VALUE);
        log.compact(records);
        return log;
    }
}
