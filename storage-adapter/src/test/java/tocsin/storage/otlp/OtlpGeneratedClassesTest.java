package tocsin.storage.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.promql.histogram.HistogramText;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

/// Checks our decoder against OpenTelemetry's generated classes.
final class OtlpGeneratedClassesTest {
  private static final long NOW = 1_767_268_800_000L;
  private static final OtlpTranslation PROMOTING =
      new OtlpTranslation(
          false, true, true, Set.of(), true, true, true, true, true, Duration.ofMinutes(5));

  @TempDir Path folder;
  private LocalStore store;
  private final Metadata metadata = new Metadata(MemoryBudget.unlimited());

  @BeforeEach
  void open() throws Exception {
    store = open("own");
  }

  private LocalStore open(String name) throws Exception {
    return LocalStore.open(
        StoreSettings.of(folder.resolve(name)), new PrometheusRegistry(), new Random(1));
  }

  @AfterEach
  void close() throws Exception {
    store.close();
  }

  private OtlpOutcome write(OtlpTranslation rules, byte[] message) {
    return new OtlpReceiver(
            store,
            () -> Instant.ofEpochMilli(NOW),
            () -> rules,
            new OtlpMetrics(new PrometheusRegistry()),
            metadata)
        .write(message);
  }

  private static List<String> samples(LocalStore of) throws Exception {
    var all = new ArrayList<String>();
    try (var selector = of.prepare(List.of(Matcher.promql(MatchType.MATCHES, "__name__", ".+")))) {
      for (var series : selector.select(0, Long.MAX_VALUE).series()) {
        var into = new SampleBuffer();
        series.read(0, Long.MAX_VALUE, into);
        for (int i = 0; i < into.size(); i++) {
          var histogram = into.histogram(i);
          Object value =
              histogram == null
                  ? Double.doubleToRawLongBits(into.value(i))
                  : HistogramText.text(histogram);
          all.add(series.labels() + " " + into.timestamp(i) + " " + value);
        }
      }
    }
    all.sort(null);
    return all;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bothDecodersStoreTheSame(boolean promoting) throws Exception {
    OtlpTranslation rules = promoting ? PROMOTING : OtlpTranslation.DEFAULT;
    var expectedMetadata = new Metadata(MemoryBudget.unlimited());
    try (LocalStore expected = open("generated")) {
      for (int seed = 0; seed < 3; seed++) {
        byte[] request = new GeneratedRequests(seed, NOW + seed * 1000L).request(true);
        assertThat(write(rules, request)).isEqualTo(new OtlpOutcome.Read(0, ""));
        GeneratedDecoder.write(request, expected, rules, expectedMetadata, NOW);
      }
      assertThat(samples(store))
          .hasSizeGreaterThan(3 * GeneratedRequests.POINTS)
          .isEqualTo(samples(expected));
      assertThat(store.exemplars().find(List.of(List.of()), 0, Long.MAX_VALUE))
          .isNotEmpty()
          .isEqualTo(expected.exemplars().find(List.of(List.of()), 0, Long.MAX_VALUE));
      assertThat(metadata.all()).isNotEmpty().isEqualTo(expectedMetadata.all());
    }
  }

  private static ExportMetricsServiceRequest gauge(AnyValue.Builder attribute) {
    var request = ExportMetricsServiceRequest.newBuilder();
    request
        .addResourceMetricsBuilder()
        .addScopeMetricsBuilder()
        .addMetricsBuilder()
        .setName("m")
        .getGaugeBuilder()
        .addDataPointsBuilder()
        .setTimeUnixNano(NOW * 1_000_000)
        .setAsInt(0)
        .addAttributesBuilder()
        .setKey("a")
        .setValue(attribute);
    return request.build();
  }

  @Test
  void nestedAttributesBecomeJson() throws Exception {
    var value = AnyValue.newBuilder();
    var list =
        value
            .getKvlistValueBuilder()
            .addValuesBuilder()
            .setKey("k")
            .getValueBuilder()
            .getArrayValueBuilder();
    list.addValuesBuilder().setIntValue(-1);
    list.addValuesBuilder().setBoolValue(false);
    list.addValuesBuilder();

    write(OtlpTranslation.DEFAULT, gauge(value).toByteArray());

    assertThat(samples(store))
        .singleElement()
        .asString()
        .contains("a=\"{\\\"k\\\":[-1,false,null]}\"");
  }

  @Test
  void invalidUtf8IsReplacedWhereGeneratedClassesRejectTheRequest() throws Exception {
    byte[] request = gauge(AnyValue.newBuilder().setStringValue("x~y")).toByteArray();
    request[new String(request, StandardCharsets.ISO_8859_1).indexOf("x~y") + 1] = (byte) 0xff;

    assertThatThrownBy(() -> ExportMetricsServiceRequest.parseFrom(request))
        .isInstanceOf(InvalidProtocolBufferException.class);
    assertThat(write(OtlpTranslation.DEFAULT, request)).isEqualTo(new OtlpOutcome.Read(0, ""));
    assertThat(samples(store)).singleElement().asString().contains("a=\"x\ufffdy\"");
  }

  @Test
  void pointsBeforeAFaultAreStoredWhereGeneratedClassesRejectTheRequest() throws Exception {
    byte[] whole = gauge(AnyValue.newBuilder().setIntValue(1)).toByteArray();
    byte[] request = Arrays.copyOf(whole, whole.length + 1);

    assertThatThrownBy(() -> ExportMetricsServiceRequest.parseFrom(request))
        .isInstanceOf(InvalidProtocolBufferException.class);
    assertThat(write(OtlpTranslation.DEFAULT, request)).isInstanceOf(OtlpOutcome.Unreadable.class);
    assertThat(samples(store)).hasSize(1);
  }

  @Test
  void generatedClassesReadAPartialSuccess() throws Exception {
    var response = ExportMetricsServiceResponse.parseFrom(new OtlpOutcome.Read(2, "late").answer());

    assertThat(response.getPartialSuccess().getRejectedDataPoints()).isEqualTo(2);
    assertThat(response.getPartialSuccess().getErrorMessage()).isEqualTo("late");
  }
}
