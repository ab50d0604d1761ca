package tocsin.notifier;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.http.Sink;
import tocsin.integration.Defaults;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.Refused;
import tocsin.template.TemplateException;

/// Failing templates, empty fields, long content and provider errors, with the real templates.
final class DegradationTest {
  private static final String BROKEN = "'{{ template \"missing\" . }}'";
  private static final String DESCRIPTIONS =
      "'{{ range .Alerts }}{{ .Annotations.description }}{{ end }}'";
  private static final String EMPTY = "'{{ .CommonAnnotations.absent }}'";
  private static final String BLANK = "' {{ .CommonAnnotations.absent }} '";
  private static final Notification ONE = Fixtures.group(1, "disk is full");
  private Defaults defaults;

  DegradationTest() throws TemplateException {
    defaults = Fixtures.withTemplates();
  }

  private record Sent(SendResult result, List<Sink.Request> requests, String reported) {
    /// The last value of a JSON, form or query field in the last request that has it.
    String field(String name) {
      assertThat(result).isInstanceOf(Delivered.class);
      return requests.stream()
          .flatMap(request -> values(request, name))
          .filter(value -> !value.isEmpty())
          .reduce("", (_, last) -> last);
    }

    /// The body of the request that was delivered.
    String body() {
      assertThat(result).isInstanceOf(Delivered.class);
      return requests.getLast().body();
    }

    private static Stream<String> values(Sink.Request request, String name) {
      if (request.body().startsWith("{")) {
        return find(request.json(), name);
      }
      return Stream.of((request.target() + "&" + request.body()).split("[?&]"))
          .filter(pair -> pair.startsWith(name + "="))
          .map(
              pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8));
    }

