package tocsin.server.api.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.memory.MemoryBudget;
import tocsin.server.api.prometheus.RemoteWrite.Outcome;
import tocsin.server.api.prometheus.RemoteWrite.Protocol;

/// The status codes and written counts of remote write.
class WriteResourceTest {
  private static final String V1 = "application/x-protobuf";
  private static final String V2 = V1 + ";proto=io.prometheus.write.v2.Request";
  private static final byte[] MESSAGE = {1, 2, 3};

  private final List<Protocol> protocols = new ArrayList<>();
  private Outcome outcome = new Outcome.Written(3, 2, 1);

  private Response write(@Nullable String encoding, @Nullable String type, byte[] body)
      throws IOException {
    RemoteWrite storage =
        (protocol, message) -> {
          assertThat(message).isEqualTo(MESSAGE);
          protocols.add(protocol);
          return outcome;
        };
    return new WriteResource(
            storage, new MessageMemory(MemoryBudget.unlimited(), new PrometheusRegistry()))
        .write(encoding, type, new ByteArrayInputStream(body));
  }

  private Response write(String type) throws IOException {
    return write("snappy", type, Snappy.packed(MESSAGE));
  }

  private static List<Object> written(Response response) {
    var counts = new ArrayList<>();
    for (String what : List.of("Samples", "Histograms", "Exemplars")) {
      String name = "X-Prometheus-Remote-Write-" + what + "-Written";
      counts.addAll(response.getHeaders().getOrDefault(name, List.of()));
    }
    return counts;
  }

  @Test
  void version2AlwaysReportsWrittenCounts() throws IOException {
    assertThat(write(V2).getStatus()).isEqualTo(204);
    assertThat(written(write(V2))).containsExactly(3L, 2L, 1L);
    outcome = new Outcome.Refused(List.of("out of order sample for series {a=\"b\"}"), 2, 0, 0);
    Response refused = write(V2);
    assertThat(refused.getStatus()).isEqualTo(400);
    assertThat(written(refused)).containsExactly(2L, 0L, 0L);
    outcome = new Outcome.Failed("no space left");
    Response failed = write(V2);
    assertThat(failed.getStatus()).isEqualTo(500);
    assertThat(written(failed)).containsExactly(0L, 0L, 0L);
    assertThat(protocols).containsOnly(Protocol.V2);
  }

  @Test
  void version1ReportsOnlyTheStatus() throws IOException {
    Response response = write(V1);
    assertThat(response.getStatus()).isEqualTo(204);
    assertThat(written(response)).isEmpty();
    assertThat(protocols).containsExactly(Protocol.V1);
  }

  @ParameterizedTest
  @CsvSource({
    "'',V1",
    "application/x-protobuf,V1",
    "application/x-protobuf;proto=prometheus.WriteRequest,V1",
    "application/x-protobuf; proto=io.prometheus.write.v2.Request,V2",
    "Application/X-Protobuf ;\tPROTO=io.prometheus.write.v2.Request;,V2",
    "application/x-protobuf; proto=\"io.prometheus.write.v2.Request\",V2",
    "application/x-protobuf; proto=other,",
    "application/x-protobuf;a=b;proto=io.prometheus.write.v2.Request,V2",
    "application/x-protobuf;proto=other,",
    "application/x-protobuf;proto,",
    "application/json,",
    "' application/x-protobuf',V1"
  })
  void theContentTypeSelectsTheProtocol(String type, @Nullable Protocol expected)
      throws IOException {
    int status = write(type).getStatus();
    assertThat(status).isEqualTo(expected == null ? 415 : 204);
    assertThat(protocols).isEqualTo(expected == null ? List.of() : List.of(expected));
  }

  @Test
  void bodiesMustBeSnappyEvenWithoutContentEncoding() throws IOException {
    assertThat(write(null, V1, Snappy.packed(MESSAGE)).getStatus()).isEqualTo(204);
    assertThat(write("gzip", V1, Snappy.packed(MESSAGE)).getStatus()).isEqualTo(415);
    assertThat(write("snappy", V1, new byte[] {-1, -1, -1}).getStatus()).isEqualTo(400);
    assertThat(write("snappy", V1, new byte[0]).getStatus()).isEqualTo(400);
    assertThat(write("snappy", V1, new byte[33 << 20]).getStatus()).isEqualTo(413);
  }
}
