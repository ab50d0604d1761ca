package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.notify.SendResult;
import tocsin.problem.ProblemKind;
import tocsin.rules.RuleGroupView;
import tocsin.rules.SampleSink.Sample;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.health.MemberVariables;
import tocsin.simulation.SimServices.Failure;
import tocsin.simulation.SimServices.Way;

/// Three members through one fault of six minutes. A seed has the same incidents, victim and times
/// for every kind of fault. The sender's connection leads to the victim.
final class SickMemberRun {
  private static final int GROUPS = 4;
  private static final int INCIDENTS = 32;
  private static final Duration SCRAPE = Duration.ofSeconds(15);
  private static final Duration FAULT = Duration.ofMinutes(6);
  private static final Duration LENGTH = Duration.ofMinutes(16);
  private static final String ROUTES =
      """
      route:
        receiver: pager
        group_by: ['...']
        group_wait: 5s
        group_interval: 30s
        routes: [{receiver: chat, matchers: ['env!~"prod|"']}]
      receivers:
      - {name: pager, webhook_configs: [{url: 'http://pager'}]}
      - {name: chat, webhook_configs: [{url: 'http://chat'}]}
      """;
  private static final String OWN =
      """
      storages:
      - {name: central, query: {urls: ['http://storage']}, write: {url: 'http://storage/api/v1/write'}}
      storage: {groups: [{group: 'central*', storage: central}]}
      alerting: {alertmanagers: [{static_configs: [{targets: ['alertmanager:9093']}]}]}
      """;
  private static final String RULES =
      """
      - {name: local%1$d, interval: 15s, rules: [{alert: Local, expr: 'Local%1$d > 0'}]}
      - {name: central%1$d, interval: %2$s, rules: [{alert: Remote, expr: 'Remote%1$d > 0'}]}
      - {name: central-records%1$d, interval: 15s, rules: [{record: 'x:%1$d', expr: 'Chained%1$d * 2'}]}
      - {name: central-reads%1$d, interval: 15s, rules: [{alert: Chained, expr: 'x:%1$d > 0'}]}
      """;

  private static final String ARCHIVE =
      "- {name: archive, interval: 15s, rules: [{alert: Old, expr: 'old > 0'}]}\n";
  private static final SendResult REFUSED =
      new SendResult.Refused(SendResult.FailureReason.AUTH_ERROR, "401");
  private static final SendResult PAUSED =
      new SendResult.Retryable(
          Duration.ofMinutes(10), SendResult.FailureReason.SERVER_ERROR, "503");

