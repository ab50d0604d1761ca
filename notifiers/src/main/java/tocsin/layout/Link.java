package tocsin.layout;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.TextLimit;
import tocsin.net.WebUrl;

/// A link whose title needs no escaping.
///
/// @param url a valid HTTP address, in which only `&` needs escaping in HTML, Markdown or Slack
public record Link(String title, String url) {
  /// An address that stands as a word in a text, without the punctuation after it.
  public static final Pattern BARE =
      Pattern.compile("(?<!\\S)https?://[^\\s<>|\"\\[\\]()]*[\\w/=#%+-](?=[.,:;!?)]*+(?!\\S))");

  /// In bytes, once it is escaped for JSON or HTML.
  private static final TextLimit URL = new TextLimit(2_000, TextLimit.Unit.JSON_BYTES);

  /// Empty unless the address is one of HTTP, and short enough.
  public static Optional<Link> of(String title, String address) {
    String text = address.strip();
    if (text.length() > URL.max() || !text.regionMatches(true, 0, "http", 0, 4)) {
      return Optional.empty();
    }
    var url = new StringBuilder(text.length());
    for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
      if (b > ' ' && b < 0x7f && "<>|\"'`\\{}^()".indexOf(b) < 0) {
        url.append((char) b);
      } else {
        HexFormat.of().withUpperCase().toHexDigits(url.append('%'), b);
      }
    }
    try {
      String valid = WebUrl.http(url.toString()).toASCIIString();
      return URL.allows(valid) ? Optional.of(new Link(title, valid)) : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// The link as an element of HTML.
  public String html() {
    return "<a href=\"" + HtmlMarkup.INSTANCE.escape(url) + "\">" + title + "</a>";
  }

  /// The link in Markdown.
  public String markdown() {
    return "[" + title + "](" + url + ")";
  }
}
