package tocsin.server.cli.command;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Encodes request parameters.
public final class QueryString {
  private QueryString() {}

  /// A query string with its question mark, or an empty string if there are no parameters.
  public static String of(List<Map.Entry<String, String>> parameters) {
    String text =
        parameters.stream()
            .map(each -> encode(each.getKey()) + "=" + encode(each.getValue()))
            .collect(Collectors.joining("&"));
    return text.isEmpty() ? "" : "?" + text;
  }

  /// Encodes one name or value.
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
