package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tocsin.net.FreePort;
import tocsin.server.fixture.TestMember;
import tocsin.testkit.Await;

/// A complete member with authentication, and the objects that example requests refer to. Its
/// webhook and its OpenID Connect issuer are its own probe port, which responds with 404.
final class ExampleMember implements AutoCloseable {
  static final String ADMIN = "Bearer admin-0123456789";
  static final String JSON = "application/json";
  static final String FORM = "application/x-www-form-urlencoded";
  static final String SILENCE =
      """
      {"matchers": [{"name": "a", "value": "b", "isRegex": false}], "comment": "c",
       "startsAt": "2030-01-01T00:00:00Z", "endsAt": "2100-01-01T00:00:00Z", "createdBy": "other"}
      """;

  /// Only the configuration API reads it. The default tenant's upload would replace all routes.
  static final String TENANT = "example";

  private static final String UPLOAD =
      "alertmanager_config: '{route: {receiver: a}, receivers: [{name: a}]}'";
  static final String EVENT_SENDER = "Bearer sender-key-0123456789abcdef01234";
  private static final String API = "/api/tocsin/v1";
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final HttpClient client = HttpClient.newHttpClient();
  private final String address = "127.0.0.1:" + FreePort.find();
  private final String probes = "127.0.0.1:" + FreePort.find();
  private @Nullable TestMember member;

  void start(Path folder) throws Exception {
    member = TestMember.start(configure(folder));
    awaitExamples();
  }

  URI address() {
    return URI.create("http://" + address);
  }

