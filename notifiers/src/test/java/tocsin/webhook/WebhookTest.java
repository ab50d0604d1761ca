package tocsin.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Refused;

final class WebhookTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(new WebhookKind(), Map.of(), "{url: '" + url + "/hook/secret-token'}");
  }

  @Test
  void theBodyIsUpstreams() throws InterruptedException {
    try (var sink = new Sink(Sink.text(200, ""))) {
      notifier(sink.url())
          .send(
              SendRequest.first(
                  Fixtures.notification(Fixtures.firing("a:9100"), Fixtures.resolved("b<9100"))));
      assertThat(sink.request().header("Idempotency-Key")).startsWith("0123456789abcdef");
      assertThat(sink.request().header("Content-Type")).isEqualTo("application/json");
      assertThat(sink.request().body())
          .isEqualTo(
              """
              {"receiver":"team\\\\.x","status":"firing","alerts":[\
              {"status":"firing","labels":{"alertname":"HighCPU",\
              "instance":"a:9100","job":"node","severity":"critical"},\
              "annotations":{"summary":"CPU high on a:9100"},\
              "startsAt":"2026-08-16T09:00:30Z","endsAt":"0001-01-01T00:00:00Z",\
              "generatorURL":"http://prom/graph?g0.expr=up",\
              "fingerprint":"f640b7e1ff8afe25"},\
              {"status":"resolved","labels":{"alertname":"HighCPU",\
              "instance":"b\\u003c9100","job":"node","severity":"critical"},\
              "annotations":{"summary":"CPU high on b\\u003c9100"},\
              "startsAt":"2026-08-16T09:00:30Z","endsAt":"2026-08-16T10:00:10Z",\
              "generatorURL":"http://prom/graph?g0.expr=up",\
              "fingerprint":"%s"}],\
              "notification_reason":"first notification",\
              "groupLabels":{"alertname":"HighCPU","team":"sre"},\
              "commonLabels":{"alertname":"HighCPU","job":"node",\
              "severity":"critical"},"commonAnnotations":{},"routeLabels":{},\
              "externalURL":"http://am.example:9093","version":"4",\
              "groupKey":"{}:{alertname=\\"HighCPU\\"}","truncatedAlerts":0}
              """
                  .formatted(Fixtures.resolved("b<9100").fingerprint()));
    }
  }

  @Test
  void customPayloadValuesAreParsedAsYaml() throws InterruptedException {
    try (var sink = new Sink(Sink.text(200, ""))) {
      Fixtures.read(
              new WebhookKind(),
              Map.of(),
              """
              url: '%s/{{ status }}'
              max_alerts: 1
              payload:
                text: 'team {{ team }}'
                number: '12'
                '{{ team }}': [yes, 'yes', 1.10, "{a: 1, b: [x]}", '', '0x10']
              """
                  .formatted(sink.url()))
          .send(
              SendRequest.first(Fixtures.notification(Fixtures.firing("a"), Fixtures.firing("b"))));
      assertThat(sink.request().target()).isEqualTo("/firing");
      assertThat(sink.request().body())
          .isEqualTo(
              """
              {"number":12,"sre":[true,true,1.1,{"a":1,"b":["x"]},null,16],\
              "text":"team sre"}
              """);
    }
  }

  @Test
  void alertsBeyondTheLimitAreCounted() throws InterruptedException {
    try (var sink = new Sink(Sink.text(200, ""))) {
      Fixtures.read(new WebhookKind(), Map.of(), "{url: '" + sink.url() + "', max_alerts: 1}")
          .send(
              SendRequest.first(Fixtures.notification(Fixtures.firing("a"), Fixtures.firing("b"))));
      assertThat(sink.request().json()).containsEntry("truncatedAlerts", 1L);
    }
  }

  @Test
  void anEmptyUrlIsRefused() throws InterruptedException {
    SendResult delivery =
        Fixtures.read(new WebhookKind(), Map.of(), "{url: '<secret>'}")
            .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
    assertThat(delivery).isInstanceOf(Refused.class);
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(Fixtures.problems(new WebhookKind(), "{}"))
        .contains("one of url or url_file must be configured");
    assertThat(Fixtures.problems(new WebhookKind(), "{url: http://x, url_file: y}"))
        .contains("at most one of url & url_file must be configured");
    assertThat(Fixtures.problems(new WebhookKind(), "{url: http://x, timeout: 1d}"))
        .contains("timeout");
  }

  @Test
  void onlyATemplatedUrlHasSeparateTargets() {
    var templated =
        Fixtures.read(new WebhookKind(), Map.of(), "url: 'http://example.test/{{ status }}'");
    assertThat(templated.hasTemplatedTarget()).isTrue();
    assertThat(templated.target(Fixtures.notification(Fixtures.firing("a"))))
        .isEqualTo("http://example.test/firing");
    assertThat(
            Fixtures.read(new WebhookKind(), Map.of(), "url: http://example.test/")
                .hasTemplatedTarget())
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0012", "disk: 95% # full", "no", "", "[a]", "a\u0085b\u007f", "😀"})
  void markedValuesAndJsonKeepTheirText(String text) throws Exception {
    try (var sink = new Sink(Sink.text(200, ""))) {
      Fixtures.read(
              new WebhookKind(),
              Fixtures.withTemplates(),
              """
              url: '%s'
              payload:
                marked: '{{/* text */}}{{ (index .Alerts 0).Annotations.description }}'
                nested: ['{{/*text*/ -}} is: {{ (index .Alerts 0).Annotations.description }}']
                json: '{{ list (index .Alerts 0).Annotations.description | toJson }}'
              """
                  .formatted(sink.url()))
          .send(SendRequest.first(Fixtures.group(1, text)));
      assertThat(sink.request().json())
          .isEqualTo(
              Map.of("marked", text, "nested", List.of("is: " + text), "json", List.of(text)));
    }
  }
}
