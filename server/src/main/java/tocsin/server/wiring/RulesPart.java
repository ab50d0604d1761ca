package tocsin.server.wiring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.cluster.ClusterView;
import tocsin.cluster.RendezvousHash;
import tocsin.config.TocsinFile;
import tocsin.loop.LoopThread;
import tocsin.rules.AlertSink;
import tocsin.rules.GroupOwnership;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleManager;
import tocsin.rules.RuleMemberView;
import tocsin.rules.RuleMetrics;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleCoverage;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.reload.ConfigPart;
import tocsin.server.storages.RoutedStorages;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The rules on their loop: they read the store, and hand on what fires.
public final class RulesPart {
    private static final Logger LOG = LoggerFactory.getLogger(RulesPart.class);
    private static final int LOOP_LIMIT = 100_000;
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

    private final RuleManager rules;
    private final RoutedStorages storages;
    private final String externalUrl;

    private RulesPart(RuleManager rules, RoutedStorages storages, String externalUrl) {
        this.storages = storages;
        this.rules = rules;
        this.externalUrl = externalUrl;
    }

    /// What rules are joined to.
    public record Joined(
            RoutedStorages storages, MeshPart mesh, AlertSink alerts, SampleCoverage coverage) {
        /// For a store that has all samples.
        public Joined(RoutedStorages storages, MeshPart mesh, AlertSink alerts) {
            this(storages, mesh, alerts, () -> SampleCoverage.ALL);
        }
    }

    /// A part without rules; [#use(ConfigPart.Loaded)] starts them.
    public static RulesPart open(
            Joined with,
            TocsinFile.Read own,
            String externalUrl,
            Lifecycle lifecycle,
            PrometheusRegistry registry) {
        ExecutorService io =
                lifecycle.opened(
                        "evaluations",
                        Executors.newThreadPerTaskExecutor(
                                Thread.ofVirtual().name("rule-", 0).factory()));
        LoopThread loop = lifecycle.opened("rules loop", new LoopThread("rules", LOOP_LIMIT));
        ClusterView cluster = with.mesh().cluster(loop);
        RuleManager rules =
                RuleManager.open(
                                new RuleManager.Surroundings(
                                        loop,
                                        io,
                                        with.mesh().replication(),
                                        with.storages().expressions(),
                                        with.storages().samples(),
                                        with.alerts(),
                                        with.storages().templates(),
                                        new ByRank(cluster),
                                        new RuleMetrics(registry)),
                                settings(own, externalUrl),
                                with.coverage())
                        .join();
        lifecycle.opened("rules", () -> drain(rules));
        return new RulesPart(rules, with.storages(), externalUrl);
    }

    private static void drain(RuleManager rules) throws InterruptedException, ExecutionException {
        try {
            rules.drain().get(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            LOG.atWarn()
                    .addKeyValue("timeout", DRAIN_TIMEOUT)
                    .log("Rule evaluations are still running at shutdown");
        }
    }

    /// What the configuration says for all rules.
    static RuleSettings settings(TocsinFile.Read own, String externalUrl) {
        TocsinFile.Evaluation evaluation = own.evaluation();
        return new RuleSettings(
                evaluation.interval(),
                evaluation.queryOffset(),
                evaluation.resendDelay(),
                externalUrl,
                own.externalLabels(),
                evaluation.operation());
    }

    /// Groups belong to members by rendezvous.
    private record ByRank(ClusterView cluster) implements GroupOwnership {
        @Override
        public String self() {
            return cluster.self();
        }

        @Override
        public List<String> order(String group) {
            return RendezvousHash.order(cluster.live(), cluster.self(), group);
        }

        @Override
        public void watch(Runnable listener) {
            cluster.watch(listener);
        }
    }

    /// Runs these groups from now on, and as the file says.
    public void use(ConfigPart.Loaded loaded) {
        storages.rulesLoaded(loaded.rules());
        rules.routingLoaded(loaded.hash());
        rules.update(loaded.rules(), settings(loaded.own(), externalUrl)).join();
    }

    /// Groups that read one another, each circle by their keys.
    public List<List<String>> cycles() throws InterruptedException {
        return answered(rules.cycles());
    }

    /// The configuration and sample coverage of each live member.
    public List<RuleMemberView> members() {
        return rules.members().join();
    }

    /// All groups as they are now.
    public List<RuleGroupView> groups() throws InterruptedException {
        return answered(rules.groups());
    }

    private static <T> T answered(CompletableFuture<T> question) throws InterruptedException {
        try {
            return question.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the rules do not answer", e);
        }
    }
}
