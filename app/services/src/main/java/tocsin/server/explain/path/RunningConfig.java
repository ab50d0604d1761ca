package tocsin.server.explain.path;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tocsin.config.RoutingFragment;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.oncall.ReceiverGraph;
import tocsin.oncall.Roster;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.Route;
import tocsin.silence.Silence;

/// What decides about alerts on a member, and which of it a reader may see. Immutable.
///
/// @param fragments the routing of the reader's teams, or of all teams
/// @param scope the reader's
public record RunningConfig(
    PipelineConfig pipeline,
    ReceiverGraph reach,
    List<Roster> rosters,
    List<Silence> silences,
    List<RoutingFragment> fragments,
    Optional<Scope> scope) {

  /// The team's file that a child of the root route comes from, if the reader may see it.
  Optional<RoutingFragment> fragmentOf(Route top) {
    Set<Matcher> matchers = Set.copyOf(top.matchers());
    return fragments.stream()
        .filter(each ->
            each.route()
                .filter(spec ->
                    spec.receiver().orElse(pipeline.route().receiver()).equals(top.receiver())
                        && spec.children().size() == top.children().size()
                        && Set.copyOf(spec.matchers()).equals(matchers))
                .isPresent())
        .findFirst();
  }

  /// Whether the reader may see the settings of a route.
  boolean shows(RoutePath path) {
    return scope.isEmpty() || path.top().flatMap(this::fragmentOf).isPresent();
  }

  /// Whether a silence is the reader's own, provided that it could mute one of the reader's alerts.
  boolean shows(Silence silence) {
    return scope
        .map(own ->
            own.confines(silence.matchers())
                && own.values().stream()
                    .anyMatch(team ->
                        silence.matchers().stream()
                            .allMatch(
                                each -> !each.name().equals(own.label()) || each.matches(team))))
        .orElse(true);
  }

  /// The number of matchers that say more than which team is meant.
  int distinctive(List<Matcher> matchers) {
    String team =
        scope
            .or(() ->
                fragments.stream().flatMap(each -> each.source().scope().stream()).findFirst())
            .map(Scope::label)
            .orElse("");
    return (int)
        matchers.stream().filter(each -> !each.name().equals(team) && !each.matches("")).count();
  }

  List<InhibitRule> inhibitRules() {
    return scope.isEmpty()
        ? pipeline.inhibitRules()
        : fragments.stream().flatMap(each -> each.inhibitRules().stream()).toList();
  }

  Stream<String> intervalNames() {
    return (scope.isEmpty()
            ? pipeline.timeIntervals().keySet().stream()
            : fragments.stream().flatMap(each -> each.timeIntervals().keySet().stream()))
        .sorted();
  }

  /// The receivers with integrations that no route, step or fallback leads to, and that are named
  /// like a label value of an alert.
  List<String> unusedReceivers(Labels alert) {
    Set<String> routed = new HashSet<>();
    pipeline.route().walk(route -> routed.add(route.receiver()));
    var unused = new TreeSet<>(reach.working());
    unused.removeAll(routed);
    unused.removeAll(reach.othersOfAll(routed));
    return unused.stream()
        .filter(name -> concerns(name, alert))
        .filter(name ->
            alert.toMap().values().stream()
                .anyMatch(value ->
                    SimilarNames.areAlike(name.substring(name.lastIndexOf('/') + 1), value)))
        .toList();
  }

  /// Whether a receiver is of an alert's team, or is the server's and the reader may see it.
  private boolean concerns(String receiver, Labels alert) {
    return reach.scopeOf(receiver).map(team -> team.contains(alert)).orElse(scope.isEmpty());
  }

  Optional<Roster> roster(String schedule) {
    return rosters.stream()
        .filter(
            each -> each.schedule().name().equals(schedule) && each.schedule().isVisibleTo(scope))
        .findFirst();
  }
}
