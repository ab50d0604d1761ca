package tocsin.msteams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.http.Sink;
import tocsin.integration.AlertReference;
import tocsin.integration.Fixtures;
import tocsin.integration.IntegrationKind;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;

final class CardButtonsTest {
  private static final String RUNBOOK = "https://wiki.example/cpu";

  private static Alert alert(String instance, String runbook) {
    return new Alert(
        Labels.of("instance", instance),
        Labels.of("runbook_url", runbook),
        Fixtures.NOW,
        Fixtures.NOW.plusSeconds(300),
        Fixtures.NOW,
        "",
        false);
  }

  private static String card(IntegrationKind kind, String text, Alert... alerts)
      throws InterruptedException {
    try (var sink = new Sink(Sink.text(200, ""))) {
      Fixtures.read(
              kind,
              Map.of(),
              "{webhook_url: '" + sink.url() + "', action_links: true, text: " + text + "}")
          .send(SendRequest.first(Fixtures.notification(alerts)));
      return sink.request().body();
    }
  }

  @Test
  void bothKindsOfCardLinkToTheRunbookAndTheActions() throws InterruptedException {
    Alert alert = alert("a", RUNBOOK);
    Notification notification = Fixtures.notification(alert);
    String query = "?alerts=" + AlertReference.of(notification).orElseThrow().encode();
    String connector = card(new MsTeamsKind(), "t", alert);
    String workflow = card(new MsTeamsV2Kind(), "t", alert);
    assertThat(connector).contains("\"potentialAction\":[");
    assertThat(workflow).contains("\"actions\":[");
    Map.of(
            "Runbook",
            RUNBOOK,
            "Acknowledge",
            "http://am.example:9093/actions/acknowledge" + query,
            "Silence",
            "http://am.example:9093/actions/silence" + query)
        .forEach((title, url) -> {
          assertThat(connector)
              .contains(
                  """
                  {"@type":"OpenUri","name":"%s","targets":[{"os":"default","uri":"%s"}]}\
                  """
                      .formatted(title, url));
          assertThat(workflow)
              .contains(
                  """
                  {"type":"Action.OpenUrl","title":"%s","url":"%s"}\
                  """
                      .formatted(title, url));
        });
  }

  @Test
  void aRunbookMustBeAWebAddressThatAllAlertsShare() throws InterruptedException {
    var kind = new MsTeamsV2Kind();
    for (String url : List.of("", "ask the team", "mailto:sre@example.org")) {
      assertThat(card(kind, "t", alert("a", url))).contains("Silence").doesNotContain("Runbook");
    }
    assertThat(card(kind, "t", alert("a", RUNBOOK), alert("b", RUNBOOK + "2")))
        .doesNotContain("Runbook");
  }

  @Test
  void aResolvedCardHasNoButtons() throws InterruptedException {
    assertThat(card(new MsTeamsV2Kind(), "t", Fixtures.resolved("a"))).doesNotContain("actions");
  }

  @Test
  void theTextMakesRoomForTheButtons() throws InterruptedException {
    Alert alert = alert("a", RUNBOOK + "x".repeat(1_900));
    assertThat(card(new MsTeamsV2Kind(), "t".repeat(30_000), alert))
        .contains("Runbook")
        .hasSizeLessThan(26_000);
  }
}
