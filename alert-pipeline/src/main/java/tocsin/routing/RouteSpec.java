package tocsin.routing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Matcher;

/// A route as configured, and the input of [Route#tree]. An empty optional is inherited, or takes
/// its default at the root.
///
/// @param continues whether later siblings are also tried after a match
/// @param groupBy `GroupBy.NOTHING` for an explicit empty list
/// @param labels values are templates
public record RouteSpec(
    Optional<String> receiver,
    List<Matcher> matchers,
    boolean continues,
    Optional<GroupBy> groupBy,
    Optional<Duration> groupWait,
    Optional<Duration> groupInterval,
    Optional<Duration> repeatInterval,
    List<String> muteTimeIntervals,
    List<String> activeTimeIntervals,
    Map<String, String> labels,
    List<RouteSpec> children) {

  /// Copies the collections.
  public RouteSpec {
    matchers = List.copyOf(matchers);
    muteTimeIntervals = List.copyOf(muteTimeIntervals);
    activeTimeIntervals = List.copyOf(activeTimeIntervals);
    labels = Map.copyOf(labels);
    children = List.copyOf(children);
  }

  /// A route that inherits everything except its receiver and matchers.
  public static RouteSpec to(String receiver, Matcher... matchers) {
    return new RouteSpec(
        Optional.of(receiver),
        List.of(matchers),
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        Map.of(),
        List.of());
  }
}
