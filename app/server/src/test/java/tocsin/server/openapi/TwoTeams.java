package tocsin.server.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// A complete member with the teams `alphaname` and `beta`, whose receivers reject everything.
/// Users log in through proxy headers, and are named after their groups.
final class TwoTeams implements AutoCloseable {
  /// Part of the name of each thing that team A owns.
  static final String NAME = "alphaname";

  /// Part of the content of each thing that team A owns.
  static final String TEXT = "alphatext";

  private static final String ROUTES =
"""
route:
  receiver: hook
  matchers: ['central!=yes']
  group_by: [alertname]
  labels: {note: %1$s}
  routes: [{matchers: [shift=%1$s], mute_time_intervals: [%1$s]}]
receivers:
  - name: hook
    labels: {note: %1$s}
    webhook_configs: [{url: '%2$s/%1$s'}]
time_intervals: [{name: %1$s, time_intervals: [{years: ['2000:2200']}]}]
""";
  private static final String RULES =
"""
groups:
  - name: %1$sgroup
    interval: 1s
    rules:
      - {record: '%1$s:sum', expr: vector(1), labels: {note: %2$s}}
      - alert: %1$sRule
        expr: '%1$s:sum{note="%2$s"}'
        annotations: {summary: %2$s}
""";

  private final Installation site;
  private final Path folder;
  private final HttpClient client = HttpClient.newHttpClient();
  private final HttpServer hooks = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final Endpoint member;

  TwoTeams(Path folder) throws Exception {
    this.folder = folder;
    site = new Installation(folder);
    hooks.createContext(
        "/",
        exchange -> {
          try (exchange) {
            received.add(exchange.getRequestURI().getPath());
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(400, -1);
          }
        });
    hooks.start();
    configure("http://127.0.0.1:" + hooks.getAddress().getPort());
    member =
        site.tocsin(
            "data",
            "--tocsin.config=" + folder.resolve("tocsin.yml"),
            "--web.config.file=" + folder.resolve("web.yml"),
            "--web.enable-admin-api",
            "--web.enable-config-api",
            "--web.enable-otlp-receiver");
  }

