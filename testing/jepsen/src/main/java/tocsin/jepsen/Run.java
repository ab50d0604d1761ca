package tocsin.jepsen;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import tocsin.jepsen.check.ConfigChecker;
import tocsin.jepsen.check.ConvergenceChecker;
import tocsin.jepsen.check.DurabilityChecker;
import tocsin.jepsen.check.EventChecker;
import tocsin.jepsen.check.MutingChecker;
import tocsin.jepsen.check.PageChecker;
import tocsin.jepsen.check.RuleChecker;
import tocsin.jepsen.check.SilenceChecker;
import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.fault.Fault;
import tocsin.jepsen.fault.Faults;
import tocsin.jepsen.fault.Schedule;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cleanup;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.RemoteStorage;
import tocsin.jepsen.process.Site;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;
import tocsin.jepsen.report.Report;
import tocsin.jepsen.workload.AlertWorkload;
import tocsin.jepsen.workload.ConfigWorkload;
import tocsin.jepsen.workload.Convergence;
import tocsin.jepsen.workload.Deliveries;
import tocsin.jepsen.workload.EventWorkload;
import tocsin.jepsen.workload.PageWorkload;
import tocsin.jepsen.workload.QuietWorkload;
import tocsin.jepsen.workload.SampleWorkload;
import tocsin.jepsen.workload.SilenceWorkload;
import tocsin.jepsen.workload.Workload;

/// One run: starts a cluster and workloads, injects faults, heals, reads the final state and checks
/// the history.
///
/// The seed fixes the faults and the clients' operations, but not the timing of the processes.
final class Run {
  private static final Duration TICK = Duration.ofMillis(250);
  private static final Duration WARM_UP = Duration.ofSeconds(5);
  private static final Duration TIMERS_TIMEOUT = Duration.ofMinutes(1);

  /// Covers the resends of resolved alerts and one more flush, in which duplicates would show.
  private static final Duration REST = Duration.ofSeconds(25);

  private static final int SPARES = 2;

  private final Settings settings;
  private final Path folder;
  private final History history = new History();

  /// The settings of a run.
  ///
  /// @param combined whether some faults come in pairs
  record Settings(
      Product product, long seed, Duration length, List<Fault> faults, boolean combined) {
    Settings {
      faults = List.copyOf(faults);
    }

    /// The number of additional members that some faults start.
    int spares() {
      return faults.contains(Fault.SCALE) || faults.contains(Fault.RING) ? SPARES : 0;
    }
  }

  record Result(Settings settings, History history, List<Verdict> verdicts) {}

  Run(Settings settings, Path folder) {
    this.settings = settings;
    this.folder = folder;
  }

  /// Runs at a site.
  Result on(Site site) {
    history.add(
        new Event(Instant.now(), Report.SETTINGS, "timing", Outcome.OK, "", "", Setup.TIMING));
    try (var sink = new WebhookSink(site.outside());
        var storage = new RemoteStorage(site.outside());
        var cluster = cluster(site, sink, storage);
        var _ = new Cleanup(cluster::close);
        var deliveries = new Deliveries(cluster, sink, history)) {
      if (settings.faults().contains(Fault.DISK_FULL)) {
        cluster.members().forEach(Member::mount);
      }
      cluster.start(this::noteReady);
      List<Workload> workloads = workloads(cluster);
      var random = new Random(settings.seed() + 3);
      try (var clients = new Clients(workloads);
          var faults = new Faults(cluster, new Faults.Sinks(sink, storage), random)) {
        warmUp(cluster);
        breakAndHeal(faults, deliveries);
        faults.crashes().forEach(history::add);
        cluster.awaitWhole();
        clients.finish();
        Waiting.pause(REST);
      }
      new Convergence(cluster, history).await();
      workloads.forEach(Workload::read);
      deliveries.read();
      noteStored(storage);
    }
    history.write(folder.resolve("history.jsonl"));
    return new Result(settings, history, verdicts(history, settings.product()));
  }

  /// Runs the checkers that apply to the product.
  static List<Verdict> verdicts(History history, Product product) {
    var verdicts =
        new ArrayList<>(
            List.of(
                SilenceChecker.check(history),
                MutingChecker.check(history),
                PageChecker.check(history),
                ConvergenceChecker.check(history)));
    if (!product.needsAlertsEverywhere()) {
      verdicts.add(DurabilityChecker.alerts(history));
      verdicts.add(DurabilityChecker.samples(history));
      verdicts.add(RuleChecker.check(history));
    }
    if (!history.of(ConfigWorkload.NAME).isEmpty()) {
      verdicts.add(ConfigChecker.check(history));
    }
    if (!history.of(EventWorkload.NAME).isEmpty()) {
      verdicts.add(EventChecker.check(history));
    }
    return verdicts;
  }

