package tocsin.notifier;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.email.EmailKind;
import tocsin.email.FakeSmtpServer;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.notifier.Subjects.Subject;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendContext;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;

/// What the pipeline needs from each integration to send a refused group in parts.
final class RefusalsTest {
  /// More than any integration needs to stop trying a recipient.
  private static final int REFUSALS = 5;

  /// Refusals of content in a provider's own form. Columns: integration, status, body.
  private static final String OWN_FORMS =
      """
      email      | 550 | 5.7.1 message content rejected
      email      | 552 | 5.3.4 message too big
      email      | 554 | 5.7.1 spam
      email-rude | 552 | 5.3.4 message too big
      email-rude | 554 | 5.7.1 spam
      jira       | 400 | {"errors":{"description":"too long","summary":"invalid"}}
      msteams    | 200 | Microsoft Teams endpoint returned HTTP error 413
      msteamsv2  | 200 | Microsoft Teams endpoint returned HTTP error 400
      pushover   | 400 | {"message":"cannot be blank","status":0}
      rocketchat | 200 | {"success":false,"error":"error-message-size-exceeded"}
      slack-bot  | 200 | {"ok":false,"error":"msg_too_long"}
      sns        | 400 | <Code>InvalidParameter</Code><Message>Message too long</Message>
      telegram   | 400 | {"ok":false,"description":"Bad Request: message is too long"}
      twilio     | 400 | {"code":21617,"message":"too long"}
      victorops  | 200 | {"result":"failure","message":"invalid"}
      wechat     | 200 | {"errcode":45002,"errmsg":"content size out of limit"}
      """;

  private volatile boolean refuses = true;

  static List<Arguments> refusals() {
    var all = new ArrayList<Arguments>();
    for (Subject subject : Subjects.ALL) {
      all.add(Arguments.of(subject.name(), 400, "invalid content"));
      all.add(Arguments.of(subject.name(), 413, "too large"));
      // This API limits its rate with 403.
      if (!subject.name().equals("pagerduty-v1")) {
        all.add(Arguments.of(subject.name(), 403, "blocked by a firewall"));
      }
    }
    for (String line : OWN_FORMS.lines().toList()) {
      String[] cells = line.split(" +\\| ");
      all.add(Arguments.of(cells[0], Integer.parseInt(cells[1]), cells[2]));
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void aRefusalOfContentOrSizeLeavesOtherAlertsAChance(String name, int status, String body)
      throws Exception {
    if (name.startsWith("email")) {
      // A rude server resets the connection after its reply.
      try (var server = new FakeSmtpServer(Duration.ZERO, name.equals("email-rude"))) {
        server.replyToMessage(status + " " + body);
        assertOnlyRefusedAlertsFail(mail(server), () -> server.replyToMessage("250 ok"));
      }
      return;
    }
    Subject subject = Subjects.named(name);
    Sink.Reply refusal = body.startsWith("{") ? Sink.json(status, body) : Sink.text(status, body);
    Sink.Reply reply =
        (socket, sink) -> {
          boolean hasAlerts = !sink.requests().getLast().target().matches(".*/(search|gettoken).*");
          (refuses && hasAlerts ? refusal : subject.success()).to(socket, sink);
        };
    try (var sink = new Sink(reply)) {
      assertOnlyRefusedAlertsFail(subject.at(sink.url(), Fixtures.NETWORK), () -> refuses = false);
    }
  }

  private static Notifier mail(FakeSmtpServer server) {
    return Fixtures.read(
        new EmailKind(),
        Map.of("smtp_smarthost", "127.0.0.1:" + server.port(), "smtp_from", "a@example.org"),
        "{to: b@example.org, require_tls: false}");
  }

  private static void assertOnlyRefusedAlertsFail(Notifier notifier, Runnable accept)
      throws InterruptedException {
    for (int i = 0; i < REFUSALS; i++) {
      assertThat(notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a" + i)))))
          .isInstanceOfSatisfying(
              Refused.class,
              refused -> assertThat(refused.reason()).isNotEqualTo(FailureReason.AUTH_ERROR));
    }
    accept.run();
    assertThat(notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("other")))))
        .isInstanceOf(Delivered.class);
  }

  @Test
  void integrationsThatOverwriteTheirTextSaySo() throws Exception {
    String unused = "http://127.0.0.1:1";
    assertThat(Subjects.ALL)
        .filteredOn(subject -> subject.at(unused, Fixtures.NETWORK).replacesMessages())
        .extracting(Subject::name)
        .containsExactlyInAnyOrder(
            "jira", "opsgenie", "pagerduty", "pagerduty-v1", "victorops", "incidentio");
    Notifier withoutUpdates =
        Subjects.named("opsgenie").with(unused, Fixtures.withTemplates(), "update_alerts", "false");
    assertThat(withoutUpdates.replacesMessages()).isFalse();
  }

  /// The last row exceeds incident.io's size, so that the event is built again.
  @ParameterizedTest
  @CsvSource({
    "webhook,0,1,3",
    "webhook,1,1,4",
    "incidentio,0,1,3",
    "incidentio,1,1,4",
    "incidentio,0,600000,3"
  })
  void withheldAlertsCountAsTruncated(String name, String maxAlerts, int length, long truncated)
      throws Exception {
    Subject subject = Subjects.named(name);
    Notification part = Fixtures.group(2, "x".repeat(length));
    try (var sink = new Sink(subject.success())) {
      subject
          .with(sink.url(), Fixtures.withTemplates(), "max_alerts", maxAlerts)
          .send(new SendRequest(part, new SendContext(Map.of(), false, 0, 3), List.of(), Map.of()));
      assertThat(sink.request().json()).containsEntry("truncatedAlerts", truncated);
    }
  }
}
