package tocsin.email;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tocsin.http.Tls;
import tocsin.integration.Fixtures;
import tocsin.integration.MessageField;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;

final class EmailTest {
  private final GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtp"));
  private final GreenMail secure = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtps"));

  @AfterEach
  void stop() {
    mail.stop();
    secure.stop();
  }

  private Notifier notifier(String more) {
    return Fixtures.read(
        new EmailKind(),
        Map.of(
            "smtp_smarthost", "127.0.0.1:" + mail.getSmtp().getPort(),
            "smtp_from", "Tocsin <tocsin@example.org>",
            "smtp_require_tls", "false"),
        more);
  }

  private static Notification about() {
    return Fixtures.notification(Fixtures.firing("a"));
  }

  private MimeMessage received() {
    assertThat(mail.getReceivedMessages()).hasSize(1);
    return mail.getReceivedMessages()[0];
  }

  private static String header(MimeMessage message, String name) throws MessagingException {
    return message.getHeader(name, "|");
  }

  @Test
  void aMailHasATextAndAnHtmlPart() throws Exception {
    mail.start();
    SendResult delivery =
        notifier("{to: 'sre@example.org', text: 'Über {{ status }}'}")
            .send(SendRequest.first(about()));
    assertThat(delivery).isInstanceOf(Delivered.class);
    MimeMessage message = received();
    assertThat(header(message, "Subject")).isEqualTo("<email.default.subject>");
    assertThat(header(message, "To")).isEqualTo("sre@example.org");
    assertThat(header(message, "From")).isEqualTo("Tocsin <tocsin@example.org>");
    assertThat(header(message, "Date")).isNotNull();
    assertThat(header(message, "MIME-Version")).isEqualTo("1.0");
    assertThat(header(message, "Message-Id")).startsWith("<0123456789abcdef0123456789abcdef@");
    var parts = (MimeMultipart) message.getContent();
    assertThat(parts.getContentType()).startsWith("multipart/alternative");
    assertThat(parts.getBodyPart(0).getContentType()).isEqualTo("text/plain; charset=UTF-8");
    assertThat(parts.getBodyPart(0).getContent()).isEqualTo("Über firing");
    assertThat(parts.getBodyPart(1).getContentType()).isEqualTo("text/html; charset=UTF-8");
    assertThat(parts.getBodyPart(1).getContent()).isEqualTo("html:<email.default.html>");
    assertThat(parts.getBodyPart(1).getHeader("Content-Transfer-Encoding"))
        .containsExactly("quoted-printable");
  }

  @Test
  void everyRecipientGetsTheMailWithCustomHeaders() throws Exception {
    mail.start();
    notifier(
            """
            to: 'a@example.org, B <b@example.org>'
            headers: {subject: 'S {{ team }}', X-My-Header: 'grün', reply-to: c@x.org}
            html: ''
            text: t
            """)
        .send(SendRequest.first(about()));
    assertThat(mail.getReceivedMessages()).hasSize(2);
    MimeMessage message = mail.getReceivedMessages()[0];
    assertThat(header(message, "Subject")).isEqualTo("S sre");
    assertThat(header(message, "X-My-Header")).isEqualTo("=?utf-8?q?gr=C3=BCn?=");
    assertThat(header(message, "Reply-To")).isEqualTo("c@x.org");
    assertThat(((MimeMultipart) message.getContent()).getCount()).isEqualTo(1);
  }

  @Test
  void onlyDisplayNamesAreEncoded() throws Exception {
    mail.start();
    notifier("{to: 'Jörg <a@example.org>, b@example.org', from: '\"Wächter, T.\" <t@x.org>'}")
        .send(SendRequest.first(about()));
    MimeMessage message = mail.getReceivedMessages()[0];
    assertThat(header(message, "From")).matches("[ -~]+ <t@x.org>");
    var from = (InternetAddress) message.getFrom()[0];
    assertThat(from.getPersonal()).isEqualTo("Wächter, T.");
    assertThat(message.getAllRecipients()).hasSize(2);
  }

  @Test
  void aLineFeedCannotStartAHeader() throws Exception {
    mail.start();
    notifier("{to: 'a@example.org', headers: {Subject: \"x\\r\\nBcc: evil@example.org\"}}")
        .send(SendRequest.first(about()));
    MimeMessage message = received();
    assertThat(message.getHeader("Bcc")).isNull();
    assertThat(message.getSubject()).isEqualTo("x\r\nBcc: evil@example.org");
  }

