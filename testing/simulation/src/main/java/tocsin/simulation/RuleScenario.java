package tocsin.simulation;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.replica.LoneReplication;
import tocsin.rules.GroupOwnership;
import tocsin.rules.RuleDependencies;
import tocsin.rules.RuleMetrics;
import tocsin.rules.schedule.RuleManager;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.rules.RoutedStorages;
import tocsin.server.member.rules.RulesPart;
import tocsin.testkit.SimLoop;

/// Members evaluate rules over a shared storage under faults, beside an undisturbed engine. Both
/// must write the same samples: no missed evaluation, reset timer or conflicting result.
public final class RuleScenario {
  private static final int GROUPS = 8;
  private static final int ROUNDS = 60;
  private static final int SLOWDOWN = 5;
  private static final Duration AT_FIRST = Duration.ofMinutes(2);
  private static final Duration RELOAD_SPREAD = Duration.ofSeconds(3);
  private static final Duration AT_LAST = Duration.ofMinutes(4);

  /// A storage that all members share, and no notifications.
  private static final String SETTINGS =
      """
      evaluation: {interval: 15s}
      storages:
      - {name: shared, query: {urls: ["http://storage"]}, write: {url: "http://storage"}}
      storage: {rules: shared}
      alerting: {own_pipeline: false, alertmanagers: [{static_configs: [{targets: [am]}]}]}
      """;

  private final SplittableRandom random;
  private final Fault fault;
  private final SimCluster cluster;
  private final SimLoop loop;
  private final List<String> names;
  private final Written written;
  private final Written wanted;
  private final Set<Episode> sentFirings = new HashSet<>();
  private final Set<Episode> expectedFirings = new HashSet<>();
  private final Conditions conditions;
  private final RuleManager undisturbed;
  private int edition;

  /// The faults to inject.
  public enum Fault {
    /// Members join, groups move and rule files change.
    PLANNED,
    /// As above, but evaluations take seconds, and each change of the files is followed by another.
    SLOW,
    /// One member at a time crashes and restarts.
    CRASHES,
    /// All of the above, plus partitions, packet loss and process pauses.
    ANYTHING
  }

  /// The outcome of a run.
  ///
  /// @param latest the longest delay from an evaluation time to its written result
  /// @param problem the violation, or null
  public record Verdict(long seed, long samples, Duration latest, @Nullable String problem) {}

  /// One firing of an alert.
  private record Episode(Labels labels, Instant since) {}

  private RuleScenario(long seed, Fault fault) {
    this.random = new SplittableRandom(seed);
    this.fault = fault;
    cluster = new SimCluster(random.split(), 3 + random.nextInt(3));
    loop = cluster.time;
    names = cluster.names();
    written = new Written(loop);
    wanted = new Written(loop);
    conditions = new Conditions(seed, loop.now().plus(AT_FIRST));
    SimSetup setup = cluster.setup;
    setup.configuration = configuration();
    setup.storages =
        _ -> Map.of("shared", new RoutedStorages.Served(conditions, written, (text, _) -> text));
    setup.alertmanagers = alerts -> note(alerts, sentFirings);
    setup.replication = Optional.empty();
    setup.knowsClusterSize = false;
    // Uneven durations give the balancer a reason to move groups.
    setup.evaluationTime =
        pace -> Duration.ofMillis(pace.nextLong(1, 400) * (fault == Fault.SLOW ? SLOWDOWN : 1));
    undisturbed = undisturbed();
  }

  /// Runs 15 minutes of faults, heals them, and compares the results.
  public static Verdict run(long seed, Fault fault) {
    var scenario = new RuleScenario(seed, fault);
    try (var _ = scenario.cluster) {
      return scenario.run(seed);
    }
  }

  private Verdict run(long seed) {
    Instant begin = loop.now();
    names.subList(0, isPlanned() ? 1 : names.size()).forEach(this::start);
    var _ = undisturbed.update(cluster.setup.configuration.rules());
    loop.advance(AT_FIRST);
    for (int round = 0; round < ROUNDS; round++) {
      disturb(round);
      loop.advance(Duration.ofMillis(random.nextLong(5_000, 25_000)));
    }
    cluster.heal();
    names.forEach(this::start);
    loop.advance(AT_LAST);
    Instant end = loop.now().minus(Duration.ofMinutes(1));
    return new Verdict(seed, written.size(), written.latest(), problem(begin.plus(AT_FIRST), end));
  }

