package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.notify.Notification;
import tocsin.notify.SendResult;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.pipeline.PipelineConfig;
import tocsin.problem.AlarmLabels;
import tocsin.simulation.DeliveryInvariants.Invariant;
import tocsin.simulation.DeliveryInvariants.Request;
import tocsin.simulation.RandomRouting.Endpoint;

/// Runs alerts through a cluster with production timeouts and a [RandomRouting], injects faults,
/// and checks the [DeliveryInvariants]. Each seed enables only some kinds of fault, because cluster
/// faults excuse duplicates. In some seeds, the receivers refuse messages by their content or size.
final class DeliveryScenario {
  private static final int ROUNDS = 35;
  private static final Duration ROUND = Duration.ofSeconds(2);
  private static final int MAX_DRAIN_ROUNDS = 600;
  private static final int QUIET_ROUNDS = 10;

  /// A member whose disk was full stands aside for a minute. Until it is back, no member resolves
  /// the groups that a reload has removed.
  private static final int QUIET_ROUNDS_AFTER_FULL_DISK = 45;

  /// Rounds for an outage to end, for its backoff, and for the slowest rate limit.
  private static final int UNBLOCKED_ROUNDS = 200;

  /// Rounds within which a member flushes an alert, also across the change from the day route to
  /// the night route, and persists it.
  private static final long DUE_ROUNDS = 2 * RandomRouting.MAX_GROUP_INTERVAL.dividedBy(ROUND) + 3;

  private final SplittableRandom random;
  private final Set<Fault> enabled = EnumSet.noneOf(Fault.class);
  private final RandomRouting routing;
  private final DeliveryInvariants invariants;
  private final PipelineCluster cluster;
  private final Map<Labels, Episode> alerts = new LinkedHashMap<>();
  private final Map<Endpoint, Outage> outages = new HashMap<>();
  private final Map<SimMember, Map<Episode, Integer>> roundsFiring = new HashMap<>();
  private final Consumer<String> trace;
  private final ContentFilter filter;
  private boolean networkFault;

  private enum Fault {
    CRASH,
    PARTITION,
    PAUSE,
    FULL_DISK,
    OUTAGE,
    THROTTLING,
    REJECTION,
    LOST_RESPONSE,
    SILENCE,
    RELOAD,
    SLOW_NETWORK,
    SLOW_RECEIVER
  }

  private record Outage(Instant until, SendResult response) {}

  /// The result of one seed.
  record Verdict(long seed, int requests, int duplicates, Map<Invariant, String> violations) {}

  private DeliveryScenario(long seed, ContentFilter filter, Consumer<String> trace) {
    this.filter = filter;
    this.random = new SplittableRandom(seed);
    this.trace = trace;
    for (Fault fault : Fault.values()) {
      if (random.nextInt(4) < (fault == Fault.OUTAGE ? 3 : 1)) {
        enabled.add(fault);
      }
    }
    this.routing = new RandomRouting(random.split());
    this.invariants = new DeliveryInvariants(routing);
    this.cluster =
        new PipelineCluster(
            random.nextLong(),
            pick(List.of(1, 1, 2, 2, 3, 3, 3, 4)),
            (member, _) -> config(member),
            ClusterTiming.DEFAULT.peerTimeout());
    if (enabled.contains(Fault.SLOW_NETWORK)) {
      cluster.network.slowest(Duration.ofMillis(200));
    }
    if (enabled.contains(Fault.SLOW_RECEIVER)) {
      cluster.receiver.maxLatency(Duration.ofSeconds(3));
    }
    trace.accept(String.valueOf(List.of(cluster.names(), enabled, filter, routing)));
  }

  /// Runs a seed, and passes its configuration, faults and requests to `trace`.
  static Verdict run(long seed, Consumer<String> trace) {
    return run(seed, ContentFilter.none(), trace);
  }

  /// Runs a seed with receivers that refuse some messages until all alerts have ended.
  static Verdict run(long seed, ContentFilter filter, Consumer<String> trace) {
    var scenario = new DeliveryScenario(seed, filter, trace);
    try (var _ = scenario.cluster) {
      scenario.run();
    }
    DeliveryInvariants result = scenario.invariants;
    return new Verdict(seed, result.requests(), result.duplicates(), result.violations());
  }

