package tocsin.notifier;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.ProviderNotifier;
import tocsin.layout.ExampleAlerts;
import tocsin.layout.MessageProvider;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// The built-in layout beyond Slack and mail, as the providers receive it.
final class LayoutsTest {
  private static final Notification PODS = ExampleAlerts.ALL.get("pods");

  private static Notifier notifier(String name, String url, String field, String value)
      throws Exception {
    Subjects.Subject subject = Subjects.named(name);
    String settings = subject.settings().replace("URL", url).substring(1);
    String layout = name.equals("googlechat") ? "" : "layout: tocsin, ";
    return ExampleAlerts.withTrends(
        Fixtures.read(
            subject.factory().apply(url),
            Fixtures.withTemplates(),
            "{" + layout + (field.isEmpty() ? "" : field + ": " + value + ", ") + settings));
  }

  private static Sink.Request send(String name, Notification about, String field, String value)
      throws Exception {
    try (var sink = new Sink(Subjects.named(name).success())) {
      assertThat(notifier(name, sink.url(), field, value).send(SendRequest.first(about)))
          .isInstanceOf(SendResult.Delivered.class);
      return sink.requests().getFirst();
    }
  }

  private static Sink.Request send(String name, Notification about) throws Exception {
    return send(name, about, "", "");
  }

  private static JsonNode json(Sink.Request request) throws IOException {
    return new ObjectMapper().readTree(request.body());
  }

  private static int bytes(Sink.Request request) {
    return request.body().getBytes(StandardCharsets.UTF_8).length;
  }

  @Test
  void everyKindHasAPreviewOfItsAlerts() throws Exception {
    String url = "http://127.0.0.1:1";
    assertThat(Subjects.ALL).isNotEmpty();
    for (Subjects.Subject subject : Subjects.ALL) {
      var notifier =
          (ProviderNotifier)
              Fixtures.read(
                  subject.factory().apply(url),
                  Fixtures.withTemplates(),
                  subject.settings().replace("URL", url));
      Preview preview =
          ((Previewable) notifier.provider())
              .preview(SendRequest.first(PODS), notifier.previewRenderer(PODS, _ -> {}));
      assertThat(preview.toString())
          .as(subject.name())
          .containsAnyOf(PODS.alerts().getFirst().name(), "[FIRING:2]");
    }
  }

  @Test
  void everyMessageIsWithinItsProvidersLimits() throws Exception {
    for (var each : ExampleAlerts.ALL.entrySet()) {
      Notification about = each.getValue();
      String html = json(send("telegram", about)).path("text").asText();
      assertThat(HtmlMarkup.toText(html)).as(each.getKey()).hasSizeLessThanOrEqualTo(4_096);
      assertThat(html.split("</", -1)).as(each.getKey()).hasSizeLessThanOrEqualTo(101);
      assertThat(json(send("telegram", about, "parse_mode", "''")).path("text").asText())
          .hasSizeLessThanOrEqualTo(4_096);

      JsonNode embed = json(send("discord", about)).at("/embeds/0");
      assertThat(embed.path("title").asText()).hasSizeBetween(1, 256);
      assertThat(embed.path("description").asText()).as(each.getKey()).hasSizeBetween(1, 4_096);

      assertThat(bytes(send("msteamsv2", about))).as(each.getKey()).isLessThan(22_000);
      assertThat(bytes(send("googlechat", about))).as(each.getKey()).isLessThan(32_000);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "http://wiki/a.html,false", "http://wiki:8080?a.b,false", "http://a.b@wiki,false",
    "http://wiki.example/a,true", "http://10.0.0.1/a,true", "http://[::1]/a,true"
  })
  void telegramGetsAnAddressAsTextIfItWouldDropTheLink(String url, boolean isLink)
      throws Exception {
    Notification about =
        Fixtures.notification(ExampleAlerts.firing("alertname=A", "runbook_url", url));
    assertThat(json(send("telegram", about)).path("text").asText())
        .contains(isLink ? "<a href=\"" + url + "\">Runbook" : "Runbook: " + url);
  }

  @ParameterizedTest
  @ValueSource(strings = {"telegram", "discord", "msteamsv2", "googlechat"})
  void alertsOfOneLineAreListedWhileTheyFit(String name) throws Exception {
    Alert[] alerts =
        IntStream.range(10, 60)
            .mapToObj(i ->
                ExampleAlerts.firing("alertname=Expiring host=h" + i, "description", i + " days"))
            .toArray(Alert[]::new);
    assertThat(json(send(name, Fixtures.notification(alerts))).toString())
        .contains("59 days")
        .doesNotContain("… and");
  }

  @ParameterizedTest
  @ValueSource(strings = {"telegram", "discord", "msteamsv2", "googlechat"})
  void theWorstAlertIsNeverCutAndThePreviewAgrees(String name) throws Exception {
    Notification about = ExampleAlerts.ALL.get("buried");
    String sent = json(send(name, about)).toString();
    var notifier = (ProviderNotifier) notifier(name, "http://127.0.0.1:1", "", "");
    Preview preview =
        MessageProvider.of(notifier)
            .orElseThrow()
            .preview(SendRequest.first(about), notifier.previewRenderer(about, _ -> {}));
    String omitted =
        Pattern.compile("… and \\d+ more")
            .matcher(sent)
            .results()
            .findFirst()
            .orElseThrow()
            .group();

    for (String shown : List.of(sent, preview.toString())) {
      assertThat(shown)
          .containsSubsequence(
              "🔴 [CRITICAL] Zebra on db",
              "Only 1.2% left",
              "kubectl get pvc",
              "Warning 0.",
              omitted,
              "Silence");
    }
    assertThat(send(name, PODS).body()).contains("threshold 0.9");
  }

