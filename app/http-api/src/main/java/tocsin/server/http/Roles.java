package tocsin.server.http;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.OPTIONS;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import java.lang.reflect.Method;
import java.util.Optional;
import tocsin.config.web.Role;

/// Checks the caller's role for every resource method. It runs after path matching, so no spelling
/// of a path bypasses it.
public final class Roles implements DynamicFeature {
  private final Counter forbidden;

  Roles(PrometheusRegistry registry) {
    forbidden =
        Counter.builder()
            .name("tocsin_http_requests_forbidden_total")
            .help("Requests rejected because the user lacks the required role.")
            .labelNames("needed")
            .register(registry);
  }

  @Override
  public void configure(ResourceInfo info, FeatureContext context) {
    context.register(new Gate(info.getResourceMethod()));
  }

  /// The role that a method of a resource needs.
  public static Role needed(Method method) {
    RequiresRole own = method.getAnnotation(RequiresRole.class);
    if (own != null) {
      return own.value();
    }
    RequiresRole all = method.getDeclaringClass().getAnnotation(RequiresRole.class);
    if (all != null) {
      return all.value();
    }
    boolean reads =
        method.isAnnotationPresent(GET.class)
            || method.isAnnotationPresent(HEAD.class)
            || method.isAnnotationPresent(OPTIONS.class);
    return reads ? Role.VIEWER : Role.EDITOR;
  }

  /// How a method of a resource treats callers who have a scope; empty if it does not say.
  public static Optional<Scoping> scoping(Method method) {
    return Optional.ofNullable(method.getAnnotation(Scoped.class))
        .or(() -> Optional.ofNullable(method.getDeclaringClass().getAnnotation(Scoped.class)))
        .map(Scoped::value);
  }

  /// Throws [RoleException] unless the current caller may use a route.
  void require(Role needed, Scoping scoping) {
    try {
      RequestScope.authorize(needed, scoping);
    } catch (RoleException e) {
      forbidden.labelValues(needed.word()).inc();
      throw e;
    }
  }

  private final class Gate implements ContainerRequestFilter {
    private final Role needed;
    private final Scoping scoping;

    private Gate(Method method) {
      this.needed = needed(method);
      this.scoping = scoping(method).orElse(Scoping.REFUSED);
    }

    @Override
    public void filter(ContainerRequestContext request) {
      require(needed, scoping);
    }
  }
}
