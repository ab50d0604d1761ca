package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.rules.Oracle;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.UntidySamples;
import tocsin.rules.UntidySamples.Kind;
import tocsin.rules.Workload;

/// Takes thirty minutes of samples to notifications on three whole members, under one kind of
/// fault, and has a [Judge] compare what the receivers got with the plain fold over the complete
/// samples.
///
/// Every alert of the random [Workload] goes to two receivers: one with the default route timers,
/// and one that sees each alert within seconds. One rule inhibits another. Meanwhile a team uploads
/// rules and routes, and changes them later.
final class MemberScenario {
  /// The members find each other in this time.
  private static final Duration BOOT = Duration.ofSeconds(10);

  /// Senders run for this long before the rules are loaded.
  private static final Duration WARM_UP = Duration.ofMinutes(1);

  /// Faults end this long before the senders do, so that their effects can be judged.
  private static final Duration CALM = Duration.ofMinutes(5);

  /// As from Prometheus, the rest of a scrape follows this much later.
  private static final Duration BATCHING = Duration.ofSeconds(5);

  private static final Duration MAX_SETTLE = Duration.ofSeconds(15);

  /// The run goes on for this long after the last evaluation that is judged.
  private static final Duration AFTERWARDS = Duration.ofSeconds(25);

  static final Duration TOLERANCE = Duration.ofMinutes(5);
  private static final String SETTINGS =
      "{scopes: {label: tenant}, evaluation: {max_settle: %ds, late_data_tolerance: %ds}}";

  /// Their small delays recur, and so count as the usual age of samples.
  private static final Set<Faults> RAISE_SETTLE =
      Set.of(
          Faults.STARVATION,
          Faults.SLOW_LAG,
          Faults.CRASHES_AND_SLOW_LAG,
          Faults.LONG_LAG,
          Faults.CRASHES_AND_LONG_LAG);

  static final String INHIBITING = "A00";
  static final String INHIBITED = "A10";

  private static final String ROUTES =
      """
      route:
        receiver: default
        group_by: [alertname]
        routes:
        - {receiver: fast, group_by: ['...'], group_wait: 1s, group_interval: 5s, continue: true}
        - {receiver: default}
      inhibit_rules:
      - {source_matchers: [alertname=%s], target_matchers: [alertname=%s]}
      receivers:
      - {name: default, webhook_configs: [{url: 'http://receiver'}]}
      - {name: fast, webhook_configs: [{url: 'http://receiver'}]}
      """
          .formatted(INHIBITING, INHIBITED);

  /// What goes wrong in a run.
  enum Faults {
    NONE,
    /// No fault either, like the next four: one site is untidy as [Kind] describes.
    OLD_TIMESTAMPS(Kind.OLD),
    JITTER(Kind.JITTER),
    SLOW_CLOCK(Kind.SLOW_CLOCK),
    SPARSE(Kind.SPARSE),
    NEW_PODS(Kind.NEW_PODS),
    /// Each sender stalls twice, and then sends its backlog.
    LAG,
    /// One member at a time is killed and restarted, or reloads.
    CRASHES,
    CRASHES_AND_LAG,
    /// One member is cut off from its peers, and perhaps from the senders.
    PARTITION,
    LOST_DISK,
    /// For some minutes, one member runs only in short bursts.
    STARVATION,
    /// The members' clocks differ by up to four seconds.
    CLOCK_SKEW,
    /// All members are killed at once, and return within seconds of each other.
    ALL_DOWN,
    /// Each member in turn is stopped and started, twice. That excuses nothing.
    ROLLING_RESTART,
    /// Each sender twice falls behind, stays there as old timestamps do, and catches up. Either
    /// change may be slow.
    SLOW_LAG,
    CRASHES_AND_SLOW_LAG,
    /// Each sender is once stalled or behind for far longer than the tolerance.
    LONG_LAG,
    CRASHES_AND_LONG_LAG;

    private final Optional<Kind> untidy;

    Faults() {
      untidy = Optional.empty();
    }

    Faults(Kind kind) {
      untidy = Optional.of(kind);
    }

    boolean isFaultless() {
      return this == NONE || untidy.isPresent();
    }
  }

