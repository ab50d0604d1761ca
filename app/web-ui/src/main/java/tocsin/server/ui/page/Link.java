package tocsin.server.ui.page;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Builds a URL with a query string. Empty values are omitted.
public final class Link {
  private final String path;
  private final List<String> query = new ArrayList<>();

  private Link(String path) {
    this.path = path;
  }

  public static Link to(String path) {
    return new Link(path);
  }

  public Link with(String name, String value) {
    if (!value.isEmpty()) {
      query.add(name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8));
    }
    return this;
  }

  @Override
  public String toString() {
    return query.isEmpty() ? path : path + "?" + String.join("&", query);
  }

  /// Returns an untrusted URL if it is HTTP or HTTPS, and otherwise the empty string.
  public static String safe(String url) {
    String text = url.strip();
    String start = text.toLowerCase(Locale.ROOT);
    return start.startsWith("http://") || start.startsWith("https://") ? text : "";
  }
}
