package tocsin.server.http;

import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/// Redirects `/` to the route prefix, the prefix to its form with a final slash, and paths with
/// `//` to their clean form, as Go's servers do. Paths outside the prefix get 404.
///
/// So do paths with a semicolon: Jersey ignores matrix parameters, and would match a different path
/// than access control saw.
final class PathNormalizer extends Handler.Wrapper {
  private final String prefix;

  PathNormalizer(String prefix, Handler application) {
    super(application);
    this.prefix = prefix;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String path = Request.getPathInContext(request);
    if (path.contains("//")) {
      return redirect(
          HttpStatus.MOVED_PERMANENTLY_301,
          path.replaceAll("/+", "/") + query(request),
          response,
          callback);
    }
    if (!prefix.isEmpty() && path.equals("/")) {
      return redirect(HttpStatus.FOUND_302, prefix, response, callback);
    }
    if (!prefix.isEmpty() && path.equals(prefix) && isRead(request)) {
      // The console's links are relative, and so is this one: a proxy may add to the prefix.
      String last = prefix.substring(prefix.lastIndexOf('/'));
      return redirect(HttpStatus.FOUND_302, "." + last + "/" + query(request), response, callback);
    }
    if (!hasParameters(request) && super.handle(request, response, callback)) {
      return true;
    }
    response.setStatus(HttpStatus.NOT_FOUND_404);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
    response.write(true, StandardCharsets.UTF_8.encode("404 page not found\n"), callback);
    return true;
  }

  private static boolean isRead(Request request) {
    return HttpMethod.GET.is(request.getMethod()) || HttpMethod.HEAD.is(request.getMethod());
  }

  private static boolean hasParameters(Request request) {
    String path = request.getHttpURI().getPath();
    return path != null && path.indexOf(';') >= 0;
  }

  private static String query(Request request) {
    String query = request.getHttpURI().getQuery();
    return query == null ? "" : "?" + query;
  }

  private static boolean redirect(
      int status, String location, Response response, Callback callback) {
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.LOCATION, location);
    callback.succeeded();
    return true;
  }
}
