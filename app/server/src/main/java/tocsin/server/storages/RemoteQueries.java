package tocsin.server.storages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import jakarta.ws.rs.core.Response;

import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.promql.ast.Printer;
import tocsin.promql.eval.QueryException;
import tocsin.promql.internal.ScopedSelectors;
import tocsin.promql.parse.Parser;
import tocsin.server.ui.graph.Queries;
import tocsin.server.ui.graph.QueryResult;
import tocsin.server.ui.graph.QueryResult.Point;
import tocsin.server.ui.graph.QueryResult.Series;
import tocsin.storage.remote.internal.RemoteErrors;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Sends the console's queries to a storage that has the Prometheus query API.
public final class RemoteQueries implements ConfinableQueries {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// The parsed response takes many times this much memory.
    private static final int MAX_RESPONSE_MIB = 8;

    private final Forwarding.Target target;
    private final Forwarding forwarding;
    private final Optional<Scope> scope;
    private final UnaryOperator<String> rewrite;

    public RemoteQueries(Forwarding.Target target) {
        this(
                target,
                new Forwarding(() -> Optional.of(target)),
                Optional.empty(),
                UnaryOperator.identity());
    }

    private RemoteQueries(
            Forwarding.Target target,
            Forwarding forwarding,
            Optional<Scope> scope,
            UnaryOperator<String> rewrite) {
        this.target = target;
        this.forwarding = forwarding;
        this.scope = scope;
        this.rewrite = rewrite;
    }

    @Override
    public Queries.Storage confinedTo(Scope team) {
        return new RemoteQueries(target, forwarding, Optional.of(team), rewrite);
    }

    @Override
    public Queries.Storage forRulesOf(Scope team) {
        return target.multiTenant()
                ? confinedTo(team)
                : new RemoteQueries(
                        target,
                        forwarding,
                        Optional.of(team),
                        query ->
                                Printer.print(
                                        ScopedSelectors.replace(
                                                Parser.parse(query, target.syntax()), team)));
    }

    @Override
    public QueryResult instant(String query, Instant at) {
        return send("query", query, "&time=" + seconds(at));
    }

    @Override
    public QueryResult range(String query, Instant start, Instant end, Duration step) {
        return send(
                "query_range",
                query,
                "&start=" + seconds(start) + "&end=" + seconds(end) + "&step=" + step.toSeconds());
    }

    private static String seconds(Instant time) {
        return BigDecimal.valueOf(time.toEpochMilli(), 3).toPlainString();
    }

    private QueryResult send(String endpoint, String query, String times) {
        byte[] form =
                ("query=" + URLEncoder.encode(rewrite.apply(query), StandardCharsets.UTF_8) + times)
                        .getBytes(StandardCharsets.UTF_8);
        try (Response response =
                forwarding
                        .forward(
                                "POST",
                                "api/v1/" + endpoint,
                                null,
                                new ByteArrayInputStream(form),
                                () -> scope)
                        .orElseThrow()) {
            return parse(response.getStatus(), (byte[]) response.getEntity());
        } catch (IOException e) {
            throw failure(String.valueOf(e.getMessage()));
        }
    }

    static QueryResult parse(int status, byte[] body) {
        if (body.length > MAX_RESPONSE_MIB << 20) {
            throw failure(
                    "the result is larger than " + MAX_RESPONSE_MIB + " MiB; select fewer series");
        }
        String unexpected =
                "the response (status "
                        + status
                        + ") is not a query result: "
                        + RemoteErrors.reason(body);
        JsonNode json;
        try {
            json = JSON.readTree(body);
        } catch (IOException _) {
            throw failure(unexpected);
        }
        if (!json.path("status").asText().equals("success")) {
            throw failure(json.path("error").asText(unexpected));
        }
        String type = json.at("/data/resultType").asText();
        JsonNode result = json.at("/data/result");
        List<Series> series =
                switch (type) {
                    case "scalar", "string" ->
                            List.of(new Series(Labels.EMPTY, List.of(point(result))));
                    case "vector", "matrix" ->
                            result.valueStream().map(RemoteQueries::series).toList();
                    default -> throw failure(unexpected);
                };
        return new QueryResult(
                type, series, texts(json.path("warnings")), texts(json.path("infos")));
    }

    private static Series series(JsonNode json) {
        var labels = new HashMap<String, String>();
        json.path("metric").forEachEntry((name, value) -> labels.put(name, value.asText()));
        Stream<JsonNode> single = Stream.of("value", "histogram").filter(json::has).map(json::path);
        Stream<JsonNode> many =
                Stream.of("values", "histograms").flatMap(name -> json.path(name).valueStream());
        return new Series(
                Labels.of(labels),
                Stream.concat(single, many)
                        .map(RemoteQueries::point)
                        .sorted(Comparator.comparingLong(Point::millis))
                        .toList());
    }

    private static Point point(JsonNode pair) {
        JsonNode value = pair.path(1);
        return new Point(
                Math.round(pair.path(0).asDouble() * 1e3),
                value.isObject() ? value.toString() : value.asText(),
                value.isObject());
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    private static QueryException failure(String reason) {
        return new QueryException(QueryException.Kind.EXECUTION, "Remote storage: " + reason);
    }
}
