package tocsin.server.ui.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.server.api.alertmanager.Alerting.SilenceView;
import tocsin.server.api.alertmanager.FakeAlerting;
import tocsin.server.ui.Site;

/// Silence forms, filters and the reload status.
class FormsTest {
  private static final Instant NOW = FakeAlerting.NOW;

  private final Site site = new Site();
  private final FakeAlerting alerting = site.alerting;

  @BeforeEach
  void start() throws Exception {
    site.start();
  }

  @AfterEach
  void stop() {
    site.close();
  }

  private static Alert alert(String... labels) {
    return new Alert(Labels.of(labels), Labels.EMPTY, NOW, NOW.plusSeconds(300), NOW, "", false);
  }

  private void fires(String... labels) {
    alerting.alerts.add(alert(labels));
  }

  @Test
  void editingASilenceKeepsItsAnnotations() throws Exception {
    site.post(
        "/silences/new",
        "filter=a%3D%22b%22&duration=1h&createdBy=ada&comment=c",
        "Sec-Fetch-Site",
        "same-origin");
    SilenceView made = alerting.silences.get(FakeAlerting.ID);
    alerting.silences.put(
        made.id(),
        new SilenceView(
            made.id(),
            made.state(),
            made.matchers(),
            made.startsAt(),
            made.endsAt(),
            made.updatedAt(),
            made.createdBy(),
            made.comment(),
            Map.of("ticket", "OPS-12")));
    site.post(
        "/silences/" + made.id() + "/edit",
        "filter=a%3D%22b%22&duration=2h&createdBy=ada&comment=longer",
        "Sec-Fetch-Site",
        "same-origin");
    assertThat(alerting.silences.get(FakeAlerting.ID).comment()).isEqualTo("longer");
    assertThat(alerting.silences.get(FakeAlerting.ID).annotations())
        .containsEntry("ticket", "OPS-12");
  }

  @Test
  void theStatusPageReportsAFailedReload() throws Exception {
    assertThat(site.get("/status").body()).doesNotContain("Reloading failed");
    site.refused = Optional.of(NOW.minusSeconds(60));
    assertThat(site.get("/status").body()).contains("Reloading failed", "1m ago");
  }

  @Test
  void matchersAreSeparatedByLineBreaksOrCommas() throws Exception {
    fires("alertname", "A", "team", "x");
    fires("alertname", "A", "team", "y");
    assertThat(site.get("/silences/new?filter=alertname%3DA%0D%0Ateam%3Dx").body())
        .contains("1 of 2 alerts");
    assertThat(site.get("/silences/new?filter=alertname%3DA+team%3Dx").body())
        .contains("expected a comma before team=x");
    assertThat(site.get("/silences/new?filter=team%3D%22a+b%3Dc%22").body())
        .doesNotContain("expected a comma");
  }

  @Test
  void theReceiverFilterIncludesEscalations() throws Exception {
    fires("alertname", "A");
    assertThat(site.get("/?receiver=lead").body()).contains("Nothing matches");
    var terms =
        new DeliveryPolicy(
            Optional.empty(),
            1,
            Duration.ofHours(1),
            DeliveryPolicy.Digest.NEVER,
            Optional.empty(),
            List.of(new DeliveryPolicy.Escalation("lead", Duration.ofMinutes(15))));
    site.outbox.reach =
        ReceiverGraph.offline(
            Map.of("team-x", List.of(), "lead", List.of("email")),
            new DeliveryPolicies(DeliveryPolicy.DEFAULT, Map.of("team-x", terms)),
            OnCallConfig.NONE);
    assertThat(site.get("/?receiver=lead").body()).contains("1 firing of 1 alert");
  }
}
