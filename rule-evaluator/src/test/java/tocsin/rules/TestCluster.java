package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;

import tocsin.alert.Alert;
import tocsin.cluster.RendezvousHash;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.promql.EmbeddedStoreExpressions;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;
import tocsin.yaml.Problems;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongToDoubleFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;

/// Members with the real query engine and a store each, in virtual time. Groups run every 15 s.
final class TestCluster {
    final SimLoop loop = new SimLoop();
    final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
    final List<Alert> sent = new ArrayList<>();
    Duration tolerance = Duration.ofMinutes(5);
    MemoryPool caches = MemoryBudget.unlimited().pool(MemoryUse.CACHES);
    private final Instant start = loop.now();
    private final Map<String, MemorySeries> stores = new HashMap<>();

    final class Member implements GroupOwnership {
        final PrometheusRegistry registry = new PrometheusRegistry();
        final List<Sample> written = new ArrayList<>();
        final RuleManager manager;
        long coverage = SampleCoverage.ALL;
        boolean informed = true;
        private final String name;
        private final Skewed process = new Skewed(loop, Duration.ZERO);

        private Member(String name) {
            this.name = name;
            MemorySeries store = stores.computeIfAbsent(name, _ -> new MemorySeries());
            var engine =
                    new Engine(
                            store,
                            EngineOptions.SERVER,
                            Engine.Limits.SERVER.withMemory(
                                    Engine.Limits.SERVER.evaluations(), caches),
                            new EngineMetrics(registry));
            SampleSink sink =
                    samples -> {
                        written.addAll(samples);
                        return store.append(samples);
                    };
            manager =
                    await(
                            RuleManager.open(
                                    new RuleManager.Surroundings(
                                            process,
                                            process,
                                            network.start(name),
                                            new EmbeddedStoreExpressions(engine, () -> tolerance),
                                            sink,
                                            sent::addAll,
                                            (text, _) -> text,
                                            this,
                                            new RuleMetrics(registry)),
                                    new RuleSettings(
                                            Duration.ofSeconds(15),
                                            Duration.ZERO,
                                            Duration.ofMinutes(1),
                                            "http://tocsin",
                                            Labels.EMPTY,
                                            RuleSettings.Operation.DEFAULT),
                                    () -> coverage));
            loop.advance(Duration.ofMillis(20));
        }

        @Override
        public String self() {
            return name;
        }

        @Override
        public List<String> order(String group) {
            return RendezvousHash.order(network.seenBy(name), name, group);
        }

        @Override
        public boolean isInformed() {
            return informed;
        }

        @Override
        public void watch(Runnable listener) {
            network.watch(listener);
        }

        Member load(String file, String yaml) {
            var problems = new Problems();
            List<RuleGroupSpec> groups = RuleFile.read(file, yaml, _ -> {}, problems);
            assertThat(problems.report()).isEmpty();
            await(manager.update(groups));
            return this;
        }

        void kill() {
            process.die();
            network.crash(name);
        }

        List<RuleGroupView> groups() {
            return await(manager.groups());
        }

        List<String> owners() {
            return groups().stream().map(group -> group.owner().orElseThrow().member()).toList();
        }

        Map<Labels, AlertState> alerts() {
            return groups().stream()
                    .flatMap(group -> group.rules().stream())
                    .flatMap(rule -> rule.alerts().stream())
                    .collect(
                            Collectors.toMap(
                                    RuleAlert::labels, alert -> alert.state().orElseThrow()));
        }

        double gaugeSum(String metric) {
            return ((GaugeSnapshot) registry.scrape(metric::equals).get(0))
                    .getDataPoints().stream().mapToDouble(point -> point.getValue()).sum();
        }
    }

    Member start(String name) {
        return new Member(name);
    }

    <T> T await(CompletableFuture<T> future) {
        loop.settle();
        return future.resultNow();
    }

    void pass(long seconds) {
        loop.advance(Duration.ofSeconds(seconds));
    }

    /// Scrapes a series every 15 s for 20 minutes. Both functions take the scrape time in seconds.
    ///
    /// @param arrival when the sample reaches the members' stores
    void scrape(Labels series, LongToDoubleFunction value, LongUnaryOperator arrival) {
        for (long second = 0; second < 1200; second += 15) {
            var sample =
                    new Sample(
                            series,
                            start.plusSeconds(second).toEpochMilli(),
                            value.applyAsDouble(second));
            loop.after(
                    Duration.between(loop.now(), start.plusSeconds(arrival.applyAsLong(second))),
                    () -> stores.values().forEach(store -> store.append(List.of(sample))));
        }
    }

    /// The distinct firings and resolutions that were sent, with their times.
    Set<String> events() {
        return sent.stream()
                .map(alert ->
                        alert.labels()
                                + " fired "
                                + alert.startsAt()
                                + (alert.isResolved(alert.updatedAt())
                                        ? " resolved " + alert.endsAt()
                                        : ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
