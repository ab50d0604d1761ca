package tocsin.server.api.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.memory.MemoryBudget;
import tocsin.server.api.prometheus.WriteResource.Protocol;
import tocsin.server.http.RequestScope;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.ingest.IngestMetrics;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.ingest.WriteOutcome;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

/// The status codes and written counts of remote write.
class WriteResourceTest {
  private static final String V1 = "application/x-protobuf";
  private static final String V2 = V1 + ";proto=io.prometheus.write.v2.Request";

  /// One sample of `up`, as a `prometheus.WriteRequest`.
  private static final byte[] MESSAGE =
      new ProtoOut(64)
          .message(
              1,
              new ProtoOut(64)
                  .message(1, new ProtoOut(32).text(1, "__name__").text(2, "up"))
                  .message(2, new ProtoOut(16).varint(2, 1_000)))
          .toBytes();

  /// The same as an `io.prometheus.write.v2.Request`, with the symbols `""`, `__name__` and `up`.
  private static final byte[] MESSAGE_V2 =
      HexFormat.of()
          .parseHex(
              "2200" + "22085f5f6e616d655f5f" + "22027570" + "2a09" + "0a020102" + "120310e807");

  private LocalStore store;
  private WriteResource resource;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    var metrics = new PrometheusRegistry();
    store = LocalStore.open(StoreSettings.of(folder), metrics, new Random(1));
    var receiver =
        new RemoteWriteReceiver(
            store,
            () -> Instant.ofEpochSecond(1),
            new IngestMetrics(metrics),
            new Metadata(MemoryBudget.unlimited()));
    resource = new WriteResource(receiver, new MessageMemory(MemoryBudget.unlimited(), metrics));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private Response write(@Nullable String encoding, @Nullable String type, byte[] body)
      throws IOException {
    return RequestScope.within(
        Optional.empty(), () -> resource.write(encoding, type, new ByteArrayInputStream(body)));
  }

  private Response write(String type, Protocol protocol) throws IOException {
    return write("snappy", type, Snappy.packed(protocol == Protocol.V2 ? MESSAGE_V2 : MESSAGE));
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
    Response stored = write(V2, Protocol.V2);
    assertThat(stored.getStatus()).isEqualTo(204);
    assertThat(written(stored)).containsExactly(1L, 0L, 0L);
    assertThat(written(WriteResource.answer(Protocol.V2, new WriteOutcome.Written(3, 2, 1))))
        .containsExactly(3L, 2L, 1L);
    var outOfOrder =
        new WriteOutcome.Refused(List.of("out of order sample for series {a=\"b\"}"), 2, 0, 0);
    Response refused = WriteResource.answer(Protocol.V2, outOfOrder);
    assertThat(refused.getStatus()).isEqualTo(400);
    assertThat(written(refused)).containsExactly(2L, 0L, 0L);
    Response failed = WriteResource.answer(Protocol.V2, new WriteOutcome.Failed("no space left"));
    assertThat(failed.getStatus()).isEqualTo(500);
    assertThat(written(failed)).containsExactly(0L, 0L, 0L);
    assertThat(store.headValues("__name__")).containsExactly("up");
  }

  @Test
  void version1ReportsOnlyTheStatus() throws IOException {
    Response response = write(V1, Protocol.V1);
    assertThat(response.getStatus()).isEqualTo(204);
    assertThat(written(response)).isEmpty();
    assertThat(store.headValues("__name__")).containsExactly("up");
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
    int status = write(type, expected).getStatus();
    assertThat(status).isEqualTo(expected == null ? 415 : 204);
    // A message that is read as the other version has no series.
    assertThat(store.headValues("__name__")).hasSize(expected == null ? 0 : 1);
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
