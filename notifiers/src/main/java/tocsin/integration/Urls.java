package tocsin.integration;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.http.Secret;
import tocsin.http.UnsendableException;
import tocsin.net.WebUrl;

/// Builds and encodes URLs.
public final class Urls {
  private Urls() {}

  /// Parses a secret as a URL.
  public static URI of(Secret secret) throws IOException {
    return of(secret.reveal());
  }

  /// Parses a URL.
  ///
  /// @throws UnsendableException if it is invalid; the message omits the URL
  public static URI of(String text) throws UnsendableException {
    try {
      return WebUrl.parse(text.strip());
    } catch (IllegalArgumentException e) {
      throw new UnsendableException("the URL <redacted> is invalid");
    }
  }

  /// Appends a path and merges the queries: `http://h/a?t=1` and `b?u=2` give
  /// `http://h/a/b?t=1&u=2`.
  public static URI below(URI base, String path) throws UnsendableException {
    String[] address = base.toString().split("\\?", 2);
    String[] wanted = path.split("\\?", 2);
    String query =
        Stream.of(address, wanted)
            .filter(each -> each.length == 2)
            .map(each -> each[1])
            .collect(Collectors.joining("&"));
    return of(
        address[0].replaceAll("/+$", "") + "/" + wanted[0] + (query.isEmpty() ? "" : "?" + query));
  }

  /// Adds a parameter to the query, unless the address already has one of that name.
  public static URI withDefault(URI url, String name, String value) throws UnsendableException {
    String query = Objects.toString(url.getRawQuery(), "");
    if (Stream.of(query.split("&")).anyMatch(parameter -> parameter.startsWith(name + "="))) {
      return url;
    }
    String address = url.toString().replaceFirst("[?#].*", "");
    return of(address + "?" + (query.isEmpty() ? "" : query + "&") + name + "=" + value);
  }

  /// Encodes one path segment.
  public static String segment(String text) {
    return encoded(text).replace("+", "%20");
  }

  /// Encodes a name or value for a query or form.
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /// Encodes a query or form in the map's order.
  public static String form(Map<String, String> values) {
    return values.entrySet().stream()
        .map(each -> encoded(each.getKey()) + "=" + encoded(each.getValue()))
        .collect(Collectors.joining("&"));
  }
}
