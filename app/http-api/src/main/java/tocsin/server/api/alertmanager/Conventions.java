package tocsin.server.api.alertmanager;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;
import java.text.ParseException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import org.glassfish.jersey.message.internal.HttpHeaderReader;
import org.jspecify.annotations.Nullable;
import tocsin.server.http.ErrorShape;

/// CORS, caching, content negotiation and error formats for all of `/api/v2`.
@PreMatching
public final class Conventions
    implements ContainerRequestFilter, ContainerResponseFilter, ErrorShape {
  private static final String BASE = "/api/v2";
  private static final Set<String> CORS_METHODS = Set.of("GET", "POST", "HEAD");

  @Override
  public boolean isFor(String path) {
    return path.startsWith(BASE + "/") || path.equals(BASE);
  }

  @Override
  public Response answer(Problem problem) {
    // Jersey lists only its own methods, and does not serve these POSTs.
    if (problem.status() == 405
        && problem
            .path()
            .matches("(" + AlertPostHandler.PATH + "|" + SilencePostHandler.PATH + ")/?")) {
      return format(
          new Problem(
              405,
              problem.path(),
              problem.method(),
              problem.contentType(),
              List.of("GET", "POST")));
    }
    return format(problem);
  }

  private static Response format(Problem problem) {
    String text =
        switch (problem.status()) {
          case 404 -> "path " + problem.path() + " was not found";
          case 405 ->
              "method "
                  + problem.method()
                  + " is not allowed, but ["
                  + String.join(",", problem.allowed())
                  + "] are";
          case 415 -> unsupported(problem.contentType());
          case 503 -> "too busy, try again later";
          default -> "internal error";
        };
    Response response = ApiException.frameworkResponse(problem.status(), problem.status(), text);
    return problem.allowed().isEmpty()
        ? response
        : Response.fromResponse(response)
            .header(HttpHeaders.ALLOW, String.join(",", problem.allowed()))
            .build();
  }

  @Override
  public Response forbidden(String message) {
    return ApiException.handler(403, message).getResponse();
  }

  static String unsupported(String type) {
    return "unsupported media type \"" + type + "\", only [application/json] are allowed";
  }

  @Override
  public void filter(ContainerRequestContext request) {
    if (!isFor("/" + request.getUriInfo().getPath())) {
      return;
    }
    if (request.getMethod().equals("OPTIONS")) {
      String wanted = request.getHeaderString("Access-Control-Request-Method");
      request.abortWith(wanted == null ? notAllowed(request) : preflight(wanted));
    } else if (request.getMethod().equals("HEAD")) {
      request.abortWith(notAllowed(request));
    } else {
      checkAccept(request.getHeaderString(HttpHeaders.ACCEPT));
      if (request.getMethod().equals("POST")) {
        checkContentType(request.getHeaderString(HttpHeaders.CONTENT_TYPE));
      }
    }
  }

  private Response notAllowed(ContainerRequestContext request) {
    return format(
        new Problem(
            405, "/" + request.getUriInfo().getPath(), request.getMethod(), "", List.of("GET")));
  }

  private static Response preflight(String wanted) {
    ResponseBuilder response = Response.status(204);
    if (CORS_METHODS.contains(wanted.toUpperCase(Locale.ROOT))) {
      response
          .header("Access-Control-Allow-Origin", "*")
          .header("Access-Control-Allow-Methods", wanted)
          .header("Access-Control-Allow-Headers", "accept, content-type, x-requested-with");
    }
    return response
        .header(
            HttpHeaders.VARY,
            "Origin, Access-Control-Request-Method, Access-Control-Request-Headers")
        .build();
  }

  static void checkAccept(@Nullable String header) {
    if (header != null && !header.isEmpty() && !acceptsJson(header)) {
      throw ApiException.framework(
          406, 406, "unsupported media type requested, only [application/json] are available");
    }
  }

  private static boolean acceptsJson(String header) {
    try {
      return HttpHeaderReader.readAcceptMediaType(header).stream()
          .anyMatch(type -> type.isCompatible(MediaType.APPLICATION_JSON_TYPE));
    } catch (ParseException _) {
      return false;
    }
  }

  static void checkContentType(@Nullable String header) {
    String type = header == null ? "application/octet-stream" : header;
    String essence = type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    if (!essence.equals(MediaType.APPLICATION_JSON)) {
      throw ApiException.framework(415, 415, unsupported(type));
    }
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (!isFor("/" + request.getUriInfo().getPath())) {
      return;
    }
    if (request.getMethod().equals("OPTIONS")) {
      response.getHeaders().putSingle(HttpHeaders.CACHE_CONTROL, "no-store");
    } else {
      addHeaders(request.getHeaderString("Origin") != null, response.getHeaders()::putSingle);
    }
  }

  /// Sets the caching and CORS headers of a response other than a preflight.
  static void addHeaders(boolean hasOrigin, BiConsumer<String, String> response) {
    response.accept(HttpHeaders.CACHE_CONTROL, "no-store");
    response.accept(HttpHeaders.VARY, "Origin");
    if (hasOrigin) {
      response.accept("Access-Control-Allow-Origin", "*");
    }
  }
}
