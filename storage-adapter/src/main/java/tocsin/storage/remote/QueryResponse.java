package tocsin.storage.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.promql.maths.GoNumber;

/// Reads a response of Prometheus's HTTP API. What a failure means is left to the caller.
///
/// @param json the body; a missing node if it is not JSON
public record QueryResponse(JsonNode json) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /// A series with its points in time order. A scalar or a string is one without labels.
  public record Series(Labels labels, List<Point> points) {}

  /// A timestamp with a text, or with the object of a native histogram.
  public record Point(long millis, JsonNode value) {
    public boolean isHistogram() {
      return value.isObject();
    }

    /// The value of a float, and NaN for anything else.
    public double numberOrNaN() {
      Double number = GoNumber.parse(value.asText());
      return number == null ? Double.NaN : number;
    }
  }

  /// Receives the series of a result.
  @FunctionalInterface
  public interface SeriesConsumer {
    void accept(Series series) throws IOException;
  }

  /// Accepts any body. One that does not come from the API is no success, and has no error.
  public static QueryResponse of(byte[] body) {
    try {
      return new QueryResponse(JSON.readTree(body));
    } catch (IOException _) {
      return new QueryResponse(MissingNode.getInstance());
    }
  }

  public boolean isSuccess() {
    return json.path("status").asText().equals("success");
  }

  /// The kind of a failure, such as `bad_data`; empty if there is none.
  public String errorType() {
    return json.path("errorType").asText();
  }

  /// The message of a failure; empty if there is none.
  public String error() {
    return json.path("error").asText();
  }

  public List<String> warnings() {
    return json.path("warnings").valueStream().map(JsonNode::asText).toList();
  }

  public List<String> infos() {
    return json.path("infos").valueStream().map(JsonNode::asText).toList();
  }

  public JsonNode data() {
    return json.path("data");
  }

  public String resultType() {
    return data().path("resultType").asText();
  }

  /// Decodes the result one series at a time, so that a large one is not held twice.
  ///
  /// @throws IOException if a sample is malformed, or the consumer fails
  public void forEachSeries(SeriesConsumer consumer) throws IOException {
    JsonNode result = data().path("result");
    String type = resultType();
    if (type.equals("scalar") || type.equals("string")) {
      consumer.accept(new Series(Labels.EMPTY, List.of(point(Labels.EMPTY, result))));
      return;
    }
    for (JsonNode series : result) {
      Labels labels = labels(series.path("metric"));
      consumer.accept(
          new Series(labels, type.equals("matrix") ? range(labels, series) : one(labels, series)));
    }
  }

  /// The whole result.
  ///
  /// @throws IOException if a sample is malformed
  public List<Series> series() throws IOException {
    var all = new ArrayList<Series>();
    forEachSeries(all::add);
    return all;
  }

  /// Reads an object of label names and values.
  public static Labels labels(JsonNode object) {
    var labels = new LabelsBuilder();
    object.forEachEntry((name, value) -> labels.set(name, value.asText()));
    return labels.build();
  }

  /// Reads a float as the API writes it.
  ///
  /// @throws NumberFormatException if it is none
  public static double number(JsonNode value) {
    String text = value.asText();
    return switch (text) {
      case "+Inf", "Inf" -> Double.POSITIVE_INFINITY;
      case "-Inf" -> Double.NEGATIVE_INFINITY;
      default -> Double.parseDouble(text);
    };
  }

  private static List<Point> one(Labels labels, JsonNode series) throws IOException {
    return List.of(point(labels, series.path(series.has("histogram") ? "histogram" : "value")));
  }

  private static List<Point> range(Labels labels, JsonNode series) throws IOException {
    var points = new ArrayList<Point>();
    for (String kind : List.of("values", "histograms")) {
      for (JsonNode pair : series.path(kind)) {
        points.add(point(labels, pair));
      }
    }
    points.sort(Comparator.comparingLong(Point::millis));
    return points;
  }

  private static Point point(Labels labels, JsonNode pair) throws IOException {
    JsonNode time = pair.path(0);
    JsonNode value = pair.path(1);
    if (pair.size() != 2
        || !time.isNumber()
        || !Double.isFinite(time.doubleValue())
        || !(value.isTextual() || value.isObject())) {
      throw new IOException("invalid sample of " + labels + ": expected a timestamp and a value");
    }
    return new Point(time.decimalValue().movePointRight(3).longValue(), value);
  }
}
