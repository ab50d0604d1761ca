package tocsin.server.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tocsin.server.release.FixtureProcess.await;
import static tocsin.server.release.FixtureProcess.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.hash.Hashing;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectEncrypter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import tocsin.net.FreePort;
import tocsin.storage.codec.ProtoOut;

/// Makes a release from 0.8.0 on store what people did about incidents, what is gone, and what
/// retention has deleted. Run by `tools/make-data-fixture`; [ReleasedIncidentsTest] asserts the
/// result.
///
/// | Subject | Story |
/// |---|---|
/// | `ApiErrors` | Ana takes its group, and adds a note in the console |
/// | `TocsinPage` | Ana pages `database`, and nobody answers |
/// | `PowerLost`, `UplinkDown` | Inhibit each other. The critical one is chosen |
/// | `uptime` | An event sender, whose `shop` is open and whose `blog` is resolved |
/// | The heartbeat `backup` | Reports a failure |
/// | The sources `ap` and `us` | Fall silent, and `us` is retired. `eu` keeps sending |
/// | `Loaded` | A sum, whose alert gets the constant label `cluster` |
/// | `Monthly` | Reads 30 days, of which a limit deletes a block |
/// | A session | Ends on the peer, which has a login |
final class IncidentsFixtureGenerator {
  static final String ALERTMANAGER =
      """
      route: {receiver: pager, group_by: [alertname], group_wait: 1s, group_interval: 2s}
      inhibit_rules:
        - {source_matchers: [alertname=PowerLost], target_matchers: [alertname=UplinkDown], equal: [hall]}
        - {source_matchers: [alertname=UplinkDown], target_matchers: [alertname=PowerLost], equal: [hall]}
      receivers:
        - {name: pager, webhook_configs: [{url: "MOCK/pager"}]}
        - {name: database, webhook_configs: [{url: "MOCK/pager"}]}
      """;
  static final String TOCSIN =
      """
      self_scrape: {interval: 0s}
      evaluation:
        source_timeout: 10s
        per_source: [{file: sites.yml, labels: [site]}]
      event_senders:
        uptime: {routing_key: 0123456789abcdef0123456789abcdef, labels: {team: shop}}
      on_call:
        heartbeats: {backup: {timeout: 1d}}
      """;
  static final Duration SESSION = Duration.ofHours(12);
  static final Duration BLOCK = Duration.ofHours(2);

  private static final String RULES =
      """
      groups:
        - name: all
          interval: 2s
          rules:
            - {alert: Loaded, expr: sum(load) > 0}
            - {alert: Monthly, expr: 'max_over_time(old[30d]) > 1'}
      """;
  private static final String SITES =
      "groups: [{name: sites, interval: 2s, rules: [{alert: Idle, expr: load == 0}]}]\n";
  private static final String SECRET = "a long session secret";
  private static final String ISSUER = "http://127.0.0.1:1";
  private static final String OWN = "/api/tocsin/v1";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final String address = "127.0.0.1:" + FreePort.find();
  private final String launcher;
  private final Path work;
  private final FixtureProcess member;

  private IncidentsFixtureGenerator(String launcher, Path work) {
    this.launcher = launcher;
    this.work = work;
    this.member = FixtureProcess.member(launcher, work, "fixture", "data", address);
  }

  /// The start of the block that the limit deletes.
  static Instant firstSample(Instant origin) {
    return origin
        .minusSeconds(origin.getEpochSecond() % BLOCK.toSeconds())
        .minus(BLOCK.multipliedBy(3));
  }

  public static void main(String[] arguments) throws Exception {
    try (var mock = new FixtureMock()) {
      mock.respond("/pager", 200, "");
      new IncidentsFixtureGenerator(arguments[0], Path.of(arguments[1])).generate(mock.url());
    }
  }

  private void generate(String mockUrl) throws Exception {
    member.write("alertmanager.yml", ALERTMANAGER.replace("MOCK", mockUrl));
    member.write("tocsin.yml", TOCSIN);
    member.write("rules.yml", RULES);
    member.write("sites.yml", SITES);
    loseSamples();
    endSession();
    respond();
    formCycle();
    sendEvents();
    member.post(OWN + "/heartbeats/backup/fail", "");
    member.awaitDelivery("TocsinHeartbeatMissing");
    loseSources();
    member.backUp();
    member.kill();
    member.archive(origin);
  }

  /// Leaves the member running.
  private void loseSamples() throws Exception {
    member.start("--rules=rules.yml", "--rules=sites.yml", "--storage.samples.retention=19h");
    var series = new ProtoOut(64).message(1, label("__name__", "old"));
    for (Instant at = firstSample(origin); !at.isAfter(origin); at = at.plusSeconds(60)) {
      series.message(2, new ProtoOut(32).f64(1, 1).varint(2, at.toEpochMilli()));
    }
    member.remoteWrite(series);
    await(
        "two blocks",
        () ->
            JSON.readTree(member.get("/api/v1/status/tsdb/blocks")).at("/data/blocks").size() > 1);
    member.stop();

    Instant withinSecondBlock = firstSample(origin).plus(BLOCK).plusSeconds(60);
    member.start(
        "--rules=rules.yml",
        "--rules=sites.yml",
        "--storage.samples.retention=%ds"
            .formatted(Duration.between(withinSecondBlock, Instant.now()).toSeconds()));
    Path record = work.resolve("data/samples/retention");
    await("a deleted block", () -> Files.readString(record).contains("deleted."));
  }

