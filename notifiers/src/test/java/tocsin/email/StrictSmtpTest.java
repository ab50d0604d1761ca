package tocsin.email;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendContext;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;
import tocsin.template.TemplateException;

/// Sends to aiosmtpd, which enforces RFC 5321, and checks each mail with Python's RFC 5322 parser.
@Tag("peers")
final class StrictSmtpTest {
  private static final Notification ALERT = Fixtures.group(1, "disk is full");
  private Process server;
  private BufferedReader output;
  private int port;

  private void start(boolean utf8) throws Exception {
    Path script = Path.of(getClass().getResource("strict_smtp.py").toURI());
    server =
        new ProcessBuilder("/usr/bin/python3", script.toString(), String.valueOf(utf8))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    output = server.inputReader(StandardCharsets.UTF_8);
    String line = output.readLine();
    assertThat(line).as("the server's port; is python3-aiosmtpd installed?").isNotNull();
    port = Integer.parseInt(line);
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.destroy();
    }
  }

  private Notifier notifier(String settings) throws TemplateException {
    return Fixtures.read(
        new EmailKind(),
        Fixtures.withTemplates(),
        "smarthost: 127.0.0.1:%d\nfrom: t@x.test\nrequire_tls: false\n%s"
            .formatted(port, settings));
  }

  private Map<String, Object> deliver(Notifier notifier, Notification notification)
      throws Exception {
    assertThat(notifier.send(SendRequest.first(notification))).isInstanceOf(Delivered.class);
    return Json.object(output.readLine());
  }

  @Test
  void everyAddressFormIsAccepted() throws Exception {
    start(false);
    Notifier notifier =
        notifier(
            """
            to: |
              "Müller, J. (ops)" <a@x.test>, J. Doe <b@x.test>,,
              team: c@x.test, d@bücher.test;, e@x.test (night, shift); "f g"@x.test,
              h@[127.0.0.1], a@x.test, o'neil+page@x.test, root, почта@x.test,
            """);
    Map<String, Object> mail = deliver(notifier, ALERT);
    assertThat(mail)
        .containsEntry(
            "recipients",
            List.of(
                "a@x.test",
                "b@x.test",
                "c@x.test",
                "d@xn--bcher-kva.test",
                "e@x.test",
                "\"f g\"@x.test",
                "h@[127.0.0.1]",
                "o'neil+page@x.test"));
    assertThat(Json.text(mail, "To")).startsWith("\"Müller, J. (ops)\" <a@x.test>");
    assertThat(Fixtures.degradations(notifier))
        .contains("rejected_recipient", "\"root\"", "SMTPUTF8");
  }

  @Test
  void theWordingOfLoginPromptsDoesNotMatter() throws Exception {
    start(false);
    String login = "to: a@x.test\nauth_username: me\nauth_password: ";
    assertThat(notifier(login + "hunter2").send(SendRequest.first(ALERT)))
        .isInstanceOf(Delivered.class);
    assertThat(notifier(login + "wrong").send(SendRequest.first(ALERT)))
        .isInstanceOfSatisfying(
            Refused.class, refused -> assertThat(refused.cause()).contains("535"));
  }

  @Test
  void smtpUtf8IsUsedOnlyWhenNeeded() throws Exception {
    start(true);
    assertThat(deliver(notifier("to: Jörg <a@x.test>"), ALERT)).containsEntry("utf8", false);
    assertThat(deliver(notifier("to: почта@x.test"), ALERT))
        .containsEntry("utf8", true)
        .containsEntry("To", "почта@x.test");
  }

  @Test
  void longHeadersAreFolded() throws Exception {
    start(false);
    String to =
        IntStream.range(0, 90)
            .mapToObj(i -> "person" + i + "@x.test")
            .collect(Collectors.joining(","));
    Notifier notifier =
        notifier("to: " + to + "\nheaders: {Subject: '{{ .CommonAnnotations.description }}'}");
    for (String subject :
        List.of("word ".repeat(400) + "end", "x".repeat(2_000), "磁盘🔥".repeat(200))) {
      assertThat(deliver(notifier, Fixtures.group(1, subject))).containsEntry("Subject", subject);
    }
  }

  @Test
  void untidyHeadersAreRepaired() throws Exception {
    start(false);
    Notifier notifier =
        notifier(
            """
            to: a@x.test
            headers:
              To: Ops team
              From: a@x.test, b@x.test
              Cc: '{{ .CommonLabels.absent }}'
              Bcc: hidden@x.test
              Message-Id: disk full
              Content-Type: text/html
              Subject: '{{ template "missing" . }}'
            """);
    Map<String, Object> mail = deliver(notifier, ALERT);
    assertThat(mail).doesNotContainKeys("Cc", "Bcc").containsEntry("Sender", "t@x.test");
    assertThat(Json.text(mail, "Subject")).startsWith("[FIRING:1]");
  }

  @Test
  void aRetryGoesOnlyToDeferredRecipients() throws Exception {
    start(false);
    Notifier notifier = notifier("to: gone@x.test, a@x.test, grey@x.test");
    var first = (Delivered) notifier.send(SendRequest.first(ALERT));
    assertThat(first.deferred()).containsExactly("grey@x.test");
    var retry = new SendRequest(ALERT, SendContext.FIRST, first.deferred(), Map.of());
    assertThat(Json.object(output.readLine())).containsEntry("recipients", List.of("a@x.test"));
    assertThat(notifier.send(retry)).isInstanceOf(Delivered.class);
    assertThat(Json.object(output.readLine())).containsEntry("recipients", List.of("grey@x.test"));
    assertThat(Fixtures.degradations(notifier))
        .isEqualTo(
            "rejected_recipient: gone@x.test: 550 unknown user; grey@x.test: 451" + " greylisted");
    assertThat(notifier("to: grey2@x.test").send(SendRequest.first(ALERT)))
        .isInstanceOf(Retryable.class);
    assertThat(notifier("to: '{{ .Status }}@x.test'").target(ALERT)).isEqualTo("firing@x.test");
    assertThat(notifier("to: gone@x.test").send(SendRequest.first(ALERT)))
        .isInstanceOf(Refused.class);
  }

  @Test
  void anEmptyOrOversizedBodyIsReplaced() throws Exception {
    start(false);
    assertThat(
            Json.text(
                deliver(notifier("to: a@x.test\nhtml: '{{ .CommonLabels.absent }}'"), ALERT),
                "body"))
        .contains("Alert0");
    assertThat(deliver(notifier("to: a@x.test\nhtml: ''"), ALERT)).containsEntry("body", "");
    var small = notifier("to: a@x.test\nheaders: {X-Small-Mailbox: 'yes'}");
    for (int length : List.of(15_000, 500_000)) {
      assertThat(Json.text(deliver(small, Fixtures.group(1, "x".repeat(length))), "body"))
          .contains("Alert0", "http://am.example:9093", "size limit");
    }
  }

  @Test
  void aGroupThatIsTooLargeIsRefusedSoThatItGoesInParts() throws Exception {
    start(false);
    var small = notifier("to: a@x.test\nheaders: {X-Small-Mailbox: 'yes'}");
    for (int alerts : List.of(3, 100)) {
      assertThat(small.send(SendRequest.first(Fixtures.group(alerts, "x".repeat(5_000)))))
          .isInstanceOfSatisfying(
              Refused.class, refused -> assertThat(refused.cause()).contains("552"));
    }
  }
}