  private static final SendResult TIMEOUT =
      new SendResult.Retryable(
          Duration.ZERO, SendResult.FailureReason.CONTEXT_DEADLINE_EXCEEDED, "timed out", true);
  private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);
  private static final String VARIABLE = "${TOCSIN_SIMULATED_STAGE}";

  enum Sickness {
    KILLED,
    FULL_DISK,
    STALLED_DISK,
    WRONG_CLOCK,
    QUERIES_REFUSED,
    QUERIES_HANG,
    WRITES_REFUSED,
    WRITES_HANG,
    ALERTS_REFUSED,
    ALERTS_HANG,
    STALE_SECRET,
    PAUSED_GATEWAY,
    HUNG_PROXY,
    UNSET_VARIABLE,
    SENDS_NO_PACKETS
  }

  /// @param pages when the receiver got each incident as firing
  /// @param misrouted the incidents that another receiver got
  /// @param forwarded when the external Alertmanager first did
  /// @param moves when each group changed its owner while all members had the fault, since its
  ///   start
  record Result(
      Set<String> incidents,
      Map<String, List<Instant>> pages,
      Set<String> misrouted,
      Map<String, Instant> forwarded,
      Set<ProblemKind> problems,
      boolean victimHasGroupsAgain,
      Map<String, List<Duration>> moves) {}

  private final SplittableRandom random;
  private final SimCluster cluster;
  private final SimServices services;
  private final Set<String> incidents = new TreeSet<>();
  private final Map<String, List<Instant>> pages = new TreeMap<>();
  private final Set<String> misrouted = new TreeSet<>();

  /// Gives the configuration with further lines in `tocsin.yml`.
  private final Function<String, Configuration> withOwn;

  private final Set<ProblemKind> problems = EnumSet.noneOf(ProblemKind.class);

  /// It outlasts the time that a member needs to find that its writes hang.
  private int shortestChainedSeconds = 150;

  private SickMemberRun(int seed) throws IOException {
    this(seed, false);
  }

  /// @param hasArchive whether one group reads a second storage, which no member can reach
  private SickMemberRun(int seed, boolean hasArchive) throws IOException {
    random = new SplittableRandom(seed);
    cluster = new SimCluster(random.split(), 3);
    String rules =
        IntStream.range(0, GROUPS)
            .mapToObj(group -> RULES.formatted(group, group % 2 == 0 ? "15s" : "1m"))
            .collect(Collectors.joining("", "groups:\n", hasArchive ? ARCHIVE : ""));
    String own = hasArchive ? withArchive(OWN) : OWN;
    withOwn = more -> SimSetup.configuration(ROUTES, own + more, rules);
    cluster.setup.configuration = withOwn.apply("");
    cluster.setup.deliverTo((_, sent) -> {
      Alert alert = sent.alerts().getFirst();
      if (alert.isResolved(sent.now()) || !alert.labels().has("n")) {
        return;
      }
      String incident = alert.labels().get("n");
      if (sent.receiver().equals("pager")) {
        pages.computeIfAbsent(incident, _ -> new ArrayList<>()).add(cluster.time.now());
      } else {
        misrouted.add(incident);
      }
    });
    services = new SimServices(cluster);
    if (hasArchive) {
      services.addUnreachableStorage("archive");
    }
  }

  private static String withArchive(String own) {
    return own.replace(
            "storages:\n",
            "storages:\n"
                + "- {name: archive, query: {urls: ['http://archive']}, write: {url:"
                + " 'http://archive/write'}}\n")
        .replace("groups: [", "groups: [{group: archive, storage: archive}, ");
  }

  static Result ofOneBesideAnOutage(int seed, Sickness sickness) throws IOException {
    return new SickMemberRun(seed, true).run(List.of(sickness), false);
  }

  /// @param faults they begin together, in this order
  static Result ofOne(int seed, List<Sickness> faults) throws IOException {
    return new SickMemberRun(seed).run(faults, false);
  }

  static Result ofOneWithShortChainedIncidents(int seed, Sickness sickness) throws IOException {
    var run = new SickMemberRun(seed);
    run.shortestChainedSeconds = 35;
    return run.run(List.of(sickness), false);
  }

  static Result ofAll(int seed, Sickness sickness) throws IOException {
    return new SickMemberRun(seed).run(List.of(sickness), true);
  }

  /// Gives the alerts of rules a label from a variable, which a member has unless it has a
  /// configuration of its own.
  private void useVariable() {
    cluster.setup.configuration = withOwn.apply("external_labels: {env: prod}");
    cluster.setup.preparation =
        (member, process) -> {
          boolean isSet = !cluster.setup.ownConfigurations.containsKey(process.name);
          return new MemberVariables(
                  member.mesh(),
                  member.health(),
                  member.pipeline().loop(),
                  process,
                  Map.of(VARIABLE, isSet ? Optional.of("prod") : Optional.empty()),
                  differing -> assertThat(differing).as("left as text").isEmpty())
              ::awaitCompared;
        };
  }

  private Result run(List<Sickness> faults, boolean hitsAll) throws IOException {
    if (faults.contains(Sickness.UNSET_VARIABLE)) {
      useVariable();
    }
    try (cluster;
        services) {
      cluster.startAll();
      cluster.time.advance(Duration.ofSeconds(20));
      String victim = cluster.names().get(random.nextInt(3));
      Instant start = cluster.time.now();
      Instant from = start.plusSeconds(90).plusMillis(random.nextLong(60_000));
      schedule(start, from, cluster.live().get(victim));
      List<String> victims = hitsAll ? cluster.names() : List.of(victim);
      for (Sickness fault : faults) {
        cluster.at(from, () -> victims.forEach(name -> inject(fault, name)));
      }
      cluster.at(from.plus(FAULT), () -> heal(faults, victims));
      cluster.time.advance(Duration.ofSeconds(80));

      Map<String, String> last = owners();
      var moves = new TreeMap<String, List<Duration>>();
      while (cluster.time.now().isBefore(start.plus(LENGTH))) {
        cluster.time.advance(Duration.ofSeconds(5));
        for (SimMember member : cluster.live().values()) {
          member.member().problems().forEach(each -> problems.add(each.problem().kind()));
        }
        if (hitsAll && cluster.time.now().isBefore(from.plus(FAULT))) {
          owners()
              .forEach((group, owner) -> {
                if (!owner.equals(last.put(group, owner))) {
                  moves
                      .computeIfAbsent(group, _ -> new ArrayList<>())
                      .add(Duration.between(from, cluster.time.now()));
                }
              });
        }
      }
      Map<String, Instant> forwarded = new TreeMap<>(services.forwarded);
      forwarded.keySet().retainAll(incidents);
      return new Result(
          incidents, pages, misrouted, forwarded, problems, owners().containsValue(victim), moves);
    }
  }

  /// An incident lasts at least two evaluations.
  private void schedule(Instant start, Instant fault, SimMember connected) {
    var sender = new SimSender(cluster, random.split());
    sender.connectTo(connected);
    var local = new TreeMap<Instant, List<Sample>>();
    for (int n = 0; n < INCIDENTS; n++) {
      String kind = List.of("Local", "Remote", "Chained", "Posted").get(n % 4);
      int group = random.nextInt(GROUPS);
      int shortest =
          switch (kind) {
            case "Chained" -> shortestChainedSeconds;
            case "Remote" -> group % 2 == 1 ? 150 : 35;
            default -> 35;
          };
      Instant begin = fault.plusSeconds(random.nextInt(-20, n < INCIDENTS / 2 ? 60 : 420));
      Instant end = begin.plusSeconds(shortest + random.nextInt(60));
      incidents.add(kind + n);
      Labels series = Labels.of("__name__", kind + group, "n", kind + n);
      if (kind.equals("Posted")) {
        cluster.at(begin, () -> post(Labels.of("alertname", kind, "n", series.get("n"))));
        continue;
      }
      for (Instant at = start; at.isBefore(start.plus(LENGTH)); at = at.plus(SCRAPE)) {
        var sample =
            new Sample(series, at.toEpochMilli(), at.isBefore(begin) || at.isAfter(end) ? 0 : 1);
        if (kind.equals("Local")) {
          local.computeIfAbsent(at, _ -> new ArrayList<>()).add(sample);
        } else {
          cluster.at(at, () -> services.storage.append(List.of(sample)));
        }
      }
    }
    local.forEach(sender::send);
  }

  /// To every member, as Prometheus does.
  private void post(Labels labels) {
    Instant now = cluster.time.now();
    var alert = new Alert(labels, Labels.EMPTY, now, now.plus(LENGTH), now, "", false);
    cluster
        .live()
        .values()
        .forEach(member -> {
          var _ = member.post(alert::heardAt);
        });
  }

  private void inject(Sickness sickness, String name) {
    switch (sickness) {
      case KILLED -> cluster.crash(name);
      case FULL_DISK -> cluster.disk(name).full(true);
      case STALLED_DISK -> cluster.disk(name).stalled(true);
      case WRONG_CLOCK -> cluster.live().get(name).loop().skew(Duration.ofMinutes(10));
      case QUERIES_REFUSED -> services.cut(name, Way.QUERIES, Failure.REFUSED);
      case QUERIES_HANG -> services.cut(name, Way.QUERIES, Failure.HANGS);
      case WRITES_REFUSED -> services.cut(name, Way.WRITES, Failure.REFUSED);
      case WRITES_HANG -> services.cut(name, Way.WRITES, Failure.HANGS);
      case ALERTS_REFUSED -> services.cut(name, Way.ALERTS, Failure.REFUSED);
      case ALERTS_HANG -> services.cut(name, Way.ALERTS, Failure.HANGS);
      case STALE_SECRET -> cluster.setup.troubles.put(name, REFUSED);
      case PAUSED_GATEWAY -> cluster.setup.troubles.put(name, PAUSED);
      case HUNG_PROXY -> {
        cluster.setup.troubles.put(name, TIMEOUT);
        cluster.setup.requestTimes.put(name, REQUEST_TIMEOUT);
      }
      case UNSET_VARIABLE -> {
        cluster.setup.ownConfigurations.put(
            name, withOwn.apply("external_labels: {env: '%s'}".formatted(VARIABLE)));
        cluster.crash(name);
        cluster.start(name);
      }
      case SENDS_NO_PACKETS ->
          cluster.names().stream()
              .filter(peer -> !peer.equals(name))
              .forEach(peer -> cluster.network.cut(name, peer));
    }
  }

  private void heal(List<Sickness> faults, List<String> victims) {
    services.heal();
    cluster.setup.troubles.clear();
    cluster.setup.requestTimes.clear();
    cluster.network.healAll();
    for (String name : victims) {
      cluster.disk(name).full(false);
      cluster.disk(name).stalled(false);
      if (faults.contains(Sickness.WRONG_CLOCK)) {
        cluster.live().get(name).loop().skew(Duration.ZERO);
      }
      if (cluster.setup.ownConfigurations.remove(name) != null) {
        cluster.crash(name);
      }
    }
    cluster.startAll();
  }

  /// By group, as the first member sees them.
  private Map<String, String> owners() {
    SimMember member = cluster.live().values().iterator().next();
    var groups = member.call(() -> member.member().rules().groups());
    cluster.time.settle();
    var owners = new TreeMap<String, String>();
    for (RuleGroupView group : groups.resultNow()) {
      owners.put(group.spec().name(), group.owner().map(RuleGroupView.Owner::member).orElse(""));
    }
    return owners;
  }
}
