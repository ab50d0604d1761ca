package tocsin.storage.otlp;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The fields of OTLP's metric messages that Tocsin reads, by their names in JSON.
final class JsonSchema {
  /// The message that a request consists of.
  static final String REQUEST = "ExportMetricsServiceRequest";

  /// Each message is followed by its fields: name, number and type. A type in upper case is a
  /// [Scalar], and `[]` marks a repeated field.
  private static final String MESSAGES =
      """
      ExportMetricsServiceRequest
        resourceMetrics 1 ResourceMetrics[]
      ResourceMetrics
        resource 1 Resource, scopeMetrics 2 ScopeMetrics[]
      Resource
        attributes 1 KeyValue[]
      ScopeMetrics
        scope 1 InstrumentationScope, metrics 2 Metric[], schemaUrl 3 STRING
      InstrumentationScope
        name 1 STRING, version 2 STRING, attributes 3 KeyValue[]
      Metric
        name 1 STRING, description 2 STRING, unit 3 STRING, gauge 5 Gauge, sum 7 Sum
        histogram 9 Histogram, exponentialHistogram 10 ExponentialHistogram
        summary 11 Summary
      Gauge
        dataPoints 1 NumberDataPoint[]
      Sum
        dataPoints 1 NumberDataPoint[], aggregationTemporality 2 TEMPORALITY
        isMonotonic 3 BOOL
      Histogram
        dataPoints 1 HistogramDataPoint[], aggregationTemporality 2 TEMPORALITY
      ExponentialHistogram
        dataPoints 1 ExponentialHistogramDataPoint[], aggregationTemporality 2 TEMPORALITY
      Summary
        dataPoints 1 SummaryDataPoint[]
      NumberDataPoint
        startTimeUnixNano 2 FIXED64, timeUnixNano 3 FIXED64, asDouble 4 DOUBLE
        exemplars 5 Exemplar[], asInt 6 SFIXED64, attributes 7 KeyValue[], flags 8 UINT64
      HistogramDataPoint
        startTimeUnixNano 2 FIXED64, timeUnixNano 3 FIXED64, count 4 FIXED64, sum 5 DOUBLE
        bucketCounts 6 FIXED64[], explicitBounds 7 DOUBLE[], exemplars 8 Exemplar[]
        attributes 9 KeyValue[], flags 10 UINT64
      ExponentialHistogramDataPoint
        attributes 1 KeyValue[], startTimeUnixNano 2 FIXED64, timeUnixNano 3 FIXED64
        count 4 FIXED64, sum 5 DOUBLE, scale 6 SINT32, zeroCount 7 FIXED64
        positive 8 Buckets, negative 9 Buckets, flags 10 UINT64, exemplars 11 Exemplar[]
        zeroThreshold 14 DOUBLE
      Buckets
        offset 1 SINT32, bucketCounts 2 UINT64[]
      SummaryDataPoint
        startTimeUnixNano 2 FIXED64, timeUnixNano 3 FIXED64, count 4 FIXED64, sum 5 DOUBLE
        quantileValues 6 ValueAtQuantile[], attributes 7 KeyValue[], flags 8 UINT64
      ValueAtQuantile
        quantile 1 DOUBLE, value 2 DOUBLE
      Exemplar
        timeUnixNano 2 FIXED64, asDouble 3 DOUBLE, spanId 4 HEX, traceId 5 HEX
        asInt 6 SFIXED64, filteredAttributes 7 KeyValue[]
      KeyValue
        key 1 STRING, value 2 AnyValue
      AnyValue
        stringValue 1 STRING, boolValue 2 BOOL, intValue 3 INT64, doubleValue 4 DOUBLE
        arrayValue 5 ArrayValue, kvlistValue 6 KeyValueList, bytesValue 7 BASE64
      ArrayValue
        values 1 AnyValue[]
      KeyValueList
        values 1 KeyValue[]
      """;

  private static final Map<String, Map<String, Field>> FIELDS = parse();

  /// The types of values that are not messages.
  enum Scalar {
    STRING,
    BOOL,
    DOUBLE,
    INT64,
    UINT64,
    SINT32,
    FIXED64,
    SFIXED64,
    HEX,
    BASE64,
    TEMPORALITY
  }

  /// A field of a message.
  ///
  /// @param scalar null if the field holds the message `type`
  record Field(int number, String type, @Nullable Scalar scalar, boolean repeated) {
    boolean isDataPoint() {
      return type.endsWith("DataPoint");
    }

    boolean isExemplar() {
      return type.equals("Exemplar");
    }
  }

  private JsonSchema() {}

  /// A message's fields, by their names in camel case and in snake case.
  static Map<String, Field> fields(String message) {
    return Objects.requireNonNull(FIELDS.get(message), message);
  }

  private static Map<String, Map<String, Field>> parse() {
    var messages = new HashMap<String, Map<String, Field>>();
    var fields = new HashMap<String, Field>();
    for (String line : MESSAGES.lines().toList()) {
      if (!line.startsWith(" ")) {
        fields = new HashMap<>();
        messages.put(line, fields);
        continue;
      }
      for (String declaration : line.split(",", -1)) {
        String[] words = declaration.strip().split(" ", -1);
        String type = words[2].replace("[]", "");
        Scalar scalar = type.equals(type.toUpperCase(Locale.ROOT)) ? Scalar.valueOf(type) : null;
        var field = new Field(Integer.parseInt(words[1]), type, scalar, words[2].endsWith("[]"));
        fields.put(words[0], field);
        fields.put(words[0].replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT), field);
      }
    }
    return messages;
  }
}
