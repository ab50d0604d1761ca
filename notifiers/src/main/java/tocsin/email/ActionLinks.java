package tocsin.email;

import java.util.Optional;
import java.util.regex.Pattern;
import tocsin.integration.AlertReference;
import tocsin.integration.HtmlMarkup;
import tocsin.notify.Notification;

/// Adds links to the page that acknowledges or silences a mail's alerts.
record ActionLinks(String externalUrl) {
  private static final Pattern BODY_END = Pattern.compile("(?i)</body\\s*>");

  MailBody addTo(MailBody body, Notification notification) {
    Optional<AlertReference> alerts = AlertReference.of(notification);
    if (alerts.isEmpty()) {
      return body;
    }
    String acknowledge = alerts.get().acknowledgeUrl(externalUrl);
    String silence = alerts.get().silenceUrl(externalUrl);
    boolean htmlOnly = body.text().isEmpty() && !body.html().isEmpty();
    return new MailBody(
        htmlOnly
            ? ""
            : body.text() + "\n\nAcknowledge: " + acknowledge + "\nSilence: " + silence + "\n",
        body.html().isEmpty()
            ? ""
            : insert(
                body.html(),
                html(
                    HtmlMarkup.INSTANCE.escape(acknowledge), HtmlMarkup.INSTANCE.escape(silence))));
  }

  private static String html(String acknowledge, String silence) {
    return """
    <p style="text-align: center; font-family: sans-serif">
    <a href="%s">Acknowledge</a> | <a href="%s">Silence</a></p>
    """
        .formatted(acknowledge, silence);
  }

  private static String insert(String html, String links) {
    var end = BODY_END.matcher(html);
    return new StringBuilder(html)
        .insert(end.find() ? end.start() : html.length(), links)
        .toString();
  }
}
