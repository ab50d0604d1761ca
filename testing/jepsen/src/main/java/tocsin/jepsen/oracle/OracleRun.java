package tocsin.jepsen.oracle;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.oracle.Evidence.Alert;
import tocsin.jepsen.oracle.Evidence.Disturbance;
import tocsin.jepsen.oracle.Evidence.Notification;
import tocsin.jepsen.oracle.Evidence.Series;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

/// One run: plays the workloads on a [Testbed], injects faults, and checks the evidence.
///
/// @param length how long the workloads are compared. Each fault occurs once, in the given order,
///   even if that takes longer. They then repeat in random order.
/// @param series how many series a target has in addition to those of its workloads
/// @param flags additional flags for the members
record OracleRun(
    Path folder,
    long seed,
    Timing timing,
    Duration length,
    List<SampleFault> faults,
    int series,
    List<String> flags) {
  /// How long members may take to start, and senders to catch up.
  private static final Duration RESTART = Duration.ofSeconds(45);

  Verdict run() throws IOException {
    var files = new EvidenceFiles(folder);
    Evidence evidence;
    try (var testbed = new Testbed()) {
      var script = new Script(timing.step(), seed);
      Testbed.Dependencies dependencies = testbed.start(this, script, oracleDelay());
      // Ranges over recorded series need two results from both programs.
      Instant start = nextStep(Instant.now().plus(timing.step()));
      script.startAt(start);
      List<Disturbance> injected = injectFaults(dependencies, start);
      Instant end = end(start, injected);
      pauseUntil(end.plus(dependencies.reference().delay()).plusSeconds(2));
      files.write(dependencies.balancer().writes());
      evidence = collect(dependencies, start, end, injected);
    }
    files.write(evidence);
    Verdict verdict = OracleChecker.check(evidence);
    files.write(verdict);
    return verdict;
  }

  /// Longer than any sample can wait in its sender, in whole steps.
  private Duration oracleDelay() {
    Duration backlog = Duration.ZERO;
    if (faults.contains(SampleFault.DOWNTIME)) {
      backlog = SampleFault.DOWNTIME.length(timing).plus(RESTART);
    } else if (faults.contains(SampleFault.SENDER_LAG) || faults.contains(SampleFault.SITE_LAG)) {
      backlog = SampleFault.SENDER_LAG.length(timing);
    }
    return timing.steps((int) backlog.plus(Timing.MAX_SETTLE).dividedBy(timing.step()) + 2);
  }

  private Instant nextStep(Instant time) {
    long step = timing.step().toMillis();
    return Instant.ofEpochMilli(Math.ceilDiv(time.toEpochMilli(), step) * step);
  }

  private Instant end(Instant start, List<Disturbance> injected) {
    var ends = new ArrayList<>(List.of(start.plus(length), Instant.now()));
    injected.stream()
        .filter(each -> each.fault().delays())
        .forEach(each -> ends.add(each.to().plus(timing.recovery())));
    return nextStep(Collections.max(ends));
  }

  private List<Disturbance> injectFaults(Testbed.Dependencies dependencies, Instant start)
      throws IOException {
    var random = new Random(seed + 1);
    var injector =
        new SampleFaults(
            dependencies.cluster(), dependencies.balancer(), dependencies.replicas(), random);
    var injected = new ArrayList<Disturbance>();
    var round = new ArrayList<>(faults);
    Instant lastHeal = start.plus(length).minus(timing.recovery());
    pauseUntil(start.plus(timing.steps(4)));
    while (!round.isEmpty()) {
      for (SampleFault fault : round) {
        if (injected.size() < faults.size() || fits(fault, lastHeal)) {
          Waiting.pause(timing.steps(2));
          // Timers are those of the complete samples only once the senders have caught
          // up.
          if (!new Disturbances(injected, timing).lackedSamples(Instant.now())) {
            dependencies.monitor().readTimers();
          }
          injected.add(inject(fault, injector));
        }
      }
      round.removeIf(fault -> !fits(fault, lastHeal));
      Collections.shuffle(round, random);
    }
    return injected;
  }

  private boolean fits(SampleFault fault, Instant lastHeal) {
    return Instant.now().plus(timing.steps(2)).plus(fault.length(timing)).isBefore(lastHeal);
  }

  private Disturbance inject(SampleFault fault, SampleFaults injector) throws IOException {
    Instant from = Instant.now();
    String victim = injector.inject(fault);
    pauseUntil(from.plus(fault.length(timing)));
    injector.heal();
    return new Disturbance(fault, victim, from, Instant.now());
  }

  private static void pauseUntil(Instant time) {
    Waiting.pause(Duration.between(Instant.now(), time));
  }

  private Evidence collect(
      Testbed.Dependencies dependencies, Instant start, Instant end, List<Disturbance> injected) {
    dependencies.monitor().readTimers();
    var stored = new TreeMap<String, Series>();
    for (Member member : dependencies.cluster().members()) {
      var queries = new Queries(member::uri, Duration.ZERO);
      stored.put(member.name(), queries.series(start, end, timing.step()));
    }
    var oracle = new Queries(dependencies.reference()::uri, dependencies.reference().delay());
    var errors = new ArrayList<>(dependencies.reference().errors());
    oracle
        .irregularGroups(start, end, new Phases(timing.step()))
        .forEach(problem -> errors.add("the oracle's " + problem));
    var disturbances = new ArrayList<>(injected);
    List<LoadBalancer.Write> writes = dependencies.balancer().writes();
    disturbances.addAll(lags(writes, SampleFault.SENDER_LAG));
    disturbances.addAll(lags(writes, SampleFault.SITE_LAG));
    return new Evidence(
        timing,
        end,
        oracle.incidents(start, end, timing.step()),
        notifications(dependencies.sink()),
        disturbances,
        dependencies.monitor().settle(),
        dependencies.monitor().timers(),
        dependencies.monitor().rewinds(),
        oracle.series(start, end, timing.step()),
        stored,
        errors);
  }

  /// The periods in which accepted samples were older than `settle` can be.
  private static List<Disturbance> lags(List<LoadBalancer.Write> writes, SampleFault kind) {
    var lags = new ArrayList<Disturbance>();
    for (LoadBalancer.Write write : writes) {
      Instant from = write.oldest();
      if (write.answer().status() / 100 == 2
          && !write.sender().equals(UntidySender.JOB)
          && write.sender().equals(Scraper.LAGGING_SITE) == (kind == SampleFault.SITE_LAG)
          && from.plus(Timing.MAX_SETTLE).isBefore(write.at())) {
        if (!lags.isEmpty() && lags.getLast().to().isAfter(from)) {
          from = Collections.min(List.of(from, lags.removeLast().from()));
        }
        lags.add(new Disturbance(kind, "late writes", from, write.at()));
      }
    }
    return lags;
  }

  private static List<Notification> notifications(WebhookSink sink) {
    var notifications = new ArrayList<Notification>();
    for (WebhookSink.Page page : sink.pages()) {
      for (WebhookSink.NotifiedAlert alert : page.alerts()) {
        notifications.add(
            new Notification(
                new Alert(alert.name(), alert.instance()),
                page.at(),
                alert.status().equals("firing"),
                Instant.parse(alert.startsAt())));
      }
    }
    notifications.sort(Comparator.comparing(Notification::at));
    return notifications;
  }
}
