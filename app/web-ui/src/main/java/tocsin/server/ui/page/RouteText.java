package tocsin.server.ui.page;

import java.util.ArrayList;
import java.util.List;

/// Shows the keys of routes and groups as the matchers and labels that they consist of. It reads
/// only the key, so it also works for a route that the configuration no longer has.
public final class RouteText {
  private RouteText() {}

  /// Turns a route's ID or key, such as `{}/{team="db"}/0/{severity="page"}/1`, into `team="db" ›
  /// severity="page"`.
  public static String route(String id) {
    List<String> levels = braced(id);
    return levels.isEmpty() ? id : path(levels);
  }

  /// Turns a group key, such as `{}/{team="db"}:{alertname="Slow"}`, into `alertname="Slow" on
  /// route team="db"`.
  public static String group(String key) {
    List<String> parts = braced(key);
    if (parts.size() < 2) {
      return key;
    }
    String labels = parts.getLast().isEmpty() ? "all alerts" : parts.getLast();
    return labels + " on route " + path(parts.subList(0, parts.size() - 1));
  }

  private static String path(List<String> levels) {
    List<String> below =
        levels.stream().skip(1).map(each -> each.isEmpty() ? "(all alerts)" : each).toList();
    return below.isEmpty() ? "(default)" : String.join(" › ", below);
  }

  /// The text in each pair of braces. Empty if the key is cut off or has another form.
  private static List<String> braced(String key) {
    var parts = new ArrayList<String>();
    int start = -1;
    boolean quoted = false;
    for (int i = 0; i < key.length(); i++) {
      char c = key.charAt(i);
      if (quoted && c == '\\') {
        i++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted && c == '{') {
        start = i + 1;
      } else if (!quoted && c == '}' && start >= 0) {
        parts.add(key.substring(start, i));
        start = -1;
      }
    }
    return key.startsWith("{}") && start < 0 && key.matches("(?s).*[}\\d]") ? parts : List.of();
  }
}
