package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;

/// Short scenarios that each need one mechanism for late data. A script is run by its name, and
/// gives what the receiver got of the alert `High`: `+` for firing, and `-` for resolved. Times are
/// seconds. An instance runs one script.
public final class LateDataScripts implements UnaryOperator<String> {
  private static final int INTERVAL = 15;

  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: ['...'], group_wait: 0s, group_interval: 1s}
      inhibit_rules: [{source_matchers: [alertname=Down], target_matchers: [alertname=High]}]
      receivers: [{name: pager, webhook_configs: [{url: 'http://receiver'}]}]
      """;

  private enum Script {
    RIVAL_STATE,
    RESTART_IN_LAG,
    OLD_SPIKE,
    STALE_INHIBITOR
  }

  private final SplittableRandom random = new SplittableRandom(0);
  private final List<Judge.Received> received = new ArrayList<>();
  private SimCluster cluster;
  private Instant start;
  private int length;

  @Override
  public String apply(String name) {
    Script script = Script.valueOf(name);
    cluster = new SimCluster(random.split(), script == Script.RIVAL_STATE ? 3 : 1);
    try (var _ = cluster) {
      switch (script) {
        case RIVAL_STATE -> rivalState();
        case RESTART_IN_LAG -> restartInLag();
        case OLD_SPIKE -> oldSpike();
        case STALE_INHIBITOR -> staleInhibitor();
      }
      cluster.time.advance(Duration.between(cluster.time.now(), at(length)));
    }
    return received.stream()
        .flatMap(each -> each.alerts().stream())
        .filter(each -> each.labels().get(Labels.ALERT_NAME).equals("High"))
        .map(each -> each.end().isPresent() ? "-High" : "+High")
        .collect(Collectors.joining(" "));
  }

  /// An alert begins in a partition. The other side gets one of its samples, and so has the newer
  /// state: inactive. Samples are not replicated and each side sees a majority, so no rewind can
  /// race with that state.
  private void rivalState() {
    String minority = "b";
    cluster.setup.replication = Optional.empty();
    cluster.setup.knowsClusterSize = false;
    begin(240, "5s", "{alert: High, expr: 'max_over_time(load[20s]) > 0', for: 1m}");
    cluster.at(at(20), () -> cluster.isolate(minority));
    cluster.at(at(135), cluster::heal);
    for (SimMember member : cluster.live().values()) {
      for (int second = 30; second < length; second += INTERVAL) {
        List<Sample> load = List.of(sample("load", second, true));
        if (!member.name().equals(minority) || second == 105 || second > 135) {
          cluster.at(
              at(second),
              () -> {
                var _ = member.write(load);
              });
        }
      }
    }
  }

  /// The samples of an incident arrive too late for their window. The process that later sees the
  /// sender catch up has not seen it fall behind.
  private void restartInLag() {
    begin(960, "15s", "{alert: High, expr: 'max_over_time(load[1m]) > 0'}");
    scrape("load", 0, second -> second == 120)
        .fallBehind(at(60), at(900), Duration.ofMinutes(2), 1_000, 0.999);
    cluster.at(at(720), () -> cluster.crash("a"));
    cluster.at(at(730), cluster::startAll);
  }

  /// Another sender's backlog rewinds a rule while the newest of some old timestamps has a spike.
  /// All evaluations within their age would read it, which is longer than `for`.
  private void oldSpike() {
    begin(900, "15s", "{alert: High, expr: 'load > 0 and on () up', for: 2m}");
    scrape("load", 180, second -> second >= 450 && second < 510);
    scrape("up", 0, _ -> true).stall(at(270), at(485));
  }

  /// An inhibitor keeps its last value in a stall, and mutes a whole incident after its real end.
  private void staleInhibitor() {
    begin(330, "15s", "{alert: Down, expr: down > 0}, {alert: High, expr: load > 0}");
    scrape("down", 0, second -> second < 90).stall(at(70), at(270));
    scrape("load", 0, second -> second >= 150 && second < 210);
  }

  private void begin(int seconds, String interval, String rules) {
    cluster.setup.configuration =
        SimSetup.configuration(
            ROUTES,
            "{}",
            "groups: [{name: g, interval: %s, rules: [%s]}]".formatted(interval, rules));
    cluster.setup.notifiers = Judge.Received.into(received, cluster);
    cluster.startAll();
    start = cluster.time.now().plusSeconds(20);
    length = seconds;
  }

  private SimSender scrape(String metric, int age, IntPredicate high) {
    var sender = new SimSender(cluster, random.split());
    for (int second = 0; second < length; second += INTERVAL) {
      sender.send(at(second + 1), List.of(sample(metric, second - age, high.test(second))));
    }
    return sender;
  }

  private Sample sample(String metric, int second, boolean high) {
    return new Sample(
        Labels.of(Labels.METRIC_NAME, metric), at(second).toEpochMilli(), high ? 1 : 0);
  }

  private Instant at(int second) {
    return start.plusSeconds(second);
  }
}
