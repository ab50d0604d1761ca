package tocsin.server.api.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.memory.MemoryBudget;
import tocsin.server.http.RequestScope;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.otlp.OtlpMetrics;
import tocsin.storage.otlp.OtlpReceiver;
import tocsin.storage.otlp.OtlpTranslation;

/// The encodings and compression of OTLP requests.
final class OtlpResourceTest {
  private LocalStore store;
  private OtlpResource resource;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    var metrics = new PrometheusRegistry();
    store = LocalStore.open(StoreSettings.of(folder), metrics, new Random(1));
    var receiver =
        new OtlpReceiver(
            store,
            Instant::now,
            () -> OtlpTranslation.DEFAULT,
            new OtlpMetrics(metrics),
            new Metadata(MemoryBudget.unlimited()));
    resource =
        new OtlpResource(
            Optional.of(receiver), new MessageMemory(MemoryBudget.unlimited(), metrics));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private String post(String compression, String type, byte[] body) throws IOException {
    Response response =
        RequestScope.within(
            Optional.empty(),
            () -> resource.write(compression, type, new ByteArrayInputStream(body)));
    return response.getStatus()
        + " "
        + (response.getEntity() instanceof byte[] bytes
            ? response.getMediaType() + " " + new String(bytes, UTF_8)
            : "text");
  }

  @ParameterizedTest
  @CsvSource({
    ", application/x-protobuf, 200 application/x-protobuf",
    "identity, application/json, 200 application/json {}",
    ", Application/JSON; charset=utf-8, 200 application/json {}",
    ", text/plain, 400 text",
    "br, application/json, 400 text"
  })
  void theResponseHasTheEncodingOfTheRequest(String compression, String type, String expected)
      throws IOException {
    // Each of these is an empty request in its own encoding, and invalid in the other.
    byte[] body = type.endsWith("protobuf") ? new byte[] {0x0a, 0} : "{}".getBytes(UTF_8);

    assertThat(post(compression, type, body).strip()).isEqualTo(expected);
  }

  @Test
  void gzipThatEndsEarlyOrIsDamagedIsTheSendersFault() throws IOException {
    var packed = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(packed)) {
      gzip.write("{}".getBytes(UTF_8));
    }
    byte[] whole = packed.toByteArray();
    assertThat(post("GZIP", "application/json", whole)).isEqualTo("200 application/json {}");

    for (int length = 0; length < whole.length; length++) {
      assertThat(post("gzip", "application/json", Arrays.copyOf(whole, length)))
          .isEqualTo(
              "400 application/json {\"code\":3,\"message\":\"the request body ends early\"}");
    }
    whole[whole.length - 1]++;
    assertThat(post("gzip", "application/x-protobuf", whole))
        .startsWith("400 application/x-protobuf \b\3")
        .contains("gzip: ");
  }
}