  private void endSession() throws Exception {
    var peer =
        FixtureProcess.member(launcher, work, "peer", "peer-data", "127.0.0.1:" + FreePort.find());
    peer.write(
        "web.yml",
        "oidc: {issuer: '%s', client_id: a, session_secret: %s, default_role: viewer}"
            .formatted(ISSUER, SECRET));
    peer.logIn(cookie());
    peer.start(
        "--rules=rules.yml",
        "--rules=sites.yml",
        "--web.config.file=web.yml",
        "--cluster.peer=" + address);
    member.awaitText("/api/v2/status", "\"peer\"");
    peer.post("/-/logout", "");
    member.awaitText("/metrics", "tocsin_mesh_entries{map=\"ended-sessions\"} 1");
    peer.stop();
  }

  /// The cookie of a login at the origin.
  private String cookie() throws JOSEException {
    var cookie =
        new JWEObject(
            new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM),
            new Payload(
                "{\"iat\":%d,\"exp\":%d,\"value\":{\"user\":\"ana\",\"groups\":[]}}"
                    .formatted(origin.getEpochSecond(), origin.plus(SESSION).getEpochSecond())));
    cookie.encrypt(
        new DirectEncrypter(
            Hashing.hmacSha256(SECRET.getBytes(UTF_8))
                .hashString(ISSUER + "\na\ntocsin_session", UTF_8)
                .asBytes()));
    return "tocsin_session=" + cookie.serialize();
  }

  private void respond() throws Exception {
    member.alert("alertname", "ApiErrors", "severity", "critical", "team", "shop", "pod", "a");
    member.awaitDelivery("ApiErrors");
    member.post(
        OWN + "/acks",
        """
        {"matchers": ["alertname=ApiErrors"], "group": true, "createdBy": "ana",
         "comment": "Waiting for the database"}
        """);
    String alert =
        JSON.readTree(member.get("/api/v2/alerts?filter=alertname%3DApiErrors"))
            .at("/0/fingerprint")
            .asText();
    member.submit("/respond", "page-id=1&createdBy=ana&text=It+fails+over&alert=" + alert);
    member.awaitText(history("ApiErrors"), "It fails over");
    member.post(
        OWN + "/pages",
        """
        {"receiver": "database", "createdBy": "ana", "note": "Is the primary up?"}
        """);
    member.awaitDelivery("TocsinPage");
  }

  private void formCycle() throws Exception {
    member.post(
        "/api/v2/alerts",
        """
        [{"labels": {"alertname": "PowerLost", "hall": "1", "severity": "critical"}, "endsAt": "%s"},
         {"labels": {"alertname": "UplinkDown", "hall": "1", "severity": "warning"}, "endsAt": "%<s"}]
        """
            .formatted(origin.plus(Duration.ofDays(1))));
    member.awaitDelivery("PowerLost");
  }

  private void sendEvents() throws Exception {
    sendEvent("trigger", "shop");
    sendEvent("trigger", "blog");
    member.awaitDelivery("uptime");
    sendEvent("resolve", "blog");
  }

  private void sendEvent(String action, String key) throws Exception {
    member.post(
        "/v2/enqueue",
        """
        {"routing_key": "0123456789abcdef0123456789abcdef", "event_action": "%s", "dedup_key": "%s",
         "payload": {"summary": "%<s is down", "source": "probe-1", "severity": "critical"}}
        """
            .formatted(action, key));
  }

  private void loseSources() throws Exception {
    await("three sources", () -> scrape(OWN + "/sources", "eu", "us", "ap") == 3);
    await("two silent sources", () -> scrape(OWN + "/problems", "eu") == 2);
    member.awaitDelivery("Loaded");
    for (JsonNode problem : JSON.readTree(member.get(OWN + "/problems"))) {
      if (problem.has("id") && problem.at("/subject/site").asText().equals("us")) {
        member.post(OWN + "/problems/" + problem.path("id").asText() + "/retire", "");
      }
    }
    await("one silent source", () -> scrape(OWN + "/problems", "eu") == 1);
  }

  /// Sends a scrape of each site, and returns how many sites a listing names a second later.
  private long scrape(String listing, String... sites) throws Exception {
    for (String site : sites) {
      member.remoteWrite(sample("up", site), sample("load", site));
    }
    Thread.sleep(Duration.ofSeconds(1));
    String listed = member.get(listing);
    return List.of("eu", "us", "ap").stream()
        .filter(site -> listed.contains("\"site\":\"" + site + "\""))
        .count();
  }

  private static ProtoOut sample(String metric, String site) {
    return new ProtoOut(128)
        .message(1, label("__name__", metric))
        .message(1, label("cluster", "prod"))
        .message(1, label("instance", "a"))
        .message(1, label("job", "node"))
        .message(1, label("site", site))
        .message(2, new ProtoOut(32).f64(1, 1).varint(2, Instant.now().toEpochMilli()));
  }

  private static ProtoOut label(String name, String value) {
    return new ProtoOut(64).text(1, name).text(2, value);
  }
}