  /// Writes the configuration, and returns the command line.
  String[] configure(Path folder) throws IOException {
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        """
        route: {receiver: team, group_by: [alertname], group_wait: 0s}
        receivers: [{name: team, webhook_configs: [{url: 'http://%s'}]}]
        """
            .formatted(probes));
    Files.writeString(
        folder.resolve("rules.yml"),
        """
        groups:
        - name: example
          interval: 1s
          rules: [{alert: DiskFull, expr: vector(1)}, {record: empty, expr: missing}]
        """);
    Files.writeString(
        folder.resolve("tocsin.yml"),
        """
        rule_files: [rules.yml]
        evaluation: {late_data_tolerance: 0s}
        event_senders: {grafana: {routing_key: sender-key-0123456789abcdef01234}}
        on_call:
          people: {ana: {notify: [{receiver: team}]}, ben: {notify: [{receiver: team}]}}
          heartbeats: {backup: {timeout: 1d}}
          schedules:
            database:
              fallback: team
              rotations: [{people: [ana, ben], start: '2020-01-06T09:00', length: 1w}]
        """);
    Files.writeString(
        folder.resolve("web.yml"),
        """
        basic_auth_users: {shared: '%s'}
        bearer_tokens:
          admin: {token: admin-0123456789, role: admin}
          editor: {token: editor-0123456789, role: editor}
          viewer: {token: viewer-0123456789}
          sender: {token: sender-0123456789, role: sender}
        oidc:
          issuer: http://%s
          client_id: tocsin
          session_secret: session-0123456789
          default_role: viewer
        """
            .formatted(BCrypt.withDefaults().hashToString(4, "password".toCharArray()), probes));
    return new String[] {
      "--config.file=" + folder.resolve("alertmanager.yml"),
      "--tocsin.config=" + folder.resolve("tocsin.yml"),
      "--web.config.file=" + folder.resolve("web.yml"),
      "--storage.path=" + folder.resolve("data"),
      "--web.listen-address=" + address,
      "--web.probe-listen-address=" + probes,
      "--web.external-url=http://" + address,
      "--web.enable-admin-api",
      "--web.enable-otlp-receiver",
      "--web.enable-config-api",
      "--cluster.listen-address="
    };
  }

  void awaitExamples() throws Exception {
    await(API + "/outbox", "/0/id");
    post("/api/v2/silences", SILENCE);
    upload();
  }

  /// Stores an Alertmanager configuration for the tenant.
  void upload() throws Exception {
    send(ADMIN, "POST", "/mimir/api/v1/alerts", "", UPLOAD);
  }

  /// Creates or finds the object that a parameter names. Add a case for a new kind of object.
  String valueOf(String path, String parameter) throws Exception {
    if (parameter.equals("fingerprint")) {
      return post(API + "/acks", "{\"matchers\": [\"alertname=DiskFull\"]}")
          .at("/0/fingerprint")
          .asText();
    }
    if (path.startsWith("/mimir/") || path.startsWith(API + "/config/")) {
      return storedValue(path, parameter);
    }
    return switch (path.replaceFirst(".*/([^/]+)/\\{" + parameter + "}.*", "$1")) {
      case "silence", "silences" -> post("/api/v2/silences", SILENCE).path("silenceID").asText();
      case "recurring-silences" -> recurringSilence();
      case "outbox" -> outboxEntry();
      case "replay" -> finishedReplay();
      case "notebooks" -> notebook();
      case "problems" -> "3fa9c2d41b7e5a60";
      case "receivers" -> "team";
      case "heartbeats" -> "backup";
      case "schedules" -> "database";
      case "overrides" ->
          post(
                  API + "/schedules/database/overrides",
                  "{\"add\": \"ben\", \"endsAt\": \"2100-01-01T00:00:00Z\"}")
              .path("id")
              .asText();
      case "label" -> "__name__";
      case "assets" -> "tocsin.css";
      case "manual" -> "search.html";
      case "schemas" -> "tocsin.json";
      default ->
          throw new AssertionError(
              "Give `%s` of %s an example, or a case in ExampleMember.valueOf"
                  .formatted(parameter, path));
    };
  }

  private String storedValue(String path, String parameter) throws Exception {
    send(ADMIN, "POST", "/mimir/prometheus/config/v1/rules/examples", "", "name: examples");
    return parameter.equals("version")
        ? get(path.replace("rollback", "versions?namespace=examples&group=examples"))
            .at("/versions/0/id")
            .asText()
        : "examples";
  }

  private String recurringSilence() throws Exception {
    String body =
        """
        {"name": "example", "matchers": ["a=b"], "comment": "c",
         "timeIntervals": [{"weekdays": ["monday"]}]}
        """;
    return post(API + "/recurring-silences", body).path("name").asText();
  }

  private String outboxEntry() throws Exception {
    post("/api/v2/alerts", "[{\"labels\": {\"alertname\": \"%s\"}}]".formatted(UUID.randomUUID()));
    return await(API + "/outbox?state=dead", "/0/id").asText();
  }

  private String finishedReplay() throws Exception {
    String id =
        post(
                API + "/replay",
                "{\"from\": \"%s\", \"compare\": true}".formatted(Instant.now().minusSeconds(10)))
            .path("id")
            .asText();
    await(API + "/replay/" + id, "/report");
    return id;
  }

  private String notebook() throws Exception {
    String id = UUID.randomUUID().toString();
    send(ADMIN, "POST", "/notebooks/" + id, FORM, "title=Example");
    return id;
  }

  private JsonNode await(String path, String pointer) {
    return Await.result(
        Duration.ofSeconds(90),
        () -> {
          JsonNode found = get(path).at(pointer);
          assertThat(found.isMissingNode()).as("%s of %s is missing", pointer, path).isFalse();
          return found;
        });
  }

  JsonNode get(String path) throws Exception {
    return json(send(ADMIN, "GET", path, "", ""));
  }

  JsonNode post(String path, String body) throws Exception {
    return json(send(ADMIN, "POST", path, JSON, body));
  }

  static JsonNode json(HttpResponse<String> response) throws IOException {
    return MAPPER.readTree(response.body());
  }

  HttpResponse<String> probe(String path) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://" + probes + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  HttpResponse<String> send(
      String authorization, String method, String path, String type, String body) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + address + path))
            .header("Authorization", authorization)
            .header("Sec-Fetch-Site", "same-origin")
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    // On other routes, it would hide everything that belongs to no tenant.
    if (path.startsWith("/mimir/") || path.startsWith(API + "/config/")) {
      request.header("X-Scope-OrgID", TENANT);
    }
    if (!type.isEmpty()) {
      request.header("Content-Type", type);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    client.close();
    if (member != null) {
      member.close();
    }
  }
}
