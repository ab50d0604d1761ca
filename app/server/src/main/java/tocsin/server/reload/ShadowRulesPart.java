package tocsin.server.reload;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.ClusterView;
import tocsin.cluster.RendezvousHash;
import tocsin.config.settings.Settings;
import tocsin.config.settings.ShadowRules;
import tocsin.http.HttpSender;
import tocsin.http.Network;
import tocsin.loop.LoopThread;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.server.environment.Networks;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.environment.StartException;
import tocsin.server.shadow.rules.LocalRules;
import tocsin.server.shadow.rules.RuleShadow;
import tocsin.server.shadow.rules.ServerClient;

/// Runs the rounds of shadow mode for rules, on a thread of their own.
public final class ShadowRulesPart {
  private static final Logger LOG = LoggerFactory.getLogger(ShadowRulesPart.class);
  private static final String NAME = "shadow-rules";
  private static final int LOOP_LIMIT = 10_000;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  /// A parsed response takes many times its size.
  private static final Network.Limits LIMITS =
      new Network.Limits(Duration.ofSeconds(10), Duration.ofMinutes(2), 16 << 20);

  private final Network network;
  private final MemoryPool memory;
  private final RuleShadow shadow;
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile Optional<Duration> interval = Optional.empty();

  private ShadowRulesPart(Network network, MemoryPool memory, RuleShadow shadow) {
    this.memory = memory;
    this.network = network;
    this.shadow = shadow;
  }

  /// Opens the comparison. It starts at the first [#rulesLoaded].
  ///
  /// @throws StartException if an HTTP client configuration is invalid
  public static ShadowRulesPart open(
      MeshPart mesh,
      LocalRules local,
      Settings own,
      MemoryBudget budget,
      Lifecycle lifecycle,
      PrometheusRegistry registry)
      throws StartException {
    Network network = lifecycle.opened("shadow rules' network", Networks.open(LIMITS));
    LoopThread loop = lifecycle.opened("shadow rules' loop", new LoopThread(NAME, LOOP_LIMIT));
    ClusterView cluster = mesh.cluster(loop);
    BooleanSupplier compares = () -> RendezvousHash.rank(cluster.live(), cluster.self(), NAME) == 0;
    var part =
        new ShadowRulesPart(
            network,
            budget.pool(MemoryUse.QUERIES),
            loop.ask(() -> new RuleShadow(mesh.replication(), loop, local, compares, registry))
                .join());
    part.use(part.prepare(own));
    Thread thread = Thread.ofPlatform().daemon().name("shadow-rounds").start(part::run);
    lifecycle.opened(
        "shadow rules",
        () -> {
          thread.interrupt();
          var _ = thread.join(STOP_TIMEOUT);
        });
    return part;
  }

  /// Creates the clients of a configuration, without applying it.
  ///
  /// @throws StartException if an HTTP client configuration is invalid
  Optional<RuleShadow.Following> prepare(Settings own) throws StartException {
    try {
      return own.shadowRules()
          .map(config ->
              new RuleShadow.Following(
                  config, config.servers().stream().map(this::client).toList()));
    } catch (IllegalArgumentException e) {
      throw new StartException("shadow_rules: " + e.getMessage(), e);
    }
  }

  private ServerClient client(ShadowRules.Server server) {
    return new ServerClient(server, new HttpSender(server.http(), network, memory));
  }

  void use(Optional<RuleShadow.Following> following) {
    shadow.use(following);
    interval = following.map(each -> each.config().interval());
  }

  /// Starts a round at once, so that a group that has gone live continues the server's timers.
  public void rulesLoaded() {
    wakeUps.release();
  }

  public RuleShadow shadow() {
    return shadow;
  }

  private void run() {
    try {
      wakeUps.acquire();
      while (true) {
        wakeUps.drainPermits();
        round();
        var _ =
            wakeUps.tryAcquire(
                interval.map(Duration::toMillis).orElse(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException _) {
      LOG.debug("Stopped comparing rules");
    }
  }

  /// One failed round must not end the comparison. The report warns if none completes.
  private void round() throws InterruptedException {
    try {
      shadow.round();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("Comparing rules failed; the next round will try again");
    }
  }
}
