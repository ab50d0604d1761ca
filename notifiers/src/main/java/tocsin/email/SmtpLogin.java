package tocsin.email;

import jakarta.mail.MessagingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import tocsin.email.EmailSettings.Login;
import tocsin.http.OAuth2Tokens;
import tocsin.http.Redaction;
import tocsin.http.Secret;

/// Authenticates with the first usable mechanism that the server offers: CRAM-MD5, PLAIN or LOGIN.
/// Alertmanager follows the server's order, which Jakarta Mail does not. With OAuth 2, only XOAUTH2
/// is used.
final class SmtpLogin {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");
  private static final int CHALLENGE = 334;
  private static final int ACCEPTED = 235;
  private static final int MAX_COMMAND_LENGTH = 510;

  private final SMTPTransport server;
  private final Login login;
  private final String host;

  SmtpLogin(SMTPTransport server, Login login, String host) {
    this.server = server;
    this.login = login;
    this.host = host;
  }

  /// Authentication is impossible with these settings.
  static final class UnusableException extends Exception {
    private static final long serialVersionUID = 1L;

    UnusableException(String message) {
      super(message);
    }
  }

  /// The server rejected an access token, which may have been revoked before its expiry.
  static final class RejectedTokenException extends MessagingException {
    private static final long serialVersionUID = 1L;

    RejectedTokenException(String reply) {
      super(reply);
    }
  }

  void run() throws MessagingException, UnusableException, IOException, InterruptedException {
    if (login.tokens().isPresent()) {
      xoauth2(login.tokens().get());
      return;
    }
    if (login.user().isEmpty() || !server.supportsExtension("AUTH")) {
      return;
    }
    String offered = Optional.ofNullable(server.getExtensionParameter("AUTH")).orElse("");
    var reasons = new ArrayList<String>();
    for (String mechanism : List.of(offered.trim().split("\\s+"))) {
      if (tried(mechanism.toUpperCase(Locale.ROOT), reasons)) {
        return;
      }
    }
    throw new UnusableException(String.join("; ", reasons));
  }

  private boolean tried(String mechanism, List<String> reasons)
      throws MessagingException, UnusableException, IOException {
    Optional<Secret> needed = mechanism.equals("CRAM-MD5") ? login.secret() : login.password();
    switch (mechanism) {
      case "CRAM-MD5", "PLAIN", "LOGIN" -> {
        if (needed.isEmpty()) {
          String what = mechanism.equals("CRAM-MD5") ? "secret" : "password";
          reasons.add("missing " + what + " for " + mechanism + " auth mechanism");
          return false;
        }
      }
      default -> {
        reasons.add("unknown auth mechanism: " + mechanism);
        return false;
      }
    }
    String secret = needed.get().reveal();
    switch (mechanism) {
      case "CRAM-MD5" -> cramMd5(secret);
      case "PLAIN" -> plain(secret);
      default -> login(secret);
    }
    return true;
  }

  private void xoauth2(OAuth2Tokens tokens)
      throws MessagingException, UnusableException, IOException, InterruptedException {
    if (!server.isSSL() && !LOOPBACK.contains(host)) {
      throw new UnusableException("unencrypted connection: XOAUTH2 would expose the token");
    }
    if (!String.valueOf(server.getExtensionParameter("AUTH"))
        .toUpperCase(Locale.ROOT)
        .contains("XOAUTH2")) {
      throw new UnusableException("the server does not offer the XOAUTH2 auth mechanism");
    }
    String token = tokens.token();
    String response = base64("user=" + login.user() + "\1auth=Bearer " + token + "\1\1");
    int code = sendToken(response);
    if (code == ACCEPTED) {
      return;
    }
    String reply =
        new Redaction(List.of(Secret.of(token), Secret.of(response)))
            .of(server.getLastServerResponse());
    if (code / 100 != 5) {
      throw new MessagingException(reply);
    }
    tokens.forget();
    throw new RejectedTokenException(reply);
  }

  private int sendToken(String response) throws MessagingException {
    String line = "AUTH XOAUTH2 " + response;
    if (line.length() > MAX_COMMAND_LENGTH) {
      server.issueCommand("AUTH XOAUTH2", CHALLENGE);
      line = response;
    }
    int code = server.simpleCommand(line);
    // Gmail reports an error as a challenge, and sends the final reply after an empty line.
    return code == CHALLENGE ? server.simpleCommand("") : code;
  }

  private void cramMd5(String secret) throws MessagingException {
    byte[] challenge = Base64.getMimeDecoder().decode(challenge("AUTH CRAM-MD5"));
    try {
      Mac mac = Mac.getInstance("HmacMD5");
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacMD5"));
      String digest = HexFormat.of().formatHex(mac.doFinal(challenge));
      server.issueCommand(base64(login.user() + " " + digest), ACCEPTED);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new MessagingException("CRAM-MD5: " + e.getMessage(), e);
    }
  }

  private void plain(String password) throws MessagingException, UnusableException {
    if (!server.isSSL() && !LOOPBACK.contains(host)) {
      throw new UnusableException("unencrypted connection: PLAIN would expose the password");
    }
    server.issueCommand(
        "AUTH PLAIN " + base64(login.identity() + "\0" + login.user() + "\0" + password), ACCEPTED);
  }

  /// Servers word their two prompts differently, so only the order counts.
  private void login(String password) throws MessagingException {
    server.issueCommand("AUTH LOGIN", CHALLENGE);
    server.issueCommand(base64(login.user()), CHALLENGE);
    server.issueCommand(base64(password), ACCEPTED);
  }

  /// Sends a command and returns the server's challenge.
  private String challenge(String command) throws MessagingException {
    server.issueCommand(command, CHALLENGE);
    String response = server.getLastServerResponse();
    int blank = response.indexOf(' ');
    return blank < 0 ? "" : response.substring(blank + 1).strip();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
