package tocsin.storage.remote;

import static tocsin.storage.remote.QueryResponse.number;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import tocsin.promql.histogram.Bounds;
import tocsin.promql.value.FloatHistogram;

/// Rebuilds a native histogram from the query API, which lists the bounds of populated buckets but
/// no schema. Bounds that fit no exponential schema become custom buckets.
final class JsonHistogram {
  private static final int MIN_SCHEMA = -4;
  private static final int MAX_SCHEMA = 8;

  /// Servers may round bounds differently in the last digits.
  private static final double BOUND_TOLERANCE = 1e-12;

  /// The boundary rules of the API.
  private static final int OPEN_LEFT = 0;

  private static final int OPEN_RIGHT = 1;
  private static final int CLOSED = 3;

  private final double count;
  private final double sum;
  private final List<Bucket> buckets = new ArrayList<>();

  private record Bucket(int rule, double lower, double upper, double count) {
    boolean isZeroBucket() {
      return rule == CLOSED && lower == -upper && Double.isFinite(upper);
    }
  }

  private JsonHistogram(JsonNode json) {
    count = number(json.path("count"));
    sum = number(json.path("sum"));
    for (JsonNode fields : json.path("buckets")) {
      var bucket =
          new Bucket(
              fields.path(0).asInt(),
              number(fields.path(1)),
              number(fields.path(2)),
              number(fields.path(3)));
      boolean ordered =
          bucket.lower() <= bucket.upper()
              && (buckets.isEmpty() || buckets.getLast().upper() <= bucket.lower());
      if (!ordered) {
        throw new IllegalArgumentException("histogram buckets are out of order");
      }
      buckets.add(bucket);
    }
  }

  /// Throws [IllegalArgumentException] if the histogram is malformed.
  static FloatHistogram read(JsonNode json) {
    var histogram = new JsonHistogram(json);
    // Finest first: without buckets any schema fits, and a coarse one would reduce the
    // resolution of later sums.
    for (int schema = MAX_SCHEMA; schema >= MIN_SCHEMA; schema--) {
      Optional<FloatHistogram> result = histogram.exponential(schema);
      if (result.isPresent()) {
        return result.get();
      }
    }
    return histogram.custom();
  }

  private Optional<FloatHistogram> exponential(int schema) {
    Bucket zero =
        buckets.stream()
            .filter(Bucket::isZeroBucket)
            .findFirst()
            .orElse(new Bucket(CLOSED, 0, 0, 0));
    var positive = new TreeMap<Integer, Double>();
    var negative = new TreeMap<Integer, Double>();
    for (Bucket bucket : buckets) {
      if (bucket.isZeroBucket()) {
        continue;
      }
      OptionalInt index =
          switch (bucket.rule()) {
            case OPEN_LEFT -> index(bucket.lower(), bucket.upper(), schema, zero.upper());
            case OPEN_RIGHT -> index(-bucket.upper(), -bucket.lower(), schema, zero.upper());
            default -> OptionalInt.empty();
          };
      if (index.isEmpty()) {
        return Optional.empty();
      }
      (bucket.rule() == OPEN_LEFT ? positive : negative).put(index.getAsInt(), bucket.count());
    }
    return Optional.of(
        new FloatHistogram(
            FloatHistogram.CounterResetHint.UNKNOWN,
            schema,
            zero.upper(),
            zero.count(),
            count,
            sum,
            spans(positive),
            counts(positive),
            spans(negative),
            counts(negative),
            new double[0]));
  }

  /// The index of the bucket with these absolute bounds. The zero bucket may cut off its inner end.
  private static OptionalInt index(double inner, double outer, int schema, double zeroThreshold) {
    if (inner <= 0) {
      return OptionalInt.empty();
    }
    double log2 = Math.log(Math.min(outer, Double.MAX_VALUE)) / Math.log(2);
    int index = (int) Math.round(Math.scalb(log2, schema)) + (Double.isInfinite(outer) ? 1 : 0);
    return isClose(outer, Bounds.upper(index, schema))
            && isClose(inner, Math.max(zeroThreshold, Bounds.upper(index - 1, schema)))
        ? OptionalInt.of(index)
        : OptionalInt.empty();
  }

  private static boolean isClose(double a, double b) {
    return a == b || Math.abs(a / b - 1) < BOUND_TOLERANCE;
  }

  private FloatHistogram custom() {
    double[] bounds =
        buckets.stream()
            .flatMapToDouble(bucket -> DoubleStream.of(bucket.lower(), bucket.upper()))
            .filter(Double::isFinite)
            .distinct()
            .toArray();
    var byIndex = new TreeMap<Integer, Double>();
    for (Bucket bucket : buckets) {
      int index = Arrays.binarySearch(bounds, bucket.upper());
      byIndex.merge(index < 0 ? bounds.length : index, bucket.count(), Double::sum);
    }
    return new FloatHistogram(
        FloatHistogram.CounterResetHint.UNKNOWN,
        FloatHistogram.CUSTOM_BUCKETS_SCHEMA,
        0,
        0,
        count,
        sum,
        spans(byIndex),
        counts(byIndex),
        FloatHistogram.Spans.NONE,
        new double[0],
        bounds);
  }

  private static FloatHistogram.Spans spans(SortedMap<Integer, Double> byIndex) {
    int[] offsets = new int[byIndex.size()];
    int[] lengths = new int[byIndex.size()];
    int size = 0;
    int next = 0;
    for (int index : byIndex.keySet()) {
      if (size == 0 || index != next) {
        offsets[size++] = index - next;
      }
      lengths[size - 1]++;
      next = index + 1;
    }
    return new FloatHistogram.Spans(Arrays.copyOf(offsets, size), Arrays.copyOf(lengths, size));
  }

  private static double[] counts(SortedMap<Integer, Double> byIndex) {
    return byIndex.values().stream().mapToDouble(Double::doubleValue).toArray();
  }
}
