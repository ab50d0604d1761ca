package tocsin.server.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.testkit.Await;

/// The ordinary surprises of someone who only replaces Alertmanager. The first line of `tocsin
/// explain` has each cause, although all share one configuration. The causes are model-labelled.
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ExplainFirstLineTest {
  private static final String CONFIG =
      """
      route:
        receiver: chat
        group_by: [alertname]
        group_wait: 1s
        group_interval: 1s
        routes:
        - {matchers: [team=web], receiver: web}
        - {matchers: [severity=critical], receiver: pager}
        - {matchers: [severity=info], receiver: 'null'}
        - {matchers: [team=office], receiver: pager, active_time_intervals: [never]}
        - {matchers: [team=batch], mute_time_intervals: [always], routes: [{matchers: [job=etl], receiver: pager}]}
        - {matchers: [team=mail], receiver: firing-only}
        - {matchers: [team=twice], receiver: pager, continue: true}
        - {matchers: [team=twice, job=api], receiver: pager}
        - {matchers: [team=pair], group_by: ['...']}
        - {matchers: [team=patient], group_wait: 1h}
        - {matchers: [team=hourly], group_interval: 1h}
        - {matchers: [team=nagging], group_interval: 1h, repeat_interval: 1m}
        - {matchers: [team=locked], receiver: locked}
        - {matchers: [team=styled], receiver: styled}
        - {matchers: [team=hosts], group_by: [alertname, instance]}
        - {matchers: ['team=~pay'], receiver: pager}
        - {matchers: [team=store], receiver: web, routes: [{matchers: [job=cart], receiver: pager}, {matchers: [job=till], receiver: chat, continue: true}]}
        - {matchers: [team=edge, 'env!=prod'], receiver: 'null'}
        - {matchers: [team=core, env=prod], receiver: pager}
        - {matchers: [team=night], mute_time_intervals: [never]}
        - {matchers: [team=lumped], group_by: [cluster]}
        - {matchers: [team=eager], repeat_interval: 2s}
        - {matchers: [team=split], receiver: web, continue: true}
        - {matchers: [team=split, job=api], receiver: pager, active_time_intervals: [never]}
        - {matchers: [region=north], receiver: web}
        - {matchers: ["zone='dmz'"], receiver: pager}
        - {matchers: [priority=urgent], receiver: pager}
      inhibit_rules:
      - {source_matchers: [alertname=RackDown], target_matchers: [alertname=SwitchDown]}
      - {source_matchers: [alertname=ClusterDown], target_matchers: [alertname=PodDown], equal: [cluster]}
      - {source_matchers: [alertname=NodeDown], target_matchers: [alertname=MysqlDown], equal: [instance]}
      time_intervals:
      - {name: always, time_intervals: [{}]}
      - {name: never, time_intervals: [{years: ['2001'], location: Asia/Tokyo}]}
      receivers:
      - {name: 'null'}
      - {name: search-pager, webhook_configs: [{url: HOOK/200}]}
      - {name: chat, webhook_configs: [{url: HOOK/200}]}
      - {name: web, webhook_configs: [{url: HOOK/200, mute_action: ignore}]}
      - {name: pager, webhook_configs: [{url: HOOK/200}]}
      - {name: spare, webhook_configs: [{url: HOOK/200}]}
      - {name: firing-only, webhook_configs: [{url: HOOK/200, send_resolved: false}]}
      - {name: locked, webhook_configs: [{url: HOOK/401}]}
      - {name: styled, slack_configs: [{api_url: HOOK/200, text: '{{ template "absent" . }}'}]}
      """;

  @TempDir private static Path folder;
  private static HttpServer receiver;
  private static Installation installation;
  private static Endpoint api;

  @BeforeAll
  static void start() throws Exception {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(
                Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), 2);
            exchange.getResponseBody().write("ok".getBytes(UTF_8));
          }
        });
    receiver.start();
    installation = new Installation(folder);
    save(CONFIG);
    Files.writeString(
        folder.resolve("alerts.yml"),
        "groups: [{name: g, rules: [{alert: Orphan, expr: up}, {alert: Waiting, expr: up,"
            + " for: 1h}]}]");
    api = installation.tocsin("data");
    silence("printer=basement");
    silence("alertname=Backup");
    silence("alertname=Reboot instance=db7");
    silence("alertname=Patch instance=db1");
    String lifted = silence("alertname=Upgrade");
    post(1_200, "ClusterDown", "RackDown", "NodeDown instance=db3:9100");
    post(
        1_200,
        "ApiDown severity=Critical",
        "ShopDown team=web severity=critical",
        "Orphan",
        "Chatter severity=info",
        "Backup",
        "Reboot instance=db7:9100",
        "Upgrade",
        "SwitchDown",
        "Unranked priority=low",
        "Quoted zone=dmz",
        "PodDown",
        "MysqlDown instance=db3:9104",
        "Toner team=office",
        "EtlSlow team=batch job=etl",
        "Bounce team=mail",
        "Doubled team=twice job=api",
        "Paired team=pair replica=a",
        "Paired team=pair replica=b",
        "Fresh team=patient",
        "Blip team=patient",
        "Joined team=hourly instance=a",
        "Reminder team=nagging",
        "Token team=locked",
        "Blank team=styled",
        "Queue team=web size=10");
    post(
        1_200,
        "Refund team=payments",
        "Cart team=store job=cart",
        "Till team=store job=till",
        "Proxy team=edge",
        "Ledger team=core env=staging",
        "Owl team=night",
        "Apple team=lumped",
        "Pear team=lumped",
        "Nag team=eager",
        "Half team=split job=api",
        "Index team=search",
        "Patch instance=db2",
        "Hushed team=web",
        "Mended team=hourly",
        "Lasting team=web",
        "Owned team=eager i=1",
        "Owned team=eager i=2",
        "Outage team=web instance=a",
        "Outage team=web instance=b");
    post(86_400, "Stuck team=web");
    for (String team :
        List.of(
            "web",
            "office",
            "mail",
            "patient",
            "locked",
            "styled",
            "payments",
            "edge",
            "night",
            "search",
            "core")) {
      post(1_200, "Mixed team=" + team);
    }
    for (int i = 0; i < 12; i++) {
      post(1_200, "Storm team=hosts instance=web" + i);
    }
    for (String name : List.of("Bounce", "Joined", "Queue", "Hushed", "Mended", "Owned i=1")) {
      await(name, "Sent to");
    }
    Await.result(
        Duration.ofSeconds(30), () -> assertThat(run("history Upgrade")).contains("silenced"));
    run("silence expire " + lifted);
    Await.result(
        Duration.ofSeconds(30), () -> assertThat(run("history SwitchDown")).contains("inhibited"));
    post(0, "RackDown");
    silence("alertname=Hushed");
    api.send(
        "POST", "/api/tocsin/v1/acks", "{'matchers':['alertname=Owned','i=1'],'createdBy':'ana'}");
    post(
        0,
        "Hushed team=web",
        "Mended team=hourly",
        "Bounce team=mail",
        "Blip team=patient",
        "Queue team=web size=10");
    post(1_200, "Joined team=hourly instance=b", "Queue team=web size=11");
    post(6, "Script team=web");
    await("Script", "expired");
  }

  @AfterAll
  static void stop() {
    installation.close();
    receiver.stop(0);
  }

  private static void save(String config) throws IOException {
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        config.replace("HOOK", "http://127.0.0.1:" + receiver.getAddress().getPort()));
  }

  private static String silence(String matchers) {
    return run("silence add --author=ana --comment=maintenance " + matchers).strip();
  }

  /// @param alerts each a name and its labels, such as `Down job=api`
  private static void post(int seconds, String... alerts) throws IOException {
    Instant now = Instant.now();
    var body = new StringJoiner(",", "[", "]");
    for (String alert : alerts) {
      body.add(
          "{'labels':{'alertname':'%s'},'startsAt':'%s','endsAt':'%s','generatorURL':'http://me:hunter2@prometheus.invalid:9090/graph'}"
              .formatted(
                  alert.replace("=", "':'").replace(" ", "','"), now, now.plusSeconds(seconds)));
    }
    api.send("POST", "/api/v2/alerts", body.toString());
  }

  private static String run(String command) {
    var bytes = new ByteArrayOutputStream();
    var out = new PrintStream(bytes, true, UTF_8);
    var words = new ArrayList<>(List.of(command.split(" ")));
    words.add("--alertmanager.url=" + api.url());
    Cli.runIsolated(
        new Streams(InputStream.nullInputStream(), out, out), words.toArray(String[]::new));
    return bytes.toString(UTF_8);
  }

  /// Waits until the first line has these words, and returns the whole answer.
  private static String await(String question, String words) {
    return Await.result(
        Duration.ofSeconds(30),
        () -> {
          String answer = run("explain " + question);
          assertThat(answer.lines().findFirst().orElseThrow()).contains(words);
          return answer;
        });
  }

  private static void assertShortWithCause(String question, String cause) {
    String answer = await(question, cause);
    assertThat(answer.lines().findFirst().orElseThrow().split(" ")).hasSizeLessThanOrEqualTo(36);
    assertThat(rows(answer)).as(answer).isLessThanOrEqualTo(40);
    assertThat(answer).doesNotContain("basement", "spare");
  }

  private static int rows(String answer) {
    return answer.lines().mapToInt(line -> Math.max(1, Math.ceilDiv(line.length(), 80))).sum();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ApiDown | the case differs
          ShopDown | has no continue
          Orphan | no label team
          Chatter | severity="info"
          Backup | silenced by ana
          Reboot | instance="db7"
          Upgrade | expired early
          PodDown | no label cluster
          MysqlDown | instance must be equal
          Toner | outside of never
          EtlSlow | does not inherit
          Bounce | send_resolved is off
          Doubled | continue: true
          Paired | replica
          Fresh | group_wait: 1h
          Blip | ended before
          Joined instance=b | group_interval: 1h
          Reminder | group_interval of 1h
          Token | status code 401
          Blank | template
          Script | did not refresh
          Queue | size="10"
          Storm | group_by: [alertname, instance]
          """)
  void theFirstLineHasTheCause(String question, String cause) {
    assertShortWithCause(question, cause);
  }

  @Test
  void anUnsentAlertIsListedAlthoughManyNewerOnesWereSent() throws IOException {
    silence("alertname=Many i=old");
    post(1_200, "Many i=old");
    for (int i = 0; i < 30; i++) {
      post(1_200, "Many i=" + i);
    }
    await("Many i=29", "Sent to");
    assertThat(run("explain Many")).containsIgnoringCase("silenced by ana");
  }

  @Test
  void theFirstLineHasAnEditThatWasNotReloaded() throws IOException {
    try {
      save(CONFIG.replace("receiver: chat", "receiver: pager"));
      assertShortWithCause("NodeDown", "has not been reloaded");
    } finally {
      save(CONFIG);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Refund | must match the whole value
          Cart | its parent does not notify web
          Till | even with continue: true
          Proxy | no label env
          Ledger | env="staging"
          Quoted | single quotes are part
          Unranked | it has priority="low"
          Owl | in Asia/Tokyo is outside
          Apple | no label cluster
          Nag | repeat_interval (2s) had passed
          Half | the route to pager is outside of never
          Index | no route, step or fallback leads there
          Patch | instance="db1"
          Hushed | resolved notification not sent
          Hushed --at=now | no resolved notification, because it was silenced
          Owned i=1 | only once the whole group is acknowledged
          Mended | (group_interval: 1h)
          Lasting | a repeat waits for repeat_interval (4h)
          Outage | joins alerts that differ in instance
          Stuck | until its endsAt
          Bounce --at=now | send_resolved is off
          Waiting | look in Prometheus on prometheus.invalid:9090,
          Unheard | Tocsin runs no rules
          """)
  void theFirstLineHasRarerCausesToo(String question, String cause) {
    assertShortWithCause(question, cause);
  }

  @Test
  @Order(Integer.MAX_VALUE) // a reload flushes the groups that are waiting
  void theFirstLineHasAFailedReload() throws IOException {
    try {
      save("route: [");
      assertThatIOException().isThrownBy(() -> api.send("POST", "/-/reload", ""));
      await("Lasting", "the last reload failed");
    } finally {
      save(CONFIG);
      api.send("POST", "/-/reload", "");
    }
  }

  @Test
  void equalStoriesAreShownOnceUnlessAllAreAskedFor() throws IOException {
    assertThat(await("Storm", "(all 12 alerts)"))
        .containsOnlyOnce("Alert Storm")
        .contains("The same for 11 more: instance=")
        .doesNotContain("It takes the route");
    assertThat(run("explain Storm --full").split("It takes the route")).hasSize(13);
    assertThat(api.get("/explain?filter=Storm"))
        .containsOnlyOnce("class=\"stages\"")
        .contains("The same for 11 other alerts");
  }

  @Test
  void differentStoriesAreCutAtOneScreenWithTheUnsentFirst() {
    String answer = await("Mixed", "11 alerts");
    assertThat(rows(answer)).as(answer).isLessThanOrEqualTo(40);
    assertThat(answer).contains("status code 401", "outside of never", "--full shows the rest");
  }

  @ParameterizedTest
  @CsvSource({"Upgrade,expired early", "SwitchDown,had ended"})
  void aMutingThatHasEndedIsNoNearMiss(String name, String cause) {
    assertThat(await(name, cause)).containsOnlyOnce(cause).doesNotContain("did not apply");
  }

  @Test
  void aRuleThatPrometheusRunsIsNotBlamed() {
    assertThat(run("explain Orphan --full"))
        .contains("its rule runs on prometheus.invalid:9090")
        .doesNotContain("Not evaluated", "alerts.yml", "hunter2", "Near miss");
  }

  @Test
  void theTimelineAgreesWithTheVerdict() {
    assertThat(await("Token", "times"))
        .matches("(?s)Delivery to locked failed (\\d+) times.*\\(\\1 times, last at.*")
        .doesNotContain("permanent");
    Await.result(
        Duration.ofSeconds(30),
        () ->
            assertThat(run("explain Bounce"))
                .containsPattern("recorded .* not sent")
                .doesNotContainPattern("delivered .* not sent"));
  }

  @ParameterizedTest
  @CsvSource({"ApiDown,Route", "Fresh,Group", "Backup,Muting", "Token,Notification"})
  void thePageMarksTheDecidingStage(String name, String stage) {
    Await.result(
        Duration.ofSeconds(30),
        () ->
            assertThat(api.get("/explain?filter=" + name))
                .containsOnlyOnce("aria-current=\"step\"")
                .contains("aria-current=\"step\"><b>" + stage));
  }
}
