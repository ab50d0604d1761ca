package tocsin.server.http;

import com.codahale.metrics.health.HealthCheck;
import com.codahale.metrics.health.HealthCheckRegistry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import tocsin.config.web.Role;
import tocsin.metering.RequestMemory;
import tocsin.routing.Route;

/// The liveness, readiness and reload endpoints.
@Path("/-")
@Scoped(Scoping.SHARED)
public final class ControlPages {
  private final Reloading reloading;
  private final HealthCheckRegistry readiness;
  private final Supplier<Optional<String>> warning;

  /// The endpoints of a server that is ready while all checks in `readiness` pass.
  ///
  /// @param warning a problem that the liveness page shows without failing
  public ControlPages(
      Reloading reloading, HealthCheckRegistry readiness, Supplier<Optional<String>> warning) {
    this.warning = warning;
    this.reloading = reloading;
    this.readiness = readiness;
  }

  /// Reloads the configuration.
  @FunctionalInterface
  public interface Reloading {
    /// Blocks until the new configuration is in use.
    ///
    /// @throws ReloadException if it is invalid; the previous one stays in use
    void reload() throws ReloadException;
  }

  /// The new configuration is invalid.
  public static final class ReloadException extends Exception {
    private static final long serialVersionUID = 1L;

    /// Creates an exception with one problem on each line.
    public ReloadException(String problems) {
      super(problems);
    }
  }

  /// Liveness.
  @GET
  @Path("healthy")
  public Response healthy() {
    return ok(warning.get().map(text -> "OK\n" + text + "\n").orElse("OK"));
  }

  /// Liveness, without a body.
  @HEAD
  @Path("healthy")
  public Response healthyHead() {
    return ok("");
  }

  /// Readiness. The server listens only after all components have started.
  @GET
  @Path("ready")
  public Response ready() {
    return failure()
        .map(result -> ErrorShape.plain(503, result.getMessage() + "\n", List.of()))
        .orElseGet(() -> ok("OK"));
  }

  /// Readiness, without a body.
  @HEAD
  @Path("ready")
  public Response readyHead() {
    return failure().isPresent() ? Response.status(503).build() : ok("");
  }

  /// The same two pages for `GET`, as handlers that respond while Jersey still starts.
  public List<FastPathHandler> probes() {
    return List.of(new Probe("/-/healthy", this::healthy), new Probe("/-/ready", this::ready));
  }

  private record Probe(String path, Supplier<Response> page) implements FastPathHandler {
    @Override
    public Route route() {
      return new Route(
          path,
          Set.of("GET"),
          Role.VIEWER,
          Scoping.SHARED,
          ErrorShape.PLAIN,
          /* priority= */ false);
    }

    @Override
    public Response handle(Request request, InputStream body) {
      return page.get();
    }

    @Override
    public void addHeaders(HttpFields request, HttpFields.Mutable response) {}
  }

  /// Reloads the configuration and waits for the result.
  @POST
  @Path("reload")
  @RequiresRole(Role.ADMIN)
  @Scoped(Scoping.REFUSED)
  public Response reload() {
    try (var _ = RequestMemory.uncharged()) {
      reloading.reload();
      return ok("");
    } catch (ReloadException e) {
      return ErrorShape.plain(500, "failed to reload config: " + e.getMessage() + "\n", List.of());
    }
  }

  private static Response ok(String body) {
    return Response.ok(body, "text/plain; charset=utf-8").build();
  }

  private Optional<HealthCheck.Result> failure() {
    return readiness.runHealthChecks().values().stream()
        .filter(result -> !result.isHealthy())
        .findFirst();
  }
}
