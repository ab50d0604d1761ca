package tocsin.server.storages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// The editor's check of a group on logs, against a mock that rejects every query.
@Tag("long")
class LogRuleEditorTest {
  @Test
  void aCheckAsksTheStorageOnceAndWithinTheTeam(@TempDir Path root) throws Exception {
    List<String> queries = new CopyOnWriteArrayList<>();
    var logs = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    logs.createContext(
        "/select/logsql/stats_query",
        exchange -> {
          try (exchange) {
            queries.add(
                URLDecoder.decode(
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8));
            exchange.sendResponseHeaders(422, 0);
            exchange.getResponseBody().write("missing stats pipe".getBytes(UTF_8));
          }
        });
    logs.start();
    Path config =
        Files.writeString(
            root.resolve("tocsin.yml"),
            """
            scopes: {label: namespace}
            storages: [{name: logs, query: {urls: ['http://127.0.0.1:%d'], language: logsql}}]
            """
                .formatted(logs.getAddress().getPort()));
    String group = "{name: g, type: vlogs, rules: [{alert: A, expr: error}]}";
    try (var site = new Installation(root);
        var http = HttpClient.newHttpClient()) {
      Endpoint member =
          site.tocsin("member", "--tocsin.config=" + config, "--web.enable-config-api");
      var request =
          HttpRequest.newBuilder(URI.create(member.url() + "/rule-groups/edit?tenant=shop"))
              .header("Content-Type", "application/x-www-form-urlencoded")
              .header("Sec-Fetch-Site", "same-origin")
              .POST(
                  HttpRequest.BodyPublishers.ofString(
                      "do=check&tenant=shop&namespace=n&text=" + URLEncoder.encode(group, UTF_8)));

      assertThat(http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body())
          .contains("status 422: missing stats pipe");
      assertThat(queries)
          .singleElement()
          .asString()
          .startsWith("query=error&")
          .endsWith("extra_filters={\"namespace\":\"shop\"}");
    } finally {
      logs.stop(0);
    }
  }
}
