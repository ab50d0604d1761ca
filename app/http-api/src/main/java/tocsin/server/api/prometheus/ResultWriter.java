package tocsin.server.api.prometheus;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import tocsin.promql.eval.Points;
import tocsin.promql.eval.Result;
import tocsin.promql.histogram.BucketView;
import tocsin.promql.value.FloatHistogram;

/// Writes query results in Prometheus's format.
final class ResultWriter {
  private ResultWriter() {}

  /// Returns the first `limit` series; 0 means no limit.
  static Result.Value limited(Result.Value value, int limit) {
    return switch (value) {
      case Result.Value.Vector(var samples) when limit > 0 && samples.size() > limit ->
          new Result.Value.Vector(samples.subList(0, limit));
      case Result.Value.Matrix(var series) when limit > 0 && series.size() > limit ->
          new Result.Value.Matrix(series.subList(0, limit));
      case Result.Value.Vector vector -> vector;
      case Result.Value.Matrix matrix -> matrix;
      case Result.Value.Scalar scalar -> scalar;
      case Result.Value.Text text -> text;
    };
  }

  /// Writes the fields `resultType` and `result`.
  static void result(JsonGenerator json, Result.Value value) throws IOException {
    switch (value) {
      case Result.Value.Scalar(long at, double number) -> {
        type(json, "scalar");
        point(json, at, Numbers.plain(number));
      }
      case Result.Value.Text(long at, String text) -> {
        type(json, "string");
        point(json, at, text);
      }
      case Result.Value.Vector(var samples) -> vector(json, samples);
      case Result.Value.Matrix(var series) -> matrix(json, series);
    }
  }

  private static void type(JsonGenerator json, String type) throws IOException {
    json.writeStringField("resultType", type);
    json.writeFieldName("result");
  }

  private static void vector(JsonGenerator json, List<Result.Sample> samples) throws IOException {
    type(json, "vector");
    json.writeStartArray();
    for (Result.Sample sample : samples) {
      json.writeStartObject();
      json.writeFieldName("metric");
      RuleWriter.labels(json, sample.labels());
      FloatHistogram histogram = sample.histogram();
      if (histogram == null) {
        json.writeFieldName("value");
        point(json, sample.timestampMillis(), Numbers.sample(sample.value()));
      } else {
        json.writeFieldName("histogram");
        histogram(json, sample.timestampMillis(), histogram);
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void matrix(JsonGenerator json, List<Result.Series> all) throws IOException {
    type(json, "matrix");
    json.writeStartArray();
    var floats = new SampleArrayWriter(json);
    for (Result.Series series : all) {
      json.writeStartObject();
      json.writeFieldName("metric");
      RuleWriter.labels(json, series.labels());
      floats.write(series.points());
      histograms(json, series.points());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void histograms(JsonGenerator json, Points points) throws IOException {
    boolean started = false;
    for (int i = 0; points.mayHoldHistograms() && i < points.size(); i++) {
      FloatHistogram histogram = points.histogram(i);
      if (histogram != null) {
        if (!started) {
          json.writeArrayFieldStart("histograms");
          started = true;
        }
        histogram(json, points.timestampMillis(i), histogram);
      }
    }
    if (started) {
      json.writeEndArray();
    }
  }

  private static void point(JsonGenerator json, long at, String value) throws IOException {
    json.writeStartArray();
    json.writeNumber(Numbers.time(at));
    json.writeString(value);
    json.writeEndArray();
  }

  private static void histogram(JsonGenerator json, long at, FloatHistogram histogram)
      throws IOException {
    json.writeStartArray();
    json.writeNumber(Numbers.time(at));
    json.writeStartObject();
    json.writeStringField("count", Numbers.sample(histogram.count()));
    json.writeStringField("sum", Numbers.sample(histogram.sum()));
    boolean started = false;
    for (BucketView bucket : BucketView.of(histogram)) {
      if (bucket.count() == 0) {
        continue;
      }
      if (!started) {
        json.writeArrayFieldStart("buckets");
        started = true;
      }
      json.writeStartArray();
      json.writeNumber(rule(bucket));
      json.writeString(Numbers.sample(bucket.lower()));
      json.writeString(Numbers.sample(bucket.upper()));
      json.writeString(Numbers.sample(bucket.count()));
      json.writeEndArray();
    }
    if (started) {
      json.writeEndArray();
    }
    json.writeEndObject();
    json.writeEndArray();
  }

  /// 0: open left, 1: open right, 2: open both, 3: closed both.
  private static int rule(BucketView bucket) {
    if (bucket.lowerInclusive()) {
      return bucket.upperInclusive() ? 3 : 1;
    }
    return bucket.upperInclusive() ? 0 : 2;
  }

  static void stats(JsonGenerator json, Result.Stats stats, Duration took) throws IOException {
    json.writeObjectFieldStart("stats");
    json.writeObjectFieldStart("timings");
    RuleWriter.seconds(json, "execTotalTime", took);
    json.writeEndObject();
    json.writeObjectFieldStart("samples");
    json.writeNumberField("totalQueryableSamples", stats.queryableSamples());
    json.writeNumberField("peakSamples", stats.peakSamples());
    json.writeEndObject();
    json.writeEndObject();
  }
}
