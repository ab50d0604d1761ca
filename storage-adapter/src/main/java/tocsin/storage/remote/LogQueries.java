package tocsin.storage.remote;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;

import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.Scope;
import tocsin.rules.EvaluationException;
import tocsin.rules.QueryLanguage;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.remote.QuerySettings.PartialAnswers;
import tocsin.storage.remote.internal.QueryResponse;
import tocsin.storage.remote.internal.RemoteErrors;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The requests and responses of VictoriaLogs and Loki, whose results are vectors.
final class LogQueries {
    private static final String TIME = "_time";

    private LogQueries() {}

    static String path(QueryLanguage language) {
        return language == QueryLanguage.LOGSQL ? "select/logsql/stats_query" : "loki/api/v1/query";
    }

    static String probe(QueryLanguage language) {
        return language == QueryLanguage.LOGSQL ? "_time:1ms | stats count()" : "vector(1)";
    }

    /// @param team the scope that the server must add to the query
    /// @throws EvaluationException if it cannot
    static String form(
            QueryLanguage language,
            String query,
            Instant at,
            Duration interval,
            Optional<Scope> team)
            throws EvaluationException {
        // Loki would take a number for nanoseconds.
        String form = "query=" + encoded(query) + "&time=" + encoded(at.toString());
        if (language == QueryLanguage.LOGQL) {
            if (team.isPresent()) {
                throw new EvaluationException(
                        "a team's rules on Loki need a storage with multi_tenant");
            }
            return form;
        }
        // Without a range it would read all logs, and with both, the shorter one would apply.
        if (!hasTimeFilter(query)) {
            form +=
                    "&start="
                            + encoded(at.minus(interval).toString())
                            + "&end="
                            + encoded(at.toString());
        }
        if (team.isPresent()) {
            String filter =
                    JsonNodeFactory.instance
                            .objectNode()
                            .put(team.get().label(), team.get().onlyValue().orElseThrow())
                            .toString();
            form += "&extra_filters=" + encoded(filter);
        }
        return form;
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /// Whether LogsQL has `_time:` before its first pipe, and outside quotes and comments.
    static boolean hasTimeFilter(String query) {
        int depth = 0;
        for (int i = 0; i < query.length(); i++) {
            char next = query.charAt(i);
            if (next == '"' || next == '\'' || next == '`' || next == '#') {
                i = endOfText(query, i);
            } else if (next == '(' || next == ')') {
                depth += next == '(' ? 1 : -1;
            } else if (next == '|' && depth <= 0) {
                return false;
            } else if (query.startsWith(TIME + ":", i)
                    && (i == 0 || !isInName(query.charAt(i - 1)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInName(char character) {
        return Character.isLetterOrDigit(character) || character == '_' || character == '.';
    }

    /// The index of what closes a quoted text or a comment.
    private static int endOfText(String query, int start) {
        char opening = query.charAt(start);
        char closing = opening == '#' ? '\n' : opening;
        boolean escapes = opening == '"' || opening == '\'';
        int i = start + 1;
        while (i < query.length() && query.charAt(i) != closing) {
            i += escapes && query.charAt(i) == '\\' ? 2 : 1;
        }
        return i;
    }

    /// @throws IOException if it is no response of the API, so that another server may do better
    /// @throws EvaluationException if the query failed, or its result is unusable
    static List<Sample> read(
            QueryLanguage language,
            String server,
            Transport.Answer answer,
            PartialAnswers partial,
            long atMillis)
            throws IOException, EvaluationException {
        QueryResponse response = QueryResponse.of(answer.body());
        if (!response.isSuccess()) {
            String failure = RemoteErrors.describe(answer.status(), answer.body());
            if (answer.status() / 100 == 4) {
                throw new EvaluationException(server + ": " + failure);
            }
            throw new IOException(failure);
        }
        for (String warning : response.warnings()) {
            if (partial == PartialAnswers.FAIL && warning.endsWith("returning partial results")) {
                throw new EvaluationException(server + ": partial response: " + warning);
            }
        }
        if (!List.of("vector", "scalar").contains(response.resultType())) {
            throw new EvaluationException(
                    server + ": the expression selects lines; a rule must count or aggregate them");
        }
        var samples = new ArrayList<Sample>();
        for (QueryResponse.Series series : response.series()) {
            QueryResponse.Point point = series.points().getFirst();
            String text = point.value().asText();
            // An aggregate of no lines, such as their maximum, is empty.
            if (!text.isEmpty()) {
                if (Double.isNaN(point.numberOrNaN()) && !text.equalsIgnoreCase("NaN")) {
                    throw new EvaluationException(
                            server
                                    + ": the result is no number: "
                                    + RemoteErrors.reason(text.getBytes(StandardCharsets.UTF_8)));
                }
                Labels labels =
                        language == QueryLanguage.LOGSQL
                                ? asInVmalert(series.labels())
                                : series.labels();
                samples.add(new Sample(labels, atMillis, point.numberOrNaN()));
            }
        }
        return samples;
    }

    private static Labels asInVmalert(Labels fields) throws EvaluationException {
        if (!fields.get(TIME).isEmpty()) {
            throw new EvaluationException(
                    "the result has the label _time, so each evaluation would be a new alert;"
                            + " remove it from \"by\"");
        }
        var labels = new LabelsBuilder();
        fields.forEachLabel((name, value) ->
                labels.set(
                        name.equals(Labels.METRIC_NAME)
                                ? "stats_result"
                                : name.replaceAll("\\W", "_"),
                        value));
        return labels.build();
    }
}