  @Test
  void aLineFeedInAnAddressIsRefused() throws Exception {
    mail.start();
    SendResult delivery =
        notifier("{to: \"a@example.org>\\r\\nRCPT TO:<evil@example.org\"}")
            .send(SendRequest.first(about()));
    assertThat(((Refused) delivery).cause()).contains("control character");
    assertThat(mail.getReceivedMessages()).isEmpty();
  }

  @Test
  void aSingleDotDoesNotEndTheMessage() throws Exception {
    mail.start();
    notifier("{to: 'a@example.org', html: '', text: \"one\\n.\\ntwo\"}")
        .send(SendRequest.first(about()));
    Object text = ((MimeMultipart) received().getContent()).getBodyPart(0).getContent();
    assertThat(text.toString().replace("\r\n", "\n")).isEqualTo("one\n.\ntwo");
  }

  @Test
  void mailsOfAGroupFormAThread() throws Exception {
    mail.start();
    notifier("{to: 'a@example.org', threading: {enabled: true, thread_by_date: none}}")
        .send(SendRequest.first(about()));
    MimeMessage message = received();
    assertThat(header(message, "References"))
        .matches("<alert-[0-9a-f]{16}-@alertmanager>")
        .isEqualTo(header(message, "In-Reply-To"));
  }

  @Test
  void dailyThreadsIncludeTheDate() throws Exception {
    mail.start();
    notifier("{to: 'a@example.org', threading: {enabled: true, thread_by_date: daily}}")
        .send(SendRequest.first(about()));
    assertThat(header(received(), "References"))
        .matches("<alert-[0-9a-f]{16}-2026-08-1\\d@alertmanager>");
  }

  /// Disconnecting before the reply would repeat the mail on every attempt.
  @Test
  void theFinalReplyHasALongerTimeout() throws Exception {
    try (var server = new FakeSmtpServer(Duration.ofSeconds(3), false)) {
      assertThat(plain(server, "b@x.org").send(SendRequest.first(about())))
          .isInstanceOf(Delivered.class);
    }
  }

  @Test
  void aServerThatTakesNoPasswordsFailsTheLoginAndNamesTheRemedy() throws Exception {
    try (var server = new FakeSmtpServer(Duration.ZERO, false)) {
      server.replyToSender(
          "550 5.7.30 Basic authentication is not supported for Client Submission.");
      assertThat(plain(server, "b@x.org").send(SendRequest.first(about())).toString())
          .contains("Refused", "AUTH_ERROR", "smtp_auth_oauth2", "550 5.7.30");
    }
  }

  @Test
  void aResetAfterAcceptanceIsASuccess() throws Exception {
    for (int i = 0; i < 5; i++) {
      try (var server = new FakeSmtpServer(Duration.ZERO, true)) {
        assertThat(plain(server, "b@x.org").send(SendRequest.first(about())))
            .isInstanceOf(Delivered.class);
      }
    }
  }

  /// Sending only the low byte of a character would change the address.
  @Test
  void addressesMayContainUtf8AndUnderscores() throws Exception {
    try (var server = new FakeSmtpServer(Duration.ZERO, false)) {
      assertThat(
              plain(server, "ops@mail_host, kučera@x.org, Wü <почта@x.org>")
                  .send(SendRequest.first(about())))
          .isInstanceOf(Delivered.class);
      assertThat(server.commands())
          .anyMatch(line -> line.matches("MAIL FROM:<a@x.org>.* SMTPUTF8.*"))
          .contains("RCPT TO:<ops@mail_host>", "RCPT TO:<kučera@x.org>", "RCPT TO:<почта@x.org>");
    }
    mail.start();
    for (String none : List.of("ops", "ops@", "@x.org", "a b@x.org", "a@x y.org", "a@b@c")) {
      assertThat(notifier("{to: '" + none + "'}").send(SendRequest.first(about())))
          .isInstanceOf(Refused.class);
    }
  }

  /// A notifier with an idle timeout of two seconds.
  private static Notifier plain(FakeSmtpServer server, String to) {
    var settings =
        new EmailSettings.Server(
            "here",
            "127.0.0.1",
            server.port(),
            false,
            false,
            Tls.DEFAULT,
            new EmailSettings.Limits(
                Duration.ofSeconds(10),
                Duration.ofSeconds(2),
                Duration.ofMinutes(1),
                Duration.ofMinutes(1)));
    var mail =
        new EmailSettings(
            to,
            "a@x.org",
            settings,
            new EmailSettings.Login("", "", Optional.empty(), Optional.empty(), Optional.empty()),
            new TreeMap<>(),
            new MessageField("html", "", ""),
            "t",
            EmailSettings.Threading.OFF,
            Optional.empty(),
            Optional.empty());
    return Fixtures.notifier(new Email(mail, Fixtures.NETWORK));
  }

