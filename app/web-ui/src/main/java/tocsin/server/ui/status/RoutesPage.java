package tocsin.server.ui.status;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.pipeline.TimeIntervalMuting;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Explanations;
import tocsin.server.member.services.TeamRouting;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/routes`: the routing tree, and the receivers that a set of labels reaches.
@Path("/routes")
@Scoped(Scoping.CONFINED)
public final class RoutesPage {
  private final TeamRouting routing;
  private final Function<String, List<Matcher>> matchers;
  private final Explanations explanations;
  private final Rendering render;

  public RoutesPage(
      TeamRouting routing,
      Function<String, List<Matcher>> matchers,
      Explanations explanations,
      Rendering render) {
    this.explanations = explanations;
    this.routing = routing;
    this.matchers = matchers;
    this.render = render;
  }

  /// A route.
  ///
  /// @param depth a CSS class such as `depth2`
  /// @param reached whether the tested labels match it
  record Line(
      String depth,
      List<String> matchers,
      String receiver,
      String receiverHref,
      boolean continues,
      boolean reached,
      String groupBy,
      String timing,
      String intervals) {}

  /// The page.
  ///
  /// @param tested whether labels were given
  /// @param receivers the receivers that they reach, in order
  record Model(
      String labels,
      String problem,
      boolean tested,
      String receivers,
      List<String> unnotified,
      List<Line> routes) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
    String typed = uri.getQueryParameters().getFirst("labels");
    String text = typed == null ? "" : typed.strip();
    String problem = "";
    Optional<Labels> alert = Optional.empty();
    try {
      alert = text.isEmpty() ? Optional.empty() : Optional.of(labels(text));
    } catch (IllegalArgumentException e) {
      problem = String.valueOf(e.getMessage());
    }
    Route tree = routing.visibleRoot(RequestScope.current());
    List<Route> reached = alert.map(tree::match).orElse(List.of());
    Set<String> ids = reached.stream().map(Route::id).collect(Collectors.toSet());
    var lines = new ArrayList<Line>();
    add(tree, 0, ids, lines);
    String receivers =
        reached.stream().map(Route::receiver).distinct().collect(Collectors.joining(", "));
    var model = new Model(text, problem, alert.isPresent(), receivers, unnotified(reached), lines);
    return render.answer(Page.still("routes", "Routes", "Routes", model), uri, headers);
  }

  /// A sentence for each route on which nobody would be notified now.
  private List<String> unnotified(List<Route> routes) {
    Optional<TimeIntervalMuting> intervals =
        explanations
            .source(RequestScope.current())
            .running(RequestScope.current())
            .map(config -> new TimeIntervalMuting(config.pipeline().timeIntervals()));
    var sentences = new ArrayList<String>();
    for (Route route : routes) {
      String reason =
          explanations.source(RequestScope.current()).discards(route.receiver())
              ? "it has no integration"
              : intervals.map(each -> each.why(route, explanations.now())).orElse("");
      if (!reason.isEmpty()) {
        sentences.add(route.receiver() + " would notify nobody now: " + reason + ".");
      }
    }
    return sentences.stream().distinct().toList();
  }

  private Labels labels(String text) {
    var labels = new LabelsBuilder();
    for (Matcher each : matchers.apply(text)) {
      if (each.type() != MatchType.EQUAL) {
        throw new IllegalArgumentException(
            "expected the labels of one alert, as severity=\"critical\"; found " + each);
      }
      labels.set(each.name(), each.value());
    }
    return RequestScope.current()
        .map(scope -> scope.admit(labels.build()))
        .orElseGet(labels::build);
  }

  private static void add(Route route, int depth, Set<String> reached, List<Line> lines) {
    lines.add(
        new Line(
            "depth" + Math.min(depth, 8),
            route.matchers().stream().map(Matcher::toString).toList(),
            route.receiver(),
            Link.to("").with("receiver", route.receiver()).toString(),
            route.continues(),
            reached.contains(route.id()),
            groupBy(route.groupBy()),
            "wait %s, interval %s, repeat %s"
                .formatted(
                    DurationText.format(route.groupWait()),
                    DurationText.format(route.groupInterval()),
                    DurationText.format(route.repeatInterval())),
            intervals(route)));
    route.children().forEach(child -> add(child, depth + 1, reached, lines));
  }

  private static String groupBy(GroupBy by) {
    if (by.all()) {
      return "all labels";
    }
    return by.names().isEmpty() ? "nothing" : String.join(", ", by.names());
  }

  private static String intervals(Route route) {
    var phrases = new ArrayList<String>();
    if (!route.muteTimeIntervals().isEmpty()) {
      phrases.add("muted during " + String.join(", ", route.muteTimeIntervals()));
    }
    if (!route.activeTimeIntervals().isEmpty()) {
      phrases.add("only during " + String.join(", ", route.activeTimeIntervals()));
    }
    return String.join("; ", phrases);
  }
}
