package tocsin.jepsen.release.surface;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;
import tocsin.server.Main;

/// A member process, with a client that lists the status, media type and JSON fields of responses.
final class ObservedMember implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

  /// Objects whose keys are data and not field names.
  private static final Pattern FREE_FORM =
      Pattern.compile(
          ".*([lL]abels|[aA]nnotations|\\.metric|AndDay(\\.\\*)?|\\.failing|^\\$\\[]\\.subject)");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, String> variables = new HashMap<>();
  private final String address = "127.0.0.1:" + FreePort.find();
  private final Path directory;
  private final Listing responses;
  private final Process process;
  private Optional<String> tenant = Optional.empty();

  ObservedMember(Build build, Path directory, Listing responses, String... flags)
      throws IOException {
    this.directory = Files.createDirectories(directory);
    this.responses = responses;
    var arguments = new ArrayList<>(List.of(flags));
    arguments.add("--web.listen-address=" + address);
    process = build.start(directory, Main.class, arguments);
  }

  void awaitReady() throws IOException {
    Waiting.until(
        "the member is ready",
        DEADLINE,
        () -> !process.isAlive() || send("GET /-/ready", "", new byte[0]).statusCode() == 200);
    assertThat(process.isAlive()).as("%s", log()).isTrue();
  }

  String address() {
    return address;
  }

  /// Gives `{name}` a value in later routes and bodies.
  void set(String name, Object value) {
    variables.put(name, value.toString());
  }

  /// Makes the requests of `calls` with a tenant's header.
  void asTenant(String name, Runnable calls) {
    tenant = Optional.of(name);
    try {
      calls.run();
    } finally {
      tenant = Optional.empty();
    }
  }

  void get(String... paths) {
    for (String path : paths) {
      call("GET " + path);
    }
  }

  /// Repeats a GET until its response contains all the texts.
  JsonNode await(String path, String... texts) {
    return await(
        path,
        "GET " + path + " returns " + List.of(texts),
        body -> assertThat(body).contains(texts));
  }

  /// Repeats a GET until its body passes the assertion.
  JsonNode await(String path, String goal, Consumer<String> assertion) {
    return await(path, goal, DEADLINE, assertion);
  }

  JsonNode await(String path, String goal, Duration deadline, Consumer<String> assertion) {
    var matched = new ArrayList<HttpResponse<String>>();
    Waiting.until(
        goal,
        deadline,
        () -> {
          HttpResponse<String> response = send("GET " + path, "", new byte[0]);
          assertion.accept(response.body());
          return matched.add(response);
        });
    return list("GET " + path, matched.getFirst());
  }

  JsonNode call(String route) {
    return call(route, "", "");
  }

  JsonNode json(String route, String body) {
    return call(route, "application/json", body);
  }

  void yaml(String route, String body) {
    call(route, "application/yaml", body);
  }

  /// Returns the body of the response.
  String form(String route, String body, String... headers) {
    HttpResponse<String> response =
        send(
            route,
            "application/x-www-form-urlencoded",
            expand(body).getBytes(StandardCharsets.UTF_8),
            headers);
    list(route, response);
    return response.body();
  }

  JsonNode call(String route, String type, String body) {
    return list(route, send(route, type, expand(body).getBytes(StandardCharsets.UTF_8)));
  }

  void protobuf(String route, byte[] body, String... headers) {
    list(route, send(route, "application/x-protobuf", body, headers));
  }

  /// Posts JSON as the page of another site would.
  void postFromSite(String origin, String path, String body) {
    list(
        "POST " + path + " from " + origin,
        send(
            "POST " + path,
            "application/json",
            body.getBytes(StandardCharsets.UTF_8),
            "Origin",
            origin,
            "Sec-Fetch-Site",
            "cross-site"));
  }

  /// Makes a request that must succeed, but whose fields depend on timing.
  void callUnlisted(String route) {
    assertThat(send(route, "", new byte[0]).statusCode()).as(route).isEqualTo(200);
  }

  /// Returns a body without listing its fields.
  String read(String path) {
    HttpResponse<String> response = send("GET " + path, "", new byte[0]);
    listStatus("GET " + path, response);
    return response.body();
  }

  Listing metrics() throws IOException {
    return MetricSurface.of(send("GET /metrics", "", new byte[0]).body(), log());
  }

  private String log() throws IOException {
    return Files.readString(directory.resolve("log"));
  }

  String expand(String text) {
    return VARIABLE.matcher(text).replaceAll(match -> variables.get(match.group(1)));
  }

  private HttpResponse<String> send(String route, String type, byte[] body, String... headers) {
    String[] parts = expand(route).split(" ", 2);
    var request =
        HttpRequest.newBuilder(URI.create("http://" + address + parts[1]))
            .timeout(DEADLINE)
            .header("Sec-Fetch-Site", "same-origin")
            .header("Authorization", "Bearer token-of-web.yml")
            .method(parts[0], HttpRequest.BodyPublishers.ofByteArray(body));
    tenant.ifPresent(name -> request.header("X-Scope-OrgID", name));
    if (!type.isEmpty()) {
      request.header("Content-Type", type);
    }
    for (int i = 0; i < headers.length; i += 2) {
      request.setHeader(headers[i], headers[i + 1]);
    }
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  private JsonNode list(String route, HttpResponse<String> response) {
    JsonNode json =
        Http.parse(
            listStatus(route, response).equals("application/json") ? response.body() : "null");
    listFields(responses, route, "$", json);
    return json;
  }

  /// Lists the status and the media type, and returns the latter.
  private String listStatus(String route, HttpResponse<String> response) {
    String type =
        response.body().isEmpty()
            ? ""
            : response.headers().firstValue("Content-Type").orElse("").replaceFirst(";.*", "");
    responses.add(route, "status " + response.statusCode() + " " + type);
    return type;
  }

  static void listFields(Listing listing, String section, String path, JsonNode node) {
    if (!node.isNull() || !path.equals("$")) {
      listing.add(section, path + " " + node.getNodeType().name().toLowerCase(Locale.ROOT));
    }
    if (node.isArray()) {
      node.forEach(item -> listFields(listing, section, path + "[]", item));
    }
    boolean freeForm = node.isObject() && FREE_FORM.matcher(path).matches();
    for (var field : node.properties()) {
      listFields(
          listing, section, path + "." + (freeForm ? "*" : field.getKey()), field.getValue());
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    client.close();
  }
}