  private void configure(String url) throws IOException {
    write(
        "alertmanager.yml",
"""
route:
  receiver: default
  group_wait: 0s
  group_interval: 1h
  routes:
    - matchers: [shared=yes]
      receiver: shared
      labels: {all: '{{ range .Alerts }}{{ .Labels.alertname }}{{ end }}'}
    - {matchers: [team=%1$s, central=yes], receiver: %2$s-central}
    - {matchers: [team=beta, central=yes], receiver: beta-central}
receivers:
  - {name: default}
  - {name: shared, webhook_configs: [{url: '%3$s/shared'}]}
  - {name: %2$s-central}
  - {name: beta-central, webhook_configs: [{url: '%3$s/central'}]}
inhibit_rules: [{source_matchers: [inhibits=yes], target_matchers: [inhibited=yes]}]
"""
            .formatted(NAME, TEXT, url));
    write("a-routes.yml", ROUTES.formatted(TEXT, url));
    write("b-routes.yml", ROUTES.formatted("betatext", url));
    write("a-rules.yml", RULES.formatted(NAME, TEXT));
    write("b-rules.yml", RULES.formatted("beta", "betatext"));
    write(
        "a-broken.yml", "groups: [{name: g, rules: [{alert: A, expr: '%s(1)'}]}]".formatted(TEXT));
    write(
        "tocsin.yml",
"""
evaluation: {late_data_tolerance: 0s}
# It would appear after a minute, and so only on a slow machine.
problems: {disable: [TocsinReceiverFailing]}
scopes:
  label: team
  teams:
    %s: {rule_files: [a-rules.yml, a-broken.yml], route_files: [a-routes.yml]}
    beta: {rule_files: [b-rules.yml], route_files: [b-routes.yml]}
"""
            .formatted(NAME));
    write(
        "web.yml",
"""
trusted_proxy:
  addresses: [127.0.0.1]
  user_header: X-User
  groups_header: X-User
  group_roles:
    root: admin
    staff: viewer
    a: {role: admin, scope: {team: %s}}
    b: {role: admin, scope: {team: beta}}
    sender: {role: sender, scope: {team: beta}}
"""
            .formatted(NAME));
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text);
  }

  /// How many notifications team A's webhook has received.
  long notificationsOfA() {
    return received.stream().filter(path -> path.contains(TEXT)).count();
  }

  /// A user who is in these groups. Sends a form as `curl -d` does.
  HttpResponse<String> withoutLogin(String method, String path, String authorization)
      throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create(member.url() + path))
            .header("Authorization", authorization)
            .header("Content-Type", ExampleMember.FORM)
            .method(
                method, HttpRequest.BodyPublishers.ofString(method.equals("GET") ? "" : "ignored"))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  User user(String groups, String... headers) {
    return new User(groups, List.of(headers));
  }

  /// Sends requests as a client or a browser would.
  final class User {
    private final String groups;
    private final List<String> headers;

    private User(String groups, List<String> headers) {
      this.groups = groups;
      this.headers = headers;
    }

    HttpResponse<String> send(String method, String path, String type, byte[] body)
        throws IOException, InterruptedException {
      var request =
          HttpRequest.newBuilder(URI.create(member.url() + path))
              .timeout(Duration.ofMinutes(2))
              .header("X-User", groups)
              .header("Sec-Fetch-Site", "same-origin")
              .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
      if (!type.isEmpty()) {
        request.header("Content-Type", type);
      }
      if (!headers.isEmpty()) {
        request.headers(headers.toArray(String[]::new));
      }
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> send(String method, String path) throws Exception {
      return send(method, path, "", new byte[0]);
    }

    /// Posts JSON that is written with single quotes.
    HttpResponse<String> post(String path, String json) throws Exception {
      return send("POST", path, ExampleMember.JSON, json.replace('\'', '"').getBytes(UTF_8));
    }

    HttpResponse<String> submit(String path, String form) throws Exception {
      return send("POST", path, ExampleMember.FORM, form.getBytes(UTF_8));
    }

    String get(String path) throws Exception {
      return succeeded(send("GET", path)).body();
    }

    JsonNode json(String path) throws Exception {
      return ExampleMember.json(succeeded(send("GET", path)));
    }

    /// Posts an alert with labels such as `'a':'b'`, and returns its fingerprint.
    String fire(String name, String labels) throws Exception {
      succeeded(
          post(
              "/api/v2/alerts",
              "[{'labels':{'alertname':'%s',%s},'endsAt':'2100-01-01T00:00:00Z','startsAt':'%s'}]"
                  .formatted(name, labels, Instant.now())));
      return json("/api/v2/alerts?filter=alertname%3D" + name).at("/0/fingerprint").asText();
    }

    /// Posts a silence with matchers such as `a=b`. An empty ID creates one.
    HttpResponse<String> silence(String id, String comment, String... matchers) throws Exception {
      String list =
          Stream.of(matchers)
              .map(each -> each.split("=", -1))
              .map(pair -> "{'name':'%s','value':'%s','isRegex':false}".formatted(pair[0], pair[1]))
              .collect(Collectors.joining(","));
      return post(
          "/api/v2/silences",
          "{'id':'%s','matchers':[%s],'comment':'%s','createdBy':'x','startsAt':'%s','endsAt':'2100-01-01T00:00:00Z'}"
              .formatted(id, list, comment, Instant.now()));
    }
  }

  static HttpResponse<String> succeeded(HttpResponse<String> response) {
    assertThat(response.statusCode()).as("%s: %s", response.uri(), response.body()).isLessThan(400);
    return response;
  }

  static String field(String name, HttpResponse<String> response) throws IOException {
    return ExampleMember.json(succeeded(response)).path(name).asText();
  }

  static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  @Override
  public void close() {
    client.close();
    site.close();
    hooks.stop(0);
  }
}
