package tocsin.gotemplate.html;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tocsin.gotemplate.value.Bytes;

/// Percent-encodes URLs (RFC 3986) and checks their scheme.
final class UrlEncoding {
  private static final String REJECTED = "#" + Encoding.REJECTED;
  private static final Pattern UNSAFE_SCHEME =
      Pattern.compile("(?iu)(?!(?:https?|mailto):)[^:/]*+:");
  private static final Pattern NOT_UNRESERVED = Pattern.compile("[^-\\w.~]++");

  /// Includes quotes and parentheses, which would end a CSS `url()`.
  private static final Pattern NOT_URL =
      Pattern.compile("[^-\\w.~:/?#\\[\\]@!$&*+,;=%]++|%(?!\\p{XDigit}{2})");

  private static final Pattern IMAGE_CANDIDATE =
      Pattern.compile("([ \\t\\n\\f\\r]*+)([^ \\t\\n\\f\\r]*+)([ \\t\\n\\f\\r\\p{Alnum}]*+)");
  private static final HexFormat PERCENT = HexFormat.of().withPrefix("%");

  private UrlEncoding() {}

  static String checkScheme(String url) {
    return UNSAFE_SCHEME.matcher(url).lookingAt() ? REJECTED : url;
  }

  static String whole(String url) {
    return encode(NOT_URL, url);
  }

  static String parameter(String text) {
    return encode(NOT_UNRESERVED, text);
  }

  static String srcset(String list) {
    return Arrays.stream(list.split(",", -1))
        .map(UrlEncoding::candidate)
        .collect(Collectors.joining(","));
  }

  private static String candidate(String text) {
    Matcher parts = IMAGE_CANDIDATE.matcher(text);
    return parts.matches() && !UNSAFE_SCHEME.matcher(parts.group(2)).lookingAt()
        ? parts.group(1) + whole(parts.group(2)) + parts.group(3)
        : REJECTED;
  }

  private static String encode(Pattern unsafe, String text) {
    return unsafe.matcher(text).replaceAll(match -> PERCENT.formatHex(Bytes.encode(match.group())));
  }
}
