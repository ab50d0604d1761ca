package tocsin.server.shadow.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.config.settings.Settings;
import tocsin.config.settings.ShadowRules;
import tocsin.http.Destinations;
import tocsin.http.HttpSender;
import tocsin.http.Network;
import tocsin.labels.Labels;
import tocsin.loop.LoopThread;
import tocsin.rules.AlertState;
import tocsin.rules.InheritedTimer;
import tocsin.testkit.HomeReplication;
import tocsin.yaml.Problems;

/// Rounds against a server that is served over HTTP.
class RuleShadowTest {
  private static final String RULES =
      """
      {"data": {"groups": [{"name": "g", "file": "/p/r.yml", "interval": 60, "rules": [
        {"type": "alerting", "name": "Down", "query": "up==0", "duration": 3600,
         "lastEvaluation": "2026-01-01T13:00:00+01:00", "alerts": [
           {"labels": {"alertname": "Down"}, "state": "pending",
            "activeAt": "2026-01-01T11:30:00.123456789Z"}]}]}]}}
      """;
  private static final String NO_RULES = "{\"data\": {\"groups\": []}}";

  private final Sides sides = new Sides("{alert: Down, expr: up == 0, for: 1h}");
  private final LoopThread loop = new LoopThread("test", 100);
  private final Network network =
      new Network(
          new Network.Rules(
              Destinations.DEFAULT,
              Network.Limits.DEFAULT,
              "test",
              Map.of(),
              InstantSource.system()));
  private final RuleShadow shadow =
      loop.ask(() ->
              new RuleShadow(
                  new HomeReplication("a"), loop, sides, () -> true, new PrometheusRegistry()))
          .join();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private volatile String rules = RULES;

  RuleShadowTest() throws IOException {}

  @BeforeEach
  void serve() {
    server.createContext(
        "/prefix/api/v1/rules",
        exchange -> {
          boolean allowed =
              "Bearer right".equals(exchange.getRequestHeaders().getFirst("Authorization"));
          byte[] body = rules.getBytes(UTF_8);
          exchange.sendResponseHeaders(allowed ? 200 : 401, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    follow("right");
    sides.ourAlerts.add(
        sides.alert(Labels.of("alertname", "Down"), new AlertState.Pending(Sides.START)));
  }

  @AfterEach
  void stop() throws Exception {
    server.stop(0);
    network.close();
    loop.close();
  }

  private void follow(String token) {
    String yaml =
        """
        shadow_rules:
          tolerance: 1h
          servers:
          - urls: ['http://127.0.0.1:%d/prefix/?key=secret']
            http_config: {authorization: {credentials: %s}}
        """
            .formatted(server.getAddress().getPort(), token);
    ShadowRules config =
        Settings.read(Path.of("t.yml"), yaml, new Problems()).shadowRules().orElseThrow();
    ShadowRules.Server settings = config.servers().getFirst();
    shadow.use(
        Optional.of(
            new RuleShadow.Following(
                config,
                List.of(new ServerClient(settings, new HttpSender(settings.http(), network))))));
  }

  @Test
  void aServerThatCannotBeReadPausesTheComparisonAndShowsNoSecret() throws Exception {
    shadow.round();
    List<RulesReport.Group> before = shadow.report(RulesQuery.CURRENT).groups();
    assertThat(before.getFirst().rules().getFirst().count(ComparisonResult.Result.MATCHING))
        .isOne();
    assertThat(shadow.warnings()).isEmpty();

    follow("secret");
    shadow.round();
    assertThat(shadow.report(RulesQuery.CURRENT).groups()).isEqualTo(before);
    assertThat(shadow.warnings())
        .singleElement()
        .asString()
        .contains("paused", "401")
        .doesNotContain("secret");
  }

  @Test
  void aGroupThatLeavesTheServerWhileInShadowModeIsWarnedOf() throws Exception {
    rules = NO_RULES;
    shadow.round();
    assertThat(shadow.warnings()).singleElement().asString().contains("Nothing notifies", ": g.");
  }

  @Test
  void aGroupThatGoesLiveAndLeavesTheServerAtOnceStillContinuesItsTimers() throws Exception {
    shadow.round();
    sides.shadow = false;
    rules = NO_RULES;
    shadow.round();
    assertThat(sides.timers)
        .extracting(InheritedTimer::activeAt)
        .containsExactly(Instant.parse("2026-01-01T11:30:00.123Z"));
    assertThat(shadow.report(RulesQuery.CURRENT).verdict()).isEqualTo(RulesReport.Verdict.MATCHES);
  }
}
