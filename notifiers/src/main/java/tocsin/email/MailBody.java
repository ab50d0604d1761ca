package tocsin.email;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;

/// The rendered parts of a mail. An empty part is omitted.
///
/// @param pictures the PNG files that the HTML shows, by content ID
record MailBody(String text, String html, Map<String, byte[]> pictures) {
  MailBody(String text, String html) {
    this(text, html, Map.of());
  }

  boolean isEmpty() {
    return text.isEmpty() && html.isEmpty();
  }

  /// The HTML with its pictures inside, for a browser.
  String standaloneHtml() {
    String whole = html;
    for (Map.Entry<String, byte[]> picture : pictures.entrySet()) {
      whole =
          whole.replace(
              "cid:" + picture.getKey(),
              "data:image/png;base64," + Base64.getEncoder().encodeToString(picture.getValue()));
    }
    return whole;
  }

  /// The body is empty only if both templates are configured as empty.
  static MailBody render(EmailSettings settings, Renderer render) {
    var body = new MailBody(render.textOrSummary(settings.text()), render.html(settings.html()));
    if (!body.text.isBlank() || !body.html.isBlank()) {
      return body;
    }
    if (!settings.html().template().isEmpty()) {
      return new MailBody("", render.requiredHtml(settings.html()));
    }
    return settings.text().isEmpty()
        ? body
        : new MailBody(render.required(new MessageField("text", settings.text(), "")), "");
  }

  /// The replacement for a body that exceeds the server's size limit.
  static MailBody summary(Renderer render) {
    render.report(Cause.TRUNCATED, "the mail exceeds the server's size limit");
    return new MailBody(
        render.summary() + "\n\nThe full message exceeded the mail server's size limit.", "");
  }

  MimeMessage toMessage(Session session, Map<String, String> headers) throws MessagingException {
    var message =
        new MimeMessage(session) {
          @Override
          protected void updateMessageID() {
            // The ID is among the headers. Generating one would look up the host name.
          }

          // The encoders write single bytes, and on a virtual thread the connection's buffer would
          // grow by one byte for each.
          @Override
          public void writeTo(OutputStream out, String @Nullable [] ignored)
              throws IOException, MessagingException {
            var whole = new ByteArrayOutputStream();
            super.writeTo(whole, ignored);
            whole.writeTo(out);
          }
        };
    var parts = new MimeMultipart("alternative");
    if (!text.isEmpty() || html.isEmpty()) {
      parts.addBodyPart(part(text, "plain"));
    }
    if (!html.isEmpty()) {
      parts.addBodyPart(withPictures(part(html, "html")));
    }
    message.setContent(parts);
    message.saveChanges();
    for (Map.Entry<String, String> header : headers.entrySet()) {
      message.setHeader(header.getKey(), header.getValue());
    }
    return message;
  }

  private MimeBodyPart withPictures(MimeBodyPart page) throws MessagingException {
    if (pictures.isEmpty()) {
      return page;
    }
    var related = new MimeMultipart("related; type=\"text/html\"", page);
    for (Map.Entry<String, byte[]> each : pictures.entrySet()) {
      var picture = new MimeBodyPart();
      picture.setContent(each.getValue(), "image/png");
      picture.setHeader("Content-Transfer-Encoding", "base64");
      picture.setContentID("<" + each.getKey() + ">");
      picture.setDisposition(MimeBodyPart.INLINE);
      related.addBodyPart(picture);
    }
    var whole = new MimeBodyPart();
    whole.setContent(related);
    return whole;
  }

  private static MimeBodyPart part(String content, String subtype) throws MessagingException {
    var part = new MimeBodyPart();
    part.setText(content, "UTF-8", subtype);
    part.setHeader("Content-Transfer-Encoding", "quoted-printable");
    return part;
  }
}
