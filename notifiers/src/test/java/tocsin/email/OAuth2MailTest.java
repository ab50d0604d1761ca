package tocsin.email;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.testkit.OAuthMailServer;

final class OAuth2MailTest {
  private static final String USER = "alerts@example.org";
  private static final Notification FIRING = Fixtures.notification(Fixtures.firing("a"));
  private final OAuthMailServer smtp = new OAuthMailServer();
  private final Sink provider = new Sink();

  OAuth2MailTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    smtp.close();
    provider.close();
  }

  private Notifier notifier(String oauth2) {
    return Fixtures.read(
        new EmailKind(),
        Map.of(
            "smtp_smarthost",
            smtp.address(),
            "smtp_from",
            USER,
            "smtp_auth_username",
            USER,
            "smtp_require_tls",
            "false"),
        """
        to: ops@example.org
        action_links: true
        text: plain
        html: <body>rich</body>
        auth_oauth2: {client_id: id, client_secret: hunter22, token_url: '%s', %s}
        """
            .formatted(provider.url(), oauth2));
  }

  private static Sink.Reply token(String access, int seconds, String refresh) {
    return Sink.json(
        200,
        new String(
            Json.encode(
                Map.of("access_token", access, "expires_in", seconds, "refresh_token", refresh)),
            UTF_8));
  }

  @Test
  void aTokenIsReusedUntilTheServerRejectsIt() throws Exception {
    String longToken = "x".repeat(2_000);
    provider.then(token("first", 3600, ""), token(longToken, 3600, ""));
    Notifier notifier = notifier("");
    smtp.accept(USER, "first");
    notifier.send(SendRequest.first(FIRING));
    notifier.send(SendRequest.first(FIRING));
    assertThat(provider.request().body()).isEqualTo("grant_type=client_credentials");

    smtp.accept(USER, longToken);
    assertThat(notifier.send(SendRequest.first(FIRING))).isInstanceOf(SendResult.Delivered.class);
    assertThat(smtp.mails()).hasSize(3);

    smtp.accept(USER, "never issued");
    assertThat(notifier.send(SendRequest.first(FIRING)).toString())
        .contains("Refused", "AUTH_ERROR", "535");
    assertThat(provider.requests()).hasSize(3);
  }

  @Test
  void anExpiredTokenIsRenewedWithTheNewestRefreshToken(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("token"), "configured\n");
    provider.then(token("access", 1, "rotated"), token("access", 1, ""));
    smtp.accept(USER, "access");
    Notifier notifier = notifier("refresh_token_file: '" + file + "'");
    for (int i = 0; i < 3; i++) {
      notifier.send(SendRequest.first(FIRING));
    }
    Files.writeString(file, "replaced");
    notifier.send(SendRequest.first(FIRING));
    assertThat(provider.requests())
        .map(request -> request.body().replace("grant_type=refresh_token&refresh_token=", ""))
        .containsExactly("configured", "rotated", "rotated", "replaced");
    assertThat(smtp.mails()).hasSize(4);
  }

  @Test
  void aFailingTokenServerIsRetriedAndRevealsNoSecret() throws Exception {
    provider.then(Sink.echo(400));
    assertThat(notifier("refresh_token: 1//private").send(SendRequest.first(FIRING)).toString())
        .contains("Retryable", "cannot fetch token: 400")
        .doesNotContain("private", "hunter22");
  }

  @Test
  void bothPartsHaveLinksWhileAnAlertFires() throws Exception {
    provider.then(token("access", 3600, ""));
    smtp.accept(USER, "access");
    notifier("").send(SendRequest.first(FIRING));
    notifier("").send(SendRequest.first(Fixtures.notification(Fixtures.resolved("a"))));
    assertThat(smtp.mails().getFirst())
        .contains("Silence: http://am.example:9093/actions/silence?alerts=")
        .containsSubsequence("rich", "/actions/acknowledge", "</body>");
    assertThat(smtp.mails().getLast()).doesNotContain("/actions/");
  }

  @Test
  void invalidSettingsAreReportedWithTheirLines() {
    assertThat(
            Fixtures.problems(
                new EmailKind(), "auth_password: p\nauth_oauth2: {grant_type: refresh_token}"))
        .contains(
            "yml:2: auth_oauth2: cannot be combined",
            "yml:2: auth_oauth2.grant_type",
            "token_url must be",
            "auth_username");
  }
}
