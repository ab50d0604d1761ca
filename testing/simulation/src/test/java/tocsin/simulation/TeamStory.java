package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.Workload;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.Tenant;

/// A team uploads a rule and a route. While its first alert fires, it changes that rule's group,
/// and adds a second rule with a receiver of its own.
final class TeamStory {
  static final String LABEL = "tenant";

  private static final Tenant TENANT = new Tenant("green");
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private static final String GROUP =
      """
      name: %s
      interval: 15s
      limit: %d
      rules: [{alert: %1$s, expr: 'queue{name="%1$s"} > 0', for: 1m}]
      """;

  private static final String ROUTES =
      """
      route: {receiver: Long, group_by: [alertname], routes: [%s]}
      receivers:
      - {name: Long, webhook_configs: [{url: 'http://receiver'}]}
      - {name: Stuck, webhook_configs: [{url: 'http://receiver'}]}
      """;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final Instant start;
  private final List<Sample> samples = new ArrayList<>();

  TeamStory(SimCluster cluster, RandomGenerator random, Instant start) {
    this.cluster = cluster;
    this.random = random;
    this.start = start;
  }

  /// The receiver of one of the team's alerts.
  static String receiverOf(Labels alert) {
    return TENANT.name() + "/" + alert.get(Labels.ALERT_NAME);
  }

  void plan() {
    var sender = new SimSender(cluster, random);
    for (int second = 0; second < Workload.LENGTH.toSeconds(); second += 15) {
      int minute = second / 60;
      Instant at = start.plusSeconds(second);
      List<Sample> scrape =
          List.of(
              sample("Long", at, minute >= 4 && minute < 18),
              sample("Stuck", at, minute >= 22 && minute < 28));
      samples.addAll(scrape);
      sender.send(at, scrape);
    }
    Instant first = start.plusSeconds(random.nextInt(60, 120));
    put(first, DocumentKey.alertmanager(TENANT), ROUTES.formatted(""));
    put(first, key("Long"), GROUP.formatted("Long", 0));
    Instant second = start.plusSeconds(random.nextInt(360, 900));
    put(
        second,
        DocumentKey.alertmanager(TENANT),
        ROUTES.formatted("{receiver: Stuck, matchers: [alertname=Stuck]}"));
    put(second, key("Long"), GROUP.formatted("Long", 1_000));
    put(second, key("Stuck"), GROUP.formatted("Stuck", 0));
  }

  private static Sample sample(String name, Instant at, boolean high) {
    return new Sample(
        Labels.of(Labels.METRIC_NAME, "queue", "name", name, LABEL, TENANT.name()),
        at.toEpochMilli(),
        high ? 1.0 : 0.0);
  }

  private static DocumentKey key(String group) {
    return DocumentKey.group(TENANT, "queues", group);
  }

  /// Writes a document, and tries again until a member has confirmed it.
  private void put(Instant at, DocumentKey key, String text) {
    cluster.at(
        at,
        () -> {
          CompletableFuture<Boolean> stored =
              cluster
                  .balance(random)
                  .map(member -> member.call(() -> store(member, key, text)))
                  .orElseGet(CompletableFuture::new);
          cluster.time.after(
              RETRY_INTERVAL,
              () -> {
                if (!stored.getNow(false)) {
                  put(cluster.time.now(), key, text);
                }
              });
        });
  }

  private static boolean store(SimMember member, DocumentKey key, String text)
      throws InterruptedException {
    return member.member().mesh().isSettled()
        && member.member().storedConfigs().put(key, Content.of(text), ConfigService.Edit.by("team"))
            != null;
  }

  List<Sample> samples() {
    return samples;
  }

  /// The groups in the end. Neither has a result before it is uploaded.
  List<RuleGroupSpec> groups() {
    ConfigService configs = cluster.balance(random).orElseThrow().member().storedConfigs();
    return Stream.of("Long", "Stuck")
        .flatMap(name ->
            configs.compile(key(name), Content.of(GROUP.formatted(name, 0))).groups().stream())
        .toList();
  }
}
