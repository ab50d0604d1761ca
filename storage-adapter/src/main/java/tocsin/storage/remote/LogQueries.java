package tocsin.storage.remote;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.Scope;
import tocsin.rules.EvaluationException;
import tocsin.rules.QueryLanguage;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.LogFields;
import tocsin.storage.remote.QuerySettings.PartialAnswers;

/// The requests and responses of VictoriaLogs and Loki, whose results are vectors.
final class LogQueries {
  static final String LOKI_RANGE_PATH = "loki/api/v1/query_range";

  private static final String TIME = "_time";

  private LogQueries() {}

  static String path(QueryLanguage language) {
    return language == QueryLanguage.LOGSQL ? "select/logsql/stats_query" : "loki/api/v1/query";
  }

  /// It must select logs, because Loki answers any other query without its ingesters.
  static String probe(QueryLanguage language) {
    return language == QueryLanguage.LOGSQL
        ? "_time:1ms | stats count()"
        : "count_over_time({tocsin_storage_probe=\"1\"}[1m])";
  }

  /// @param team the scope that the server must add to the query
  /// @throws EvaluationException if it cannot
  static String form(
      QueryLanguage language, String query, Instant at, Duration interval, Optional<Scope> team)
      throws EvaluationException {
    // Loki would take a number for nanoseconds.
    String form = "query=" + encoded(query) + "&time=" + encoded(at.toString());

    // Without a range it would read all logs, and with both, the shorter one would apply.
    if (language == QueryLanguage.LOGSQL && !LogsQl.hasTimeFilter(query)) {
      form += range(at.minus(interval), at);
    }
    return form + confinement(language, team);
  }

  static String range(Instant from, Instant to) {
    return "&start=" + encoded(from.toString()) + "&end=" + encoded(to.toString());
  }

  /// The parameter that confines a query to a team.
  ///
  /// @throws EvaluationException if the server has none
  static String confinement(QueryLanguage language, Optional<Scope> team)
      throws EvaluationException {
    if (team.isEmpty()) {
      return "";
    }
    if (language == QueryLanguage.LOGQL) {
      throw new EvaluationException("a team's rules on Loki need a storage with multi_tenant");
    }
    String filter =
        JsonNodeFactory.instance
            .objectNode()
            .put(team.get().label(), team.get().onlyValue().orElseThrow())
            .toString();
    return "&extra_filters=" + encoded(filter);
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /// Every 4xx that is not retried is about the query.
  static void requireAccepted(String server, Transport.Answer answer) throws EvaluationException {
    if (answer.status() / 100 == 4) {
      throw new EvaluationException(
          server + ": " + RemoteErrors.describe(answer.status(), answer.body()));
    }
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
    QueryResponse response = complete(server, answer, partial);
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
            language == QueryLanguage.LOGSQL ? asInVmalert(series.labels()) : series.labels();
        samples.add(new Sample(labels, atMillis, point.numberOrNaN()));
      }
    }
    return samples;
  }

  /// Reads Loki's response to a range query.
  static List<Sample> readRange(String server, Transport.Answer answer, PartialAnswers partial)
      throws IOException, EvaluationException {
    QueryResponse response = complete(server, answer, partial);
    if (!response.resultType().equals("matrix")) {
      throw new EvaluationException(server + ": the result is not a matrix");
    }
    var samples = new ArrayList<Sample>();
    response.forEachSeries(series ->
        series
            .points()
            .forEach(point ->
                samples.add(new Sample(series.labels(), point.millis(), point.numberOrNaN()))));
    return samples;
  }

  private static QueryResponse complete(
      String server, Transport.Answer answer, PartialAnswers partial)
      throws IOException, EvaluationException {
    requireAccepted(server, answer);
    QueryResponse response = QueryResponse.of(answer.body());
    if (!response.isSuccess()) {
      throw new IOException(RemoteErrors.describe(answer.status(), answer.body()));
    }
    for (String warning : response.warnings()) {
      if (partial == PartialAnswers.FAIL && warning.endsWith("returning partial results")) {
        throw new EvaluationException(server + ": partial response: " + warning);
      }
    }
    return response;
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
            name.equals(Labels.METRIC_NAME) ? "stats_result" : LogFields.labelName(name), value));
    return labels.build();
  }
}
