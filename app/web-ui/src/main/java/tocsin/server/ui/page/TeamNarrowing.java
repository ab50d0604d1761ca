package tocsin.server.ui.page;

import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Roles;
import tocsin.server.http.Scoping;

/// Narrows the console's confined pages to the team that the user has picked. The API is never
/// narrowed, nor is a page that would refuse a scope.
public final class TeamNarrowing implements DynamicFeature {
  static final String CONSOLE = "tocsin.server.ui.";

  private final TeamPicker picker;

  /// Marks a resource that is reached from a notification, whatever the console shows.
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  public @interface Exempt {}

  public TeamNarrowing(TeamPicker picker) {
    this.picker = picker;
  }

  @Override
  public void configure(ResourceInfo info, FeatureContext context) {
    Class<?> resource = info.getResourceClass();
    if (resource.getName().startsWith(CONSOLE)
        && !resource.isAnnotationPresent(Exempt.class)
        && Roles.scoping(info.getResourceMethod()).equals(Optional.of(Scoping.CONFINED))) {
      // After the role has been checked.
      context.register(new Filter(), Priorities.USER + 1);
    }
  }

  private final class Filter implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext request) {
      picker.narrowing(request.getUriInfo(), request.getCookies()).ifPresent(RequestScope::narrow);
    }
  }
}
