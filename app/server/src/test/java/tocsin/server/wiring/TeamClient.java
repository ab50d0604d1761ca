package tocsin.server.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.server.fixture.Endpoint;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Calls a member with the token of a team, or of `admin`.
record TeamClient(Endpoint member, String name) {
  static final String WEB_CONFIG =
      """
      bearer_tokens:
        admin: {token: admin-0123456789abcdef, role: admin}
        shop: {token: shop-0123456789abcdef, role: editor, scope: {team: [shop]}}
        bank: {token: bank-0123456789abcdef, role: editor, scope: {team: [bank]}}
        both: {token: both-0123456789abcdef, role: editor, scope: {team: [bank, shop]}}
        sender: {token: sender-0123456789abcdef, role: sender}
      """;

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /// A response.
  record Reply(int status, byte[] bytes) {
    String text() {
      return new String(bytes, UTF_8);
    }

    JsonNode json() throws IOException {
      return new ObjectMapper().readTree(bytes);
    }

    Reply ok() {
      assertThat(status).as(text()).isBetween(200, 299);
      return this;
    }
  }

  Reply call(String method, String path, String type, byte[] body)
      throws IOException, InterruptedException {
    HttpResponse<byte[]> response =
        HTTP.send(
            HttpRequest.newBuilder(URI.create(member.url() + path))
                .header("Authorization", "Bearer " + name + "-0123456789abcdef")
                .header("Content-Type", type)
                .timeout(Duration.ofMinutes(1))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .build(),
            HttpResponse.BodyHandlers.ofByteArray());
    return new Reply(response.statusCode(), response.body());
  }

  Reply get(String path) throws IOException, InterruptedException {
    return call("GET", path, "application/json", new byte[0]);
  }

  String text(String path) throws IOException, InterruptedException {
    return get(path).ok().text();
  }

  /// Posts JSON that is written with single quotes.
  Reply post(String path, String json) throws IOException, InterruptedException {
    return call("POST", path, "application/json", json.replace('\'', '"').getBytes(UTF_8));
  }

  Reply protobuf(String path, ProtoOut message) throws IOException, InterruptedException {
    return call("POST", path, "application/x-protobuf", SeriesProto.compress(message.toBytes()));
  }

  /// Writes a current sample of each series, with the name of this client as their help text.
  Reply write(double value, Labels... series) throws IOException, InterruptedException {
    var request = new ProtoOut(256);
    for (Labels each : series) {
      request.message(
          1, SeriesProto.addSample(SeriesProto.series(each), System.currentTimeMillis(), value));
      request.message(3, new ProtoOut(32).text(2, each.get("__name__")).text(4, "of " + name));
    }
    return protobuf("/api/v1/write", request);
  }

  /// Each result of an instant query, as `team=value`.
  List<String> query(String query) throws IOException, InterruptedException {
    return get("/api/v1/query?query=" + encode(query))
        .ok()
        .json()
        .at("/data/result")
        .valueStream()
        .map(each -> each.at("/metric/team").asText() + "=" + each.at("/value/1").asText())
        .toList();
  }

  /// Runs a replay of the minutes around now, and returns its path.
  String replay(String fields) throws Throwable {
    String path =
        "/api/tocsin/v1/replay/"
            + post(
                    "/api/tocsin/v1/replay",
                    "{'from':'%s','to':'%s',%s}"
                        .formatted(
                            Instant.now().minusSeconds(60), Instant.now().plusSeconds(60), fields))
                .ok()
                .json()
                .path("id")
                .asText();
    eventually(() -> assertThat(get(path).json().path("state").asText()).isIn("done", "failed"));
    return path;
  }

  static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }
}