  @Test
  void aFailingRecipientTemplateSendsNothing() throws Exception {
    mail.start();
    SendResult delivery = notifier("{to: '{{ fail }}'}").send(SendRequest.first(about()));
    assertThat(((Refused) delivery).reason()).isEqualTo(FailureReason.TEMPLATE_ERROR);
    assertThat(mail.getReceivedMessages()).isEmpty();
  }

  @Test
  void severalSendersAreRejected() throws Exception {
    mail.start();
    SendResult delivery =
        notifier("{to: 'a@example.org', from: 'a@x.org, b@x.org'}")
            .send(SendRequest.first(about()));
    assertThat(((Refused) delivery).cause())
        .contains("must be exactly one 'from' address (got: 2)");
  }

  @Test
  void implicitTlsWorks() throws Exception {
    secure.start();
    SendResult delivery =
        Fixtures.read(
                new EmailKind(),
                Map.of(
                    "smtp_smarthost",
                    "127.0.0.1:" + secure.getSmtps().getPort(),
                    "smtp_from",
                    "t@example.org"),
                """
                to: a@example.org
                force_implicit_tls: true
                tls_config: {insecure_skip_verify: true}
                """)
            .send(SendRequest.first(about()));
    assertThat(delivery).isInstanceOf(Delivered.class);
    assertThat(secure.getReceivedMessages()).hasSize(1);
  }

  @Test
  void anUnknownCertificateIsRejected() throws Exception {
    secure.start();
    SendResult delivery =
        Fixtures.read(
                new EmailKind(),
                Map.of(
                    "smtp_smarthost",
                    "127.0.0.1:" + secure.getSmtps().getPort(),
                    "smtp_from",
                    "t@example.org"),
                "{to: a@example.org, force_implicit_tls: true}")
            .send(SendRequest.first(about()));
    assertThat(delivery).isInstanceOf(Retryable.class);
    assertThat(secure.getReceivedMessages()).isEmpty();
  }

  @Test
  void requireTlsRejectsAServerWithoutStartTls() throws Exception {
    try (var server = new FakeSmtpServer(Duration.ZERO, false)) {
      String smarthost = "127.0.0.1:" + server.port();
      SendResult delivery =
          Fixtures.read(
                  new EmailKind(),
                  Map.of("smtp_smarthost", smarthost, "smtp_from", "t@example.org"),
                  "{to: a@example.org, require_tls: true}")
              .send(SendRequest.first(about()));
      assertThat(((Retryable) delivery).cause())
          .isEqualTo(
              "'require_tls' is true (default) but \""
                  + smarthost
                  + "\" does not advertise the STARTTLS extension");
      assertThat(server.commands()).doesNotContain("DATA");
    }
  }

  @Test
  void plainLoginWorksAndAWrongPasswordIsFinal() throws Exception {
    mail.start();
    mail.setUser("me@example.org", "me", "hunter2");
    String login = "{to: 'a@example.org', auth_username: me, auth_password: ";
    assertThat(notifier(login + "hunter2}").send(SendRequest.first(about())))
        .isInstanceOf(Delivered.class);
    SendResult delivery = notifier(login + "wrong-secret}").send(SendRequest.first(about()));
    assertThat(((Refused) delivery).reason()).isEqualTo(FailureReason.AUTH_ERROR);
    assertThat(((Refused) delivery).cause()).doesNotContain("wrong-secret");
  }

  @Test
  void aConnectionFailureIsRetried() throws IOException, InterruptedException {
    mail.start();
    Notifier notifier = notifier("{to: 'a@example.org'}");
    mail.stop();
    assertThat(notifier.send(SendRequest.first(about()))).isInstanceOf(Retryable.class);
  }

  @Test
  void invalidSettingsAreReportedWithTheirLines() {
    assertThat(Fixtures.problems(new EmailKind(), "{smarthost: x}"))
        .contains("missing to address in email config")
        .contains("no global SMTP from set")
        .contains("smarthost: address x: missing port in address");
    assertThat(Fixtures.problems(new EmailKind(), "{to: a, from: b, smarthost: 'x:'}"))
        .contains("address \"x:\": port cannot be empty");
    assertThat(
            Fixtures.problems(
                new EmailKind(),
                """
                to: a
                from: b
                smarthost: x:25
                headers: {subject: a, Subject: b, References: c, "x y": d}
                threading: {enabled: true}
                """))
        .contains("alertmanager.yml:4: headers: duplicate header \"Subject\"")
        .contains("invalid header name \"x y\"")
        .contains("threading.enabled conflicts with custom References header")
        .contains("threading.thread_by_date must be either 'none' or 'daily'");
  }
}
