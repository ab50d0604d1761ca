package tocsin.server.storages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Three members and vmalert on a real VictoriaLogs. Both programs must be on the PATH.
@Tag("soak")
class VictoriaLogsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String GROUP =
      "groups:\n- name: %s\n  type: vlogs\n  interval: 2s\n  eval_delay: 5s\n  rules:\n%s";

  /// Also vmalert's.
  private static final String COMMON =
      """
        - {alert: Filtered, expr: '_time:5m error | stats by (k8s.pod, missing) count() n | filter n:>0'}
        - {alert: Unfiltered, expr: 'steady | stats by (k8s.pod) count() n | filter n:>0'}
        - {alert: Zero, expr: '_time:5m nothing | stats count()'}
      """;

  private static final String OWN =
      """
        - {record: 'errors:count', expr: '_time:6m error | stats count() n'}
        - {alert: Once, expr: 'once | stats by (k8s.pod) count() n | filter n:>0'}
      """;

  private static final String TEAM =
      """
        - alert: Quoted
          expr: '_time:5m (error or other) | stats count() n | filter n:>0'
          annotations: {count: '{{ $value }}', lines: '{{ logs "error or other" 5 }}'}
      """;

  private @TempDir Path root;
  private final List<Process> processes = new ArrayList<>();
  private final List<Endpoint> members = new ArrayList<>();
  private final List<String> queries = new CopyOnWriteArrayList<>();
  private final Endpoint logs = new Endpoint(FreePort.find());
  private volatile boolean down;
  private HttpServer proxy;
  private Installation site;

  @BeforeEach
  void start() throws Exception {
    start("victoria-logs", "-storageDataPath=logs", "-httpListenAddr=127.0.0.1:" + logs.port());
    eventually(() -> logs.get("/health"));
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", this::forward);
    proxy.start();
    Files.writeString(root.resolve("common.yml"), GROUP.formatted("common", COMMON));
    Files.writeString(root.resolve("own.yml"), GROUP.formatted("own", OWN));
    Files.writeString(root.resolve("shop.yml"), GROUP.formatted("shop", TEAM));
    Path config =
        Files.writeString(
            root.resolve("tocsin.yml"),
            """
            rule_files: [common.yml, own.yml]
            scopes: {label: namespace, teams: {shop: {rule_files: [shop.yml]}}}
            storages: [{name: logs, query: {urls: ['http://127.0.0.1:%d'], language: logsql}}]
            """
                .formatted(proxy.getAddress().getPort()));
    site = new Installation(root);
    List<String> mesh = Stream.generate(() -> "127.0.0.1:" + FreePort.find()).limit(3).toList();
    String[] flags =
        Stream.concat(
                Stream.of("--tocsin.config=" + config),
                mesh.stream().map(peer -> "--cluster.peer=" + peer))
            .toArray(String[]::new);
    for (String address : mesh) {
      members.add(
          site.tocsin(new Endpoint(FreePort.find()), "member" + members.size(), address, flags));
    }
    eventually(TIMEOUT, () -> assertThat(site.pages()).contains("Zero firing"));
  }

  private void start(String... command) throws IOException {
    processes.add(
        new ProcessBuilder(command)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(root.resolve(command[0] + ".log").toFile())
            .start());
  }

  @AfterEach
  void stop() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    site.close();
    proxy.stop(0);
  }

  private void forward(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (down) {
        exchange.sendResponseHeaders(503, -1);
        return;
      }
      byte[] form = exchange.getRequestBody().readAllBytes();
      queries.add(new String(form, UTF_8));
      var server =
          (HttpURLConnection)
              URI.create(logs.url() + exchange.getRequestURI()).toURL().openConnection();
      server.setDoOutput(true);
      server.getOutputStream().write(form);
      exchange.sendResponseHeaders(server.getResponseCode(), 0);
      try (var body =
          server.getResponseCode() == 200 ? server.getInputStream() : server.getErrorStream()) {
        body.transferTo(exchange.getResponseBody());
      }
    }
  }

  private void log(String namespace, String pod, String message) throws IOException {
    logs.send(
        "POST",
        "/insert/jsonline",
        "{'_time':'%s','namespace':'%s','k8s.pod':'%s','_msg':'%s'}\n"
            .formatted(Instant.now(), namespace, pod, message));
  }

  private static Set<Map<String, String>> alerts(Endpoint api) throws IOException {
    return api.json("/api/v2/alerts")
        .valueStream()
        .map(alert -> {
          Map<String, String> labels = new TreeMap<>();
          alert.path("labels").forEachEntry((name, value) -> labels.put(name, value.asText()));
          labels.remove("alertgroup");
          return labels;
        })
        .filter(labels -> !"Quoted".equals(labels.get("alertname")))
        .collect(Collectors.toSet());
  }

  @Test
  void alertsHaveTheLabelsOfVmalert() throws Throwable {
    Endpoint alertmanager = site.alertmanager("alertmanager");
    start(
        "vmalert",
        "-rule=common.yml",
        "-datasource.url=" + logs.url(),
        "-notifier.url=" + alertmanager.url(),
        "-httpListenAddr=127.0.0.1:" + FreePort.find());
    log("bank", "a", "error");
    log("bank", "b", "error");

    eventually(
        TIMEOUT,
        () -> {
          log("bank", "c", "steady");
          assertThat(alerts(members.getFirst())).hasSize(4).isEqualTo(alerts(alertmanager));
        });
  }

  @Test
  void eachQueryIsSentOnceAndATeamSeesOnlyItsLines() throws Exception {
    // Groups move to members that have joined, which repeat an evaluation.
    Thread.sleep(Duration.ofSeconds(12));
    queries.clear();
    log("bank", "a", "error in the bank");
    log("bank", "a", "other secret");
    log("shop", "b", "error <b>{{ .Value }}</b>");

    eventually(
        TIMEOUT,
        () -> {
          JsonNode quoted = members.getLast().json("/api/v2/alerts?filter=alertname%3DQuoted");
          assertThat(quoted.at("/0/annotations/count").asText()).isEqualTo("1");
          assertThat(quoted.at("/0/annotations/lines").asText())
              .isEqualTo("error <b>{{ .Value }}</b>");
          for (Endpoint member : members) {
            assertThat(
                    member
                        .json("/api/v1/query?query=errors:count")
                        .at("/data/result/0/value/1")
                        .asText())
                .isEqualTo("2");
          }
        });
    assertThat(List.copyOf(queries))
        .doesNotHaveDuplicates()
        .filteredOn(form -> form.contains("limit="))
        .hasSize(1);
    assertThat(members.getFirst().get("/rules")).contains("the last 2s", "its own _time filter");
    assertThat(members.getFirst().get("/api/tocsin/v1/explain?filter=alertname%3DOnce"))
        .contains("no-result", "over the last 2s");
  }

  @Test
  void aLineDuringAnOutageOrAFailoverPagesOnce() throws Exception {
    down = true;
    log("bank", "outage", "once");
    Thread.sleep(Duration.ofSeconds(15));
    down = false;
    awaitIncidents(1);
    while (members.size() > 1) {
      log("bank", "failover" + members.size(), "once");
      site.stop(members.removeFirst());
      awaitIncidents(4 - members.size());
    }

    String range =
        "{'from':'%s','to':'%s'}".formatted(Instant.now().minusSeconds(300), Instant.now());
    Endpoint last = members.getFirst();
    String replay =
        "/api/tocsin/v1/replay/"
            + new ObjectMapper()
                .readTree(last.send("POST", "/api/tocsin/v1/replay", range))
                .path("id")
                .asText();
    eventually(
        TIMEOUT, () -> assertThat(last.json(replay).path("state").asText()).isEqualTo("done"));
    assertThat(last.json(replay).at("/report/after/episodes"))
        .filteredOn(each -> each.path("alert").asText().equals("Once"))
        .extracting(each -> each.at("/labels/k8s_pod").asText())
        .containsExactly("outage", "failover3", "failover2");
    awaitIncidents(3);
  }

  private void awaitIncidents(int count) {
    List<String> expected =
        Stream.generate(() -> List.of("Once firing", "Once resolved"))
            .limit(count)
            .flatMap(List::stream)
            .toList();
    eventually(
        TIMEOUT,
        () ->
            assertThat(site.pages())
                .filteredOn(page -> page.startsWith("Once"))
                .isEqualTo(expected));
  }
}
