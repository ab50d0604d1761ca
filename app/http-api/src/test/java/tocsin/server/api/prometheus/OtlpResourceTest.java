package tocsin.server.api.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.memory.MemoryBudget;

/// The encodings and compression of OTLP requests.
final class OtlpResourceTest {
  private static final class Echo implements OtlpWrite {
    @Override
    public Outcome write(Encoding encoding, byte[] message, LongConsumer memory) {
      return new Outcome.Read((encoding + " " + new String(message, UTF_8)).getBytes(UTF_8));
    }

    @Override
    public Outcome unreadable(Encoding encoding, String reason) {
      return new Outcome.Unreadable((encoding + " " + reason).getBytes(UTF_8));
    }
  }

  private static String post(String compression, String type, byte[] body) throws IOException {
    var memory = new MessageMemory(MemoryBudget.unlimited(), new PrometheusRegistry());
    Response response =
        new OtlpResource(Optional.of(new Echo()), memory)
            .write(compression, type, new ByteArrayInputStream(body));
    return response.getStatus()
        + " "
        + (response.getEntity() instanceof byte[] bytes
            ? response.getMediaType() + " " + new String(bytes, UTF_8)
            : "text");
  }

  @ParameterizedTest
  @CsvSource({
    ", application/x-protobuf, 200 application/x-protobuf PROTOBUF body",
    "identity, application/json, 200 application/json JSON body",
    ", Application/JSON; charset=utf-8, 200 application/json JSON body",
    ", text/plain, 400 text",
    "br, application/json, 400 text"
  })
  void theResponseHasTheEncodingOfTheRequest(String compression, String type, String expected)
      throws IOException {
    assertThat(post(compression, type, "body".getBytes(UTF_8))).isEqualTo(expected);
  }

  @Test
  void gzipThatEndsEarlyOrIsDamagedIsTheSendersFault() throws IOException {
    var packed = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(packed)) {
      gzip.write("body".getBytes(UTF_8));
    }
    byte[] whole = packed.toByteArray();
    assertThat(post("GZIP", "application/json", whole)).isEqualTo("200 application/json JSON body");

    for (int length = 0; length < whole.length; length++) {
      assertThat(post("gzip", "application/json", Arrays.copyOf(whole, length)))
          .isEqualTo("400 application/json JSON the request body ends early");
    }
    whole[whole.length - 1]++;
    assertThat(post("gzip", "application/x-protobuf", whole))
        .startsWith("400 application/x-protobuf PROTOBUF gzip: ");
  }
}
