package tocsin.storage.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tocsin.labels.Labels;
import tocsin.rules.EvaluationException;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.remote.QuerySettings.PartialAnswers;

/// Decides whether a rule may use a response of the query API, and turns it into samples.
final class QueryAnswer {
  /// Thanos puts a prefix before a warning for each querier that passes it on.
  private static final Pattern ANNOTATION =
      Pattern.compile("(?:remote query warning \\([^)]*+\\): )*+PromQL ");

  private QueryAnswer() {}

  /// Returns the samples of a response from `server`. Those of each series are in time order.
  ///
  /// @param matrix whether to expect a matrix, instead of a vector or scalar
  /// @throws IOException if it is not a response of the API, so that another server may do better
  /// @throws EvaluationException if the query failed or its result is partial
  static List<Sample> read(
      String server, Transport.Answer answer, PartialAnswers partial, boolean matrix)
      throws IOException, EvaluationException {
    QueryResponse response = successful(server, answer);
    if (partial == PartialAnswers.FAIL) {
      requireComplete(server, response);
    }
    String type = response.resultType();
    if (matrix && !type.equals("matrix")) {
      throw new EvaluationException(server + ": the result is not a matrix");
    }
    if (!matrix && !type.equals("vector") && !type.equals("scalar")) {
      throw new EvaluationException("rule result is not a vector or scalar");
    }
    var samples = new ArrayList<Sample>();
    response.forEachSeries(series -> {
      for (QueryResponse.Point point : series.points()) {
        samples.add(sample(series.labels(), point));
      }
    });
    return samples;
  }

  private static QueryResponse successful(String server, Transport.Answer answer)
      throws IOException, EvaluationException {
    QueryResponse response = QueryResponse.of(answer.body());
    if (response.isSuccess()) {
      return response;
    }
    if (response.json().isMissingNode() && answer.status() / 100 == 2) {
      throw new IOException(
          "status %d with invalid JSON: %s"
              .formatted(answer.status(), RemoteErrors.reason(answer.body())));
    }
    String failure = RemoteErrors.describe(answer.status(), answer.body());
    if (response.errorType().isEmpty()) {
      throw new IOException(failure);
    }
    throw new EvaluationException(server + ": " + failure);
  }

  /// PromQL annotations do not indicate missing data. Any other warning may.
  private static void requireComplete(String server, QueryResponse response)
      throws EvaluationException {
    if (response.json().path("isPartial").asBoolean()) {
      throw new EvaluationException(server + ": partial response: the server set isPartial");
    }
    for (String warning : response.warnings()) {
      if (!ANNOTATION.matcher(warning).lookingAt()) {
        throw new EvaluationException(server + ": possibly partial response: " + warning);
      }
    }
  }

  private static Sample sample(Labels labels, QueryResponse.Point point) throws IOException {
    try {
      return point.isHistogram()
          ? new Sample(labels, point.millis(), 0, JsonHistogram.read(point.value()))
          : new Sample(labels, point.millis(), QueryResponse.number(point.value()));
    } catch (IllegalArgumentException e) {
      throw new IOException("invalid sample of " + labels + ": " + e.getMessage(), e);
    }
  }
}
