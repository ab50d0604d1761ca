package tocsin.jepsen.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedDeque;
import tocsin.jepsen.process.Cleanup;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Namespaces;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Site;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

/// The processes and servers of a run. Prometheus, vmagent, an OTLP sender, an untidy one and an HA
/// pair write through one load balancer to three members and the oracle.
final class Testbed implements AutoCloseable {
  private static final int MEMBERS = 3;

  private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();
  private final Cleanup cleanup = new Cleanup(this::stop);

  record Dependencies(
      Cluster cluster,
      WebhookSink sink,
      Reference reference,
      LoadBalancer balancer,
      List<Daemon> replicas,
      Monitor monitor) {}

  /// Starts everything, and returns when every member evaluates the rules.
  Dependencies start(OracleRun run, Script script, Duration oracleDelay) throws IOException {
    Path folder = run.folder();
    Duration step = run.timing().step();
    Site site = site(run);
    var sink = new WebhookSink(site.outside());
    closers.push(sink::close);
    Path rules = Files.writeString(folder.resolve("rules.yml"), "groups: []\n");
    var plan =
        new Cluster.Plan(product(run, rules), site, folder, routes(folder, sink), 0, false, false);
    Cluster cluster = Cluster.of(plan);
    closers.push(cluster::close);
    var reference = new Reference(folder, run.timing(), oracleDelay);
    closers.push(reference::close);
    reference.start();
    cluster.start();

    var phases = new Phases(step);
    var balancer = new LoadBalancer(cluster.members(), phases, reference);
    closers.push(balancer::close);
    var exporter = new Exporter(script, run.series());
    closers.push(exporter::close);
    var scraper = new Scraper(folder, step, exporter, balancer);
    List<Daemon> replicas = List.of(scraper.replica("replica-0"), scraper.replica("replica-1"));
    var senders = new ArrayList<>(List.of(scraper.prometheus(), scraper.vmagent()));
    senders.addAll(replicas);
    for (Daemon sender : senders) {
      closers.push(sender::killHard);
      sender.start();
    }
    var otlp = new OtlpSender(new Pods(script, step, new Random(run.seed())), phases, balancer);
    closers.push(otlp::close);
    var untidy = new UntidySender(step, new Random(run.seed()), balancer);
    closers.push(untidy::close);
    var monitor = new Monitor(cluster.members());
    closers.push(monitor::close);
    loadRules(cluster, rules, run.timing());
    return new Dependencies(cluster, sink, reference, balancer, replicas, monitor);
  }

  private Site site(OracleRun run) {
    if (run.faults().stream().noneMatch(SampleFault::partitions)) {
      return Site.loopback(MEMBERS);
    }
    Namespaces.impossible()
        .ifPresent(reason -> {
          throw new IllegalStateException("cannot partition the cluster: " + reason);
        });
    var namespaces = new Namespaces(MEMBERS);
    closers.push(namespaces::close);
    return namespaces.site();
  }

  private static Product product(OracleRun run, Path rules) {
    return new Product.Tocsin(
            List.of(
                "--rules=" + rules,
                "--web.enable-otlp-receiver",
                "--query.lookback-delta=" + seconds(run.timing().lookback()),
                "--ha-tracker.failover-timeout=" + seconds(run.timing().steps(2))))
        .with(run.flags());
  }

  private static String seconds(Duration duration) {
    return duration.toSeconds() + "s";
  }

  private static Path routes(Path folder, WebhookSink sink) throws IOException {
    return Files.writeString(
        folder.resolve("alertmanager.yml"),
        """
        route: {receiver: sink, group_by: [alertname, instance], group_wait: 0s, group_interval: %s, repeat_interval: 1d}
        inhibit_rules: [{source_matchers: [alertname=%s], target_matchers: [alertname=%s], equal: [instance]}]
        receivers: [{name: sink, webhook_configs: [{url: '%s'}]}]
        """
            .formatted(
                seconds(Timing.GROUP_INTERVAL),
                OracleRules.INHIBITOR,
                OracleRules.INHIBITED,
                sink.url()));
  }

  /// Waits for samples first, because alerts on absence and low rates rightly fire without them.
  private static void loadRules(Cluster cluster, Path rules, Timing timing) throws IOException {
    await(cluster, timing, "count_over_time(finished_total[1h]) >= 2", 2);
    await(cluster, timing, "pair_requests_total", 1);
    await(cluster, timing, "count_over_time(worker_jobs_total[1h]) >= 4", Pods.PARTS);
    Files.writeString(rules, OracleRules.text(timing, rules, Phases.Encoding.LENGTHS));
    cluster.members().forEach(member -> Http.post(member.uri("/-/reload"), "").required());
    await(cluster, timing, OracleRules.EVALUATED, Phases.GROUPS);
  }

  private static void await(Cluster cluster, Timing timing, String expression, int series) {
    for (Member member : cluster.members()) {
      var queries = new Queries(member::uri, Duration.ZERO);
      Waiting.until(
          member.name() + " has " + series + " series of " + expression,
          timing.steps(6).plusMinutes(1),
          () -> {
            Waiting.pause(Duration.ofMillis(250));
            return queries.count(expression) == series;
          });
    }
  }

  private void stop() {
    for (Runnable closer = closers.poll(); closer != null; closer = closers.poll()) {
      closer.run();
    }
  }

  @Override
  public void close() {
    stop();
    cleanup.close();
  }
}
