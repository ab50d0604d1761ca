package tocsin.server.configapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Sends requests with fixed headers and, like Mimir's clients, without a `Content-Type`.
record Client(HttpClient http, String base, Map<String, String> headers) {
  static final String GROUPS = "/mimir/prometheus/config/v1/rules";
  static final String CONFIG = "/mimir/api/v1/alerts";

  Client with(String header, String value) {
    var all = new HashMap<>(headers);
    all.put(header, value);
    return new Client(http, base, all);
  }

  Client of(String tenant) {
    return with("X-Scope-OrgID", tenant);
  }

  /// The path of a namespace or group, escaped as by Go's `url.PathEscape`.
  static String path(String... names) {
    return Stream.of(names)
        .map(name -> "/" + URLEncoder.encode(name, UTF_8).replace("+", "%20").replace("%2B", "+"))
        .collect(Collectors.joining("", GROUPS, ""));
  }

  HttpResponse<String> send(String method, String path, byte[] body) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(base + path))
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
    headers.forEach(request::header);
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  HttpResponse<String> get(String path) throws Exception {
    return send("GET", path, new byte[0]);
  }

  HttpResponse<String> post(String path, String body) throws Exception {
    return send("POST", path, body.getBytes(UTF_8));
  }

  HttpResponse<String> delete(String path) throws Exception {
    return send("DELETE", path, new byte[0]);
  }

  JsonNode json(String path) throws Exception {
    return new ObjectMapper().readTree(expect(200, get(path)));
  }

  /// Reads YAML with a parser that shares no code with the server's printer.
  JsonNode yaml(String path) throws Exception {
    HttpResponse<String> response = get(path);
    JsonNode tree = parse(expect(200, response));
    assertThat(response.headers().firstValue("Content-Type")).contains("application/yaml");
    return tree;
  }

  static JsonNode parse(String yaml) {
    return new ObjectMapper()
        .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }

  /// Returns the body of a response that has this status.
  static String expect(int status, HttpResponse<String> response) {
    assertThat(response.statusCode())
        .as("%s: %s", response.request(), response.body())
        .isEqualTo(status);
    return response.body();
  }
}