  @Test
  void anAlertsTextIsNoMarkup() throws Exception {
    Notification hostile =
        Fixtures.notification(
            ExampleAlerts.hostile("a"),
            ExampleAlerts.firing(
                "alertname=[a](http://evil)<users/all>",
                "description",
                """
                # [a](http://evil) __x__ <b> <users/all>
                at https://ok.example/a_b_\
                """));

    assertThat(json(send("telegram", hostile)).path("text").asText())
        .contains("&lt;script&gt;", "&lt;b&gt;")
        .doesNotContain("<script", "<users", " @here");
    assertThat(json(send("discord", hostile)).at("/embeds/0/description").asText())
        .contains(
            "\\# [a]\\(http://evil) \\_\\_x\\_\\_ \\<b>",
            "\\*bold\\*",
            "at https://ok.example/a_b_")
        .doesNotContain("[a](", " @here");
    assertThat(json(send("msteamsv2", hostile)).findParents("text"))
        .filteredOn(each -> each.path("text").asText().contains("[a](http://evil)"))
        .isNotEmpty()
        .allMatch(each -> each.path("type").asText().equals("TextRun"));
    assertThat(json(send("googlechat", hostile)).toString())
        .contains("&lt;users/all&gt;")
        .doesNotContain("<users", "<script", "<https://evil");
    Notification mention = Fixtures.notification(ExampleAlerts.firing("alertname=<users/all>"));
    assertThat(json(send("googlechat", mention)).path("text").asText())
        .contains("users/all")
        .doesNotContain("<users");
  }

  @ParameterizedTest
  @CsvSource({
    "discord, title, true", "discord, message, false",
    "msteamsv2, title, true", "msteamsv2, text, false",
    "googlechat, title, true", "googlechat, message, false"
  })
  void aFieldOfTheUsersWinsAndTheStatusAndLinksStay(String name, String field, boolean keepsAlerts)
      throws Exception {
    String sent = json(send(name, PODS, field, "MINE")).toString();
    assertThat(sent).contains("MINE", "🟠", "/actions/silence");
    assertThat(sent.contains("keeps restarting")).isEqualTo(keepsAlerts);
  }

  @ParameterizedTest
  @CsvSource({"discord, message", "msteamsv2, text", "googlechat, message"})
  void theAlertsTakeThePlaceOfAUsersTextThatRendersEmpty(String name, String field)
      throws Exception {
    assertThat(send(name, PODS, field, "'{{ .CommonAnnotations.description }}'").body())
        .contains("x2x9q waits");
  }

  @Test
  void telegramKeepsTheUsersMessageAndFallsBackToPlainText() throws Exception {
    assertThat(json(send("telegram", PODS, "message", "MINE")).path("text").asText())
        .isEqualTo("MINE");
    try (var sink =
        new Sink(
            Sink.json(400, "{\"description\":\"can't parse entities\"}"),
            Subjects.named("telegram").success())) {
      assertThat(notifier("telegram", sink.url(), "", "").send(SendRequest.first(PODS)))
          .isInstanceOf(SendResult.Delivered.class);
      assertThat(sink.requests().getLast().body())
          .contains("keeps restarting", "Silence: http")
          .doesNotContain("parse_mode");
    }
  }

  @Test
  void teamsGetsFewerAlertsAfterRefusingTheSize() throws Exception {
    try (var sink = new Sink(Sink.text(413, ""), Sink.text(202, ""))) {
      assertThat(
              notifier("msteamsv2", sink.url(), "", "")
                  .send(SendRequest.first(ExampleAlerts.ALL.get("buried"))))
          .isInstanceOf(SendResult.Delivered.class);
      assertThat(sink.requests().getLast().body())
          .hasSizeLessThan(8_000)
          .contains("Only 1.2% left");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "pagerduty, /payload/summary, description",
    "pagerduty-v1, /description, description",
    "opsgenie, /message, message"
  })
  void aPagerGetsTheHeadlineAndNothingElseChanges(String name, String title, String field)
      throws Exception {
    String headline = "[WARNING] KubePodCrashLooping on api-6d5f7c9b8-k8wzt +1 in eu (1 resolved)";
    JsonNode sent = json(send(name, PODS));
    assertThat(sent.at(title).asText()).isEqualTo(headline);
    assertThat(json(send(name, PODS, field, "MINE")).at(title).asText()).isEqualTo("MINE");
    try (var sink = new Sink(Subjects.named(name).success())) {
      var _ =
          Subjects.named(name)
              .with(sink.url(), Fixtures.withTemplates(), field, "'" + headline + "'")
              .send(SendRequest.first(PODS));
      assertThat(json(sink.requests().getFirst())).isEqualTo(sent);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"telegram", "discord", "msteamsv2", "pagerduty", "opsgenie"})
  void theReleasedGlobalValueMeansOnlySlackAndMail(String name) {
    Subjects.Subject subject = Subjects.named(name);
    for (String global : List.of("tocsin", "tocsin-everywhere")) {
      Notifier notifier =
          Fixtures.read(
              subject.factory().apply("http://x"),
              Map.of("layout", global),
              subject.settings().replace("URL", "http://x"));
      assertThat(MessageProvider.of(notifier).orElseThrow().layout().isPresent())
          .isEqualTo(global.equals("tocsin-everywhere"));
    }
  }
}
