package tocsin.server.shadow.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tocsin.storage.remote.QueryResponse.labels;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import tocsin.config.settings.ShadowRules;
import tocsin.http.HttpSender;
import tocsin.net.WebUrl;
import tocsin.storage.remote.QueryRequest;
import tocsin.storage.remote.QueryResponse;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// Reads from a Prometheus or vmalert, trying its replicas in order. It never writes.
public record ServerClient(ShadowRules.Server settings, HttpSender sender) {
  private static final int OK = 200;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int MAX_ERROR = 200;

  /// The rules and the configuration of the first replica that responds.
  Server fetch() throws IOException {
    return first(settings.urls(), this::fetch);
  }

  /// The same, for a replay.
  public PrometheusRules rules() throws IOException {
    return first(
        settings.urls(), replica -> PrometheusRules.of(fetch(replica), config(replica).orElse("")));
  }

  private Server fetch(URI replica) throws IOException {
    JsonNode groups = read(get(replica, "rules")).data().path("groups");
    if (!groups.isArray()) {
      throw new IOException("the response has no rule groups");
    }
    var rules = new ArrayList<Server.Rule>();
    for (JsonNode group : groups) {
      group.path("rules").forEach(rule -> rules.add(rule(group, rule)));
    }
    List<URI> storage = settings.queryUrls().isEmpty() ? List.of(replica) : settings.queryUrls();
    Optional<String> config = config(replica);
    Optional<Labelling> labelling = config.flatMap(Labelling::ofPrometheus);
    return new Server(
        shown(replica),
        labelling.orElse(Labelling.NONE),
        labelling.isPresent(),
        config.flatMap(ServerClient::defaultOffset),
        (expression, at) -> first(storage, url -> query(url, expression, at)),
        settings.urls().stream()
            .filter(url -> settings.queryUrls().isEmpty() && !url.equals(replica))
            .<Series.Source>map(url -> (expression, at) -> query(url, expression, at))
            .toList(),
        rules);
  }

  /// Empty if the server does not show its configuration. vmalert has none, and shows its external
  /// labels as part of each rule.
  private Optional<String> config(URI replica) throws IOException {
    HttpSender.Whole response = get(replica, "status/config");
    return response.status() / 100 == 4 && response.status() != TOO_MANY_REQUESTS
        ? Optional.empty()
        : Optional.of(read(response).data().path("yaml").asText());
  }

  private static Optional<Duration> defaultOffset(String config) {
    var problems = new Problems();
    Optional<Duration> offset =
        YamlReader.read("prometheus.yml", config, problems)
            .flatMap(top -> Fields.of(top, problems).fields("global"))
            .map(global -> global.duration("rule_query_offset").orElse(Duration.ZERO));
    return problems.isEmpty() ? offset : Optional.empty();
  }

  private static Server.Rule rule(JsonNode group, JsonNode rule) {
    return new Server.Rule(
        new ComparisonEntry.Name(
            group.path("file").asText(),
            group.path("name").asText(),
            rule.path("name").asText(),
            rule.path("type").asText().equals("alerting")),
        new Server.Group(
            seconds(group.path("interval")),
            Optional.of(group.path("limit")).filter(JsonNode::isNumber).map(JsonNode::asInt),
            Optional.of(group.path("eval_delay"))
                .filter(JsonNode::isNumber)
                .map(ServerClient::seconds),
            // Another Tocsin starts late by its settle time, which is no offset.
            time(group.path(group.has("lastScheduled") ? "lastScheduled" : "lastEvaluation"))),
        rule.path("query").asText(),
        seconds(rule.path("duration")),
        seconds(rule.path(rule.has("keep_firing_for") ? "keep_firing_for" : "keepFiringFor")),
        labels(rule.path("labels")),
        labels(rule.path("annotations")),
        time(rule.path("lastEvaluation")).isAfter(Instant.EPOCH),
        rule.path("lastError").asText(),
        rule.path("alerts")
            .valueStream()
            .filter(alert -> alert.path("state").asText().matches("pending|firing"))
            .map(alert ->
                new Server.Alert(
                    labels(alert.path("labels")),
                    alert.path("state").asText().equals("firing"),
                    time(alert.path("activeAt"))))
            .toList());
  }

  private static Duration seconds(JsonNode number) {
    return Duration.ofMillis(Math.round(number.asDouble() * 1e3));
  }

  private static Instant time(JsonNode text) {
    return text.isTextual()
        ? OffsetDateTime.parse(text.asText()).toInstant().truncatedTo(ChronoUnit.MILLIS)
        : Instant.EPOCH;
  }

  private List<Series> query(URI server, String expression, Instant at) throws IOException {
    var query = QueryRequest.instant(expression, at.truncatedTo(ChronoUnit.MILLIS));
    var request =
        new HttpSender.Request(
            "POST",
            url(server, query.endpoint()),
            query.form().getBytes(UTF_8),
            Map.of("Content-Type", "application/x-www-form-urlencoded"),
            settings.timeout());
    return read(send(request)).series().stream()
        .filter(series -> !series.points().isEmpty())
        .map(ServerClient::series)
        .toList();
  }

  private static Series series(QueryResponse.Series series) {
    var points = new TreeMap<Long, Double>();
    series.points().forEach(point -> points.put(point.millis(), point.numberOrNaN()));
    return new Series(series.labels(), points);
  }

  private HttpSender.Whole get(URI server, String path) throws IOException {
    return send(
        new HttpSender.Request(
            "GET", url(server, path), new byte[0], Map.of(), settings.timeout()));
  }

  private static URI url(URI server, String path) {
    String[] parts = server.toString().split("\\?", 2);
    return URI.create(
        parts[0].replaceAll("/+$", "")
            + "/api/v1/"
            + path
            + (parts.length > 1 ? "?" + parts[1] : ""));
  }

  private HttpSender.Whole send(HttpSender.Request request) throws IOException {
    try {
      return sender.query(request);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static QueryResponse read(HttpSender.Whole response) throws IOException {
    QueryResponse body = QueryResponse.of(response.body());
    if (response.status() != OK) {
      String error = body.error();
      throw new IOException(
          "unexpected status code "
              + response.status()
              + (error.isEmpty()
                  ? ""
                  : ": " + error.substring(0, Math.min(error.length(), MAX_ERROR))));
    }
    if (body.data().isMissingNode()) {
      throw new IOException("the response does not come from a Prometheus API");
    }
    return body;
  }

  private interface Call<T> {
    T to(URI server) throws IOException;
  }

  private static <T> T first(List<URI> servers, Call<T> call) throws IOException {
    var errors = new StringJoiner("; ");
    for (URI server : servers) {
      try {
        return call.to(server);
      } catch (IOException | DateTimeParseException | IllegalArgumentException e) {
        errors.add(shown(server) + ": " + e.getMessage());
      }
    }
    throw new IOException(errors.toString());
  }

  /// Leaves out the login and the query, which may be secret.
  private static String shown(URI server) {
    return WebUrl.withoutLogin(server).toString().replaceFirst("\\?.*", "");
  }
}
