package tocsin.server.cli.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;

import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.promql.eval.QueryException;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Output;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.rulecheck.CheckTarget;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Reads live data through Prometheus's HTTP API, which Tocsin has too.
final class PrometheusTarget implements CheckTarget {
    /// The errors that are about one query, as opposed to the server or the credentials.
    private static final Set<String> QUERY_ERRORS =
            Set.of("bad_data", "execution", "timeout", "422");

    private final ApiServer server;
    private final Map<String, Set<String>> types = new HashMap<>();
    private final String time;

    /// Takes the time of all queries from the server, whose clock may differ.
    ///
    /// @throws CommandException if the server does not evaluate queries
    PrometheusTarget(ApiServer server) {
        this.server = server;
        try {
            JsonNode now =
                    result(List.of(Map.entry("query", "vector(time())")))
                            .path(0)
                            .path("value")
                            .path(0);
            if (!now.isNumber()) {
                throw new QueryException("it has no result");
            }
            this.time = now.decimalValue().toPlainString();
        } catch (QueryException e) {
            throw new CommandException(
                    "--url: the server cannot evaluate a query: " + e.getMessage());
        }
    }

    @Override
    public List<Value> query(String expression) {
        JsonNode result = result(List.of(Map.entry("query", expression), Map.entry("time", time)));
        if (result.path(0).isNumber()) {
            return List.of(new Value(Labels.EMPTY, number(result)));
        }
        return Output.list(result).stream().map(PrometheusTarget::value).toList();
    }

    private JsonNode result(List<Map.Entry<String, String>> parameters) {
        ApiServer.Response response =
                server.postForm("/api/v1/query", QueryString.of(parameters).substring(1));
        JsonNode body = json(response);
        if (body.path("status").asText().equals("success")) {
            return body.path("data").path("result");
        }
        if (QUERY_ERRORS.contains(body.path("errorType").asText())) {
            throw new QueryException(body.path("error").asText());
        }
        throw new CommandException(
                "--url: the server answered a query with status "
                        + response.status()
                        + switch (response.status()) {
                            case 401, 403 ->
                                    "; give credentials in the URL or with --http.config.file";
                            case 200, 404, 405 ->
                                    "; expected the address of Tocsin or of a Prometheus API,"
                                            + " without /api/v1";
                            default -> body.has("error") ? ": " + body.path("error").asText() : "";
                        });
    }

    private static Value value(JsonNode series) {
        var labels = new LabelsBuilder();
        series.path("metric")
                .properties()
                .forEach(each -> labels.set(each.getKey(), each.getValue().asText()));
        List<Instant> times =
                Stream.of("values", "histograms")
                        .flatMap(field -> Output.list(series.path(field)).stream())
                        .map(point ->
                                Instant.ofEpochMilli(Math.round(point.path(0).asDouble() * 1_000)))
                        .sorted()
                        .toList();
        return new Value(labels.build(), number(series.path("value")), times);
    }

    private static double number(JsonNode point) {
        return point.path(1).asDouble(Double.NaN);
    }

    @Override
    public Set<String> types(String metric) {
        return types.computeIfAbsent(
                metric,
                _ ->
                        Set.copyOf(
                                optional(
                                                "/api/v1/metadata"
                                                        + QueryString.of(
                                                                List.of(
                                                                        Map.entry(
                                                                                "metric", metric))))
                                        .path("data")
                                        .path(metric)
                                        .findValuesAsText("type")));
    }

    /// Reads an endpoint that not every server has; a missing node if this one does not.
    JsonNode optional(String path) {
        ApiServer.Response response = server.get(path);
        if (response.status() >= 500 && response.status() != 501) {
            throw new CommandException(
                    "--url: the server answered " + path + " with status " + response.status());
        }
        return response.status() == 200 ? json(response) : MissingNode.getInstance();
    }

    private static JsonNode json(ApiServer.Response response) {
        try {
            return Json.MAPPER.readTree(response.body());
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }
}
