package tocsin.server.explain.path;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Matcher;
import tocsin.routing.Route;

/// A route with its ancestors, the root first.
record RoutePath(List<Route> routes) {
  Route route() {
    return routes.getLast();
  }

  /// The child of the root that it is in.
  Optional<Route> top() {
    return routes.stream().skip(1).findFirst();
  }

  RoutePath to(Route child) {
    return new RoutePath(Stream.concat(routes.stream(), Stream.of(child)).toList());
  }

  List<Matcher> matchers() {
    return routes.stream().flatMap(each -> each.matchers().stream()).toList();
  }

  /// For example `route {team="db"} > {severity="page"} to pager`.
  String name() {
    return (top().isEmpty() ? "default route" : "route " + levels()) + " to " + route().receiver();
  }

  String levels() {
    return routes.stream()
        .skip(1)
        .map(each -> ShortForms.matchers(each.matchers()))
        .collect(joining(" > "));
  }
}
