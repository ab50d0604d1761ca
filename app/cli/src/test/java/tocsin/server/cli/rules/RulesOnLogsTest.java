package tocsin.server.cli.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.CliRun;

/// `replay` and `check rules` against a mock of VictoriaLogs and Loki, whose logs have errors for
/// half an hour.
final class RulesOnLogsTest {
  private static final Instant END = Instant.parse("2026-01-03T00:00:00Z");
  private static final Instant ERRORS = END.minus(Duration.ofHours(2));

  private @TempDir Path folder;
  private HttpServer server;
  private final Queue<String> paths = new ConcurrentLinkedQueue<>();

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      paths.add(exchange.getRequestURI().getPath());
      var form = new HashMap<String, String>();
      for (String pair :
          new String(exchange.getRequestBody().readAllBytes(), UTF_8).split("&", -1)) {
        form.put(
            pair.substring(0, pair.indexOf('=')),
            URLDecoder.decode(pair.substring(pair.indexOf('=') + 1), UTF_8));
      }
      boolean valid = !form.get("query").contains("((");
      // A connection that stays open would wait for a delayed ACK at each request.
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(valid ? 200 : 400, 0);
      exchange
          .getResponseBody()
          .write((valid ? result(form) : "parse error").replace('\'', '"').getBytes(UTF_8));
    }
  }

  private static String result(Map<String, String> form) {
    String response = "{'status':'success','data':{'resultType':'%s','result':[%s]}}";
    if (form.containsKey("time")) {
      long at = seconds(form.get("time"));
      return response.formatted(
          "vector", hasErrors(at) ? "{'metric':{},'value':[" + at + ",'1']}" : "");
    }
    // Loki moves a range to multiples of its step.
    long step = (long) Double.parseDouble(form.get("step"));
    String points =
        LongStream.rangeClosed(
                seconds(form.get("start")) / step, Math.ceilDiv(seconds(form.get("end")), step))
            .map(i -> i * step)
            .filter(RulesOnLogsTest::hasErrors)
            .mapToObj(at -> "[" + at + ",'1']")
            .collect(Collectors.joining(","));
    return response.formatted("matrix", "{'metric':{},'values':[" + points + "]}");
  }

  private static long seconds(String time) {
    return Instant.parse(time).getEpochSecond();
  }

  private static boolean hasErrors(long second) {
    return second >= ERRORS.getEpochSecond() && second < ERRORS.getEpochSecond() + 1800;
  }

  private String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private Path rules(String rules) throws IOException {
    return Files.writeString(
        folder.resolve("r.yml"), "groups:\n- name: g\n  rules:\n" + rules.indent(2));
  }

  private JsonNode replay(String language) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("tocsin.yml"),
            "{storages: [{name: logs, query: {urls: ['%s'], language: %s}}], storage: {rules: logs}}"
                .formatted(url(), language));
    Path rules =
        rules(
            "- {alert: Errors, expr: 'no | PromQL', annotations: {lines: '{{ logs \"a\""
                + " 1 }}'}}");
    CliRun run =
        CliRun.of(
            "replay",
            "--tocsin.config=" + config,
            "--rules=" + rules,
            "--from=2d",
            "--to=" + END,
            "--format=json");
    assertThat(run.status()).as(run.err()).isZero();
    JsonNode report = new ObjectMapper().readTree(run.out());
    assertThat(report.at("/after/episodes")).hasSize(1);
    Instant start = Instant.parse(report.at("/after/episodes/0/start").asText());
    assertThat(start).isBetween(ERRORS.plusSeconds(30), ERRORS.plusSeconds(91));
    Instant end = Instant.parse(report.at("/after/episodes/0/end").asText());
    assertThat(Duration.between(start, end).toMillis()).isEqualTo(1_800_000);
    return report;
  }

  @Test
  void aReplayOnLokiUsesRangeQueries() throws IOException {
    assertThat(replay("logql").path("warnings")).isEmpty();
    assertThat(paths).contains("/loki/api/v1/query_range").hasSizeLessThan(10);
  }

  @Test
  void aReplayOnVictoriaLogsIsShortened() throws IOException {
    assertThat(replay("logsql").path("warnings"))
        .singleElement()
        .asString()
        .contains("g was replayed only from 2026-01-01");
    assertThat(paths).containsOnly("/select/logsql/stats_query").hasSize(2_000);
  }

  @Test
  void aCheckEvaluatesEachExpressionOnce() throws IOException {
    Path rules = rules("- {alert: Good, expr: error}\n- {alert: Bad, expr: '(('}");
    CliRun run =
        CliRun.of("check", "rules", "--language=logql", "--storage.url=" + url(), rules.toString());

    assertThat(run.status()).isEqualTo(3);
    assertThat(run.out())
        .contains(
            "r.yml:5: error: Bad",
            "status 400: parse error",
            "2 rules against live data: 1 error, 0 warnings");
    assertThat(paths).containsExactly("/loki/api/v1/query", "/loki/api/v1/query");
  }
}
