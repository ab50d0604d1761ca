package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.Result;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.memory.MemorySeries;

/// Three members without settings get the samples of random senders, which undergo ordinary
/// changes. The reference evaluates each server's rules on that server's own series. Nothing pages
/// or resolves that does not there, and only a dead server raises an urgent alarm.
///
/// Removed targets look like a server that has died behind a relay. The alerts of both end, and
/// both get a warning if `cluster` names them.
@Tag("long")
final class RandomSendersTest {
  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: ['...'], group_wait: 5s, group_interval: 10s}
      receivers: [{name: pager, webhook_configs: [{url: 'http://pager.invalid'}]}]
      """;
  private static final Duration SCRAPE = Duration.ofSeconds(15);

  /// A request has what was scraped in one of this many parts of the interval.
  private static final int BATCHES = 3;

  /// The evaluations in a row after which an alert with `for: 90s` fires.
  private static final int FIRING = 7;

  private static final int CHANGES = 5;

  private final EngineMetrics metrics = new EngineMetrics(new PrometheusRegistry());
  private SplittableRandom random;
  private SimCluster cluster;
  private String serverLabel;
  private boolean hasRelay;
  private final List<RandomServer> servers = new ArrayList<>();
  private final List<Labels> laptops = new ArrayList<>();
  private final List<String> story = new ArrayList<>();

  /// The series of each replica, and of all shards together.
  private final Map<String, MemorySeries> ownSeries = new HashMap<>();

  /// For how many evaluations each alert has been in a result of the reference.
  private final Map<String, Integer> active = new HashMap<>();

  /// For each alert, a `+` for each page and a `-` for each resolution.
  private final Map<String, String> expected = new TreeMap<>();

  private final Map<String, String> got = new TreeMap<>();

  /// The name, severity and `cluster` of each alarm that was delivered, and of those that are due.
  private final Set<String> alarms = new TreeSet<>();

  private final Set<String> warnings = new TreeSet<>();
  private final Set<String> ownHostPages = new TreeSet<>();

  static LongStream seeds() {
    long first = Long.getLong("tocsin.seed", 0);
    return LongStream.range(first, first + Integer.getInteger("tocsin.senders.seeds", 4));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void pagesAreThoseOfEachServer(long seed) {
    start(seed);
    pass(5);
    servers.stream().filter(RandomServer::hasTwoOwnHosts).forEach(pair -> failOwnHosts(pair, seed));
    for (int i = 0; i < CHANGES; i++) {
      changeIncident();
      pass(3);
      change(i);
      pass(4);
    }
    pass(8);
    assertThat(got).as("seed %d: %s", seed, story).isEqualTo(expected);
    assertThat(alarms).as("seed %d: %s", seed, story).containsExactlyInAnyOrderElementsOf(warnings);

    RandomServer dead = pick(servers);
    if (dead.sendsUp && !dead.external.isEmpty() && canBeToldApart(dead)) {
      die(dead, seed);
    }
  }

  /// Fills the disk of each replica's host in turn. Every rule pages for the elected one, whichever
  /// way it compares, and only `min` for the standby.
  private void failOwnHosts(RandomServer pair, long seed) {
    var pages = new ArrayList<Set<String>>();
    for (String replica : pair.replicas) {
      ownHostPages.clear();
      pair.failing.add(replica);
      pass(2);
      pair.failing.clear();
      pass(2);
      pages.add(Set.copyOf(ownHostPages));
    }
    assertThat(pages)
        .as("seed %d: %s", seed, story)
        .containsExactlyInAnyOrder(pair.ownHostRules().keySet(), Set.of("OwnMinimum"));
  }

  private void die(RandomServer dead, long seed) {
    story.add(dead.name + " dies");
    Map<String, String> before = Map.copyOf(got);
    alarms.clear();
    dead.stopped.addAll(dead.replicas);
    pass(15);
    boolean looksRemoved =
        hasRelay && servers.stream().anyMatch(other -> other != dead && other.sendsUp);
    if (!looksRemoved) {
      assertThat(alarms).as("seed %d: %s", seed, story).isNotEmpty();
      assertThat(got).as("seed %d: %s", seed, story).isEqualTo(before);
      return;
    }
    assertThat(got).as("seed %d: %s", seed, story).isEqualTo(expected);
    assertThat(alarms)
        .as("seed %d: %s", seed, story)
        .containsExactlyInAnyOrderElementsOf(
            warningsAbout(dead.targets.stream().map(target -> dead.sent("", target)).toList()));
  }

  /// The warnings for targets that stop while their sender goes on, and leave no other with their
  /// `cluster`.
  private static Set<String> warningsAbout(List<Labels> stopped) {
    return stopped.stream()
        .flatMap(target -> target.find("cluster").stream())
        .map(value -> "TocsinSourceSilent warning " + value)
        .collect(Collectors.toSet());
  }

  /// A server that began beside others is known only by a conventional label, or by another value
  /// of its label.
  private boolean canBeToldApart(RandomServer server) {
    return serverLabel.equals("cluster")
        || servers.size() == 1
        || servers.stream().anyMatch(other -> other != server && other.sendsUp);
  }

  private void start(long seed) {
    random = new SplittableRandom(seed);
    cluster = new SimCluster(random.split(), 3);
    serverLabel = pick(List.of("cluster", "region"));
    hasRelay = random.nextInt(4) == 0;
    var rules = new StringBuilder("groups:\n- name: all\n  interval: 15s\n  rules:\n");
    for (String name : List.of("eu", "us").subList(0, random.nextInt(1, 3))) {
      var server = new RandomServer(name, Labels.of(serverLabel, name), random);
      if (random.nextBoolean()) {
        server.addJob("cache" + name, "old-cache", Labels.of("cluster", name + "-cache"));
      }
      if (random.nextBoolean()) {
        server.addJob("batch" + name, "old-batch", Labels.EMPTY);
      }
      if (random.nextBoolean()) {
        server.addJob("rack", "kept-rack", Labels.of("rack", name + "-1"));
        server.addJob("rack", "old-rack", Labels.of("rack", name + "-2"));
      }
      servers.add(server);
      server
          .ownHostRules()
          .forEach((alert, text) ->
              rules.append(
                  "  - {alert: %s, expr: '%s', for: 30s, labels: {of: %s}}\n"
                      .formatted(alert, text, name)));
      server
          .rules()
          .forEach((alert, text) ->
              rules.append("  - {alert: %s, expr: '%s', for: 90s}\n".formatted(alert, text)));
    }
    story.add(servers + (hasRelay ? " behind a relay" : ""));
    cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", rules.toString());
    cluster.setup.deliverTo((_, sent) -> {
      for (Alert alert : sent.alerts()) {
        if (alert.name().startsWith("Tocsin")) {
          alarms.add(
              String.join(
                  " ",
                  alert.name(),
                  alert.labels().get("severity"),
                  alert.labels().get("cluster")));
        } else if (alert.name().startsWith("Own")) {
          ownHostPages.add(alert.name());
        } else {
          got.merge(
              key(alert.name(), alert.labels()),
              alert.isResolved(sent.now()) ? "-" : "+",
              String::concat);
        }
      }
    });
    cluster.startAll();
  }

  private static String key(String alert, Labels labels) {
    return alert + " " + labels.get("instance");
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /// Fills a host, or empties it. One that has recovered stays so, because a resolution may be
  /// late.
  private void changeIncident() {
    RandomServer server = pick(servers);
    String replica = pick(server.replicas);
    Labels target = pick(server.targetsOf(replica));
    String host = RandomServer.host(replica, target);
    boolean isNew = !expected.containsKey(key("Full_" + server.name, target));
    if (!server.busy.remove(host) && isNew) {
      server.busy.add(host);
    }
    story.add("busy " + server.busy);
  }

  private void change(int number) {
    RandomServer server = pick(servers);
    switch (random.nextInt(7)) {
      case 0 -> {
        Labels laptop =
            Labels.of("job", "node", "instance", pick(List.of("laptop", RandomServer.LOOPBACK)));
        laptops.add(laptop.with(serverLabel, pick(List.of("", "home"))));
        story.add("laptop " + laptops.getLast());
      }
      case 1 -> {
        server.addJob(
            "new" + server.name + number,
            "new" + number,
            pick(List.of(Labels.EMPTY, Labels.of("team", "a"))));
        story.add(server.name + " gets a job");
      }
      case 2 -> {
        List<Labels> old = server.targets.stream().filter(RandomServer::isOld).toList();
        server.targets.removeAll(old);
        warnings.addAll(server.sendsUp ? warningsAbout(old) : Set.of());
        story.add(server.name + " loses " + old);
      }
      case 3 -> {
        // Nothing shows that series without `up` belong to the same target.
        if (server.sendsUp) {
          server.external = Labels.of(serverLabel, server.name + number);
          story.add(server.name + " is renamed");
        }
      }
      case 4 -> {
        story.add(server.name + " restarts");
        List<String> running = new ArrayList<>(server.replicas);
        running.removeAll(server.stopped);
        server.stopped.addAll(running);
        pass(Duration.ofSeconds(15));
        server.stopped.removeAll(running);
      }
      case 5 -> {
        if (server.replicas.size() == 2 && !server.isSharded && server.stopped.isEmpty()) {
          server.stopped.add(pick(server.replicas));
          story.add(server.stopped + " stops");
        }
      }
      default -> {
        story.add("the members restart");
        cluster.roll(cluster.time.now(), random);
      }
    }
  }

  private void pass(int minutes) {
    pass(Duration.ofMinutes(minutes));
  }

  private void pass(Duration time) {
    for (long i = time.dividedBy(SCRAPE); i > 0; i--) {
      for (int batch = 0; batch < BATCHES; batch++) {
        scrape(batch);
        cluster.time.advance(SCRAPE.dividedBy(BATCHES));
      }
      laptops.forEach(laptop -> write(Map.of(laptop.with("__name__", "up"), 1.0)));
      evaluateReference();
    }
  }

  private void scrape(int batch) {
    long now = cluster.time.now().toEpochMilli();
    var request = new LinkedHashMap<Labels, Double>();
    for (RandomServer server : servers) {
      for (String replica : server.replicas) {
        List<Labels> targets =
            server.stopped.contains(replica) ? List.of() : server.targetsOf(replica);
        for (Labels target : targets) {
          if (batchOf(target, server.replicas.indexOf(replica)) != batch) {
            continue;
          }
          server
              .scrape(replica, target, now / 1000 % 1_000_000)
              .forEach((series, value) -> {
                seriesOf(server, replica).append(List.of(new Sample(series, now, value)));
                if (server.sendsUp || !series.get("__name__").equals("up")) {
                  request.put(server.sent(replica, series), value);
                }
              });
        }
        if (!hasRelay) {
          write(request);
          request.clear();
        }
      }
    }
    write(request);
  }

  /// The first targets of all jobs share a batch, and so do the second.
  private static int batchOf(Labels target, int replica) {
    String instance = target.get("instance");
    return (instance.equals(RandomServer.LOOPBACK)
            ? 2
            : instance.charAt(instance.length() - 1) + replica)
        % BATCHES;
  }

  private MemorySeries seriesOf(RandomServer server, String replica) {
    return ownSeries.computeIfAbsent(
        server.name + (server.isSharded ? "" : replica), _ -> new MemorySeries());
  }

  private void write(Map<Labels, Double> samples) {
    if (samples.isEmpty()) {
      return;
    }
    long now = cluster.time.now().toEpochMilli();
    var request = new ArrayList<Sample>();
    samples.forEach((labels, value) -> request.add(new Sample(labels, now, value)));
    cluster.balance(random).ifPresent(member -> RemoteWrites.send(member, request));
  }

  /// The alerts of two replicas are one, as in Alertmanager.
  private void evaluateReference() {
    var present = new HashSet<String>();
    for (RandomServer server : servers) {
      for (String replica : server.replicas) {
        present.addAll(results(server, replica));
      }
    }
    active.forEach((alert, evaluations) -> {
      if (!present.contains(alert) && evaluations >= FIRING) {
        expected.merge(alert, "-", String::concat);
      }
    });
    active.keySet().retainAll(present);
    for (String alert : present) {
      if (active.merge(alert, 1, Integer::sum) == FIRING) {
        expected.merge(alert, "+", String::concat);
      }
    }
  }

  private Set<String> results(RandomServer server, String replica) {
    var engine =
        new Engine(seriesOf(server, replica), EngineOptions.SERVER, Engine.Limits.SERVER, metrics);
    var found = new HashSet<String>();
    server
        .rules()
        .forEach((alert, text) -> {
          Result result =
              engine.instant(text, cluster.time.now().toEpochMilli(), Engine.QueryOptions.none());
          for (Result.Sample sample : ((Result.Value.Vector) result.value()).samples()) {
            found.add(key(alert, sample.labels()));
          }
        });
    return found;
  }
}
