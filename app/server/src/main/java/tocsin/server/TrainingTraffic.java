package tocsin.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntPredicate;

/// What senders, dashboards and people ask of the members of a [Training] run.
final class TrainingTraffic implements AutoCloseable {
  private static final List<String> LISTINGS =
      List.of(
          "/-/ready",
          "/metrics",
          "/api/v2/status",
          "/api/v2/alerts",
          "/api/v2/alerts/groups",
          "/api/v2/silences",
          "/api/v2/receivers");
  private static final List<String> LISTINGS_OF_SAMPLES =
      List.of(
          "/api/v1/query?query=up",
          "/api/v1/rules",
          "/api/v1/alerts",
          "/api/v1/labels",
          "/api/v1/series?match%5B%5D=memory",
          "/api/v1/label/job/values?match%5B%5D=memory");
  private static final List<String> CONSOLE =
      List.of(
          "/alerts", "/silences", "/rules", "/cluster", "/silences/new", "/status", "/receivers");

  private static final int TEAMS = 20;
  private static final int BATCH = 16;

  /// Enough for each step of a request or an evaluation to be compiled.
  private static final int ROUNDS = 12;

  /// The rules are evaluated every second.
  private static final Duration ROUND = Duration.ofSeconds(1);

  /// A package trains at the lowest priority, beside its member.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final Instant deadline = Instant.now().plus(TIMEOUT);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final boolean hasRules;

  TrainingTraffic(boolean hasRules) {
    this.hasRules = hasRules;
  }

  /// An `alertmanager.yml` that notifies the inbox of a member.
  static String routes(String member) {
    var routes =
        new StringBuilder(
            """
            inhibit_rules:
            - {source_matchers: [severity=critical], target_matchers: [severity=warning], equal: [instance]}
            route:
              receiver: none
              group_by: [alertname, instance]
              group_wait: 1s
              group_interval: 2s
              routes:
            """);
    var receivers = new StringBuilder("receivers:\n- name: none\n");
    for (int i = 0; i < TEAMS; i++) {
      routes.append("  - {matchers: ['team=\"t%1$d\"'], receiver: team-%1$d}\n".formatted(i));
      receivers.append(
          """
          - name: team-%d
            webhook_configs:
            - url: %s/api/tocsin/v1/inbox
          """
              .formatted(i, member));
    }
    return routes.append(receivers).toString();
  }

  String clusterAddress(String member) throws IOException, InterruptedException {
    String status = get(member + "/api/v2/status");
    return new ObjectMapper().readTree(status).at("/cluster/peers/0/address").asText();
  }

  /// Reloads the members, and keeps them busy until they have evaluated rules and notified.
  void send(List<String> members) throws IOException, InterruptedException {
    String first = members.getFirst();
    for (String member : members) {
      require(
          HttpRequest.newBuilder(URI.create(member + "/-/reload")).POST(BodyPublishers.noBody()));
    }
    if (hasRules) {
      write(first, TrainingQueries.history(Instant.now()));
    }
    for (int round = 0; round < ROUNDS || !hasAlerted(first); round++) {
      Instant now = Instant.now();
      if (hasRules) {
        write(first, TrainingQueries.scrape(now));
        query(first, now);
        visit(first, LISTINGS_OF_SAMPLES);
      }
      for (String member : members) {
        post(member + "/api/v2/alerts", alerts(round, now.plusSeconds(300)));
        post(member + "/api/v2/alerts", alerts(round - 1, now.plusSeconds(300)));
        post(member + "/api/v2/alerts", alerts(round - 4, now));
      }
      post(first + "/api/v2/silences", silence(round, now));
      visit(first, LISTINGS);
      pauseUntil(now.plus(ROUND));
    }
    if (hasRules) {
      visit(first, CONSOLE);
    }
  }

  /// Waits until a member has met its peers and loaded its rules, the last steps of its start.
  void awaitStart(String member) throws IOException, InterruptedException {
    while (!hasStarted(member)) {
      pauseUntil(Instant.now().plus(ROUND));
    }
  }

