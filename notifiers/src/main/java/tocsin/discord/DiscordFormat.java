package tocsin.discord;

import java.time.Instant;
import java.util.regex.Pattern;
import tocsin.integration.Markup;
import tocsin.integration.TextLimit;
import tocsin.layout.Link;
import tocsin.layout.TextFormat;

/// Draws the built-in layout in Discord's Markdown.
final class DiscordFormat implements TextFormat {
  static final DiscordFormat INSTANCE = new DiscordFormat();

  /// Discord does not say how it counts an emoji, so this assumes the stricter way.
  static final TextLimit DESCRIPTION = new TextLimit(4096, TextLimit.Unit.UTF16);

  /// An address, which must stay as it is, or else a character that starts markup: emphasis, code,
  /// a mention, a link, an emoji, a quote, a heading or a list. A push notification shows the
  /// backslashes, so they are added only where they are needed.
  private static final Pattern SPECIAL =
      Pattern.compile(
          Link.BARE.pattern()
              + "|([\\\\*~`|<]|(?<![\\p{L}\\p{N}])_|_(?![\\p{L}\\p{N}])|(?<=])\\(|:(?=\\w++:)|(?<=^["
              + " \\t]{0,40})[>#-])",
          Pattern.MULTILINE);

  private DiscordFormat() {}

  @Override
  public String escape(String text) {
    return SPECIAL
        .matcher(Markup.CHAT.escape(text))
        .replaceAll(found -> found.group(1) == null ? "$0" : "\\\\$0");
  }

  @Override
  public String link(Link link) {
    return link.markdown();
  }

  @Override
  public String bold(String escaped) {
    return "**" + escaped + "**";
  }

  /// Discord shows it in the reader's zone.
  @Override
  public String time(Instant time) {
    return "<t:" + time.getEpochSecond() + ":f>";
  }
}
