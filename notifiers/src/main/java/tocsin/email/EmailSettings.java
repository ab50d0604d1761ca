package tocsin.email;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tocsin.http.OAuth2Tokens;
import tocsin.http.Secret;
import tocsin.http.Tls;
import tocsin.integration.MessageField;

/// One item of `email_configs`. Addresses, headers and bodies are templates.
///
/// @param headers keyed by canonical name
record EmailSettings(
    String to,
    String from,
    Server server,
    Login login,
    SortedMap<String, String> headers,
    MessageField html,
    String text,
    Threading threading,
    Optional<ActionLinks> links,
    Optional<MailLayout> layout) {
  static final String DEFAULT_SUBJECT = MessageField.invoking("email.default.subject");

  /// Copies the headers.
  EmailSettings {
    headers = new TreeMap<>(headers);
  }

  /// SMTP connection settings.
  ///
  /// @param hello the name sent in `EHLO`
  /// @param requireTls whether STARTTLS is required
  /// @param implicitTls whether the connection starts with TLS
  record Server(
      String hello,
      String host,
      int port,
      boolean requireTls,
      boolean implicitTls,
      Tls tls,
      Limits limits) {
    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  /// SMTP timeouts.
  ///
  /// @param idle for each read or write
  /// @param afterData for the reply to the message; giving up early causes a duplicate
  /// @param whole for the entire connection
  record Limits(Duration connect, Duration idle, Duration afterData, Duration whole) {
    /// The ten minutes after the message follow RFC 5321, section 4.5.3.2.6.
    static final Limits DEFAULT =
        new Limits(
            Duration.ofSeconds(10),
            Duration.ofMinutes(1),
            Duration.ofMinutes(10),
            Duration.ofMinutes(15));
  }

  /// SMTP credentials. An empty user name disables authentication.
  ///
  /// @param secret for CRAM-MD5
  /// @param tokens if present, only XOAUTH2 is used
  record Login(
      String user,
      String identity,
      Optional<Secret> password,
      Optional<Secret> secret,
      Optional<OAuth2Tokens> tokens) {}

  /// Whether the mails of a group form a thread.
  enum Threading {
    /// No threading.
    OFF,
    /// One thread for each group.
    WHOLE,
    /// One thread for each group and day.
    DAILY
  }
}
