package tocsin.email;

import jakarta.mail.MessagingException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.email.AddressList.Mailbox;
import tocsin.email.SmtpConnection.Reply;
import tocsin.http.Network;
import tocsin.http.RedactedException;
import tocsin.http.UnsendableException;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.WordingException;
import tocsin.layout.Layout;
import tocsin.layout.Message;
import tocsin.layout.MessageProvider;
import tocsin.layout.Preview;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;

/// Sends one mail for each notification. A recipient that is rejected or deferred does not stop the
/// others. Its result names the deferred ones, whom the pipeline retries alone.
final class Email implements MessageProvider {
  private final EmailSettings settings;
  private final Network network;

  Email(EmailSettings settings, Network network) {
    this.settings = settings;
    this.network = network;
  }

  @Override
  public Optional<String> server() {
    return Optional.of(settings.server().host().toLowerCase(Locale.ROOT));
  }

  @Override
  public String targetTemplate() {
    return settings.to();
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException {
    return send(request, render, true);
  }

  private SendResult send(SendRequest request, Renderer render, boolean mayRenewToken)
      throws WordingException, IOException, InterruptedException {
    Notification notification = request.notification();
    Mailbox from = sender(render);

    Set<String> seen = new HashSet<>();
    List<Mailbox> pending =
        recipients(render).stream()
            .filter(each -> request.isFor(each.address()))
            .filter(each -> seen.add(each.address()))
            .toList();
    if (pending.isEmpty()) {
      return new Refused(FailureReason.OTHER, "the deferred addresses are no longer recipients");
    }
    Content content = content(request, render);
    SmtpConnection connection = connection(from, pending);
    try {
      connection.open(settings.login(), network.destinations());
      if (from.needsUtf8() && !connection.usesUtf8()) {
        return new Refused(
            FailureReason.CLIENT_ERROR,
            "the 'from' address needs SMTPUTF8, which the server does not support");
      }
      Map<String, String> headers =
          new MailHeaders(settings, render, content.subject(), from, connection.usesUtf8())
              .build(notification);
      // A group that is too large is sent in parts, which say more than its summary.
      List<Reply> replies =
          notification.alerts().size() > 1
              ? connection.deliver(headers, content.body())
              : connection.deliver(
                  headers, content.body(), () -> withLinks(MailBody.summary(render), notification));
      return result(replies, connection.getLastServerResponse().strip(), render);
    } catch (SmtpLogin.UnusableException e) {
      return new Refused(FailureReason.AUTH_ERROR, String.valueOf(e.getMessage()));
    } catch (MessagingException e) {
      if (!(mayRenewToken && e instanceof SmtpLogin.RejectedTokenException)) {
        return SmtpFailure.delivery(e, settings.server(), connection.isInDoubt());
      }
    } finally {
      connection.disconnect();
    }
    return send(request, render, false);
  }

  @Override
  public Optional<Layout> layout() {
    return settings.layout().map(MailLayout::layout);
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) throws InterruptedException {
    Content content = content(request, render);
    String text = content.body().text();
    return new Preview(
        content.subject(),
        text.isEmpty() ? List.of() : List.of(new Preview.Paragraph(Preview.Style.NORMAL, text)),
        content.body().standaloneHtml());
  }

  private record Content(String subject, MailBody body) {}

  private Content content(SendRequest request, Renderer render) throws InterruptedException {
    Notification notification = request.notification();
    MailBody own = MailBody.render(settings, render);
    MailLayout layout = settings.layout().orElse(null);
    if (layout == null) {
      return new Content(subject(render), withLinks(own, notification));
    }
    Message message = layout.compose(request);
    return new Content(
        layout.layout().isReplaced(Layout.Part.HEADING) ? subject(render) : message.headline(),
        layout.body(
            message,
            own.isEmpty() ? own : withLinks(own, notification),
            Integer.toHexString(notification.idempotencyKey().hashCode())));
  }

  private String subject(Renderer render) {
    String template = settings.headers().getOrDefault("Subject", "");
    return template.isEmpty()
        ? ""
        : render.required(new MessageField("Subject", template, EmailSettings.DEFAULT_SUBJECT));
  }

  private MailBody withLinks(MailBody body, Notification notification) {
    return settings.links().map(links -> links.addTo(body, notification)).orElse(body);
  }

  private SmtpConnection connection(Mailbox from, List<Mailbox> to) throws RedactedException {
    try {
      return new SmtpConnection(settings.server(), from, to, new PlainSockets());
    } catch (IOException | GeneralSecurityException e) {
      throw new RedactedException("tls_config: " + e.getMessage(), e);
    }
  }

  private Mailbox sender(Renderer render) throws WordingException, UnsendableException {
    List<Mailbox> from = parse("from", render.exact(settings.from())).mailboxes();
    if (from.size() != 1) {
      throw new UnsendableException(
          "must be exactly one 'from' address (got: " + from.size() + ")");
    }
    return from.getFirst();
  }

  private List<Mailbox> recipients(Renderer render) throws WordingException, UnsendableException {
    AddressList to = parse("to", render.exact(settings.to()));
    to.errors().forEach(error -> render.report(Cause.REJECTED_RECIPIENT, error));
    return to.mailboxes();
  }

  private static AddressList parse(String field, String text) throws UnsendableException {
    AddressList list = AddressList.parse(text);
    if (list.mailboxes().isEmpty()) {
      throw new UnsendableException(
          "parse '"
              + field
              + "' addresses: "
              + (list.errors().isEmpty() ? "no address" : String.join("; ", list.errors())));
    }
    return list;
  }

  private SendResult result(List<Reply> replies, String lastReply, Renderer render) {
    String rejected =
        replies.stream()
            .filter(reply -> !reply.accepted())
            .map(reply -> reply.address() + ": " + reply.text())
            .collect(Collectors.joining("; "));
    if (!rejected.isEmpty()) {
      render.report(Cause.REJECTED_RECIPIENT, rejected);
    }
    String error = "send to " + settings.server() + ": " + rejected;
    List<String> deferred = replies.stream().filter(Reply::deferred).map(Reply::address).toList();
    if (replies.stream().noneMatch(Reply::accepted)) {
      return deferred.isEmpty()
          ? new Refused(SmtpFailure.reason(replies.getFirst().code()), error)
          : new Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, error);
    }

    return new Delivered(
            Map.of(), rejected.isEmpty() ? lastReply : "delivered, except to " + rejected)
        .withDeferred(deferred);
  }
}
