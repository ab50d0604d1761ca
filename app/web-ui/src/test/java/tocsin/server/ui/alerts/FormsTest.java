package tocsin.server.ui.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.server.fixture.VirtualMember;
import tocsin.server.ui.Site;
import tocsin.silence.SilenceRequest;

/// Silence forms, filters and the reload status.
class FormsTest {
  private static final Instant NOW = VirtualMember.NOW;

  private final Site site = new Site();
  private final VirtualMember member = site.member;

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
    member.fire(alert(labels));
  }

  @Test
  void editingASilenceKeepsItsAnnotations() throws Exception {
    var request =
        new SilenceRequest(
            Optional.empty(),
            List.of(Matcher.equal("a", "b")),
            Optional.empty(),
            NOW.plusSeconds(3_600),
            "ada",
            "c",
            Map.of("ticket", "OPS-12"));
    member.services().silences().put(Optional.empty(), request, "");
    site.post(
        "/silences/" + VirtualMember.ID + "/edit",
        "filter=a%3D%22b%22&duration=2h&createdBy=ada&comment=longer",
        "Sec-Fetch-Site",
        "same-origin");
    assertThat(member.silences().getFirst().comment()).isEqualTo("longer");
    assertThat(member.silences().getFirst().annotations()).containsEntry("ticket", "OPS-12");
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
    member.reload("outbox: {receivers: {team-x: {escalations: [{receiver: lead, after: 15m}]}}}");
    assertThat(site.get("/?receiver=lead").body()).contains("1 firing of 1 alert");
  }

  private String silenceForm(String view, String selection) throws Exception {
    return site.post("/silences/selection?" + view, selection, "Sec-Fetch-Site", "same-origin")
        .body();
  }

  @Test
  void selectedHostsBecomeOneSilenceThatKeepsTheFilter() throws Exception {
    for (String name : List.of("Disk", "Load")) {
      List.of("a", "b", "c")
          .forEach(host -> fires("alertname", name, "instance", host, "env", "prod"));
    }
    fires("alertname", "Hostless", "env", "prod");
    String view = "group=instance&filter=env%3Dprod";
    String hosts =
        "selectedGroup=%s&selectedGroup=%s"
            .formatted(
                Labels.of("instance", "a").fingerprint(), Labels.of("instance", "b").fingerprint());

    assertThat(silenceForm(view, hosts))
        .contains(">env=&quot;prod&quot;, instance=~&quot;a|b&quot;</textarea>", "4 of 7 alerts")
        .doesNotContain("name=\"also\"");
    // The labels alone would mute more than these selections.
    assertThat(silenceForm(view + "+Disk", hosts)).contains("2 of 7 alerts");
    assertThat(silenceForm(view + "+dis", hosts)).contains("2 of 7 alerts");
    assertThat(silenceForm(view, "selectedGroup=" + Labels.EMPTY.fingerprint()))
        .contains("alertname=&quot;Hostless&quot;", "1 of 7 alerts");
  }

  @Test
  void aPatternAfterAnEqualsSignGetsAHint() throws Exception {
    fires("alertname", "A", "instance", "db-2");

    assertThat(site.get("/?filter=instance%3D%22db-2%7Cdb-3%22").body()).contains("write <code>=~");
    assertThat(site.get("/?filter=instance%3Ddb-3").body()).doesNotContain("write <code>=~");
  }
}