  private boolean hasAlerted(String member) throws IOException, InterruptedException {
    return hasStarted(member) && get(member + "/api/tocsin/v1/inbox").contains("resolved");
  }

  private boolean hasStarted(String member) throws IOException, InterruptedException {
    return hasRules
        ? get(member + "/api/v1/alerts").contains("\"firing\"")
        : get(member + "/api/v2/status").contains("\"ready\"");
  }

  private void pauseUntil(Instant next) throws IOException, InterruptedException {
    if (next.isAfter(deadline)) {
      throw new IOException("the members did not evaluate rules and notify within " + TIMEOUT);
    }
    Thread.sleep(Duration.between(Instant.now(), next));
  }

  private void visit(String member, List<String> pages) throws IOException, InterruptedException {
    for (String page : pages) {
      send(HttpRequest.newBuilder(URI.create(member + page)).header("Accept-Encoding", "gzip"));
    }
  }

  private void query(String member, Instant now) throws IOException, InterruptedException {
    long end = now.getEpochSecond();
    String range = "&start=" + (end - 600) + "&end=" + end + "&step=60";
    for (String each : TrainingQueries.ALL) {
      String query = "?query=" + URLEncoder.encode(each, UTF_8);
      require(HttpRequest.newBuilder(URI.create(member + "/api/v1/query" + query)));
      require(HttpRequest.newBuilder(URI.create(member + "/api/v1/query_range" + query + range)));
    }
  }

  private void write(String member, byte[] samples) throws IOException, InterruptedException {
    send(
        HttpRequest.newBuilder(URI.create(member + "/api/v1/write"))
            .header("Content-Encoding", "snappy")
            .header("Content-Type", "application/x-protobuf")
            .POST(BodyPublishers.ofByteArray(samples)));
  }

  /// Alerts as Prometheus writes them.
  private static String alerts(int round, Instant end) {
    var alerts = new StringJoiner(",", "[", "]");
    for (int i = 0; i < BATCH; i++) {
      alerts.add(
          """
          {"annotations":{"summary":"Disk of node-%2$d is nearly full"},\
          "endsAt":"%3$s","startsAt":"2026-01-01T00:00:00.123Z",\
          "generatorURL":"http://prometheus:9090/graph?g0.expr=up+%%3D%%3D+0\\u0026g0.tab=1",\
          "labels":{"alertname":"DiskFull","instance":"node-%1$d-%2$d:9100","job":"node",\
          "severity":"%4$s","team":"t%2$d"}}\
          """
              .formatted(round, i, end, i % 2 == 0 ? "critical" : "warning"));
    }
    return alerts.toString();
  }

  private static String silence(int round, Instant now) {
    return """
    {"matchers":[{"name":"instance","value":"node-%d-0:9100","isRegex":false}],\
    "startsAt":"%s","endsAt":"%s","createdBy":"training","comment":"Maintenance"}\
    """
        .formatted(round, now, now.plusSeconds(3600));
  }

  private String get(String address) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(URI.create(address)));
  }

  private void post(String address, String body) throws IOException, InterruptedException {
    send(
        HttpRequest.newBuilder(URI.create(address))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body)));
  }

  /// Without the reload or a query, the cache would lack much of what a member runs.
  private void require(HttpRequest.Builder request) throws IOException, InterruptedException {
    send(request, status -> status != 200);
  }

  /// A malformed request is a mistake in the training. A member that is short of CPU time or disk
  /// space may refuse others, which is no reason to go without a cache.
  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return send(request, status -> status == 400 || status == 404);
  }

  private String send(HttpRequest.Builder request, IntPredicate isFatal)
      throws IOException, InterruptedException {
    HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
    if (isFatal.test(response.statusCode())) {
      throw new IOException(response.uri() + ": " + response.statusCode() + " " + response.body());
    }
    return response.body();
  }

  @Override
  public void close() {
    client.close();
  }
}