  private RuleManager undisturbed() {
    var opened =
        RuleManager.open(
            new RuleDependencies(
                loop,
                loop,
                new LoneReplication(),
                conditions,
                wanted,
                alerts -> note(alerts, expectedFirings),
                (text, _) -> text,
                GroupOwnership.ALL,
                new RuleMetrics(new PrometheusRegistry())),
            RulesPart.settings(cluster.setup.configuration.settings(), SimSetup.EXTERNAL_URL));
    loop.settle();
    return opened.join();
  }

  private void note(List<Alert> alerts, Set<Episode> into) {
    for (Alert alert : alerts) {
      into.add(new Episode(alert.labels(), alert.startsAt()));
    }
  }

  /// The current rule files. Each edition changes the last rule of half of the groups.
  private Configuration configuration() {
    String yaml =
        IntStream.range(0, GROUPS)
            .mapToObj(i ->
                """
                - name: g%d
                  rules:
                  - {record: r%d, expr: in%d}
                  - {alert: A%d, expr: r%d, for: 45s}
                  - {alert: B%d, expr: b%d, for: 30s, keep_firing_for: 1m}
                  - {record: edited, expr: in%d, labels: {edition: "%d"}}
                """
                    .formatted(
                        i, i, i, i, (i + 1) % GROUPS / 2 * 2, i, i, i, (edition + i % 2) / 2))
            .collect(Collectors.joining("", "groups:\n", ""));
    return SimSetup.configuration(SETTINGS, yaml);
  }

  private void start(String name) {
    if (!cluster.live().containsKey(name)) {
      cluster.start(name);
      Optional.ofNullable(cluster.live().get(name))
          .orElseThrow()
          .loop()
          .skew(Duration.ofMillis(random.nextLong(-20, 20)));
    }
  }

  private void disturb(int round) {
    switch (fault) {
      case PLANNED, SLOW -> {
        if (round % 8 == 0) {
          start(anyone());
        } else if (round % 8 == 4) {
          reload();
          if (fault == Fault.SLOW) {
            loop.advance(RELOAD_SPREAD);
            reload();
          }
        }
      }
      case CRASHES -> {
        if (cluster.live().size() == names.size()) {
          cluster.crash(anyone());
        } else if (round % 3 == 0) {
          names.forEach(this::start);
        }
      }
      case ANYTHING -> breakSomething();
    }
  }

  private void breakSomething() {
    switch (random.nextInt(12)) {
      case 0, 1 -> cluster.crash(anyone());
      case 2, 3, 4 -> names.forEach(this::start);
      case 5 -> cluster.network.loss(random.nextInt(3) * 0.1);
      case 6, 7 -> cluster.isolate(anyone());
      case 8, 9 -> cluster.network.healAll();
      case 10 -> reload();
      default -> pause(anyone());
    }
  }

  private boolean isPlanned() {
    return fault == Fault.PLANNED || fault == Fault.SLOW;
  }

  private String anyone() {
    return names.get(random.nextInt(names.size()));
  }

  private void pause(String name) {
    SimMember member = cluster.live().get(name);
    if (member != null) {
      member.loop().pause(Duration.ofMillis(random.nextLong(100, 30_000)));
    }
  }

  /// Each member reads the new files within some seconds.
  private void reload() {
    edition++;
    cluster.setup.configuration = configuration();
    cluster
        .live()
        .values()
        .forEach(member ->
            loop.after(
                Duration.ofMillis(random.nextLong(RELOAD_SPREAD.toMillis())), member::reload));
  }

  private @Nullable String problem(Instant from, Instant to) {
    if (written.conflict() != null) {
      return written.conflict();
    }
    @Nullable String difference = wanted.difference(written, from, to, !isPlanned());
    if (difference != null) {
      return difference;
    }
    return sentFirings.stream()
        .filter(each -> !expectedFirings.contains(each))
        .findFirst()
        .map(each -> each + " was sent with a wrong start time")
        .orElse(null);
  }
}
