package tocsin.integration;

import com.google.common.escape.Escaper;
import com.google.common.escape.Escapers;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The inline HTML of chat messages.
public final class HtmlMarkup implements Markup {
  /// The only instance.
  public static final HtmlMarkup INSTANCE = new HtmlMarkup();

  private static final Pattern TAG = Pattern.compile("<(/?)([a-zA-Z][\\w-]*+)[^<>]*+>");
  private static final Pattern ENTITY =
      Pattern.compile("&(lt|gt|amp|quot|#\\d{1,6}|#x\\p{XDigit}{1,5});");
  private static final Pattern TOKEN = Pattern.compile(TAG + "|&#?\\w{1,10};|.", Pattern.DOTALL);
  private static final Escaper ESCAPER =
      Escapers.builder()
          .addEscape('&', "&amp;")
          .addEscape('<', "&lt;")
          .addEscape('>', "&gt;")
          .build();

  private HtmlMarkup() {}

  @Override
  public String escape(String text) {
    return ESCAPER.escape(text);
  }

  /// Cuts outside tags and entities, and closes the elements that are still open.
  @Override
  public String cut(String html, TextLimit limit) {
    if (limit.allows(html)) {
      return html;
    }
    TextLimit room = limit.minus("…");
    String closing = "";
    int end = 0;
    Matcher token = TOKEN.matcher(html);
    while (token.find()) {
      String next = closingTagsAfter(token, closing);
      if (!room.allows(token.group() + next)) {
        break;
      }
      room = room.minus(token.group());
      closing = next;
      end = token.end();
    }
    return html.substring(0, end) + "…" + closing;
  }

  private static String closingTagsAfter(Matcher token, String closing) {
    String element = token.group(2);
    if (element == null || element.equalsIgnoreCase("br")) {
      return closing;
    }
    return token.group(1).isEmpty()
        ? "</" + element + ">" + closing
        : closing.substring(closing.indexOf('>') + 1);
  }

  /// The text that a reader sees.
  public static String toText(String html) {
    return ENTITY
        .matcher(TAG.matcher(html).replaceAll(""))
        .replaceAll(entity -> Matcher.quoteReplacement(decode(entity.group(1))));
  }

  private static String decode(String entity) {
    return switch (entity) {
      case "lt" -> "<";
      case "gt" -> ">";
      case "amp" -> "&";
      case "quot" -> "\"";
      default ->
          Character.toString(
              entity.startsWith("#x")
                  ? Integer.parseInt(entity.substring(2), 16)
                  : Integer.parseInt(entity.substring(1)));
    };
  }
}
