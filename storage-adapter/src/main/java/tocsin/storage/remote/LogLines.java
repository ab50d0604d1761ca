package tocsin.storage.remote;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tocsin.rules.EvaluationException;
import tocsin.rules.QueryLanguage;

/// The requests for lines to VictoriaLogs and Loki, and their responses.
final class LogLines {
  private LogLines() {}

  private record Line(Instant at, String text) {}

  static String path(QueryLanguage language) {
    return language == QueryLanguage.LOGSQL ? "select/logsql/query" : LogQueries.LOKI_RANGE_PATH;
  }

  static String form(QueryLanguage language, String query, Instant from, Instant to, int limit) {
    return "query="
        + LogQueries.encoded(query)
        + LogQueries.range(from, to)
        + "&limit="
        + limit
        + (language == QueryLanguage.LOGQL ? "&direction=backward" : "");
  }

  /// The newest lines of a response, oldest first.
  ///
  /// @throws IOException if it is no response of the API, so that another server may do better
  /// @throws EvaluationException if the query failed
  static List<String> read(
      QueryLanguage language, String server, Transport.Answer answer, int limit)
      throws IOException, EvaluationException {
    LogQueries.requireAccepted(server, answer);
    if (answer.status() / 100 != 2) {
      throw new IOException(RemoteErrors.describe(answer.status(), answer.body()));
    }
    try {
      List<Line> lines =
          language == QueryLanguage.LOGSQL
              ? ofVictoriaLogs(answer.body())
              : ofLoki(server, answer.body());
      return lines.stream()
          .sorted(Comparator.comparing(Line::at))
          .skip(Math.max(0, lines.size() - limit))
          .map(Line::text)
          .toList();
    } catch (DateTimeException | NumberFormatException e) {
      throw new IOException("a line has an invalid time", e);
    }
  }

  /// A query can remove the time, or leave other fields in place of the message.
  private static List<Line> ofVictoriaLogs(byte[] body) throws IOException {
    var lines = new ArrayList<Line>();
    for (String text : new String(body, StandardCharsets.UTF_8).lines().toList()) {
      JsonNode fields = QueryResponse.of(text.getBytes(StandardCharsets.UTF_8)).json();
      if (!fields.isObject()) {
        throw new IOException("the response does not have a JSON object in each line");
      }
      lines.add(
          new Line(
              fields.has("_time") ? Instant.parse(fields.path("_time").asText()) : Instant.EPOCH,
              fields.path("_msg").asText(text)));
    }
    return lines;
  }

  private static List<Line> ofLoki(String server, byte[] body) throws EvaluationException {
    QueryResponse response = QueryResponse.of(body);
    if (!response.resultType().equals("streams")) {
      throw new EvaluationException(
          server + ": the result has no lines; the query must select some");
    }
    var lines = new ArrayList<Line>();
    for (JsonNode stream : response.data().path("result")) {
      for (JsonNode value : stream.path("values")) {
        lines.add(
            new Line(
                Instant.EPOCH.plusNanos(Long.parseLong(value.path(0).asText())),
                value.path(1).asText()));
      }
    }
    return lines;
  }
}
