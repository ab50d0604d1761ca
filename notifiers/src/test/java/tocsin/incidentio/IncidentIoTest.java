package tocsin.incidentio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;

final class IncidentIoTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(
        new IncidentIoKind(), Map.of(), "{url: '" + url + "', alert_source_token: secret-token}");
  }

  private static Sink.Reply success() {
    return Sink.json(202, "{}");
  }

  @Test
  void theBodyIsAWebhookPayload() throws InterruptedException {
    try (var sink = new Sink(success())) {
      notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().json())
          .containsEntry("version", "1")
          .containsEntry("status", "firing");
      assertThat(sink.request().header("Authorization")).isEqualTo("Bearer secret-token");
    }
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(Fixtures.problems(new IncidentIoKind(), "{url: http://x}"))
        .contains(
            "at least one of alert_source_token, alert_source_token_file or"
                + " http_config.authorization must be configured");
    assertThat(Fixtures.problems(new IncidentIoKind(), "{alert_source_token: x}"))
        .contains("one of url or url_file must be configured");
  }

  @Test
  void metadataIsRenderedAsTextAndSurvivesTruncation() throws Exception {
    try (var sink = new Sink(success())) {
      Notifier notifier =
          Fixtures.read(
              new IncidentIoKind(),
              Fixtures.withTemplates(),
              "{url: '"
                  + sink.url()
                  + "', alert_source_token: secret, metadata: {count: '{{ len"
                  + " .Alerts }}', bad: '{{ .Missing }}'}}");
      notifier.send(SendRequest.first(Fixtures.group(20, "x")));
      notifier.send(SendRequest.first(Fixtures.group(20, "x".repeat(40_000))));
      assertThat(sink.requests())
          .hasSize(2)
          .allSatisfy(request ->
              assertThat(request.json())
                  .containsEntry("metadata", Map.of("count", "20", "bad", "")));
      assertThat(Fixtures.degradations(notifier)).contains("template_error", "truncated");
    }
  }
}
