package tocsin.rules;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/// Builds links to the graph page in exactly Prometheus's format, because receivers compare them.
public final class ExpressionLink {
  /// The graph tab.
  public static final int GRAPH = 0;

  /// The table tab.
  public static final int TABLE = 1;

  private ExpressionLink() {}

  /// The path to an expression's page.
  ///
  /// @param tab [#GRAPH] or [#TABLE]
  public static String path(String expression, int tab) {
    return "/graph?g0.expr=" + escape(expression) + "&g0.tab=" + tab;
  }

  /// Escapes like Go's `url.QueryEscape`, which differs from Java for `*` and the tilde.
  public static String escape(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("*", "%2A").replace("%7E", "~");
  }
}
