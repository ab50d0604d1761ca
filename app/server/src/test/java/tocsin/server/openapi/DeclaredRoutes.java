package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.server.fixture.ServerClasses;
import tocsin.server.http.FastPathHandler;
import tocsin.server.http.Roles;
import tocsin.server.http.Scoping;
import tocsin.server.http.security.OidcLogin;

/// Finds the routes in the code.
final class DeclaredRoutes {
  private static final Pattern ALTERNATIVES = Pattern.compile("\\{\\w+: *([\\w|-]+)}");

  /// A [FastPathHandler] has no annotations, so its routes are listed under its top-level class.
  /// All are confined, which [TeamIsolationTest] checks.
  private static final Map<String, List<String>> FAST_PATHS =
      Map.of(
          "AlertPostHandler",
          List.of("POST /api/v2/alerts"),
          "SilencePostHandler",
          List.of("POST /api/v2/silences"),
          // Its resource methods declare the same routes.
          "ControlPages",
          List.of(),
          "QueryHandlers",
          List.of(
              "GET /api/v1/query",
              "POST /api/v1/query",
              "GET /api/v1/query_range",
              "POST /api/v1/query_range"));

  private DeclaredRoutes() {}

  /// Maps each `METHOD /path` to its annotated query parameters.
  static Map<String, List<String>> find() {
    return Maps.transformValues(declarations(), Declaration::queryParameters);
  }

  /// Maps each `METHOD /path` to how it treats callers who have a scope, if it says so.
  static Map<String, Optional<Scoping>> scoping() {
    return Maps.transformValues(declarations(), Declaration::scoping);
  }

  private record Declaration(List<String> queryParameters, Optional<Scoping> scoping) {
    Declaration(Scoping scoping) {
      this(List.of(), Optional.of(scoping));
    }
  }

  private static Map<String, Declaration> declarations() {
    var routes = new TreeMap<String, Declaration>();
    OidcLogin.ROUTES.forEach(route -> routes.put(route, new Declaration(Scoping.SHARED)));
    for (Class<?> type : ServerClasses.ALL) {
      if (type.isAnnotationPresent(Path.class)) {
        for (Method method : type.getDeclaredMethods()) {
          routesOf(method)
              .forEach(route ->
                  routes.put(
                      route, new Declaration(queryParameters(method), Roles.scoping(method))));
        }
      } else if (FastPathHandler.class.isAssignableFrom(type) && !type.isInterface()) {
        String name = type.getNestHost().getSimpleName();
        assertThat(FAST_PATHS)
            .as("Add the routes of %s to DeclaredRoutes.FAST_PATHS", name)
            .containsKey(name);
        FAST_PATHS.get(name).forEach(route -> routes.put(route, new Declaration(Scoping.CONFINED)));
      }
    }
    return routes;
  }

  private static Stream<String> routesOf(Method method) {
    Path below = method.getAnnotation(Path.class);
    String path =
        "/"
            + method.getDeclaringClass().getAnnotation(Path.class).value()
            + (below == null ? "" : "/" + below.value());
    return Stream.of(method.getAnnotations())
        .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
        .filter(Objects::nonNull)
        .flatMap(http -> withoutPatterns(http.value() + " " + path.replaceAll("/+", "/")));
  }

  /// Turns `{page: a|b}` into two routes, and any other `{id: pattern}` into `{id}`.
  private static Stream<String> withoutPatterns(String route) {
    var alternatives = ALTERNATIVES.matcher(route);
    return alternatives.find()
        ? Stream.of(alternatives.group(1).split("\\|"))
            .map(alternatives::replaceFirst)
            .flatMap(DeclaredRoutes::withoutPatterns)
        : Stream.of(route.replaceAll("\\{(\\w+):[^/]*}", "{$1}"));
  }

  private static List<String> queryParameters(Method method) {
    return Stream.of(method.getParameters())
        .map(parameter -> parameter.getAnnotation(QueryParam.class))
        .filter(Objects::nonNull)
        .map(QueryParam::value)
        .toList();
  }
}
