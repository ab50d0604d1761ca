package tocsin.email;

import jakarta.mail.MessagingException;
import jakarta.mail.URLName;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.email.AddressList.Mailbox;
import tocsin.email.EmailSettings.Login;
import tocsin.email.EmailSettings.Server;
import tocsin.http.Destinations;
import tocsin.http.UnsendableException;
import tocsin.integration.Cut;

/// One SMTP connection, which sends a mail to every recipient that the server accepts.
final class SmtpConnection extends SMTPTransport {
  private static final Logger LOG = LoggerFactory.getLogger(SmtpConnection.class);
  private static final int CLOSING = 421;
  private static final int TOO_LARGE = 552;

  private final Server server;
  private final PlainSockets sockets;
  private final List<Mailbox> recipients;
  private final boolean wantsUtf8;
  private final List<Reply> replies = new ArrayList<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private boolean awaitingResult;

  /// The server's reply to one recipient.
  record Reply(String address, int code, String text) {
    boolean accepted() {
      return code / 100 == 2;
    }

    boolean deferred() {
      return code / 100 == 4;
    }
  }

  /// Ends a transaction in which no recipient was accepted.
  private static final class NoRecipientException extends MessagingException {
    private static final long serialVersionUID = 1L;
  }

  SmtpConnection(Server server, Mailbox from, List<Mailbox> recipients, PlainSockets sockets)
      throws IOException, GeneralSecurityException {
    super(
        MailSessions.borrow(properties(server, from, needsUtf8(from, recipients), sockets)),
        new URLName("smtp", server.host(), server.port(), null, null, null));
    this.server = server;
    this.sockets = sockets;
    this.recipients = recipients;
    this.wantsUtf8 = needsUtf8(from, recipients);
  }

  /// SMTPUTF8 is requested only when needed, because a relay may bounce such mail if the next
  /// server lacks the extension.
  private static boolean needsUtf8(Mailbox from, List<Mailbox> recipients) {
    return from.needsUtf8() || recipients.stream().anyMatch(Mailbox::needsUtf8);
  }

