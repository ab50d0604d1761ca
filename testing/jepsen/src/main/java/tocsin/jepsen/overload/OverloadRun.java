package tocsin.jepsen.overload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.process.Cleanup;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.ProcessUsage;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Site;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;
import tocsin.jepsen.process.WriteRequest;

/// One run: floods of series, rules, queries and alerts, and then a crash and restart of a full
/// member.
///
/// @param memory the resident MiB that a member may reach
/// @param tolerance how long after its `group_wait` a canary may be delivered
record OverloadRun(
    Path folder, int members, int memory, int factor, int padding, Duration tolerance) {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Set<String> REQUIRED =
      Set.of("series 204", "series 400", "alerts 200", "alerts 503", "queries 422");

  Verdict run() throws IOException {
    var findings = new ArrayList<String>();
    var measures = new LinkedHashMap<String, Long>();
    try (var sink = new WebhookSink("127.0.0.1");
        var cluster = cluster(sink);
        var _ = new Cleanup(cluster::close)) {
      cluster.start();
      var canaries = new Canaries(cluster.members(), sink);
      var floods = new Floods(cluster.members(), factor, padding);
      try {
        flood(cluster, floods, canaries);
        measure(cluster, canaries, measures, findings);
        restart(cluster, canaries);
      } catch (AssertionError | UncheckedIOException | CompletionException e) {
        findings.add(e.toString());
      }
      measures.putAll(floods.responses());
      findings.addAll(missingResponses(floods.responses().keySet()));
      cluster.members().stream()
          .filter(member -> !member.daemon().isAlive())
          .forEach(member -> findings.add(member.name() + " has exited"));
      return Verdict.of("overload", canaries.count(), 1, findings, measures);
    }
  }

  /// The floods of series and alerts must each be accepted at first, and rejected later.
  static List<String> missingResponses(Set<String> seen) {
    return REQUIRED.stream()
        .filter(each -> !seen.contains(each))
        .map(each -> "expected the response: " + each)
        .toList();
  }

  private static void flood(Cluster cluster, Floods floods, Canaries canaries) {
    // The floods hit a cluster that is already paging.
    cluster.members().forEach(_ -> canaries.post());
    canaries.awaitWorstDelay(TIMEOUT);
    writeCanarySample(cluster, 0);
    Executor threads = task -> Thread.ofVirtual().start(task);
    var series = CompletableFuture.runAsync(floods::series, threads);
    var all =
        CompletableFuture.allOf(
            series.thenRunAsync(floods::queries, threads),
            series.thenRunAsync(floods::alerts, threads).thenRun(floods::queries));
    while (!all.isDone()) {
      canaries.post();
      writeCanarySample(cluster, 0);
      Waiting.pause(Duration.ofMillis(500));
    }
    all.join();
    Instant flooded = Instant.now();
    Waiting.until(
        "a rule fires on a new sample",
        TIMEOUT,
        () -> {
          writeCanarySample(cluster, 1);
          return canaries.deliveredAt("RuleCanary").isPresent();
        });
    Waiting.until(
        "the built-in alert is delivered",
        TIMEOUT,
        () -> canaries.deliveredAt("TocsinOverloaded").isPresent());
    Waiting.until(
        "the status page names the offenders",
        TIMEOUT,
        () ->
            Stream.of("New series of the metric", "The rule", "New alerts named")
                .allMatch(Http.get(cluster.member(0).uri("/status")).body()::contains));
    Waiting.until(
        "every rule is evaluated on the full member",
        TIMEOUT,
        () -> allRulesRanAfter(cluster, flooded));
  }

  private static boolean allRulesRanAfter(Cluster cluster, Instant time) {
    return Http.get(cluster.member(0).uri("/api/v1/rules?exclude_alerts=true"))
        .required()
        .json()
        .findValuesAsText("lastScheduled")
        .stream()
        .allMatch(last -> Instant.parse(last).isAfter(time));
  }

  private static void writeCanarySample(Cluster cluster, int value) {
    Http.postSamples(
            cluster.member(0).uri("/api/v1/write"),
            new WriteRequest().add(System.currentTimeMillis(), value, "__name__", "canary").body())
        .required();
  }

  private void measure(
      Cluster cluster, Canaries canaries, Map<String, Long> measures, List<String> findings) {
    Canaries.Delay worst = canaries.awaitWorstDelay(TIMEOUT);
    Duration delay = worst.length();
    long peak =
        cluster.members().stream()
            .mapToLong(member -> new ProcessUsage(member.daemon().pid()).peakMebibytes())
            .max()
            .orElseThrow();
    measures.put("canaries", canaries.count());
    measures.put("worst delay ms", delay.toMillis());
    measures.put("peak resident MiB", peak);
    if (delay.compareTo(tolerance) > 0) {
      findings.add(
          "%s, due at %s, was %d ms late".formatted(worst.name(), worst.due(), delay.toMillis()));
    }
    if (peak > memory) {
      findings.add("a member used " + peak + " MiB");
    }
  }

  private static void restart(Cluster cluster, Canaries canaries) {
    cluster.member(0).daemon().killHard();
    cluster.member(0).start();
    cluster.awaitWhole();
    writeCanarySample(cluster, 1);
    cluster.members().forEach(_ -> canaries.post());
    canaries.awaitWorstDelay(TIMEOUT);
  }

  private Cluster cluster(WebhookSink sink) throws IOException {
    Path routes =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
"""
route: {receiver: sink, group_by: [alertname], group_wait: %ds, group_interval: 10s}
receivers: [{name: sink, webhook_configs: [{url: '%s'}]}]
"""
                .formatted(Canaries.GROUP_WAIT.toSeconds(), sink.url()));
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
            "groups:\n"
                + "- {name: canary, interval: 1s, rules: [{alert: RuleCanary, expr:"
                + " canary > 0}]}\n"
                + Floods.ruleGroups(factor));
    var site =
        new Site(
            Collections.nCopies(members, Host.LOOPBACK),
            "127.0.0.1",
            (place, log, line, environment) ->
                new Daemon(
                    place.name(), log, line.stream().map(this::withHeap).toList(), environment));
    return Cluster.of(
        new Cluster.Plan(
            new Product.Tocsin(List.of("--rules=" + rules)),
            site,
            folder,
            routes,
            0,
            false,
            false));
  }

  private String withHeap(String argument) {
    return argument.startsWith("TOCSIN_JAVA_OPTS=")
        ? argument + " -Xmx" + memory / 2 + "m"
        : argument;
  }
}
