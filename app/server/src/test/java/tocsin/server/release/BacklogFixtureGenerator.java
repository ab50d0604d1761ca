package tocsin.server.release;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.IntPredicate;

/// Drives a release from 0.3.0 on until it has stored configuration, teams' files and a shadow
/// report, and kills it in the middle of a backlog. Run by `tools/make-data-fixture`;
/// [ReleasedConfigurationTest] and [ReleasedBacklogTest] assert what is sent here.
///
/// Each alert of [#RULES] has a sender with one sample a second. In seconds from the origin:
///
/// | Alert | Its condition holds | Its sender | When the member is killed |
/// |---|---|---|---|
/// | `Pending` | always | is punctual | pending |
/// | `Notified` | from 20 to 30 | is punctual | notified and resolved |
/// | `Held` | always | stalls at 10 | notified and held |
/// | `Missed` | from 16 to 24, and 32 to 40 | stalls from 10 to 50 | two incidents in the pipeline |
/// | `Rewound` | from 20 to 36 | stalls at 10, and is catching up | waits for its rewind |
final class BacklogFixtureGenerator {
  /// The receiver `stuck` never responds, which keeps the missed incidents in the pipeline.
  static final String ALERTMANAGER =
      """
      route:
        receiver: pager
        group_by: [alertname]
        group_wait: 0s
        group_interval: 2s
        routes:
          - {matchers: [alertname=Missed], receiver: stuck}
      receivers:
        - {name: pager, webhook_configs: [{url: "MOCK/pager"}]}
        - {name: stuck, webhook_configs: [{url: "MOCK/stuck"}]}
      """;

  static final String RULES =
      """
      groups:
        - name: late
          interval: 2s
          rules:
            - {alert: Pending, expr: pending_load > 0, for: 3m}
            - {alert: Notified, expr: notified_load > 0}
            - {alert: Held, expr: "max_over_time(held_load[10s]) > 0"}
            - {alert: Missed, expr: missed_load > 0}
            - {record: rewound_copy, expr: rewound_load}
            - {alert: Rewound, expr: rewound_copy > 0}
      """;

  static final String TEAM_RULES =
      "groups: [{name: shop, rules: [{record: shop_orders, expr: vector(1)}]}]\n";
  static final String TEAM_ROUTES = "{route: {receiver: chat}, receivers: [{name: chat}]}\n";
  static final String INVALID = "groups: [\n";

  /// The first second at which the stalled senders have no sample.
  static final int STALL = 10;

  /// When each metric is 1.
  static final Map<String, IntPredicate> LOADS =
      Map.of(
          "pending_load", _ -> true,
          "notified_load", second -> second >= 20 && second < 30,
          "held_load", _ -> true,
          "missed_load", second -> second >= 16 && second < 40 && second / 8 != 3,
          "rewound_load", second -> second >= 20 && second < 36);

  private static final int RECOVERY = 50;
  private static final String TOCSIN =
      """
      self_scrape: {interval: 0s}
      scopes:
        label: namespace
        teams:
          shop: {rule_files: [shop/rules.yml], route_files: [shop/routes.yml]}
      shadow_rules:
        servers: [{urls: ["PROMETHEUS"]}]
        groups: [{group: moving}]
        interval: 1s
        tolerance: 1s
      """;
  private static final String MOVING =
      "groups: [{name: moving, interval: 2s, rules: [{record: moved, expr: vector(%d)}]}]\n";
  private static final String GROUPS = "/mimir/prometheus/config/v1/rules/hosts";

  private final FixtureMock mock;
  private final FixtureProcess member;
  private final FixtureProcess prometheus;

  private BacklogFixtureGenerator(String launcher, Path work, FixtureMock mock) {
    this.mock = mock;
    this.member = FixtureProcess.member(launcher, work);
    this.prometheus =
        new FixtureProcess(
            work,
            "prometheus",
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=prometheus-data");
  }

  public static void main(String[] arguments) throws Exception {
    try (var mock = new FixtureMock()) {
      mock.respond("/pager", 200, "");
      new BacklogFixtureGenerator(arguments[0], Path.of(arguments[1]), mock).generate();
    }
  }

  private void generate() throws Exception {
    prometheus.write("prometheus.yml", "rule_files: [moved.yml]\n");
    prometheus.write("moved.yml", MOVING.formatted(1));
    prometheus.start();
    member.write("alertmanager.yml", ALERTMANAGER.replace("MOCK", mock.url()));
    member.write("tocsin.yml", TOCSIN.replace("PROMETHEUS", prometheus.url()));
    member.write("rules.yml", RULES);
    member.write("moving.yml", MOVING.formatted(2));
    member.write("shop/rules.yml", TEAM_RULES);
    member.write("shop/routes.yml", TEAM_ROUTES);
    member.start("--rules=rules.yml", "--rules=moving.yml", "--web.enable-config-api");

    storeConfiguration();
    member.write("shop/rules.yml", INVALID);
    member.write("shop/routes.yml", INVALID);
    member.post("/-/reload", "");
    member.awaitText("/api/tocsin/v1/shadow/rules", "\"result\":\"different\"");
    // The first backup loads classes, which would make the second one too slow.
    member.backUp();

    Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    interruptBacklog(new FixtureSenders(member, origin, LOADS));
    member.archive(origin);
  }

  /// A group with two versions, a deleted group, and a tenant's routes with two versions.
  private void storeConfiguration() throws Exception {
    member.upload(GROUPS, "anonymous", storedGroup("disks", "0.9"));
    member.upload(GROUPS, "anonymous", storedGroup("disks", "0.8"));
    member.upload(GROUPS, "anonymous", storedGroup("deleted", "0.7"));
    member.delete(GROUPS + "/deleted");
    member.upload(GROUPS, "bank", storedGroup("vaults", "0.6"));
    member.upload("/mimir/api/v1/alerts", "bank", storedRoutes("first"));
    member.upload("/mimir/api/v1/alerts", "bank", storedRoutes("second"));
  }

  static String storedGroup(String name, String threshold) {
    return "name: %s # Zürich\nrules: [{alert: Full, expr: used_ratio > %s}]\n"
        .formatted(name, threshold);
  }

  private static String storedRoutes(String receiver) {
    return """
    template_files: {title.tmpl: '{{ define "title" }}%s{{ end }}'}
    alertmanager_config: '{templates: [title.tmpl], route: {receiver: %<s}, receivers: [{name: %<s}]}'
    """
        .formatted(receiver);
  }

  private void interruptBacklog(FixtureSenders senders) throws Exception {
    int second = 0;
    for (; second < RECOVERY; second++) {
      senders.sendAt(second, "pending_load", "notified_load");
      if (second < STALL) {
        senders.sendAt(second, "held_load", "missed_load", "rewound_load");
      }
    }
    senders.send("missed_load", STALL, RECOVERY);
    for (; !mock.wasRequested("/stuck"); second++) {
      if (second > 2 * RECOVERY) {
        throw new IllegalStateException("the missed incident was not sent");
      }
      senders.sendAt(second, "pending_load", "notified_load", "missed_load");
    }
    // The rewind waits for as long as late samples keep coming.
    senders.send("rewound_load", STALL, 40);
    for (int late = 40; late < 45; late++) {
      Thread.sleep(Duration.ofMillis(200));
      senders.send("rewound_load", late, late + 1);
    }
    member.backUp();
    member.kill();
  }
}
