package tocsin.jepsen.beside;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.StreamSupport;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;

/// Sends the requests of Grafana's Prometheus data source to Prometheus and Tocsin, and compares
/// the responses.
@Tag("peers")
@Jvms(1)
class GrafanaBesideIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String ALL = "match[]={__name__!=\"\"}";

  private final HttpClient client = HttpClient.newHttpClient();
  private final int theirs = FreePort.find();
  private final int ours = FreePort.find();
  private final AtomicInteger scrapes = new AtomicInteger();
  private @TempDir Path folder;

  /// A request.
  ///
  /// @param form unencoded parameters, separated by `&`
  private record Question(String method, String path, String form) {
    static Question post(String path, String form) {
      return new Question("POST", path, form);
    }

    static Question get(String path, String form) {
      return new Question("GET", path, form);
    }

    String encoded() {
      var parts = new ArrayList<String>();
      for (String part : form.split("&")) {
        int at = part.indexOf('=');
        String value = URLEncoder.encode(part.substring(at + 1), StandardCharsets.UTF_8);
        parts.add(part.substring(0, at).replace("[]", "%5B%5D") + "=" + value);
      }
      return String.join("&", parts);
    }
  }

  @Test
  void bothAnswerGrafanaAlike() throws Exception {
    Path prometheus = Commands.require("prometheus");
    HttpServer scraped = scraped();
    try (var a = new Daemon("tocsin", folder.resolve("tocsin.log"), tocsin());
        var b =
            new Daemon(
                "prometheus",
                folder.resolve("prometheus.log"),
                prometheus(prometheus, scraped.getAddress().getPort()))) {
      a.start();
      ready(ours);
      b.start();
      ready(theirs);
      // The first scrapes precede the remote write queue, so no query may cover them.
      Waiting.until("some scrapes", TIMEOUT, () -> scrapes.get() > 20);
      long now = Instant.now().getEpochSecond();
      for (Question each : questions(now - 8, now - 2)) {
        alike(each);
      }
      saveAndTest(now);
    } finally {
      scraped.stop(0);
    }
  }

  /// Uses Grafana's time format and completion limit.
  private static List<Question> questions(long start, long end) {
    String range = "start=" + start + "&end=" + end;
    String most = "&limit=40000&" + range;
    String step = "&step=1&timeout=60s&" + range;
    return List.of(
        Question.post("query", "query=1+1&timeout=60s&time=" + end + ".25"),
        Question.post("query", "query=shop_orders_total&time=" + end),
        Question.post("query", "query=sum by (path) (rate(&time=" + end),
        Question.get("query", "query=up{job=\"shop\"}&time=" + end),
        Question.post("query_range", "query=shop_orders_total" + step),
        Question.post("query_range", "query=sum(rate(shop_orders_total[5s]))" + step),
        Question.post(
            "query_range",
            "query=histogram_quantile(0.9, sum by (le) (shop_seconds_bucket))" + step),
        Question.post("query_exemplars", "query=shop_seconds_bucket&" + range),
        Question.post("labels", "limit=40000&" + range),
        Question.post("labels", "match[]=shop_orders_total" + most),
        Question.get("label/__name__/values", "limit=40000&" + range),
        Question.get("label/path/values", "match[]=shop_orders_total" + most),
        Question.get("label/nothing/values", "limit=40000&" + range),
        Question.post("series", ALL + most),
        Question.post("series", "match[]={path!=\"\"}" + most),
        Question.get("metadata", "limit=40000&metric=shop_orders"),
        Question.get("metadata", "limit=40000&metric=shop_seconds"),
        Question.get("rules", "type=alert"),
        Question.get("alerts", "limit=1"));
  }

  /// Retries, because samples and metadata arrive with a delay.
  private void alike(Question question) {
    var last = new String[] {"", ""};
    try {
      Waiting.until(
          "alike",
          Duration.ofSeconds(30),
          () -> {
            last[0] = shown(ask(theirs, question, false));
            last[1] = shown(ask(ours, question, false));
            return last[0].equals(last[1]);
          });
    } catch (AssertionError e) {
      assertThat(last[1]).as("%s", question).isEqualTo(last[0]);
      throw e;
    }
  }

  private static String shown(HttpResponse<byte[]> response) {
    JsonNode json = Http.parse(new String(response.body(), StandardCharsets.UTF_8));
    // Error messages differ between versions.
    JsonNode compared = response.statusCode() == 200 ? json.path("data") : json.path("errorType");
    return response.statusCode() + " " + json.path("status") + " " + sorted(compared);
  }

  /// Versions write the fields of metadata in different orders.
  private static String sorted(JsonNode node) {
    if (!node.isObject()) {
      return node.isArray()
          ? StreamSupport.stream(node.spliterator(), false)
              .map(GrafanaBesideIT::sorted)
              .toList()
              .toString()
          : node.toString();
    }
    var fields = new TreeMap<String, String>();
    node.properties().forEach(field -> fields.put(field.getKey(), sorted(field.getValue())));
    return fields.toString();
  }

  private HttpResponse<byte[]> ask(int port, Question question, boolean gzip)
      throws IOException, InterruptedException {
    String base = "http://127.0.0.1:" + port + "/api/v1/" + question.path();
    boolean post = question.method().equals("POST");
    var request =
        HttpRequest.newBuilder(URI.create(post ? base : base + "?" + question.encoded()))
            .header("X-Dashboard-Uid", "d1")
            .header("X-Grafana-Org-Id", "1");
    if (gzip) {
      request.header("Accept-Encoding", "gzip");
    }
    if (post) {
      request.header("Content-Type", FORM).POST(BodyPublishers.ofString(question.encoded()));
    }
    return client.send(request.build(), BodyHandlers.ofByteArray());
  }

  /// Grafana also detects the server type, and requests gzip.
  private void saveAndTest(long now) throws Exception {
    JsonNode build =
        Http.get(URI.create("http://127.0.0.1:" + ours + "/api/v1/status/buildinfo"))
            .required()
            .json()
            .path("data");
    assertThat(build.path("version").asText()).startsWith("3.");
    assertThat(build.has("features")).isFalse();
    HttpResponse<byte[]> packed =
        ask(ours, Question.post("series", ALL + "&start=" + (now - 60)), true);
    assertThat(packed.headers().firstValue("Content-Encoding")).hasValue("gzip");
    try (InputStream in = new GZIPInputStream(new java.io.ByteArrayInputStream(packed.body()))) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      assertThat(Http.parse(text).path("data").size()).isGreaterThan(5);
    }
  }

  private static void ready(int port) {
    Waiting.until(
        port + " is ready",
        TIMEOUT,
        () -> Http.get(URI.create("http://127.0.0.1:" + port + "/-/ready")).status() == 200);
  }

  private HttpServer scraped() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/metrics",
        exchange -> {
          byte[] text = page(scrapes.incrementAndGet()).getBytes(StandardCharsets.UTF_8);
          exchange
              .getResponseHeaders()
              .add("Content-Type", "application/openmetrics-text; version=1.0.0");
          exchange.sendResponseHeaders(200, text.length);
          exchange.getResponseBody().write(text);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static String page(int scrape) {
    return """
    # TYPE shop_orders counter
    # HELP shop_orders Orders, by where they came from.
    shop_orders_total{path="/a"} %1$d
    shop_orders_total{path="/ü"} %2$d
    # TYPE shop_seconds histogram
    # HELP shop_seconds How long they took.
    shop_seconds_bucket{le="0.1"} %1$d # {trace_id="t%1$d"} 0.05
    shop_seconds_bucket{le="+Inf"} %2$d
    shop_seconds_sum 1.5
    shop_seconds_count %2$d
    # EOF
    """
        .formatted(scrape, 3 * scrape);
  }

  private List<String> prometheus(Path program, int scraped) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            """
            global: {scrape_interval: 1s}
            scrape_configs:
              - job_name: shop
                static_configs: [{targets: ["127.0.0.1:%d"]}]
            remote_write:
              - url: http://127.0.0.1:%d/api/v1/write
                send_exemplars: true
                metadata_config: {send_interval: 2s}
                queue_config: {batch_send_deadline: 200ms}
            """
                .formatted(scraped, ours));
    return List.of(
        program.toString(),
        "--config.file=" + config,
        "--storage.tsdb.path=" + folder.resolve("prometheus"),
        "--enable-feature=exemplar-storage",
        "--web.listen-address=127.0.0.1:" + theirs);
  }

  private List<String> tocsin() throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("alertmanager.yml"), "route: {receiver: x}\nreceivers: [{name: x}]");
    Path own = Files.writeString(folder.resolve("tocsin.yml"), "self_scrape: {interval: 0s}\n");
    var line = new ArrayList<>(Launcher.command());
    line.add("--config.file=" + config);
    line.add("--tocsin.config=" + own);
    line.add("--storage.path=" + folder.resolve("tocsin"));
    line.add("--web.listen-address=127.0.0.1:" + ours);
    line.add("--cluster.listen-address=");
    return line;
  }
}
