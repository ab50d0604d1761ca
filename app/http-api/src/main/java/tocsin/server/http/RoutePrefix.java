package tocsin.server.http;

import java.util.Objects;
import org.eclipse.jetty.server.Request;

/// Removes `--web.route-prefix` from a path, for filters that run before routing.
public final class RoutePrefix {
  private RoutePrefix() {}

  /// Returns a request's path below the prefix, still encoded; empty if it is outside.
  public static String pathBelow(String prefix, Request request) {
    String path = Objects.requireNonNullElse(Request.getPathInContext(request), "");
    return path.startsWith(prefix + "/") ? path.substring(prefix.length()) : "";
  }
}
