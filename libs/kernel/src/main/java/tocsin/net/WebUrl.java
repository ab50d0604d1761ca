package tocsin.net;

import java.net.IDN;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses URLs as leniently as Go's `net/url`: hosts may have underscores or be international, and
/// paths and queries may have characters that [URI] rejects.
///
/// [URI#getHost] and its siblings fail for a host with an underscore. Use the accessors here.
public final class WebUrl {
  private static final Pattern WITH_AUTHORITY =
      Pattern.compile("([a-zA-Z][a-zA-Z0-9+.-]*://)([^/?#]*)(.*)", Pattern.DOTALL);

  /// User information, host and port. A host in brackets is an IPv6 address.
  private static final Pattern AUTHORITY =
      Pattern.compile("(?:(.*)@)?(\\[[^\\]]*]|[^:\\[\\]@]*)(?::([0-9]*))?", Pattern.DOTALL);

  private static final String IN_PATHS = "-._~!$&'()*+,;=:@/%";
  private static final String IN_QUERIES = IN_PATHS + "?[]";

  private WebUrl() {}

  /// Parses an absolute or relative URL.
  ///
  /// @throws IllegalArgumentException if it is invalid. The message omits the URL, which may be a
  ///   secret
  public static URI parse(String text) {
    if (text.chars().anyMatch(each -> each < ' ' || each == 0x7f)) {
      throw new IllegalArgumentException("invalid URL: invalid control character");
    }
    Matcher parts = WITH_AUTHORITY.matcher(text);
    String escaped =
        parts.matches()
            ? parts.group(1) + authority(parts.group(2)) + escaped(parts.group(3))
            : escaped(text);
    try {
      return new URI(escaped);
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("invalid URL: " + e.getReason());
    }
  }

  /// Parses an HTTP or HTTPS URL.
  ///
  /// @throws IllegalArgumentException as [#parse] does
  public static URI http(String text) {
    URI url = parse(text);
    if (!isHttp(url)) {
      throw new IllegalArgumentException("unsupported scheme for URL: expected http or https");
    }
    if (host(url).isEmpty()) {
      throw new IllegalArgumentException("missing host for URL");
    }
    return url;
  }

  /// Returns why a text is not a valid HTTP URL, without quoting it.
  public static Optional<String> problem(String text) {
    try {
      http(text);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// Whether the scheme is `http` or `https`.
  public static boolean isHttp(URI url) {
    String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
    return scheme.equals("http") || scheme.equals("https");
  }

  /// The host. An IPv6 address has brackets.
  public static Optional<String> host(URI url) {
    return part(url, 2);
  }

  /// The port; -1 when it is not given.
  public static int port(URI url) {
    return part(url, 3).map(Integer::parseInt).orElse(-1);
  }

  /// The raw user information before the `@`.
  public static Optional<String> login(URI url) {
    return part(url, 1);
  }

  /// Returns the URL without user information.
  public static URI withoutLogin(URI url) {
    Optional<String> login = login(url);
    if (login.isEmpty()) {
      return url;
    }
    String text = url.toString();
    int at = text.indexOf("//") + 2;
    return URI.create(text.substring(0, at) + text.substring(at + login.get().length() + 1));
  }

  private static Optional<String> part(URI url, int group) {
    if (url.getRawAuthority() == null) {
      return Optional.empty();
    }
    Matcher parts = AUTHORITY.matcher(url.getRawAuthority());
    return parts.matches()
        ? Optional.ofNullable(parts.group(group)).filter(part -> !part.isEmpty())
        : Optional.empty();
  }

  private static String authority(String text) {
    Matcher parts = AUTHORITY.matcher(text);
    if (!parts.matches() || !isPort(parts.group(3))) {
      throw new IllegalArgumentException("invalid URL: invalid host or port");
    }
    String host = parts.group(2);
    if (host.chars().allMatch(each -> each < 0x80)) {
      return text;
    }
    try {
      return text.substring(0, parts.start(2)) + IDN.toASCII(host) + text.substring(parts.end(2));
    } catch (IllegalArgumentException _) {
      throw new IllegalArgumentException("invalid URL: invalid host");
    }
  }

  private static boolean isPort(String digits) {
    return digits == null
        || digits.isEmpty()
        || (digits.length() <= 5 && Integer.parseInt(digits) <= 0xffff);
  }

  /// Escapes the illegal characters of a path, query and fragment.
  private static String escaped(String text) {
    var escaped = new StringBuilder(text.length());
    String allowed = IN_PATHS;
    boolean inFragment = false;
    for (int at = 0; at < text.length(); ) {
      int each = text.codePointAt(at);
      at += Character.charCount(each);
      if (each == '#' && !inFragment) {
        inFragment = true;
        allowed = IN_QUERIES;
        escaped.append('#');
      } else if (each == '?') {
        allowed = IN_QUERIES;
        escaped.append('?');
      } else if (each == '%' && allowed.equals(IN_QUERIES) && !isEscape(text, at)) {
        escaped.append("%25");
      } else if (isLetterOrDigit(each) || allowed.indexOf(each) >= 0) {
        escaped.appendCodePoint(each);
      } else {
        escaped.append(escaped(each));
      }
    }
    return escaped.toString();
  }

  private static boolean isEscape(String text, int at) {
    return text.substring(at, Math.min(at + 2, text.length())).matches("[0-9a-fA-F]{2}");
  }

  private static boolean isLetterOrDigit(int each) {
    return each < 0x80 && Character.isLetterOrDigit(each);
  }

  private static String escaped(int character) {
    return URLEncoder.encode(Character.toString(character), StandardCharsets.UTF_8)
        .replace("+", "%20");
  }
}
