package tocsin.server.member.rules;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.ClusterTiming;
import tocsin.cluster.RendezvousHash;
import tocsin.config.settings.Settings;
import tocsin.loop.EventLoop;
import tocsin.mesh.MeshClusterView;
import tocsin.mesh.wire.Lane;
import tocsin.quota.Quotas;
import tocsin.rules.AlertSink;
import tocsin.rules.GroupOwnership;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleDependencies;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.rules.RuleMetrics;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleCoverage;
import tocsin.rules.StorageAccess;
import tocsin.rules.schedule.RuleManager;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.LoopCalls;
import tocsin.server.member.environment.Work;

/// Wires the rule manager and its event loop.
public final class RulesPart {
  private static final Logger LOG = LoggerFactory.getLogger(RulesPart.class);
  private static final int LOOP_LIMIT = 100_000;
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

  private final RuleManager rules;
  private final OwnerValues values;
  private final RoutedStorages storages;
  private final String externalUrl;
  private final IngestionDelays delays = new IngestionDelays();

  private RulesPart(
      RuleManager rules, OwnerValues values, RoutedStorages storages, String externalUrl) {
    this.values = values;
    this.storages = storages;
    this.rules = rules;
    this.externalUrl = externalUrl;
    rules.awaitIngestion(delays::of);
  }

  /// The components that rules use.
  public record Joined(
      RoutedStorages storages, MeshPart mesh, AlertSink alerts, SampleCoverage coverage) {}

  /// Opens the manager without rules; [#use] starts them.
  public static RulesPart open(
      Joined with, Settings own, String externalUrl, Environment environment) {
    Executor io = environment.executor("rule", Work.EVALUATIONS);
    EventLoop loop = environment.loop("rules", LOOP_LIMIT);
    MeshClusterView cluster = with.mesh().cluster(loop);
    RuleManager rules =
        RuleManager.open(
                new RuleDependencies(
                    loop,
                    io,
                    with.mesh().replication(),
                    with.storages().expressions(),
                    with.storages().samples(),
                    with.alerts(),
                    with.storages().templates(),
                    new ByRank(cluster),
                    new RuleMetrics(environment.registry())),
                settings(own, externalUrl),
                with.coverage(),
                environment.memory())
            .join();
    environment.opened("rules", () -> drain(rules, environment));
    var values =
        new OwnerValues(
            rules, with.mesh().channel(MeshPart.ALERT_VALUES, Lane.HISTORY), environment, io);
    return new RulesPart(rules, values, with.storages(), externalUrl);
  }

  private static void drain(RuleManager rules, Environment environment)
      throws InterruptedException, ExecutionException {
    CompletableFuture<?> drained = rules.drain();
    if (environment.await(drained, DRAIN_TIMEOUT)) {
      drained.get();
    } else {
      LOG.atWarn()
          .addKeyValue("timeout", DRAIN_TIMEOUT)
          .log("Rule evaluations are still running at shutdown");
    }
  }

  /// The global rule settings from `tocsin.yml`.
  public static RuleSettings settings(Settings own, String externalUrl) {
    Settings.Evaluation evaluation = own.evaluation();
    return new RuleSettings(
        evaluation.interval(),
        evaluation.queryOffset(),
        evaluation.resendDelay(),
        externalUrl,
        own.externalLabels(),
        evaluation.operation());
  }

  /// Ranks members by rendezvous hash.
  private record ByRank(MeshClusterView cluster) implements GroupOwnership {
    @Override
    public String self() {
      return cluster.self();
    }

    @Override
    public List<String> order(String group) {
      return RendezvousHash.order(cluster.live(), cluster.self(), group);
    }

    @Override
    public boolean isInformed() {
      return cluster.isInformed();
    }

    @Override
    public boolean isFit() {
      return cluster.isFit();
    }

    @Override
    public boolean isSteady(String peer) {
      return !cluster.isFlapping(peer)
          && cluster.lag(peer).compareTo(ClusterTiming.DEFAULT.ackTimeout()) <= 0;
    }

    @Override
    public boolean isSilent(String peer) {
      return cluster.isSilent(peer);
    }

    @Override
    public boolean isInMajority() {
      return cluster.isInMajority();
    }

    @Override
    public void watch(Runnable listener) {
      cluster.watch(listener);
    }
  }

  /// Applies the loaded settings, and the loaded groups with their copies for each source.
  public void use(Configuration loaded, List<RuleGroupSpec> groups) {
    storages.rulesLoaded(loaded.rules());
    storages.catchUpWait(loaded.settings().catchUpWait());
    rules.routingLoaded(loaded.hash());
    Predicate<RuleGroupSpec> shadow =
        group -> loaded.settings().shadowRules().filter(all -> all.isShadow(group)).isPresent();
    RuleSettings settings = settings(loaded.settings(), externalUrl);
    List<RuleGroupSpec> complete = loaded.settings().storages().withDefaults(groups, settings);
    delays.use(loaded.settings(), complete);
    rules.update(complete, settings, shadow).join();
  }

  /// The default offsets of groups on remote storages.
  public IngestionDelays delays() {
    return delays;
  }

  /// Replaces the `for` timers that are to be continued from another rule engine.
  public void inherit(List<InheritedTimer> timers) {
    rules.inherit(timers);
  }

  /// The keys of the groups in each dependency cycle.
  public List<List<String>> cycles() throws InterruptedException {
    return LoopCalls.await(rules.cycles());
  }

  /// The configuration and sample coverage of each live member.
  public List<RuleMemberView> members() {
    return rules.members().join();
  }

  public void limit(Quotas quotas) {
    rules.limit(quotas);
  }

  public Map<String, Long> runningByTeam() throws InterruptedException {
    return LoopCalls.await(rules.runningByTeam());
  }

  /// How the live groups use external storages.
  public List<StorageAccess> storageAccess() throws InterruptedException {
    return storages.hasExternal() ? LoopCalls.await(rules.storageAccess()) : List.of();
  }

  /// The current state of all groups.
  public List<RuleGroupView> groups() throws InterruptedException {
    return LoopCalls.await(rules.groups());
  }

  /// The same groups, with the values and annotations that their alerts have on their owners.
  public List<RuleGroupView> withCurrentValues(List<RuleGroupView> groups)
      throws InterruptedException {
    return values.of(groups);
  }

  public RoutedStorages storages() {
    return storages;
  }
}
