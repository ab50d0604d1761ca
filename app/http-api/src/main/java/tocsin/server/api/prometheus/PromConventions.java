package tocsin.server.api.prometheus;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.zip.DeflaterOutputStream;
import tocsin.server.http.Compression;
import tocsin.server.http.ErrorShape;

/// CORS, compression and the error format of the Prometheus API.
@PreMatching
public final class PromConventions
    implements ContainerRequestFilter, ContainerResponseFilter, WriterInterceptor, ErrorShape {
  private static final String BASE = "/api/v1/";
  private static final String ENCODING = "tocsin.encoding";

  /// Alertmanager's API v1 had the same base.
  private static final Pattern REMOVED =
      Pattern.compile(
          "POST /api/v1/alerts|\\w+"
              + " /api/v1/(alerts/groups|receivers|status|silences|silence/[\\w-]+)");

  @Override
  public boolean isFor(String path) {
    return path.startsWith(BASE);
  }

  @Override
  public Response answer(Problem problem) {
    // Jersey does not know the query paths, and sees only their unsupported methods.
    String path = problem.path().replaceFirst("/$", "");
    if (problem.status() == 404
        && (path.equals(QueryHandlers.INSTANT_PATH) || path.equals(QueryHandlers.RANGE_PATH))) {
      return PLAIN.answer(
          new Problem(405, path, problem.method(), problem.contentType(), List.of("GET", "POST")));
    }
    if ((problem.status() == 404 || problem.status() == 405)
        && REMOVED.matcher(problem.method() + " " + path).matches()) {
      return Envelope.error(
          410,
          "gone",
          "Alertmanager's API v1 is gone; use %s /api/v2/%s instead"
              .formatted(problem.method(), path.substring(BASE.length())));
    }
    return switch (problem.status()) {
      case 404, 405 -> PLAIN.answer(problem);
      case 503 -> Envelope.error(503, "unavailable", "too busy, try again later");
      default -> Envelope.error(problem.status(), "internal", "internal error");
    };
  }

  @Override
  public Response forbidden(String message) {
    return Envelope.error(403, "forbidden", message);
  }

  @Override
  public Response overloaded(int status, String message) {
    return Envelope.error(status, "unavailable", message);
  }

  @Override
  public void filter(ContainerRequestContext request) {
    if (isFor("/" + request.getUriInfo().getPath()) && request.getMethod().equals("OPTIONS")) {
      request.abortWith(Response.status(204).build());
    }
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (!isFor("/" + request.getUriInfo().getPath())) {
      return;
    }
    MultivaluedMap<String, Object> headers = response.getHeaders();
    addHeaders(request.getHeaderString("Origin") != null, headers::add);
    String encoding = encoding(request.getHeaderString(HttpHeaders.ACCEPT_ENCODING));
    if (response.hasEntity()
        && !encoding.isEmpty()
        && !headers.containsKey(HttpHeaders.CONTENT_ENCODING)) {
      headers.putSingle(HttpHeaders.CONTENT_ENCODING, encoding);
      request.setProperty(ENCODING, encoding);
    }
  }

  /// Adds the caching and CORS headers of a response.
  static void addHeaders(boolean hasOrigin, BiConsumer<String, String> response) {
    response.accept(HttpHeaders.VARY, "Origin");
    response.accept(HttpHeaders.VARY, "Accept-Encoding");
    if (hasOrigin) {
      response.accept(
          "Access-Control-Allow-Headers", "Accept, Authorization, Content-Type, Origin");
      response.accept("Access-Control-Allow-Methods", "GET, POST, OPTIONS");
      response.accept("Access-Control-Expose-Headers", "Date");
      response.accept("Access-Control-Allow-Origin", "*");
    }
  }

  /// Returns the first supported encoding. Like Prometheus, it ignores weights.
  static String encoding(@org.jspecify.annotations.Nullable String header) {
    if (header == null) {
      return "";
    }
    for (String token : header.split(",", -1)) {
      String name = token.split(";", 2)[0].strip();
      if (name.equals("gzip") || name.equals("deflate")) {
        return name;
      }
    }
    return "";
  }

  @Override
  public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
    Object encoding = context.getProperty(ENCODING);
    if (encoding == null) {
      context.proceed();
      return;
    }
    OutputStream plain = context.getOutputStream();
    DeflaterOutputStream packed = Compression.of(encoding.toString(), plain);
    context.setOutputStream(packed);
    try {
      context.proceed();
    } finally {
      packed.finish();
      context.setOutputStream(plain);
    }
  }
}
