package tocsin.server.release;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.IntPredicate;

/// Kills a release from 0.4.0 on while it recovers the incidents that lagging senders have hidden.
/// Run by `tools/make-data-fixture`; [ReleasedLagTest] asserts what is sent here.
///
/// In seconds from the origin:
///
/// | Alert | Its condition holds | Its sender | When the member is killed |
/// |---|---|---|---|
/// | `FirstSource` | until 14 | stalls from 10 to 110 | resolved late |
/// | `Exempt` | from 20 | is punctual | silenced since 40, and exempt from that |
/// | `SecondSource` | until 14 | stalls from 10 to the end | resolved late, with a recheck |
/// | `Hidden` | from 20 to 30 | is punctual | was inhibited, and is unnotified |
/// | `Extra` | never | is that of `FirstSource` | notified and withdrawn |
/// | `Skipped` | from 2 to 6, and 20 to 30 | stalls from 10 to 110 | silenced both times |
/// | `Held` | always | stalls at 10 | notified and held |
/// | `Rejoined` | always | loses the samples from 10 to 30 | firing, after a hold |
/// | `Lagging` | from 12 to 20 | is 35 s behind from 10 | not found yet |
final class LagFixtureGenerator {
  /// The receiver `stuck` never responds, which keeps the exemption in use.
  static final String ALERTMANAGER =
      """
      route:
        receiver: pager
        group_by: [alertname]
        group_wait: 0s
        group_interval: 2s
        routes:
          - {matchers: [alertname=Exempt], receiver: stuck}
      inhibit_rules:
        - {source_matchers: [alertname=FirstSource], target_matchers: [alertname=Exempt]}
        - {source_matchers: [alertname=SecondSource], target_matchers: [alertname=Hidden]}
      receivers:
        - {name: pager, webhook_configs: [{url: "MOCK/pager"}]}
        - {name: stuck, webhook_configs: [{url: "MOCK/stuck"}]}
      """;

  static final String RULES =
      """
      groups:
        - name: lag
          interval: 2s
          rules:
            - {alert: FirstSource, expr: first_load > 0}
            - {alert: Exempt, expr: exempt_load > 0}
            - {alert: SecondSource, expr: second_load > 0}
            - {alert: Hidden, expr: hidden_load > 0}
            - {alert: Extra, expr: "first_load > 0 unless count_over_time(first_load[11s])"}
            - {alert: Skipped, expr: skipped_load > 0}
            - {alert: Held, expr: "max_over_time(held_load[11s]) > 0"}
            - {alert: Rejoined, expr: "max_over_time(rejoined_load[11s]) > 0"}
            - {alert: Lagging, expr: "max_over_time(lagging_load[1s]) > 0"}
      """;

  /// When each metric is 1.
  static final Map<String, IntPredicate> LOADS =
      Map.of(
          "first_load", second -> second < 14,
          "exempt_load", second -> second >= 20,
          "second_load", second -> second < 14,
          "hidden_load", second -> second >= 20 && second < 30,
          "skipped_load", second -> (second >= 2 && second < 6) || (second >= 20 && second < 30),
          "held_load", _ -> true,
          "rejoined_load", _ -> true,
          "lagging_load", second -> second >= 12 && second < 20);

  private static final int STALL = 10;
  private static final int LAG = 35;

  /// So late that the samples after a restart alone would not rewind as far as `Lagging`.
  private static final int RECOVERY = 110;

  private final FixtureProcess member;
  private final FixtureSenders senders;
  private int second;

  private LagFixtureGenerator(FixtureProcess member) {
    this.member = member;
    this.senders =
        new FixtureSenders(
            member, Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2), LOADS);
  }

  public static void main(String[] arguments) throws Exception {
    try (var mock = new FixtureMock()) {
      mock.respond("/pager", 200, "");
      var member = FixtureProcess.member(arguments[0], Path.of(arguments[1]));
      member.write("alertmanager.yml", ALERTMANAGER.replace("MOCK", mock.url()));
      member.write("tocsin.yml", "self_scrape: {interval: 0s}\n");
      member.write("rules.yml", RULES);
      member.start("--rules=rules.yml");
      member.awaitText("/api/v1/rules", "\"health\":\"ok\"");
      member.silence("Skipped");
      // The first backup loads classes, which would make the second one too slow.
      member.backUp();
      new LagFixtureGenerator(member).generate(mock);
    }
  }

  private void generate(FixtureMock mock) throws Exception {
    while (second < STALL) {
      senders.sendAt(second++, LOADS.keySet().toArray(String[]::new));
    }
    while (second < RECOVERY) {
      if (second == 40) {
        member.silence("Exempt");
      }
      sendNext();
    }
    senders.send("first_load", STALL, second);
    senders.send("skipped_load", STALL, second);
    while (!mock.wasRequested("/stuck")) {
      sendNext("first_load", "skipped_load");
    }
    senders.send("second_load", STALL, second);
    // The recheck is due five seconds after this resolution.
    while (!member.get(FixtureProcess.history("SecondSource")).contains("all alerts resolved")) {
      sendNext("first_load", "skipped_load", "second_load");
    }
    sendNext("first_load", "skipped_load", "second_load");
    member.backUp();
    member.kill();
    member.archive(senders.origin());
  }

  /// Sends the samples of the next second.
  private void sendNext(String... recovered) throws Exception {
    if (second > 2 * RECOVERY) {
      throw new IllegalStateException("the backlogs were not rewound");
    }
    senders.sendAt(second, recovered);
    senders.sendAt(second, "exempt_load", "hidden_load");
    if (second >= 30) {
      senders.sendAt(second, "rejoined_load");
    }
    if (second >= STALL + LAG) {
      senders.send("lagging_load", second - LAG, second - LAG + 1);
    }
    second++;
  }
}
