package tocsin.server.api.tocsin;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.MatcherParser;
import tocsin.server.fixture.VirtualMember;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;

class AcksResourceTest {
  private static final String PATH = "/api/tocsin/v1/acks";

  @AutoClose private final VirtualMember member = new VirtualMember();
  private final HttpClient client = HttpClient.newHttpClient();
  private HttpServer server;

  @BeforeEach
  void start() throws Exception {
    var matchers = new MatcherParser(MatcherParser.Mode.FALLBACK, "api");
    server =
        LoopbackServer.start(
            "/",
            List.of(
                new Errors(List.of()),
                new AcksResource(
                    member.services().acks(), member.services().alerts(), matchers::one)),
            new PrometheusRegistry());
    fires("web-1");
    fires("web-2");
  }

  private void fires(String instance) {
    member.fire(
        new Alert(
            Labels.of("alertname", "Slow", "instance", instance),
            Labels.EMPTY,
            VirtualMember.NOW,
            VirtualMember.NOW.plusSeconds(300),
            VirtualMember.NOW,
            "",
            false));
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private HttpResponse<String> ask(String method, String path, String body) throws Exception {
    int port = server.addresses().getFirst().getPort();
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + PATH + path))
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body));
    return client.send(request.build(), BodyHandlers.ofString());
  }

  @Test
  void alertsAreAcknowledgedAndUnacknowledged() throws Exception {
    String first = member.alerts().getFirst().fingerprint().toString();

    String one =
        ask("POST", "", "{\"fingerprint\":\"%s\",\"createdBy\":\"ann\"}".formatted(first)).body();

    assertThat(one)
        .contains(first, "\"createdBy\":\"ann\"", "\"instance\":\"web-1\"")
        .contains("\"endsAt\":\"2026-01-03T03:04:05.678Z\"");
    ask("POST", "", "{\"matchers\":[\"alertname=Slow\"],\"createdBy\":\"bob\"}");
    assertThat(ask("GET", "", "").body()).contains("web-1", "web-2").doesNotContain("ann");
    assertThat(ask("DELETE", "/" + first + "?by=ann", "").statusCode()).isEqualTo(200);
    assertThat(ask("DELETE", "/" + first + "?by=ann", "").statusCode()).isEqualTo(404);
    assertThat(ask("GET", "", "").body()).doesNotContain("web-1");
  }

  @Test
  void errorsNameTheirField() throws Exception {
    assertThat(ask("POST", "", "{").body()).contains("not JSON");
    assertThat(ask("POST", "", "[]").body()).contains("expected a JSON object");
    assertThat(ask("POST", "", "{}").body()).contains("createdBy: expected the responder");
    assertThat(ask("POST", "", "{\"createdBy\":\"ann\"}").body())
        .contains("expected a fingerprint, or matchers");
    assertThat(ask("POST", "", "{\"createdBy\":\"ann\",\"matchers\":[\"==\"]}").body())
        .contains("matchers: ");
    assertThat(ask("POST", "", "{\"createdBy\":\"ann\",\"duration\":\"40d\"}").body())
        .contains("duration: expected more than 0s and at most 30d");
    assertThat(ask("POST", "", "{\"createdBy\":\"ann\",\"fingerprint\":\"xyz\"}").body())
        .contains("fingerprint: expected 16 hexadecimal digits");
    assertThat(ask("POST", "", "{\"createdBy\":\"a\",\"matchers\":[\"b=c\"]}").statusCode())
        .isEqualTo(404);
  }
}
