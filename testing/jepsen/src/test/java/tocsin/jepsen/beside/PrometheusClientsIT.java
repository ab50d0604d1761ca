package tocsin.jepsen.beside;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;

/// Real clients use the Prometheus protocols of a two-member cluster.
@Tag("peers")
@Jvms(2)
final class PrometheusClientsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Host HOST =
      new Host(
          "127.0.0.1",
          List.of("env", "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1"),
          Optional.empty());
  private static final String EXPORT =
      """
      {"resourceMetrics": [{
        "resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "shop"}}]},
        "scopeMetrics": [{"metrics": [%s]}]}]}
      """;
  private static final String SCRAPED =
      """
      # TYPE scraped counter
      scraped_total{a="b"} 7 # {trace_id="abc"} 1 %d
      # EOF
      """;

  @TempDir private static Path folder;
  private static Cluster cluster;
  private static HttpServer mock;

  /// The mock is a scrape target, and a remote write target that fails.
  @BeforeAll
  static void start() throws IOException {
    byte[] scraped = SCRAPED.formatted(Instant.now().getEpochSecond()).getBytes(UTF_8);
    mock = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    mock.createContext(
        "/",
        exchange -> {
          boolean scrape = exchange.getRequestMethod().equals("GET");
          byte[] body = scrape ? scraped : "no healthy ingester".getBytes(UTF_8);
          exchange
              .getResponseHeaders()
              .add("Content-Type", "application/openmetrics-text; version=1.0.0");
          exchange.sendResponseHeaders(scrape ? 200 : 503, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    mock.start();
    file("rules.yml", "groups: [{name: g, interval: 1s, rules: [{record: one, expr: vector(1)}]}]");
    Path own =
        file(
            "tocsin.yml",
            """
            rule_files: [rules.yml]
            external_labels: {site: eu}
            otlp: {translation_strategy: NoTranslation, convert_histograms_to_nhcb: true}
            storages:
            - name: failing
              read: {urls: ["http://MOCK/read"]}
              write: {url: "http://MOCK/write"}
            storage: {rules: failing}
            evaluation: {query_offset: 0s}
            """);
    var flags =
        List.of(
            "--tocsin.config=" + own,
            "--web.enable-otlp-receiver",
            "--enable-feature=promql-binop-fill-modifiers");
    Path routing = file("alertmanager.yml", "route: {receiver: none}\nreceivers: [{name: none}]");
    cluster = Cluster.on(Collections.nCopies(2, HOST), new Product.Tocsin(flags), folder, routing);
    cluster.start();
  }

  @AfterAll
  static void stop() {
    mock.stop(0);
    cluster.close();
  }

  private static Path file(String name, String text) throws IOException {
    return Files.writeString(
        folder.resolve(name), text.replace("MOCK", "127.0.0.1:" + mock.getAddress().getPort()));
  }

  private static Daemon daemon(String... command) {
    var daemon = new Daemon(command[0], folder.resolve(command[0] + ".log"), List.of(command));
    daemon.start();
    return daemon;
  }

  private static JsonNode ask(URI server, String endpoint, String query) {
    return Http.get(
            server.resolve("/api/v1/" + endpoint + "?query=" + URLEncoder.encode(query, UTF_8)))
        .required()
        .json();
  }

  private static void await(URI server, String query, String value) {
    Waiting.until(
        query + " is " + value,
        TIMEOUT,
        () -> ask(server, "query", query).at("/data/result/0/value/1").asText().equals(value));
  }

  private static Http.Answer export(Member member, String metrics) {
    return Http.post(member.uri("/api/v1/otlp/v1/metrics"), EXPORT.formatted(metrics));
  }

  @Test
  void prometheusReadsFederatesAndWrites() throws IOException {
    URI tocsin = cluster.member(0).uri("/");
    String metrics =
        """
        {"name": "plain", "gauge": {"dataPoints": [{TIME, "asInt": "5"}]}},
        {"name": "queue.depth", "gauge": {"dataPoints": [{TIME, "asInt": "3"}]}},
        {"name": "native", "exponentialHistogram": {"aggregationTemporality": 2, "dataPoints": [
          {TIME, "count": "4", "sum": 5, "zeroCount": "1", "positive": {"bucketCounts": ["1", "2"]}}]}},
        {"name": "empty", "exponentialHistogram": {"aggregationTemporality": 2, "dataPoints": [{TIME}]}},
        {"name": "custom", "histogram": {"aggregationTemporality": 2, "dataPoints": [
          {TIME, "count": "3", "sum": 5, "bucketCounts": ["1", "2"], "explicitBounds": [0.5]}]}}
        """;
    String time = "\"timeUnixNano\": \"" + Instant.now().toEpochMilli() * 1_000_000 + "\"";
    assertThat(export(cluster.member(0), metrics.replace("TIME", time)))
        .isEqualTo(new Http.Answer(200, "{}"));
    withCommonProtocols(tocsin);
    if (isPrometheus3()) {
      withProtocolsOfVersion3(tocsin);
    }
  }

  private static void withCommonProtocols(URI tocsin) throws IOException {
    String config =
        """
        global: {scrape_interval: 1s}
        remote_read: [{url: "http://TOCSIN/api/v1/read", read_recent: true}]
        remote_write:
        - url: http://TOCSIN/api/v1/write
          queue_config: {batch_send_deadline: 100ms}
          write_relabel_configs: [{source_labels: [job], regex: common, action: keep}]
        scrape_configs:
        - {job_name: common, static_configs: [{targets: [MOCK]}]}
        - job_name: federate
          honor_labels: true
          metrics_path: /federate
          params: {'match[]': ['{job="shop"}']}
          static_configs: [{targets: [TOCSIN], labels: {via: federation}}]
        """;
    URI prometheus = URI.create("http://127.0.0.1:" + FreePort.find());
    try (var _ =
        daemon(
            "prometheus",
            "--config.file=" + file("common.yml", config.replace("TOCSIN", tocsin.getAuthority())),
            "--storage.tsdb.path=" + folder.resolve("common"),
            "--web.listen-address=" + prometheus.getAuthority())) {
      await(prometheus, "plain{via='', site='eu'}", "5");
      await(prometheus, "plain{via='federation', site='eu'}", "5");
      await(tocsin, "scraped_total{job='common'}", "7");
    }
  }

  private static void withProtocolsOfVersion3(URI tocsin) throws IOException {
    String federate =
        """
        - job_name: PROTOCOL
          honor_labels: true
          metrics_path: /federate
          params: {'match[]': ['{job="shop"}']}
          scrape_protocols: [PROTOCOL]
          metric_name_escaping_scheme: allow-utf-8
          static_configs: [{targets: [TOCSIN], labels: {via: PROTOCOL}}]
        """;
    String config =
        """
        global: {scrape_interval: 1s}
        remote_read: [{url: "http://TOCSIN/api/v1/read", read_recent: true}]
        remote_write:
        - url: http://TOCSIN/api/v1/write
          protobuf_message: io.prometheus.write.v2.Request
          send_exemplars: true
          queue_config: {batch_send_deadline: 100ms}
          write_relabel_configs: [{source_labels: [job], regex: prometheus, action: keep}]
        scrape_configs:
        - {job_name: prometheus, static_configs: [{targets: [MOCK]}]}
        """
            + federate.replace("PROTOCOL", "PrometheusProto")
            + federate.replace("PROTOCOL", "PrometheusText1.0.0");
    URI prometheus = URI.create("http://127.0.0.1:" + FreePort.find());
    try (var _ =
        daemon(
            "prometheus",
            "--config.file="
                + file("prometheus.yml", config.replace("TOCSIN", tocsin.getAuthority())),
            "--storage.tsdb.path=" + folder.resolve("tsdb"),
            "--enable-feature=exemplar-storage,native-histograms",
            "--web.listen-address=" + prometheus.getAuthority())) {
      await(prometheus, "{'queue.depth', via='', site='eu'}", "3");
      await(prometheus, "histogram_count(native{via=''})", "4");
      assertThat(ask(prometheus, "query", "native").has("warnings")).isFalse();

      await(prometheus, "{'queue.depth', via='PrometheusText1.0.0', site='eu', instance=''}", "3");
      await(prometheus, "sum({__name__=~'queue.depth', via='PrometheusProto', site='eu'})", "3");
      await(prometheus, "sum(custom_bucket{via!='', le='0.5'})", "2");
      await(prometheus, "sum(custom_bucket{via!='', le='+Inf'})", "6");
      await(prometheus, "histogram_fraction(2, 4, native{via='PrometheusProto'})", "0.5");
      await(prometheus, "histogram_count(empty{via='PrometheusProto'})", "0");

      await(tocsin, "scraped_total{job='prometheus'}", "7");
      Waiting.until(
          "the exemplar arrives",
          TIMEOUT,
          () ->
              ask(tocsin, "query_exemplars", "scraped_total")
                  .findValuesAsText("trace_id")
                  .contains("abc"));
    }
  }

  @Test
  void vmagentAndPromtoolWrite() throws IOException {
    URI write = cluster.member(1).uri("/api/v1/write");
    Path config =
        file(
            "vmagent.yml",
            "scrape_configs: [{job_name: vmagent, scrape_interval: 1s, static_configs:"
                + " [{targets: [MOCK]}]}]");
    try (var _ =
        daemon(
            "vmagent",
            "-promscrape.config=" + config,
            "-remoteWrite.url=" + write,
            "-remoteWrite.tmpDataPath=" + folder.resolve("vmagent"),
            "-httpListenAddr=127.0.0.1:" + FreePort.find())) {
      await(write, "scraped_total{job='vmagent'}", "7");
    }
    if (isPrometheus3()) {
      Commands.run(
              List.of(
                  "promtool",
                  "push",
                  "metrics",
                  write.toString(),
                  file("pushed.txt", "pushed 2\n").toString()))
          .required();
      await(write, "pushed", "2");
    }
  }

  /// Debian 12's Prometheus has no UTF-8 names, remote write 2.0, `promtool push` or federation of
  /// native histograms.
  private static boolean isPrometheus3() {
    return !Commands.run(List.of("sh", "-c", "prometheus --version 2>&1"))
        .required()
        .contains("version 2.");
  }

  @Test
  void deltasThatAlternateBetweenMembersAddUp() {
    String delta =
        """
        {"name": "orders", "sum": {"aggregationTemporality": 1, "isMonotonic": true,
          "dataPoints": [{"timeUnixNano": "%d000000000", "asInt": "%d"}]}}
        """;
    long start = Instant.now().getEpochSecond() - 20;
    for (int i = 1; i <= 10; i++) {
      Member member = cluster.member(i % 2);
      String point = delta.formatted(start + i, i);
      Waiting.until(
          "the point is accepted",
          TIMEOUT,
          () -> export(member, point).equals(new Http.Answer(200, "{}")));
    }
    for (Member member : cluster.members()) {
      await(member.uri("/"), "orders", "55");
      await(member.uri("/"), "resets(orders[1h])", "0");
    }
  }

  @Test
  void errorsSayWhatIsWrong() {
    Member member = cluster.member(0);
    assertThat(
            export(member, "{\"name\": \"m\", \"gauge\": {\"dataPoints\": [{}]}}")
                .json()
                .at("/partialSuccess/rejectedDataPoints")
                .asText())
        .isEqualTo("1");
    Http.Answer malformed = export(member, "7");
    assertThat(malformed.status()).isEqualTo(400);
    assertThat(malformed.json().path("message").asText()).startsWith("json: expected an object");
    assertThat(Http.get(member.uri("/federate?match%5B%5D=a%2Bb")).status()).isEqualTo(400);
    Waiting.until(
        "the failing target is logged",
        TIMEOUT,
        () ->
            cluster
                .logs()
                .contains(mock.getAddress().getPort() + ": status 503: no healthy ingester"));
  }

  /// Linters such as pint take the version from `buildinfo`, and features from the flags.
  @Test
  void toolsCanTellWhichFeaturesExist() {
    assertThat(data("status/buildinfo").path("version").asText()).isEqualTo("3.14.0");
    assertThat(data("status/flags").path("enable-feature").asText())
        .contains("promql-binop-fill-modifiers");
    assertThat(
            List.of("/promql/fill_left", "/promql_operators/@", "/otlp_receiver/delta_conversion"))
        .allMatch(feature -> data("features").at(feature).asBoolean());
  }

  private static JsonNode data(String endpoint) {
    return Http.get(cluster.member(0).uri("/api/v1/" + endpoint)).required().json().path("data");
  }
}
