package tocsin.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.problem.Absence;
import tocsin.rules.SampleSink.Sample;
import tocsin.server.member.Member;

/// Whole members with the usual routes and default timers, and with senders and receivers that a
/// test can break.
final class ProblemSite implements AutoCloseable {
  static final String ROUTES =
      """
      route:
        receiver: nobody
        group_by: [alertname]
        routes:
          - {matchers: [alertname=Watchdog], receiver: switch, group_interval: 1m, repeat_interval: 1m}
          - {matchers: [team=shop], receiver: shop}
          - {matchers: [severity=critical], receiver: pager}
          - {matchers: [severity=warning], receiver: chat}
      receivers:
        - {name: nobody}
        - {name: pager, webhook_configs: [{url: 'http://pager.invalid'}]}
        - {name: chat, webhook_configs: [{url: 'http://chat.invalid'}]}
        - {name: shop, webhook_configs: [{url: 'http://shop.invalid'}]}
        - {name: boss, webhook_configs: [{url: 'http://boss.invalid'}]}
        - {name: switch, webhook_configs: [{url: 'http://switch.invalid'}]}
      inhibit_rules:
        - {source_matchers: [severity=critical], target_matchers: [severity=warning], equal: [alertname]}
      """;
  static final String NO_RULES = "groups: []";
  private static final Duration STEP = Duration.ofSeconds(30);

  final SimCluster cluster;

  /// The responses of the receivers that fail.
  final Map<String, SendResult> broken = new HashMap<>();

  final Set<String> greylisting = new HashSet<>();

  /// What senders send at each step.
  final Map<Labels, Double> series = new TreeMap<>();

  /// If set, the series arrive by remote write, in one request for each result of this function.
  Optional<Function<Labels, String>> requests = Optional.empty();

  final Set<Labels> posted = new TreeSet<>();

  /// The last delivered alert of each name.
  final Map<String, Alert> delivered = new HashMap<>();

  /// Every notification that a receiver has accepted.
  final List<Notification> accepted = new ArrayList<>();

  /// The generator URL of the posted alerts.
  String sender = "";

  /// Whether posts of alerts get 401.
  boolean refusesPosts;

  private final List<String> news = new ArrayList<>();

  ProblemSite(int members, String routes, String own, String rules) {
    this(members, routes, own, rules, _ -> {});
  }

  /// @param flags changes what a server's flags would set
  ProblemSite(int members, String routes, String own, String rules, Consumer<SimSetup> flags) {
    cluster = new SimCluster(new SplittableRandom(1), members);
    flags.accept(cluster.setup);
    cluster.setup.configuration = SimSetup.configuration(routes, own, rules);
    cluster.setup.hasJitter = false;
    cluster.setup.notifiers =
        (_, routing) ->
            routing
                .pipeline()
                .withReceivers(
                    routing.pipeline().receivers().stream().map(this::simulated).toList());
    cluster.startAll();
    pass(1);
  }

  private Receiver simulated(Receiver receiver) {
    return new Receiver(
        receiver.name(),
        receiver.integrations().stream()
            .map(each -> each.sendingTo(request -> receive(request.notification())))
            .toList());
  }

  static String rule(String name, String expression) {
    return "groups: [{name: site, rules: [{alert: %s, expr: '%s', labels: {severity: critical}}]}]"
        .formatted(name, expression);
  }

  private SendResult receive(Notification sent) {
    if (greylisting.contains(sent.receiver())) {
      // One recipient gets the first mail, and the other defers every retry.
      SendResult earlier =
          broken.put(
              sent.receiver(),
              new SendResult.Retryable(
                  Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "452"));
      return earlier == null
          ? new SendResult.Delivered(Map.of(), "ok").withDeferred(List.of("away@example.org"))
          : earlier;
    }
    if (broken.containsKey(sent.receiver())) {
      return broken.get(sent.receiver());
    }
    accepted.add(sent);
    for (Alert alert : sent.alerts()) {
      delivered.put(alert.name(), alert);
      if (alert.name().startsWith("Tocsin")) {
        news.add(sent.receiver() + (alert.isResolved(sent.now()) ? " -" : " +") + alert.name());
      }
    }
    return new SendResult.Delivered(Map.of(), "ok");
  }

  SimMember first() {
    return cluster.live().values().iterator().next();
  }

  void reload(String routes, String own, String rules) {
    cluster.setup.configuration = SimSetup.configuration(routes, own, rules);
    cluster.live().values().forEach(SimMember::reload);
  }

  /// Begins to send a metric for two targets of a site.
  void scrape(String site, String metric) {
    for (String target : List.of("1", "2")) {
      series.put(
          Labels.of("__name__", metric, "cluster", site, "job", "node", "instance", site + target),
          1.0);
    }
  }

  void stopScraping(String site) {
    series.keySet().removeIf(labels -> labels.get("cluster").equals(site));
  }

  /// Lets time pass, and returns the built-in alerts that were delivered, such as `chat
  /// +TocsinSourceSilent`.
  List<String> pass(int minutes) {
    news.clear();
    for (long i = Duration.ofMinutes(minutes).dividedBy(STEP); i > 0; i--) {
      cluster.live().values().stream()
          .filter(SimMember::isListening)
          .findFirst()
          .ifPresent(this::sendTo);
      cluster.time.advance(STEP);
    }
    return List.copyOf(news);
  }

  private void sendTo(SimMember member) {
    long millis = cluster.time.now().toEpochMilli();
    List<Sample> samples =
        series.entrySet().stream()
            .map(each -> new Sample(each.getKey(), millis, each.getValue()))
            .toList();
    if (requests.isEmpty()) {
      var _ = member.write(samples);
    } else {
      var byRequest = new TreeMap<String, List<Sample>>();
      samples.forEach(each ->
          byRequest
              .computeIfAbsent(requests.get().apply(each.labels()), _ -> new ArrayList<>())
              .add(each));
      byRequest.values().forEach(each -> RemoteWrites.send(member, each));
    }
    if (refusesPosts) {
      member.member().postRefused("10.0.0.7", "401 (Unauthorized)");
      return;
    }
    for (Labels labels : posted) {
      var _ =
          member.post(now ->
              new Alert(labels, Labels.EMPTY, now, now.plusSeconds(240), now, sender, false));
    }
  }

  /// Runs the command that the last delivered alarm of a name gives for ending it.
  void retire(String alarm) {
    String text = delivered.get(alarm).annotations().get("description");
    Member member = first().member();
    Absence named =
        member.problems().stream()
            .flatMap(each -> each.absence().stream())
            .filter(each -> text.contains("`tocsin retire " + each.id() + "`"))
            .findFirst()
            .orElseThrow();
    var _ = member.retire(named, "ann");
  }

  /// Stops all members for a while.
  void downtime(int minutes) {
    cluster.names().forEach(cluster::crash);
    pass(minutes);
    cluster.startAll();
  }

  @Override
  public void close() {
    cluster.close();
  }

  /// The list of the first member, such as `rule_failing pending`.
  List<String> problems() {
    return first().member().problems().stream()
        .map(each -> each.problem().kind().word() + " " + each.problem().state().word())
        .toList();
  }
}