  private Cluster cluster(Site site, WebhookSink sink, RemoteStorage storage) {
    Product product =
        settings
            .product()
            .with(Setup.rules(folder, storage, settings.product().storesConfiguration()))
            .with(List.of(Product.PEER_TIMEOUT));
    if (product.storesConfiguration()) {
      product = product.with(List.of(ConfigWorkload.FLAG));
    }
    List<Fault> faults = settings.faults();
    boolean clocks = faults.stream().anyMatch(fault -> fault.need() == Fault.Need.CLOCK);
    return Cluster.of(
        new Cluster.Plan(
            product,
            site,
            folder,
            Setup.routes(folder, sink),
            settings.spares(),
            clocks,
            faults.contains(Fault.STALE_NAMES)));
  }

  private List<Workload> workloads(Cluster cluster) {
    boolean everywhere = settings.product().needsAlertsEverywhere();
    long seed = settings.seed();
    var workloads =
        new ArrayList<Workload>(
            List.of(
                new SilenceWorkload(cluster, new Random(seed + 1), history),
                new PageWorkload(cluster, new Random(seed + 2), history, everywhere),
                new QuietWorkload(cluster, new Random(seed + 4), history, everywhere)));
    if (!everywhere) {
      workloads.add(new AlertWorkload(cluster, new Random(seed + 5), history));
      workloads.add(new SampleWorkload(cluster, new Random(seed + 6), history));
    }
    if (settings.product().storesConfiguration()) {
      workloads.add(new ConfigWorkload(cluster, new Random(seed + 7), history));
      workloads.add(new EventWorkload(cluster, new Random(seed + 8), history));
    }
    return workloads;
  }

  /// The first fault hits a cluster that is paging and has running `for` timers. A member that is
  /// cut off before it has a timer can only start its own.
  private void warmUp(Cluster cluster) {
    Waiting.pause(WARM_UP);
    if (!settings.product().needsAlertsEverywhere()) {
      Waiting.until(
          "all members have the pending alerts of all rule groups",
          TIMERS_TIMEOUT,
          () -> cluster.members().stream().allMatch(Run::hasAllTimers));
    }
  }

  private static boolean hasAllTimers(Member member) {
    return Http.get(member.uri("/api/v1/alerts")).required().json().at("/data/alerts").size()
        == Setup.RULE_GROUPS;
  }

  private void breakAndHeal(Faults faults, Deliveries deliveries) {
    var schedule =
        Schedule.draw(
            new Random(settings.seed()), settings.faults(), settings.length(), settings.combined());
    try {
      for (Schedule.Step step : schedule.steps()) {
        var done = new LinkedHashMap<Fault, String>();
        for (Fault fault : step.faults()) {
          note(fault, Outcome.INVOKED, kind(fault));
          done.put(fault, faults.begin(fault));
        }
        deliveries.readLogsOfSurvivors();
        Waiting.pause(step.lasts());
        faults.heal();
        done.forEach((fault, what) -> note(fault, Outcome.OK, (kind(fault) + " " + what).strip()));
        Waiting.pause(step.calm());
      }
    } finally {
      faults.heal();
    }
  }

  private static String kind(Fault fault) {
    return fault.divides() ? "divides" : "";
  }

  private void note(Fault fault, Outcome outcome, String detail) {
    history.add(new Event(Instant.now(), "faults", fault.word(), outcome, "", "", detail));
  }

  private void noteReady() {
    history.add(new Event(Instant.now(), "cluster", "ready", Outcome.OK, "", "", ""));
  }

  private void noteStored(RemoteStorage storage) {
    for (RemoteStorage.Sample sample : storage.samples()) {
      String metric = sample.label("__name__");
      boolean tick = metric.equals(Setup.TICK);
      if (tick || metric.equals("ALERTS_FOR_STATE")) {
        String detail =
            tick ? Long.toString(sample.arrivedMillis()) : Double.toString(sample.value());
        history.add(
            new Event(
                Instant.ofEpochMilli(sample.arrivedMillis()),
                "rules",
                tick ? "tick" : "active-since",
                Outcome.OK,
                "",
                sample.label("beat"),
                detail));
      }
    }
  }

  /// The clients' threads, one for each workload.
  private static final class Clients implements AutoCloseable {
    private final List<Thread> threads;
    private volatile boolean running = true;
    private volatile boolean finishing;

    Clients(List<Workload> workloads) {
      this.threads =
          workloads.stream()
              .map(workload -> Thread.ofPlatform().name("client").start(() -> run(workload)))
              .toList();
    }

    private void run(Workload workload) {
      boolean finished = false;
      while (running) {
        if (finishing && !finished) {
          workload.finish();
          finished = true;
        }
        if (!finished || workload instanceof PageWorkload) {
          workload.step();
        }
        Waiting.pause(TICK);
      }
    }

    void finish() {
      finishing = true;
    }

    @Override
    public void close() {
      running = false;
      for (Thread thread : threads) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