  /// The result of a run.
  ///
  /// @param notifications all that the receivers got, in order
  /// @param trace the rules, the faults and the reference, for a failure's message
  record Verdict(
      List<Judge.Violation> violations,
      List<Judge.Received> notifications,
      PageTimes pages,
      String trace) {
    Set<Judge.Kind> kinds() {
      return violations.stream()
          .map(Judge.Violation::kind)
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  private final SplittableRandom random;
  private final SimCluster cluster;
  private final Instant start;
  private final Instant end;
  private final Workload workload;
  private final TeamStory team;
  private final List<SimSender> senders = new ArrayList<>();
  private final List<Judge.Received> received = new ArrayList<>();
  private final List<Disturbance> disturbances = new ArrayList<>();
  private final List<Reference.Jitter> jitter = new ArrayList<>();

  /// No member restarts before this, because that can postpone the start of a new group.
  private Instant firstEvaluated = Instant.MIN;

  private MemberScenario(long seed) {
    random = new SplittableRandom(seed);
    cluster = new SimCluster(random.split(), 3);
    start = cluster.time.now().plus(BOOT);
    end = start.plus(Workload.LENGTH);
    workload = Workload.random(random.split(), start);
    team = new TeamStory(cluster, random.split(), start);
    cluster.network.noticeUnevenly(Duration.ofSeconds(1));
    cluster.setup.notifiers = Judge.Received.into(received, cluster);
  }

  static Verdict run(long seed, Faults faults) {
    return run(seed, faults, Optional.empty(), TOLERANCE);
  }

  /// Likewise, but one more sender keeps the settle time at this `max_settle`, as cAdvisor does.
  static Verdict runAtCap(long seed, Faults faults, Duration maxSettle) {
    return run(seed, faults, Optional.of(maxSettle), TOLERANCE);
  }

  static Verdict run(long seed, Faults faults, Optional<Duration> reachedCap, Duration tolerance) {
    var scenario = new MemberScenario(seed);
    try (var _ = scenario.cluster) {
      return scenario.run(faults, reachedCap, tolerance);
    }
  }

  private Verdict run(Faults faults, Optional<Duration> reachedCap, Duration tolerance) {
    reachedCap.ifPresent(this::keepSettleAtItsCap);
    Duration cap = reachedCap.orElse(MAX_SETTLE);
    String settings = SETTINGS.formatted(cap.toSeconds(), tolerance.toSeconds());
    cluster.setup.configuration = SimSetup.configuration(ROUTES, settings, "groups: []");
    cluster.startAll();
    NavigableMap<Instant, List<Sample>> visible =
        faults.untidy.map(this::sendUntidy).orElseGet(this::sendScrapes);
    firstEvaluated =
        start.plus(WARM_UP).plus(Judge.EVALUATION_INTERVAL).plus(reachedCap.orElse(BATCHING));
    plan(faults);
    team.plan();
    cluster.time.advance(BOOT.plus(WARM_UP));

    Instant loaded = cluster.time.now();
    cluster.setup.configuration = SimSetup.configuration(ROUTES, settings, workload.rules());
    cluster.live().values().forEach(SimMember::reload);
    cluster.time.advance(Duration.between(loaded, end.plus(cap).plus(AFTERWARDS)));

    visible.get(Instant.MIN).addAll(team.samples());
    var groups = new ArrayList<>(cluster.setup.configuration.rules());
    groups.addAll(team.groups());
    var records = new TreeMap<String, Map<Labels, NavigableMap<Long, Double>>>();
    cluster.live().forEach((name, member) -> records.put(name, results(member)));
    Oracle oracle =
        new Reference(seen -> new Oracle(groups, seen, loaded, end.plus(CALM)), visible)
            .allowing(jitter, accepted(), records.values(), end)
            .oracle();
    Duration settle =
        faults
            .untidy
            .map(kind -> kind.settle)
            .or(() -> reachedCap)
            .orElse(RAISE_SETTLE.contains(faults) ? MAX_SETTLE : BATCHING);
    var judge =
        new Judge(
            oracle.incidents,
            disturbances,
            (alert, at) -> lackedWithoutEvidence(alert, at, settle),
            received,
            settle,
            tolerance,
            end);
    var violations = new ArrayList<>(judge.violations());
    if (faults.isFaultless()) {
      cluster.live().values().stream()
          .filter(member -> member.counter("tocsin_rule_rewinds") > 0)
          .findFirst()
          .ifPresent(_ ->
              violations.add(
                  new Judge.Violation(Judge.Kind.NEEDLESS_REWIND, "nothing has failed")));
    }
    records.forEach((name, stored) ->
        oracle.differences(stored, end).stream()
            .limit(3)
            .forEach(line ->
                violations.add(new Judge.Violation(Judge.Kind.WRONG_RECORD, name + ": " + line))));
    return new Verdict(
        violations,
        received,
        judge.pageTimes(),
        workload + lines(disturbances) + lines(oracle.incidents));
  }

  /// Whether that holds on any member. The second after the settle time covers its margin and the
  /// network.
  private boolean lackedWithoutEvidence(Labels alert, Instant at, Duration settle) {
    Instant evaluated = at.plus(settle).plusSeconds(1);
    return cluster.names().stream()
        .map(member -> withheld(member, evaluated))
        .anyMatch(withheld -> workload.lacksWithoutEvidence(alert, at, withheld));
  }

  /// The samples that had not reached a member at a time, and did later.
  private Stream<Sample> withheld(String member, Instant time) {
    return accepted().stream()
        .filter(request ->
            request.at().isAfter(time)
                || disturbances.stream().anyMatch(each -> each.withholds(request, member, time)))
        .flatMap(request -> request.samples().stream());
  }

  private List<SimSender.Accepted> accepted() {
    return senders.stream()
        .flatMap(sender -> sender.accepted().stream())
        .sorted(Comparator.comparing(SimSender.Accepted::at))
        .toList();
  }

  /// Returns the samples for the reference, by the earliest evaluation time that sees them.
  private NavigableMap<Instant, List<Sample>> sendScrapes() {
    for (List<Workload.Scrape> site : workload.scrapes()) {
      var sender = new SimSender(cluster, random.split());
      for (Workload.Scrape scrape : site) {
        sender.send(scrape.at(), scrape.samples().subList(0, 2));
        sender.send(scrape.at().plus(BATCHING), scrape.samples().subList(2, 5));
      }
      sendUp(sender, senders.size());
      senders.add(sender);
    }
    return new TreeMap<>(Map.of(Instant.MIN, new ArrayList<>(workload.samples())));
  }

  /// As from Prometheus. It shows that a sender has caught up, even if its targets have gone.
  private void sendUp(SimSender sender, int site) {
    Labels up = Labels.of(Labels.METRIC_NAME, "up", "site", "s" + site);
    for (Instant at = start; at.isBefore(end); at = at.plusSeconds(15)) {
      sender.send(at, List.of(new Sample(up, at.toEpochMilli(), 1)));
    }
  }

  private NavigableMap<Instant, List<Sample>> sendUntidy(Kind kind) {
    var untidy = new UntidySamples(kind, workload, random.split(), start);
    untidy.requests.forEach(new SimSender(cluster, random.split())::send);
    if (kind.settle.compareTo(BATCHING) > 0) {
      keepSettleAtItsCap(kind.settle);
    }
    return untidy.visible;
  }

  /// The reference assumes a constant settle time. An age above the cap does not count, so this
  /// series leaves some time for the network.
  private void keepSettleAtItsCap(Duration cap) {
    var sender = new SimSender(cluster, random.split());
    for (Instant at = start; at.isBefore(end); at = at.plus(BATCHING)) {
      var sample = new Sample(Labels.of(Labels.METRIC_NAME, "steady"), at.toEpochMilli(), 1);
      sender.send(at.plus(cap).minusMillis(200), List.of(sample));
    }
  }

  static String lines(List<?> items) {
    return items.stream().map(item -> item + "\n").collect(Collectors.joining());
  }

  private static Map<Labels, NavigableMap<Long, Double>> results(SimMember member) {
    var series = new HashMap<Labels, NavigableMap<Long, Double>>();
    for (Sample sample :
        member.read(Matcher.of(MatchType.MATCHES, Labels.METRIC_NAME, Oracle.RESULTS), 0)) {
      series
          .computeIfAbsent(sample.labels(), _ -> new TreeMap<>())
          .put(sample.timestampMillis(), sample.value());
    }
    return series;
  }

  private void plan(Faults faults) {
    switch (faults) {
      case NONE, OLD_TIMESTAMPS, JITTER, SLOW_CLOCK, SPARSE, NEW_PODS -> {}
      case LAG -> lag();
      case SLOW_LAG -> slowLag();
      case CRASHES_AND_SLOW_LAG -> {
        crashes();
        slowLag();
      }
      case LONG_LAG -> longLag();
      case CRASHES_AND_LONG_LAG -> {
        crashes();
        longLag();
      }
      case CRASHES -> crashes();
      case CRASHES_AND_LAG -> {
        crashes();
        lag();
      }
      case PARTITION -> partition();
      case LOST_DISK -> restart(anyone(), within(200, 1_300), cluster::loseDisk);
      case STARVATION -> starve();
      case CLOCK_SKEW -> skewClocks();
      case ALL_DOWN -> stopAll();
      case ROLLING_RESTART -> List.of(within(100, 400), within(800, 1_100)).forEach(this::roll);
    }
  }

  /// The clocks are still right when the rules are loaded, which decides their first evaluation.
  private void skewClocks() {
    for (SimMember member : cluster.live().values()) {
      var skew = Duration.ofMillis(random.nextLong(-2_000, 2_000));
      Instant step = within(70, 90);
      at(step, () -> member.loop().skew(skew));
      // A larger age than batching explains raises the settle time after three scrapes.
      jitter.add(
          new Reference.Jitter(step.minus(BATCHING), step.plusSeconds(45), BATCHING.minus(skew)));
    }
  }

  /// A stall of up to two intervals of a series is jitter, so these are longer.
  private void lag() {
    for (SimSender sender : senders) {
      for (int minute : List.of(3, 13)) {
        Instant from = within(60 * minute, 60 * minute + 300);
        Instant to = from.plusSeconds(random.nextInt(65, 240));
        sender.stall(from, to);
        disturbances.add(new Disturbance(Disturbance.Kind.LAG, "a sender", from, to));
      }
    }
  }

  private void slowLag() {
    for (SimSender sender : senders) {
      for (int minute : List.of(3, 13)) {
        Instant from = within(60 * minute, 60 * minute + 300);
        Instant to = from.plusSeconds(random.nextInt(240, 290));
        sender.fallBehind(
            from,
            to,
            Duration.ofMillis(random.nextLong(65_000, 140_000)),
            random.nextBoolean() ? 1_000 : random.nextDouble(1, 3),
            random.nextBoolean() ? 0.999 : random.nextDouble(0.5, 0.9));
        disturbances.add(new Disturbance(Disturbance.Kind.LAG, "a sender", from, to));
      }
    }
  }

  private void longLag() {
    for (SimSender sender : senders) {
      Instant from = within(180, 400);
      Instant to = from.plusSeconds(random.nextInt(700, 1_000));
      if (random.nextBoolean()) {
        sender.stall(from, to);
      } else {
        var by = Duration.ofMillis(random.nextLong(65_000, 500_000));
        sender.fallBehind(from, to, by, 1_000, random.nextDouble(0.5, 0.999));
      }
      disturbances.add(new Disturbance(Disturbance.Kind.LAG, "a sender", from, to));
    }
  }

  private void crashes() {
    Instant next = Instants.later(within(100, 260), firstEvaluated);
    while (next.isBefore(end.minus(CALM))) {
      String name = anyone();
      if (random.nextInt(3) == 0) {
        at(next, () -> cluster.live().get(name).reload());
      } else {
        next = restart(name, next, cluster::crash);
      }
      next = next.plusMillis(random.nextLong(40_000, 200_000));
    }
  }

  /// Returns when the member runs again.
  private Instant restart(String name, Instant from, Consumer<String> kill) {
    Instant to = from.plusSeconds(random.nextInt(1, 100));
    at(from, () -> kill.accept(name));
    at(to, () -> cluster.start(name));
    disturbances.add(new Disturbance(Disturbance.Kind.DOWNTIME, name, from, to));
    return to;
  }

  private void roll(Instant from) {
    cluster.roll(Instants.later(from, firstEvaluated), random);
  }

  private void stopAll() {
    Instant from = within(200, 850);
    Instant back = from.plusSeconds(random.nextInt(65, 400));
    Instant last = back;
    for (String name : cluster.names()) {
      Instant to = back.plusMillis(random.nextLong(5_000));
      at(from, () -> cluster.crash(name));
      at(to, () -> cluster.start(name));
      disturbances.add(new Disturbance(Disturbance.Kind.DOWNTIME, name, from, to));
      last = to.isAfter(last) ? to : last;
    }
    disturbances.add(new Disturbance(Disturbance.Kind.ALL_DOWN, "all", from, last));
  }

  private void partition() {
    String name = anyone();
    Instant from = within(200, 500);
    Instant to = from.plusSeconds(random.nextInt(30, 800));
    boolean fromSenders = random.nextBoolean();
    at(
        from,
        () -> {
          cluster.isolate(name);
          if (fromSenders) {
            cluster.outOfService.add(name);
          }
        });
    at(
        to,
        () -> {
          cluster.heal();
          cluster.outOfService.clear();
        });
    disturbances.add(new Disturbance(Disturbance.Kind.PARTITION, name, from, to));
  }

  private void starve() {
    String name = anyone();
    Instant from = within(200, 1_000);
    Instant to = cluster.starve(name, from, from.plusSeconds(random.nextInt(60, 400)), random);
    disturbances.add(new Disturbance(Disturbance.Kind.STARVATION, name, from, to));
    jitter.add(new Reference.Jitter(from.minus(BATCHING), to, BATCHING));
  }

  private String anyone() {
    return cluster.names().get(random.nextInt(cluster.names().size()));
  }

  /// A random time between two numbers of seconds after the start.
  private Instant within(int from, int to) {
    return start.plusMillis(random.nextLong(1_000L * from, 1_000L * to));
  }

  private void at(Instant time, Runnable event) {
    cluster.at(time, event);
  }
}