  /// Connects and authenticates, and starts the overall timeout.
  void open(Login login, Destinations destinations)
      throws MessagingException, SmtpLogin.UnusableException, IOException, InterruptedException {
    var _ =
        closed
            .orTimeout(server.limits().whole().toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete((_, _) -> sockets.close());
    try {
      connectToAny(List.of(InetAddress.getAllByName(server.host())), destinations);
    } catch (UnknownHostException e) {
      throw new MessagingException("cannot resolve the smarthost", e);
    }
    new SmtpLogin(this, login, server.host()).run();
  }

  /// Tries the allowed addresses in order, until one accepts the connection and the greeting.
  void connectToAny(List<InetAddress> addresses, Destinations destinations)
      throws MessagingException {
    MessagingException failure = null;
    MessagingException denied = null;
    for (InetAddress address : addresses) {
      try {
        destinations.check(address);
        connect(address.getHostAddress(), server.port(), null, null);
        return;
      } catch (UnsendableException e) {
        denied = new MessagingException(e.getMessage(), e);
      } catch (MessagingException e) {
        failure = e;
        if (closed.isDone()) {
          break;
        }
      }
    }
    throw failure == null ? Objects.requireNonNull(denied) : failure;
  }

  boolean usesUtf8() {
    return wantsUtf8 && supportsExtension("SMTPUTF8");
  }

  /// Whether the whole mail was sent but no reply arrived, so that the server may have it.
  boolean isInDoubt() {
    return awaitingResult && getLastReturnCode() < 400;
  }

  /// Sends the mail.
  List<Reply> deliver(Map<String, String> headers, MailBody body) throws MessagingException {
    return transmit(body.toMessage(session, headers));
  }

  /// Sends the mail, with the `shorter` body if the server finds it too large.
  List<Reply> deliver(Map<String, String> headers, MailBody body, Supplier<MailBody> shorter)
      throws MessagingException, IOException {
    MimeMessage message = body.toMessage(session, headers);
    if (fitsAdvertisedSize(message)) {
      try {
        return transmit(message);
      } catch (SMTPSendFailedException e) {
        if (e.getReturnCode() != TOO_LARGE || !isConnected()) {
          throw e;
        }
      }
    }
    return transmit(shorter.get().toMessage(session, headers));
  }

  private boolean fitsAdvertisedSize(MimeMessage message) throws MessagingException, IOException {
    String limit = getExtensionParameter("SIZE");
    if (limit == null || !limit.matches("[1-9]\\d{0,17}")) {
      return true;
    }
    var bytes = new ByteArrayOutputStream();
    message.writeTo(bytes);
    return bytes.size() <= Long.parseLong(limit);
  }

  private List<Reply> transmit(MimeMessage message) throws MessagingException {
    replies.clear();
    awaitingResult = false;
    try {
      sendMessage(
          message,
          recipients.stream().map(SmtpConnection::address).toArray(InternetAddress[]::new));
    } catch (NoRecipientException _) {
      // The replies give the reasons.
    }
    return List.copyOf(replies);
  }

  private static InternetAddress address(Mailbox mailbox) {
    var address = new InternetAddress();
    address.setAddress(mailbox.address());
    return address;
  }

  @Override
  protected void rcptTo() throws MessagingException {
    for (Mailbox recipient : recipients) {
      replies.add(offer(recipient));
    }
    if (replies.stream().noneMatch(Reply::accepted)) {
      throw new NoRecipientException();
    }
  }

  private Reply offer(Mailbox recipient) throws MessagingException {
    if (recipient.needsUtf8() && !usesUtf8()) {
      return new Reply(recipient.address(), 553, "the server does not support SMTPUTF8");
    }
    int code = simpleCommand("RCPT TO:<" + recipient.address() + ">");
    String text = Cut.toOneLine(getLastServerResponse()).strip();
    if (code < 0 || code == CLOSING) {
      throw new MessagingException(text);
    }
    return new Reply(recipient.address(), code, text);
  }

  @Override
  protected void finishData() throws IOException, MessagingException {
    sockets.waitFor(server.limits().afterData());
    awaitingResult = true;
    super.finishData();
  }

  /// A mail's end needs no `RSET`, whose error would hide the refusal of a server that has hung up.
  @Override
  @SuppressWarnings("UnsynchronizedOverridesSynchronized") // one thread uses a connection
  public void issueCommand(String command, int expected) throws MessagingException {
    if (!(awaitingResult && command.equals("RSET"))) {
      super.issueCommand(command, expected);
    }
  }

  /// Closes the connection, once. An error here does not affect a mail that the server has
  /// accepted.
  void disconnect() {
    try {
      close();
    } catch (MessagingException e) {
      LOG.atDebug().addKeyValue("err", e).log("SMTP connection did not close cleanly");
    } finally {
      closed.complete(null);
      MailSessions.giveBack(session);
    }
  }

  private static Properties properties(
      Server server, Mailbox from, boolean utf8, PlainSockets sockets)
      throws IOException, GeneralSecurityException {

    var properties = new Properties();
    properties.put("mail.smtp.localhost", server.hello());
    properties.put("mail.smtp.from", "<" + from.address() + ">");
    properties.put("mail.smtp.auth", "false");
    properties.put("mail.smtp.quitwait", "false");
    properties.put("mail.mime.allowutf8", String.valueOf(utf8));
    properties.put(
        "mail.smtp.connectiontimeout", String.valueOf(server.limits().connect().toMillis()));
    properties.put("mail.smtp.timeout", String.valueOf(server.limits().idle().toMillis()));
    properties.put("mail.smtp.writetimeout", String.valueOf(server.limits().idle().toMillis()));
    properties.put("mail.smtp.socketFactory", sockets);
    properties.put("mail.smtp.socketFactory.fallback", "false");
    boolean upgrades = server.requireTls() && !server.implicitTls();
    properties.put("mail.smtp.starttls.enable", String.valueOf(upgrades));
    properties.put("mail.smtp.starttls.required", String.valueOf(upgrades));
    properties.put("mail.smtp.ssl.enable", String.valueOf(server.implicitTls()));
    if (upgrades || server.implicitTls()) {
      properties.put(
          "mail.smtp.ssl.socketFactory", new TlsSockets(server.tls(), server.host(), sockets));
      properties.put("mail.smtp.ssl.checkserveridentity", "false"); // TlsSockets verifies it
    }
    return properties;
  }
}
