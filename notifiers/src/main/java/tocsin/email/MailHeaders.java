package tocsin.email;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.email.AddressList.Mailbox;
import tocsin.email.EmailSettings.Threading;
import tocsin.integration.Cut;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.GroupHash;
import tocsin.integration.Renderer;
import tocsin.integration.Urls;
import tocsin.notify.Notification;

/// Renders the headers of a mail in a form that RFC 5322 allows.
///
/// @param from the envelope sender
/// @param utf8 whether addresses may contain non-ASCII characters
record MailHeaders(
    EmailSettings settings, Renderer render, String subject, Mailbox from, boolean utf8) {
  private static final int THREAD_DIGITS = 16;
  private static final int ID_DIGITS = 32;

  /// Keeps an encoded header below 32 KB, a common server limit.
  private static final int MAX_VALUE_BYTES = 8_000;

  private static final Pattern ID = Pattern.compile("[!-~&&[^<>]]{1,900}");
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss xx", Locale.ROOT);

  Map<String, String> build(Notification notification) {
    Map<String, String> headers = new LinkedHashMap<>();
    settings.headers().forEach((name, template) -> headers.put(name, value(name, template)));
    headers.values().removeIf(String::isEmpty);
    headers.putIfAbsent("To", "undisclosed-recipients:;");
    if (AddressList.parse(headers.getOrDefault("From", "")).mailboxes().size() > 1) {
      headers.putIfAbsent("Sender", from.address());
    }
    headers.putIfAbsent("Message-Id", messageId(notification));
    if (settings.threading() != Threading.OFF) {
      String thread = thread(notification);
      headers.put("References", thread);
      headers.put("In-Reply-To", thread);
    }
    headers.put("Date", DATE.format(notification.now().atZone(ZoneId.systemDefault())));
    return headers;
  }

  /// The encoded value; empty to omit the header.
  private String value(String name, String template) {
    return switch (name) {
      // Bcc would reveal its recipients, and the others would contradict the MIME structure.
      case "Bcc", "Content-Type", "Content-Transfer-Encoding", "Mime-Version" -> "";
      case "Subject" -> unstructured(name, subject);
      case "From", "Sender", "To", "Cc", "Reply-To", "Disposition-Notification-To" ->
          HeaderText.fold(name, addresses(name, render.text(template).strip()));
      case "Message-Id" -> ids(render.text(template)).findFirst().orElse("");
      case "References", "In-Reply-To" ->
          HeaderText.fold(name, ids(render.text(template)).collect(Collectors.joining(" ")));
      default -> unstructured(name, render.text(template));
    };
  }

  private static String unstructured(String name, String text) {
    return HeaderText.encode(name, Cut.toBytes(text.strip(), MAX_VALUE_BYTES));
  }

  private String addresses(String name, String text) {
    AddressList list = AddressList.parse(text);
    if (list.mailboxes().isEmpty() && !text.isEmpty() && !text.contains("@")) {
      // A name without an address is valid as a display name or as an empty group.
      String label = Cut.toOneLine(text).replaceFirst(":\\s*;$", "");
      return name.equals("From") || name.equals("Sender")
          ? new Mailbox(label, from.address()).toHeader()
          : HeaderText.phrase(label) + " :;";
    }
    list.errors()
        .forEach(error -> render.report(Cause.INVALID_CONTENT, name + " header: " + error));
    String value =
        list.mailboxes().stream()
            .filter(mailbox -> utf8 || !mailbox.needsUtf8())
            .map(Mailbox::toHeader)
            .collect(Collectors.joining(", "));
    return value.isEmpty() && name.equals("From") ? from.toHeader() : value;
  }

  /// Reads message IDs, and completes those that lack brackets or a domain. Other characters are
  /// percent-encoded, so that different IDs stay different.
  private Stream<String> ids(String text) {
    return Stream.of(text.split("[<>]"))
        .map(String::strip)
        .filter(id -> !id.equals(","))
        .map(id -> ID.matcher(id).matches() ? id : Urls.segment(id).replace("%40", "@"))
        .filter(ID.asMatchPredicate())
        .map(id -> "<" + (id.contains("@") ? id : id + "@" + from.domain()) + ">");
  }

  /// The ID is the same on every member, so that mail systems can discard a duplicate.
  private String messageId(Notification notification) {
    return "<" + Cut.hard(notification.idempotencyKey(), ID_DIGITS) + "@" + from.domain() + ">";
  }

  private String thread(Notification notification) {
    String day =
        settings.threading() == Threading.DAILY
            ? DateTimeFormatter.ISO_LOCAL_DATE.format(
                notification.now().atZone(ZoneId.systemDefault()))
            : "";
    return "<alert-"
        + GroupHash.of(notification).substring(0, THREAD_DIGITS)
        + "-"
        + day
        + "@alertmanager>";
  }
}
