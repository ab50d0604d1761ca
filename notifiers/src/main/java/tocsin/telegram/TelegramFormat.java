package tocsin.telegram;

import java.util.regex.Pattern;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.Markup;
import tocsin.integration.TextLimit;
import tocsin.layout.Link;
import tocsin.layout.Message;
import tocsin.layout.TextFormat;

/// Draws the built-in layout in Telegram's HTML.
final class TelegramFormat implements TextFormat {
  static final TextLimit MESSAGE = new TextLimit(4096, TextLimit.Unit.UTF16);

  /// Telegram ignores any further bold texts and links.
  private static final int MAX_ENTITIES = 100;

  /// Addresses do not count as text, but Telegram refuses about 9 KB of them.
  private static final int MAX_MARKUP = 7_000;

  private static final Pattern SHORT_HOST =
      Pattern.compile("[^/]*//([^/?#]*@)?+[^./?#\\[]*+([/?#]|$)");
  private static final Pattern ENTITY = Pattern.compile("</");

  static String html(Message message) {
    var format = new TelegramFormat();
    return format.bold(format.escape(message.heading())) + "\n" + format.body(message);
  }

  static boolean fitsAsHtml(Message message) {
    String html = html(message);
    String visible = HtmlMarkup.toText(html);
    return MESSAGE.allows(visible)
        && html.length() - visible.length() <= MAX_MARKUP
        && ENTITY.matcher(html).results().count() <= MAX_ENTITIES;
  }

  static String plain(Message message) {
    return Markup.CHAT.escape(message.tone().mark(message.plainText())).strip();
  }

  static boolean fitsAsPlain(Message message) {
    return MESSAGE.allows(plain(message));
  }

  @Override
  public String escape(String text) {
    return HtmlMarkup.INSTANCE.escape(Markup.CHAT.escape(text));
  }

  /// Telegram drops a link whose host has no dot, unless that is an IPv6 address.
  @Override
  public String link(Link link) {
    return SHORT_HOST.matcher(link.url()).lookingAt()
        ? link.title() + ": " + escape(link.url())
        : link.html();
  }

  @Override
  public String bold(String escaped) {
    return "<b>" + escaped + "</b>";
  }

  @Override
  public String small(String escaped) {
    return "<i>" + escaped + "</i>";
  }
}
