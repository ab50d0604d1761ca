package tocsin.routing;

import com.google.common.collect.MapMaker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.alert.DirectAlerts;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// The routes of [DirectAlerts]: one group for each alert, without a wait.
final class DirectRoutes {
  private static final Duration GROUP_INTERVAL = Duration.ofSeconds(30);

  /// Groups and flushes compare routes by identity.
  private static final Map<Labels, Route> ROUTES = new MapMaker().weakValues().makeMap();

  private DirectRoutes() {}

  static Route of(Labels alert) {
    return ROUTES.computeIfAbsent(
        alert.retain(List.of(Labels.ALERT_NAME, DirectAlerts.RECEIVER)), DirectRoutes::newRoute);
  }

  private static Route newRoute(Labels address) {
    String receiver = address.get(DirectAlerts.RECEIVER);
    var own =
        new RouteSpec(
            Optional.of(receiver),
            List.of(
                Matcher.equal(Labels.ALERT_NAME, address.get(Labels.ALERT_NAME)),
                Matcher.equal(DirectAlerts.RECEIVER, receiver)),
            false,
            Optional.of(GroupBy.ALL),
            Optional.of(Duration.ZERO),
            Optional.of(GROUP_INTERVAL),
            Optional.empty(),
            List.of(),
            List.of(),
            Map.of(),
            List.of());
    return Route.tree(RouteSpec.to(receiver)).withFirst(List.of(own)).children().getFirst();
  }
}
