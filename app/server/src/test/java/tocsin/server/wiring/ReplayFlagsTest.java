package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// A member's replay evaluates rules with that member's PromQL flags.
class ReplayFlagsTest {
  @TempDir private Path folder;

  @Test
  void usesTheLookbackAndTheFeaturesOfTheMember() throws Throwable {
    Path rules = folder.resolve("rules.yml");
    Files.writeString(
        rules,
        """
        groups:
        - name: g
          rules: [{alert: Long, expr: 'sort_by_label(queue > 10, "job")', for: 10m}]
        """);
    try (var site = new Installation(folder)) {
      Endpoint api =
          site.tocsin(
              "data",
              "--rules=" + rules,
              "--query.lookback-delta=15m",
              "--enable-feature=promql-experimental-functions");
      Instant now = Instant.now();
      Instant start = now.minus(Duration.ofMinutes(50));
      eventually(() -> api.get("/-/ready"));
      writeEveryTenMinutes(api, start, now);

      String job =
          api.send(
              "POST",
              "/api/tocsin/v1/replay",
              "{\"from\": \"%s\", \"to\": \"%s\"}".formatted(start, now));
      String path = "/api/tocsin/v1/replay/" + new ObjectMapper().readTree(job).path("id").asText();

      eventually(() -> assertThat(api.json(path).has("report")).isTrue());
      assertThat(api.json(path).at("/report/after/fired").asInt()).isOne();
    }
  }

  private static void writeEveryTenMinutes(Endpoint api, Instant start, Instant end)
      throws Exception {
    ProtoOut series = SeriesProto.series(Labels.of("__name__", "queue"));
    for (Instant at = start; !at.isAfter(end); at = at.plus(Duration.ofMinutes(10))) {
      series = SeriesProto.addSample(series, at.toEpochMilli(), 50);
    }
    byte[] body = SeriesProto.compress(new ProtoOut(64).message(1, series).toBytes());
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(api.url() + "/api/v1/write"))
            .header("Content-Type", "application/x-protobuf")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(204);
    }
  }
}