  private void run() {
    cluster.advance(Duration.ofSeconds(6));
    fire("Group0", "first");
    for (int round = 0; round < ROUNDS; round++) {
      Fault fault = pick(List.of(Fault.values()));
      if (enabled.contains(fault)) {
        inject(fault);
      } else if (random.nextInt(5) == 0) {
        heal();
      }
      changeAlerts(round);
      advance();
    }
    heal();
    if (filter.isOn()) {
      checkNothingIsBlocked();
    }
    firing().forEach(this::resolve);
    drain();
    invariants.checkDelivered();
    if (routing.hasDefaultPolicies()
        && Set.of(Fault.OUTAGE, Fault.LOST_RESPONSE).containsAll(enabled)) {
      invariants.checkRetries();
    }
    // Empty disks stand for an expired notification log.
    cluster.names().forEach(cluster.members::loseDisk);
    cluster.members.startAll();
    invariants.clusterFault(now());
    fire("Group0", "first");
    cluster.advance(Duration.ofSeconds(6));
  }

  /// Lets all other faults end while the filter stays. Every alert that fires and that the filter
  /// accepts must arrive, without an operator. The filter is then turned off.
  private void checkNothingIsBlocked() {
    for (int round = 0; round < UNBLOCKED_ROUNDS; round++) {
      advance();
    }
    invariants.checkAnnounced(alert -> !alert.isOver() && filter.accepts(alert));
    filter.turnOff();
  }

  private PipelineConfig config(String member) {
    return routing.config(endpoint -> request -> receive(member, endpoint, request.notification()));
  }

  private SendResult receive(String member, Endpoint endpoint, Notification notification) {
    if (notification.alerts().stream().allMatch(alert -> AlarmLabels.isAlarm(alert.labels()))) {
      // Lasting refusals raise an alarm, which is not one of the scenario's alerts.
      return new SendResult.Delivered(Map.of(), "ok");
    }
    Outage outage = outages.get(endpoint);
    SendResult response =
        outage != null && now().isBefore(outage.until())
            ? outage.response()
            : filter.answer(notification);
    boolean accepted =
        response instanceof SendResult.Delivered
            || (response instanceof SendResult.Retryable later
                && later.inDoubt()
                && random.nextBoolean());
    var firing = new LinkedHashSet<Episode>();
    var resolved = new LinkedHashSet<Episode>();
    for (Alert alert : notification.alerts()) {
      // A digest can have an alarm beside other alerts.
      if (!AlarmLabels.isAlarm(alert.labels())) {
        (alert.isResolved(notification.now()) ? resolved : firing).add(alerts.get(alert.labels()));
      }
    }
    var request =
        new Request(
            cluster.receiver.requestStart(),
            now(),
            member,
            endpoint,
            notification,
            firing,
            resolved,
            accepted,
            response);
    trace.accept(String.valueOf(request));
    invariants.check(request);
    return response;
  }

  private void inject(Fault fault) {
    String member = pick(cluster.names());
    trace.accept(String.valueOf(List.of(now(), fault, member)));
    switch (fault) {
      case CRASH ->
          (random.nextInt(3) == 0 ? cluster.names() : List.of(member)).forEach(this::crash);
      case PARTITION -> {
        networkFault = true;
        if (random.nextInt(3) == 0) {
          cluster.network.loss(0.15);
        } else {
          cluster.members.isolate(member);
        }
      }
      case PAUSE -> Optional.ofNullable(cluster.live().get(member)).ifPresent(this::pause);
      // A member that crashes with a full disk loses state by design.
      case FULL_DISK -> cluster.members.disk(member).full(!enabled.contains(Fault.CRASH));
      case OUTAGE ->
          outage(
              new SendResult.Retryable(
                  Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "503"));
      case THROTTLING ->
          outage(
              new SendResult.Retryable(
                  Duration.ofSeconds(8), SendResult.FailureReason.RATE_LIMITED, "429"));
      case REJECTION ->
          outage(new SendResult.Refused(SendResult.FailureReason.CLIENT_ERROR, "400"));
      case LOST_RESPONSE ->
          outage(
              new SendResult.Retryable(
                  Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "504", true));
      case SILENCE -> Optional.ofNullable(cluster.live().get(member)).ifPresent(this::silence);
      case RELOAD -> reload();
      case SLOW_NETWORK, SLOW_RECEIVER -> {}
    }
  }

  private void crash(String member) {
    trace.accept(String.valueOf(List.of(now(), "killed", member)));
    cluster.members.crash(member);
  }

  private void pause(SimMember member) {
    var span = Duration.ofMillis(random.nextLong(100, 8_000));
    member.loop().pause(span);
    roundsFiring.remove(member);
    invariants.clusterFault(now().plus(span));
  }

  private void outage(SendResult response) {
    var outage = new Outage(now().plusSeconds(random.nextInt(1, 45)), response);
    routing.endpoints().stream()
        .filter(_ -> random.nextBoolean())
        .forEach(each -> outages.put(each, outage));
  }

