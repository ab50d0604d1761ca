package tocsin.storage.otlp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.storage.codec.CorruptDataException;

/// Checks the translation from JSON against OpenTelemetry's generated classes.
final class OtlpJsonTest {
  private static final String GAUGE =
      "{'resourceMetrics':[{'scopeMetrics':[{'metrics':[{'gauge':{'dataPoints':[%s]}}]}]}]}";

  /// Converts a message to what Jackson writes as OTLP's JSON.
  ///
  /// @param standard whether to use camel case, quoted 64-bit integers and numbers for enums
  private static Object tree(Object value, String name, boolean standard) {
    return switch (value) {
      case Message message -> {
        var fields = new LinkedHashMap<String, Object>();
        message
            .getAllFields()
            .forEach((field, each) ->
                fields.put(
                    standard ? field.getJsonName() : field.getName(),
                    tree(each, field.getName(), standard)));
        yield fields;
      }
      case List<?> list -> list.stream().map(each -> tree(each, name, standard)).toList();
      case ByteString bytes ->
          name.endsWith("_id")
              ? HexFormat.of().formatHex(bytes.toByteArray())
              : bytes.toByteArray();
      case EnumValueDescriptor constant -> standard ? constant.getNumber() : constant.getName();
      case Long number -> standard ? number.toString() : number;
      default -> value;
    };
  }

  private static ExportMetricsServiceRequest parse(String json) throws IOException {
    return ExportMetricsServiceRequest.parseFrom(
        OtlpJson.toProtobuf(json.replace('\'', '"').getBytes(UTF_8), _ -> {}));
  }

  private static NumberDataPoint point(String json) throws IOException {
    return parse(GAUGE.formatted(json))
        .getResourceMetrics(0)
        .getScopeMetrics(0)
        .getMetrics(0)
        .getGauge()
        .getDataPoints(0);
  }

  /// Prometheus has no place for a histogram's minimum and maximum.
  private static List<String> usedFields(Message message) {
    return message.toString().lines().filter(line -> !line.matches(" *(min|max): .*")).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRequestHasTheSameFieldsAsInProtobuf(boolean standard) throws Exception {
    var request =
        ExportMetricsServiceRequest.parseFrom(
            new GeneratedRequests(1, 1_767_268_800_000L).request(true));
    byte[] json = new ObjectMapper().writeValueAsBytes(tree(request, "", standard));
    var reserved = new AtomicLong();

    byte[] protobuf = OtlpJson.toProtobuf(json, reserved::addAndGet);

    assertThat(usedFields(ExportMetricsServiceRequest.parseFrom(protobuf)))
        .isEqualTo(usedFields(request));
    assertThat(reserved.get()).isGreaterThan(protobuf.length);
  }

  @Test
  void otherSpellingsAndUnknownFieldsAreAccepted() throws Exception {
    assertThat(
            point("{'asDouble':'-Infinity','future':[{'asDouble':1}],'flags':null}").getAsDouble())
        .isEqualTo(Double.NEGATIVE_INFINITY);
    assertThat(point("{'asDouble':'NaN'}").getAsDouble()).isNaN();
    assertThat(point("{'asInt':'-9223372036854775808'}").getAsInt()).isEqualTo(Long.MIN_VALUE);
    assertThat(point("{'timeUnixNano':1.7672688e18}").getTimeUnixNano())
        .isEqualTo(1_767_268_800_000_000_000L);
    assertThat(point("{'timeUnixNano':'18446744073709551615'}").getTimeUnixNano()).isEqualTo(-1);
    assertThat(parse("{}").getResourceMetricsList()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'asInt':'many'}|a 64-bit integer
          {'asInt':'1e999999999'}|a 64-bit integer
          {'timeUnixNano':-1}|an unsigned 64-bit integer
          {'asDouble':{}}|a number
          {'attributes':{}}|an array
          {'attributes':[{'key':1}]}|a string
          """)
  void aWrongValueRejectsItsPointWithItsPath(String point, String expected) throws Exception {
    var points =
        parse(GAUGE.formatted(point + ",{'asInt':7}"))
            .getResourceMetrics(0)
            .getScopeMetrics(0)
            .getMetrics(0)
            .getGauge()
            .getDataPointsList();
    assertThat(
            points
                .getFirst()
                .getUnknownFields()
                .getField(OtlpJson.POINT_ERROR)
                .getLengthDelimitedList()
                .getFirst()
                .toStringUtf8())
        .startsWith(
            "json: expected "
                + expected
                + " at /resourceMetrics/0/scopeMetrics/0/metrics/0/gauge/dataPoints/0");
    assertThat(points.get(1).getAsInt()).isEqualTo(7);
  }

  @Test
  void aWrongValueOutsideAPointIsNamedWithItsPath() {
    assertThatThrownBy(() -> point("null"))
        .hasMessage(
            "json: expected an object at"
                + " /resourceMetrics/0/scopeMetrics/0/metrics/0/gauge/dataPoints/0");
  }

  @Test
  void aNumberThatIsNoLongIsReadAsADouble() throws Exception {
    NumberDataPoint point =
        point(
            "{'asInt':1.5,'attributes':[{'value':{'intValue':1e21}},{'value':{'int_value':'1e300'}}]}");
    assertThat(point.getAsDouble()).isEqualTo(1.5);
    assertThat(point.getAttributesList())
        .map(each -> each.getValue().getDoubleValue())
        .containsExactly(1e21, 1e300);
  }

  @Test
  void anIdMayBeBase64AndAWrongExemplarIsLeftOut() throws Exception {
    NumberDataPoint point =
        point(
            "{'exemplars':[{'traceId':'xyz','other':[{}]},{'traceId':'AAECAwQFBgcICQoLDA0ODw==','spanId':'AAECAwQFBgc'}],'asInt':1}");
    assertThat(point.getAsInt()).isEqualTo(1);
    assertThat(point.getExemplarsList())
        .flatMap(each -> List.of(each.getTraceId(), each.getSpanId()))
        .map(id -> HexFormat.of().formatHex(id.toByteArray()))
        .containsExactly("000102030405060708090a0b0c0d0e0f", "0001020304050607");
  }

  @Test
  void incompleteTrailingAndDeeplyNestedTextIsRefused() {
    byte[] whole = GAUGE.formatted("{'asDouble':1,'other':[1]}").replace('\'', '"').getBytes(UTF_8);
    for (int length = 0; length < whole.length; length++) {
      byte[] cut = Arrays.copyOf(whole, length);
      assertThatThrownBy(() -> OtlpJson.toProtobuf(cut, _ -> {}))
          .isInstanceOf(CorruptDataException.class);
    }
    assertThatThrownBy(() -> parse("{}{}")).hasMessageContaining("after the end");
    assertThatThrownBy(
            () -> point("{'attributes':[{'value':" + "{'arrayValue':{'values':[".repeat(100_000)))
        .hasMessageContaining("depth");
  }
}