    private static Stream<String> find(Object tree, String name) {
      if (tree instanceof List<?> list) {
        return list.stream().flatMap(item -> find(item, name));
      }
      return Json.object(tree).entrySet().stream()
          .flatMap(entry ->
              entry.getKey().equals(name)
                  ? Stream.of(String.valueOf(entry.getValue()))
                  : find(entry.getValue(), name));
    }
  }

  /// Sends to a provider that gives the `first` replies and then accepts everything.
  private Sent send(
      String name, String field, String value, Notification notification, Sink.Reply... first)
      throws InterruptedException {
    Subjects.Subject subject = Subjects.named(name);
    try (var sink = new Sink(first).then(subject.success())) {
      Notifier notifier = subject.with(sink.url(), defaults, field, value);
      return new Sent(
          notifier.send(SendRequest.first(notification)),
          sink.requests(),
          Fixtures.degradations(notifier));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "discord,message",
    "jira,summary",
    "mattermost,text",
    "msteams,text",
    "msteamsv2,title",
    "opsgenie,message",
    "pagerduty,description",
    "pagerduty-v1,description",
    "pushover,priority",
    "rocketchat,title",
    "slack,footer",
    "slack-bot,title",
    "sns,message",
    "telegram,message",
    "victorops,state_message",
    "webex,message",
    "wechat,message"
  })
  void aFailingTemplateGivesTheDefaultMessage(String name, String field) throws Exception {
    Sent usual = send(name, "send_resolved", "true", ONE);
    Sent degraded = send(name, field, BROKEN, ONE);
    assertThat(degraded.result()).isInstanceOf(Delivered.class);
    assertThat(degraded.requests())
        .map(each -> each.target() + each.body())
        .isEqualTo(usual.requests().stream().map(each -> each.target() + each.body()).toList());
    assertThat(degraded.reported()).startsWith("template_error: " + field).contains("missing");
    assertThat(usual.reported()).isEmpty();
  }

  @Test
  void aBrokenRedefinitionFallsBackToTheBuiltInTemplate(@TempDir Path folder) throws Exception {
    defaults =
        Fixtures.withTemplates(
            Files.writeString(
                folder.resolve("own.tmpl"), "{{ define \"__subject\" }}{{ .Nope }}{{ end }}"));
    assertThat(send("slack", "text", "t", ONE).field("title")).startsWith("[FIRING:1]");
  }

  @Test
  void aFailingWebhookValueBecomesTheSummary() throws Exception {
    assertThat(send("webhook", "payload", "{text: " + BROKEN + "}", ONE).field("text"))
        .startsWith("[FIRING:1] Alert0");
  }

  @ParameterizedTest
  @CsvSource({
    "jira,project",
    "mattermost,channel",
    "opsgenie,api_key",
    "pagerduty,routing_key",
    "pushover,device",
    "rocketchat,channel",
    "slack,channel",
    "sns,topic_arn",
    "victorops,routing_key",
    "webex,room_id",
    "webhook,url",
    "wechat,to_user"
  })
  void aDestinationOrCredentialIsNeverGuessed(String name, String field) throws Exception {
    Sent sent = send(name, field, BROKEN, ONE);
    assertThat(sent.result()).isInstanceOf(Refused.class);
    assertThat(sent.requests()).noneMatch(each -> each.method().equals("POST"));
    assertThat(sent.reported()).startsWith("template_error");
  }

  @ParameterizedTest
  @CsvSource({
    "jira,summary,summary",
    "opsgenie,message,message",
    "pagerduty,description,summary",
    "pagerduty,source,source",
    "pushover,message,message",
    "rocketchat,title,title",
    "slack,title,title",
    "sns,message,Message",
    "telegram,message,text",
    "webex,message,markdown",
    "wechat,message,content"
  })
  void aRequiredFieldIsNeverEmpty(String name, String field, String sentAs) throws Exception {
    Sent sent = send(name, field, "' {{ .CommonLabels.absent }}'", ONE);
    assertThat(sent.field(sentAs)).isNotBlank();
    assertThat(sent.reported()).startsWith("empty_field: " + field);
  }

  @ParameterizedTest
  @CsvSource({
    "discord,message,description,4096,CHARACTERS",
    "jira,description,description,32767,UTF16",
    "mattermost,text,text,100000,JSON_BYTES",
    "msteams,text,text,20000,JSON_BYTES",
    "msteamsv2,text,text,20000,JSON_BYTES",
    "opsgenie,description,description,15000,UTF16",
    "pushover,message,message,1024,CHARACTERS",
    "rocketchat,text,text,100000,JSON_BYTES",
    "slack,text,text,40000,CHARACTERS",
    "sns,message,Message,262144,BYTES",
    "telegram,message,text,4096,UTF16",
    "victorops,state_message,state_message,20480,CHARACTERS",
    "webex,message,markdown,7439,BYTES",
    "wechat,message,content,2048,BYTES"
  })
  void aTruncatedBodyKeepsTheNamesAndALink(
      String name, String field, String sentAs, int max, Unit unit) throws Exception {
    Sent sent = send(name, field, DESCRIPTIONS, Fixtures.group(25, "磁盘🔥<x ".repeat(max / 100)));
    assertThat(sent.field(sentAs))
        .startsWith("磁盘🔥")
        .contains("Alert0, ", "Alert24\nhttp://am.example:9093/");
    assertThat(new TextLimit(max, unit).length(sent.field(sentAs))).isBetween(max - 100, max);
    assertThat(sent.reported()).startsWith("truncated");
  }

  @Test
  void oversizedEventsKeepTheNames() throws Exception {
    Notification large = Fixtures.group(3, "x".repeat(600_000));
    for (String name : List.of("pagerduty", "incidentio")) {
      assertThat(send(name, "send_resolved", "true", large).requests().getLast().body())
          .hasSizeLessThan(512_000)
          .contains("Alert2");
    }
  }

  @Test
  void slackUpdatesAreShorterAndFallBackToANewMessage() throws Exception {
    Notification update =
        Fixtures.notification(Map.of("threadTs", "1", "channelId", "C"), Fixtures.resolved("a"));
    Sent sent =
        send(
            "slack-bot",
            "message_text",
            "x".repeat(4_500) + ", update_message: true",
            update,
            Sink.json(200, "{\"ok\":false,\"error\":\"msg_too_long\"}"));
    assertThat(Json.text(sent.requests().getFirst().json(), "text"))
        .hasSizeLessThan(4_001)
        .contains("[RESOLVED] HighCPU");
    assertThat(sent.field("text")).hasSize(4_500);
  }

  @Test
  void telegramGetsPlainTextAfterRejectingTheMarkup() throws Exception {
    Sent sent =
        send(
            "telegram",
            "message",
            "'<p>a &lt; b</p>'",
            ONE,
            Sink.json(400, "{\"description\":\"Bad Request: can't parse entities\"}"));
    assertThat(sent.field("text")).isEqualTo("a < b");
    assertThat(sent.requests().getLast().json()).doesNotContainKey("parse_mode");
  }

  @Test
  void teamsGetsLessTextAfterRejectingTheSize() throws Exception {
    Sent sent =
        send(
            "msteams",
            "text",
            "x".repeat(20_000),
            ONE,
            Sink.text(200, "Microsoft Teams endpoint returned HTTP error 413"));
    assertThat(sent.field("text")).hasSizeLessThan(6_001).contains("Alert0");
  }

  @Test
  void aSlackFieldThatShowsNothingIsLeftOut() throws Exception {
    String fields =
        "[{title: %1$s, value: %1$s}, {title: t, value: %1$s}, {title: %1$s, value: v}]";
    assertThat(send("slack", "fields", fields.formatted(EMPTY), ONE).field("fields"))
        .isEqualTo("[{title=t, value=, short=false}, {title=, value=v, short=false}]");
  }

  @Test
  void rocketChatGetsTheSummaryIfItRefusesASlackField() throws Exception {
    Sent sent =
        send(
            "slack",
            "fields",
            "[{title: Runbook, value: " + EMPTY + "}]",
            ONE,
            Sink.json(
                400,
                """
                {"success":false,"error":"Invalid attachment field, title and value is required"}
                """));
    assertThat(sent.body()).contains("Alert0").doesNotContain("fields");
    assertThat(sent.reported()).startsWith("invalid_content: only the summary was sent");
  }

  @Test
  void jiraGetsTheIssueWithoutARejectedOptionalField() throws Exception {
    Sent sent =
        send(
            "jira",
            "priority",
            "Unknown",
            ONE,
            Subjects.named("jira").success(),
            Sink.json(400, "{\"errors\":{\"priority\":\"invalid\"}}"));
    assertThat(sent.result()).isInstanceOf(Delivered.class);
    assertThat(sent.requests().getLast().body()).contains("summary").doesNotContain("priority");
  }

  @ParameterizedTest
  @CsvSource({
    "discord,avatar_url,avatar_url,cdn.example/a.png",
    "rocketchat,icon_url,avatar,ftp://cdn.example/a.png",
    "rocketchat,image_url,image_url,/a.png",
    "rocketchat,thumb_url,thumb_url,none",
    "rocketchat,title_link,title_link,wiki.example/disk"
  })
  void aLinkThatTheProviderWouldRefuseIsLeftOut(
      String name, String field, String sentAs, String url) throws Exception {
    Sent invalid = send(name, field, url, ONE);
    assertThat(invalid.body()).doesNotContain(sentAs);
    assertThat(invalid.reported()).startsWith("invalid_content: " + field + " is not");

    Sent blank = send(name, field, "' '", ONE);
    assertThat(blank.body()).doesNotContain(sentAs);
    assertThat(blank.reported()).isEmpty();

    assertThat(send(name, field, "' https://my_host/a b '", ONE).field(sentAs))
        .isEqualTo("https://my_host/a%20b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "discord|username|VALUE|username",
        "mattermost|type|VALUE|type",
        "pagerduty|images|[{src: VALUE, alt: Graph}]|images",
        "pagerduty|links|[{href: VALUE, text: Runbook}]|links",
        "rocketchat|actions|[{text: Runbook, url: VALUE}]|actions",
        "rocketchat|actions|[{text: Ack, url: VALUE, msg: ack}]|url",
        "sns|attributes|{VALUE: x}|MessageAttributes"
      })
  void anOptionalPartThatIsBlankIsLeftOut(String name, String field, String part, String sentAs)
      throws Exception {
    // Discord's user name is no template.
    for (String value : name.equals("discord") ? List.of("' '") : List.of(EMPTY, BLANK)) {
      Sent sent = send(name, field, part.replace("VALUE", value), ONE);
      assertThat(sent.body()).doesNotContain(sentAs + "\":", sentAs + ".entry");
      assertThat(sent.reported()).isEmpty();
    }
  }

  @Test
  void rocketChatGetsOnlyCompleteFieldsAndButtons() throws Exception {
    String fields = "[{title: a, value: %s}, {title: %s, value: b}, {title: c, value: d}]";
    Sent sent = send("rocketchat", "fields", fields.formatted(EMPTY, EMPTY), ONE);
    assertThat(sent.field("fields")).isEqualTo("[{short=false, title=c, value=d}]");
    assertThat(sent.field("title_link")).startsWith("http://am.example:9093/");
    assertThat(sent.reported()).startsWith("empty_field: a field was left out");

    sent = send("rocketchat", "actions", "[{text: a, url: wiki/a}, {text: b, msg: ack}]", ONE);
    assertThat(sent.field("actions"))
        .isEqualTo("[{type=button, text=b, is_webview=false, msg=ack, msg_in_chat_window=false}]");
    assertThat(sent.reported()).startsWith("invalid_content: actions.url");
  }

  @Test
  void opsgenieGetsNoBlankTagOrIncompleteResponder() throws Exception {
    assertThat(send("opsgenie", "tags", "'a, {{ .CommonLabels.absent }},b'", ONE).field("tags"))
        .isEqualTo("[a, b]");
    String responders = "[{name: 'a, ,b', type: teams}, {name: c, type: " + EMPTY + "}]";
    Sent sent = send("opsgenie", "responders", responders, ONE);
    assertThat(sent.field("responders")).isEqualTo("[{name=a, type=team}, {name=b, type=team}]");
    assertThat(sent.reported()).isEqualTo("rejected_recipient: a responder has no type: {name=c}");
  }

  @Test
  void pagerDutyGetsTheEventWithoutLinksThatItRefuses() throws Exception {
    Sink.Reply refusal = Sink.json(400, "{\"message\":\"Event object is invalid\"}");
    Sent sent = send("pagerduty", "links", "[{href: wiki}]", ONE, refusal);
    assertThat(sent.body()).contains("custom_details").doesNotContain("links");
    assertThat(sent.reported()).endsWith("without links and images: Event object is invalid");

    Sent refused = send("pagerduty", "images", "[{src: graph}]", ONE, refusal, refusal);
    assertThat(refused.result()).isNotInstanceOf(Delivered.class);
    assertThat(refused.requests()).hasSize(2);
    assertThat(refused.reported()).isEmpty();
  }

  @Test
  void valuesFollowTheProvidersSyntax() throws Exception {
    Notification lines = Fixtures.group(1, "a\n\"b");
    assertThat(send("jira", "project", DESCRIPTIONS, lines).field("jql"))
        .contains("project=\"a\\n\\\"b\"");
    assertThat(send("jira", "summary", DESCRIPTIONS, lines).field("summary")).isEqualTo("a \"b");
    assertThat(send("jira", "labels", "['a b', '']", ONE).field("labels"))
        .startsWith("[ALERT{")
        .endsWith(", a_b]");
    assertThat(send("sns", "subject", DESCRIPTIONS, Fixtures.group(50, "a\nb")).field("Subject"))
        .hasSize(99)
        .doesNotContain("\n");
    assertThat(send("pagerduty", "severity", "page", ONE).field("severity")).isEqualTo("error");
    assertThat(send("opsgenie", "priority", "high", ONE).field("priority")).isEmpty();
    assertThat(send("pushover", "priority", "high", ONE).field("priority")).isEqualTo("2");
    assertThat(send("victorops", "routing_key", "../other", ONE).requests()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "msteams|200|Microsoft Teams endpoint returned HTTP error 429|Retryable",
        "msteamsv2|200|Microsoft Teams endpoint returned HTTP error 403|Refused",
        "sns|400|<Code>Throttling</Code>|Retryable",
        "victorops|200|{\"result\":\"failure\"}|Refused",
        "wechat|200|{\"errcode\":-1}|Retryable",
        "wechat|200|{\"errcode\":40014,\"access_token\":\"t\"}|Retryable"
      })
  void anErrorInTheBodyOverridesTheStatus(String name, int status, String body, String expected)
      throws Exception {
    Sink.Reply reply = Sink.text(status, body);
    assertThat(
            send(name, "send_resolved", "true", ONE, reply, reply)
                .result()
                .getClass()
                .getSimpleName())
        .isEqualTo(expected);
  }

  @Test
  void aFailingJiraFieldIsOmittedUnlessItRestrictsAccess() throws Exception {
    Sent optional = send("jira", "fields", "{team: {value: " + BROKEN + "}}", ONE);
    assertThat(optional.field("team")).isEmpty();
    assertThat(optional.reported()).startsWith("template_error");
    assertThat(send("jira", "fields", "{security: " + BROKEN + "}", ONE).result())
        .isInstanceOf(Refused.class);
  }
}
