package tocsin.server.storages;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Role;
import tocsin.labels.Scope;
import tocsin.labels.TenantHeader;
import tocsin.promql.parse.ParserOptions;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoping;
import tocsin.storage.remote.RemoteErrors;
import tocsin.storage.remote.StorageUrls;
import tocsin.storage.remote.Transport;

/// Proxies queries and series requests to the remote storage that the API reads. Tries the next
/// server when one is unreachable or fails.
///
/// A caller's scope becomes a matcher in each selector, or the tenant of a multi-tenant storage.
@PreMatching
public final class Forwarding implements ContainerRequestFilter {
  private static final String API = "api/v1/";
  private static final Set<String> PATHS =
      Set.of("query", "query_range", "query_exemplars", "series", "labels", "metadata");
  private static final int MAX_FORM = 10 * 1024 * 1024;

  private static final int MAX_CONCURRENT = 64;

  private final Supplier<Optional<Target>> target;
  private final Semaphore slots = new Semaphore(MAX_CONCURRENT);

  /// Sends HTTP requests with any method.
  @FunctionalInterface
  public interface Client {
    /// Sends a request and waits for the response.
    Transport.Answer ask(String method, URI target, Map<String, String> headers, byte[] body)
        throws IOException;
  }

  /// The remote storage.
  ///
  /// @param servers equivalent servers, tried in order
  /// @param multiTenant whether they keep teams apart by a header
  public record Target(
      List<URI> servers,
      Duration timeout,
      Client transport,
      boolean multiTenant,
      ParserOptions syntax) {
    /// Copies the list.
    public Target {
      servers = List.copyOf(servers);
    }
  }

  /// Creates the filter. The target is empty while queries are evaluated locally.
  public Forwarding(Supplier<Optional<Target>> target) {
    this.target = target;
  }

  @Override
  public void filter(ContainerRequestContext request) throws IOException {
    var uri = request.getUriInfo();
    forward(
            request.getMethod(),
            uri.getPath(false),
            uri.getRequestUri().getRawQuery(),
            request.getEntityStream(),
            () -> {
              // No route has been matched, so nothing has checked the role yet.
              RequestScope.authorize(Role.VIEWER, Scoping.CONFINED);
              return RequestScope.current();
            })
        .ifPresent(request::abortWith);
  }

  /// The remote response; empty, with `body` unread, if the request is to be served locally.
  public Optional<Response> forward(
      String method, String path, @Nullable String query, InputStream body) throws IOException {
    return forward(method, path, query, body, RequestScope::current);
  }

  /// @param caller gives the scope, if the request is forwarded
  Optional<Response> forward(
      String method,
      String path,
      @Nullable String query,
      InputStream body,
      Supplier<Optional<Scope>> caller)
      throws IOException {
    String plain = path.startsWith("/") ? path.substring(1) : path;
    boolean post = method.equals(HttpMethod.POST);
    if (!isForwarded(plain) || (!post && !method.equals(HttpMethod.GET))) {
      return Optional.empty();
    }
    Optional<Target> to = target.get();
    if (to.isEmpty()) {
      return Optional.empty();
    }
    Optional<Scope> scope = caller.get();
    byte[] form = post ? body.readNBytes(MAX_FORM + 1) : new byte[0];
    if (form.length > MAX_FORM) {
      return Optional.of(error(400, "bad_data", "http: request body too large"));
    }
    if (!slots.tryAcquire()) {
      return Optional.of(
          error(503, "unavailable", "too many concurrent queries to the remote storage"));
    }
    try {

      return Optional.of(
          scope.isPresent()
              ? confined(to.get(), plain, query, post, form, scope.get())
              : answer(to.get(), plain, query, post, form, Map.of()));
    } finally {
      slots.release();
    }
  }

  private static boolean isForwarded(String path) {
    if (!path.startsWith(API)) {
      return false;
    }
    String rest = path.substring(API.length());
    return PATHS.contains(rest) || rest.matches("label/[^/]+/values");
  }

  private static Response confined(
      Target to, String path, @Nullable String query, boolean post, byte[] form, Scope scope) {
    try {
      if (to.multiTenant()) {
        return answer(to, path, query, post, form, TenantHeader.addTo(Map.of(), scope));
      }
      if (path.equals(API + "metadata")) {
        // It has no labels, so no team's part of it is known.
        return json(200, "{\"status\":\"success\",\"data\":{}}");
      }
      String parameters =
          ScopedParameters.confine(
              new String(form, StandardCharsets.UTF_8) + "&" + (query == null ? "" : query),
              path.startsWith(API + "query"),
              scope,
              to.syntax());
      return post
          ? answer(to, path, null, true, parameters.getBytes(StandardCharsets.UTF_8), Map.of())
          : answer(to, path, parameters, false, form, Map.of());
    } catch (IllegalArgumentException | IOException e) {
      return error(400, "bad_data", String.valueOf(e.getMessage()));
    }
  }

  private static Response answer(
      Target to,
      String path,
      @Nullable String query,
      boolean post,
      byte[] form,
      Map<String, String> tenant) {
    var headers = new HashMap<>(tenant);
    headers.putAll(
        post
            ? Map.of("Content-Type", "application/x-www-form-urlencoded")
            : Map.of("Accept", "application/json"));
    var failures = new StringBuilder();
    Transport.@Nullable Answer lastError = null;
    for (URI server : to.servers()) {
      try {

        Transport.Answer answer =
            to.transport()
                .ask(
                    post ? "POST" : "GET", StorageUrls.resolve(server, path, query), headers, form);
        if (answer.status() / 100 != 5 && answer.status() != 429) {
          return toResponse(answer);
        }
        lastError = answer.contentType().startsWith("application/json") ? answer : lastError;
        note(failures, server, RemoteErrors.describe(answer.status(), answer.body()));
      } catch (IOException e) {
        note(failures, server, RemoteErrors.describe(e));
      }
    }
    if (lastError != null) {
      return toResponse(lastError);
    }
    return error(
        503,
        "unavailable",
        "no server answered within " + to.timeout().toSeconds() + " s each: " + failures);
  }

  private static Response toResponse(Transport.Answer answer) {
    return Response.status(answer.status())
        .type(answer.contentType())
        .entity(answer.body())
        .build();
  }

  private static void note(StringBuilder failures, URI server, String reason) {
    failures.append(failures.isEmpty() ? "" : "; ").append(Transport.shown(server));
    failures.append(": ").append(reason);
  }

  private static Response error(int status, String type, String message) {
    return json(
        status,
        JsonNodeFactory.instance
            .objectNode()
            .put("status", "error")
            .put("errorType", type)
            .put("error", message)
            .toString());
  }

  private static Response json(int status, String json) {
    return Response.status(status)
        .type(MediaType.APPLICATION_JSON_TYPE)
        .entity(json.getBytes(StandardCharsets.UTF_8))
        .build();
  }
}