  private void silence(SimMember member) {
    Episode alert = pick(List.copyOf(alerts.values()));
    trace.accept(String.valueOf(List.of(now(), "silenced", alert)));
    invariants.silenced(alert);
    member.silence(
        Matcher.equal("instance", alert.labels().get("instance")),
        Duration.ofSeconds(random.nextInt(10, 60)),
        () -> {});
  }

  /// Members reload one after the other, within a round.
  private void reload() {
    routing.edit();
    trace.accept(String.valueOf(routing));
    roundsFiring.clear();
    for (Episode alert : alerts.values()) {
      if (isFaulty()
          || !alert.isOver()
          || cluster.live().values().stream().anyMatch(member -> fires(member, alert))) {
        invariants.rerouted(alert);
      }
    }
    cluster
        .live()
        .values()
        .forEach(member ->
            member
                .loop()
                .after(Duration.ofMillis(random.nextLong(ROUND.toMillis())), member::reload));
  }

  private void heal() {
    trace.accept(String.valueOf(List.of(now(), "healed")));
    networkFault = false;
    cluster.members.heal();
    cluster.names().forEach(name -> cluster.members.disk(name).full(false));
    cluster.members.startAll();
  }

  private void changeAlerts(int round) {
    if (random.nextInt(4) == 0 && !firing().isEmpty()) {
      resolve(pick(firing()));
    }
    if (random.nextInt(3) == 0) {
      String name = "Group" + random.nextInt(RandomRouting.ALERT_NAMES);
      filter.instances("i" + round).forEach(instance -> fire(name, instance));
    }
  }

  private void fire(String name, String instance) {
    Episode alert = cluster.begin(name, instance);
    alerts.put(alert.labels(), alert);
  }

  private void resolve(Episode alert) {
    trace.accept(String.valueOf(List.of(now(), "resolved", alert)));
    cluster.end(alert);
  }

  private List<Episode> firing() {
    return alerts.values().stream().filter(alert -> !alert.isOver()).toList();
  }

  private boolean isFaulty() {
    return networkFault || cluster.live().size() < cluster.names().size();
  }

  private void advance() {
    if (isFaulty()) {
      invariants.clusterFault(now().plus(ROUND));
    }
    cluster.advance(ROUND);
    for (SimMember member : cluster.live().values()) {
      Map<Episode, Integer> rounds = roundsFiring.computeIfAbsent(member, _ -> new HashMap<>());
      for (Episode alert : firing()) {
        if (member.member().isRunning()
            && fires(member, alert)
            && rounds.merge(alert, 1, Integer::sum) > DUE_ROUNDS) {
          invariants.due(alert);
        }
      }
    }
  }

  private boolean fires(SimMember member, Episode alert) {
    return member
        .pipeline()
        .views()
        .alert(alert.labels().fingerprint())
        .filter(view -> !view.alert().isResolved(now()))
        .isPresent();
  }

  /// Runs until all groups and outboxes are empty. Dead letters are retried, as an operator would.
  /// A permit that is never returned blocks a queue here.
  private void drain() {
    int enough = enabled.contains(Fault.FULL_DISK) ? QUIET_ROUNDS_AFTER_FULL_DISK : QUIET_ROUNDS;
    int quiet = 0;
    for (int round = 0; round < MAX_DRAIN_ROUNDS && quiet < enough; round++) {
      if (round % QUIET_ROUNDS == QUIET_ROUNDS - 1) {
        // Prometheus also resends resolved alerts.
        alerts.values().stream()
            .filter(
                alert -> cluster.live().values().stream().anyMatch(member -> fires(member, alert)))
            .forEach(cluster::post);
        Outbox outbox =
            pick(List.copyOf(cluster.live().values())).pipeline().notifications().outboxEntries();
        outbox.open().stream()
            .filter(entry -> entry.outboxEntry().state() == OutboxEntry.State.DEAD)
            .forEach(entry -> outbox.retry(entry.key()));
      }
      int before = invariants.requests();
      advance();
      quiet =
          before == invariants.requests()
                  && cluster.live().values().stream().allMatch(DeliveryScenario::isIdle)
              ? quiet + 1
              : 0;
    }
    if (quiet < enough) {
      invariants.violated(
          Invariant.PERMITS_RETURNED,
          "the outbox did not drain",
          cluster.live().values().stream()
              .map(member -> member.pipeline().notifications().outboxEntries().open())
              .toList());
    }
  }

  private static boolean isIdle(SimMember member) {
    return member.member().isRunning()
        && member.pipeline().notifications().outboxEntries().open().isEmpty()
        && member.pipeline().views().groups(_ -> true).isEmpty();
  }

  private Instant now() {
    return cluster.time.now();
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
