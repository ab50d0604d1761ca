package tocsin.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import tocsin.labels.Labels;

/// A Prometheus, or a pair of them, with random labels and targets. Its metrics end in its name, so
/// the rules of one server read nothing of another.
final class RandomServer {
  static final String LOOPBACK = "localhost:9100";

  final String name;
  final boolean sendsUp;
  final List<String> replicas;

  /// Whether each of its replicas has targets of its own, as shards and agents do.
  final boolean isSharded;

  final List<Labels> targets = new ArrayList<>();
  Labels external;

  /// The replicas that do not run.
  final List<String> stopped = new ArrayList<>();

  /// The hosts whose pools are full.
  final List<String> busy = new ArrayList<>();

  /// The replicas whose own host has no free space.
  final List<String> failing = new ArrayList<>();

  RandomServer(String name, Labels external, SplittableRandom random) {
    this.name = name;
    this.external = external;
    isSharded = random.nextInt(4) == 0;
    if (isSharded) {
      replicas = List.of(name + "-0", name + (random.nextBoolean() ? "-shard-1-0" : "-agent"));
    } else {
      replicas = random.nextBoolean() ? List.of("") : List.of(name + "-0", name + "-1");
    }
    sendsUp = isSharded || random.nextInt(5) > 0;
    addJob("web", "web", Labels.EMPTY);
    addJob("db", "db", Labels.EMPTY);
    if (!isSharded && random.nextBoolean()) {
      targets.add(Labels.of("job", "node", "instance", LOOPBACK));
    }
  }

  void addJob(String job, String hosts, Labels own) {
    for (int i = 0; i < 2; i++) {
      targets.add(own.with("job", job).with("instance", name + "-" + hosts + i));
    }
  }

  /// Whether a target has been shut down, and is about to be removed.
  static boolean isOld(Labels target) {
    return target.get("instance").contains("-old-");
  }

  /// The machine behind a target.
  static String host(String replica, Labels target) {
    return target.get("instance").equals(LOOPBACK) ? replica + "/own" : target.get("instance");
  }

  List<Labels> targetsOf(String replica) {
    if (!isSharded) {
      return targets;
    }
    String suffix = String.valueOf(replicas.indexOf(replica));
    return targets.stream().filter(target -> target.get("instance").endsWith(suffix)).toList();
  }

  /// The samples of one scrape, as the server itself has them.
  Map<Labels, Double> scrape(String replica, Labels target, long seconds) {
    var samples = new LinkedHashMap<Labels, Double>();
    boolean isBusy = busy.contains(host(replica, target));
    String job = target.get("job");
    if (job.equals("web")) {
      Labels pool = target.with("__name__", "pool_" + name);
      samples.put(pool.with("state", "busy"), isBusy ? 99.0 : 10.0);
      samples.put(pool.with("state", "idle"), isBusy ? 1.0 : 90.0);
    }
    if (job.equals("db")) {
      samples.put(target.with("__name__", "connections_" + name), 30.0);
    }
    samples.put(target.with("__name__", "full_" + name), isBusy || isOld(target) ? 1.0 : 0);
    if (job.equals("node")) {
      samples.put(target.with("__name__", "free_" + name), failing.contains(replica) ? 10.0 : 900);
    }
    samples.put(target.with("__name__", "info_" + name), 1.0);
    long uptime = Math.floorMod(host(replica, target).hashCode(), 7) * 10_000L + seconds;
    samples.put(target.with("__name__", "requests_" + name), 10.0 * uptime);
    samples.put(target.with("__name__", "up"), 1.0);
    return samples;
  }

  /// The labels with which remote write sends a series.
  Labels sent(String replica, Labels series) {
    var labels = external.with("prometheus_replica", replica).toBuilder();
    series.forEachLabel(labels::set);
    return labels.build();
  }

  /// The expressions of its alerts, by name.
  Map<String, String> rules() {
    var rules = new LinkedHashMap<String, String>();
    // Nothing shows the external labels of a server that drops `up`.
    if (sendsUp) {
      rules.put(
          "Join",
          "pool_@{state=\"busy\"} / ignoring (state) sum by (job, instance) (pool_@) > 0.9");
    }
    rules.put("Full", "full_@ * on (instance) group_left info_@ > 0");
    rules.put("Twice", "sum(connections_@) > 70");
    rules.put("Hosts", "count(info_@{job=\"node\"}) > 1");
    rules.put("Spike", "rate(requests_@[1m]) > 100");
    var named = new LinkedHashMap<String, String>();
    rules.forEach((alert, text) -> named.put(alert + "_" + name, text.replace("@", name)));
    return named;
  }

  /// Whether two replicas each scrape their own host.
  boolean hasTwoOwnHosts() {
    return replicas.size() == 2
        && targets.stream().anyMatch(each -> each.get("instance").equals(LOOPBACK));
  }

  /// Rules on the own hosts, whose results depend on which replica is elected.
  Map<String, String> ownHostRules() {
    var rules = new LinkedHashMap<String, String>();
    rules.put("OwnLowSum", "sum(free_@) < 50");
    rules.put("OwnHighAverage", "avg(1000 - free_@) > 950");
    rules.put("OwnNoneLeft", "absent(free_@ > 50) and on () free_@");
    rules.put("OwnMinimum", "min(free_@) < 50");
    rules.replaceAll((_, text) -> text.replace("@", name));
    return rules;
  }

  @Override
  public String toString() {
    return "%s %s replicas=%s up=%s targets=%d"
        .formatted(name, external, replicas, sendsUp, targets.size());
  }
}
