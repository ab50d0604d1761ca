package tocsin.config.alertmanager;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.RoutingFragment;
import tocsin.config.settings.Scopes;
import tocsin.inhibit.InhibitRule;
import tocsin.integration.RouteLabelWords;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.notify.RouteLabels;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.Route;

/// Merges the routing of teams into the server's.
final class FragmentMerge {
  /// A standalone fragment ends the search for routes, so the others come first.
  private static final Comparator<RoutingFragment.Source> ORDER =
      Comparator.comparing(RoutingFragment.Source::standalone)
          .thenComparing(source -> source.prefix().replaceFirst("/$", ""), Labels.BYTE_ORDER);

  private FragmentMerge() {}

  static AlertmanagerFile.Read merge(
      AlertmanagerFile.Read file, List<RoutingFragment> fragments, Scopes scopes) {
    Optional<RoutingFragment> replacement =
        fragments.stream().filter(FragmentMerge::replaces).findFirst();
    PipelineConfig base =
        replacement.map(own -> alone(own, file.pipeline())).orElse(file.pipeline());
    List<RoutingFragment> teams =
        fragments.stream()
            .filter(fragment -> !replaces(fragment))
            .sorted(Comparator.comparing(RoutingFragment::source, ORDER))
            .toList();
    return new AlertmanagerFile.Read(
        merge(base, teams, scopes.ownTeamOnly()),
        replacement.map(RoutingFragment::printed).orElse(file.printed()),
        file.warnings(),
        replacement.isPresent() ? replacement.get().wording() : file.wording(),
        file.templates(),
        file.tracing(),
        file.eventOutputs(),
        file.sources(),
        file.ownKeys(),
        file.document(),
        file.fragments());
  }

  private static boolean replaces(RoutingFragment fragment) {
    return fragment.source().standalone() && fragment.source().scope().isEmpty();
  }

  private static PipelineConfig alone(RoutingFragment own, PipelineConfig file) {
    return new PipelineConfig(
        Route.tree(own.route().orElseThrow()),
        own.receivers(),
        own.inhibitRules(),
        own.timeIntervals(),
        own.resolveTimeout().orElseThrow(),
        new RouteLabelWords(own.wording()),
        file.outbox());
  }

  private static PipelineConfig merge(
      PipelineConfig base, List<RoutingFragment> teams, Optional<Matcher> ownTeamOnly) {
    var receivers = new ArrayList<>(base.receivers());
    var inhibitions = new ArrayList<>(base.inhibitRules());
    ownTeamOnly.ifPresent(sources -> inhibitions.replaceAll(rule -> rule.withOwnTeamOnly(sources)));
    withoutStandalone(teams)
        .ifPresent(others -> inhibitions.replaceAll(rule -> withTarget(rule, others)));
    var intervals = new HashMap<>(base.timeIntervals());
    var labels = new HashMap<String, RouteLabels>();
    for (RoutingFragment team : teams) {
      receivers.addAll(team.receivers());
      inhibitions.addAll(team.inhibitRules());
      intervals.putAll(team.timeIntervals());
      team.receivers()
          .forEach(receiver -> labels.put(receiver.name(), new RouteLabelWords(team.wording())));
    }
    return new PipelineConfig(
        base.route().withFirst(teams.stream().flatMap(team -> team.route().stream()).toList()),
        receivers,
        inhibitions,
        intervals,
        base.resolveTimeout(),
        (values, about) ->
            labels.getOrDefault(about.receiver(), base.routeLabels()).render(values, about),
        base.outbox());
  }

  /// Matches all alerts but those of tenants with a whole configuration, whose inhibition rules
  /// replace the server's. Empty if there is no such tenant.
  private static Optional<Matcher> withoutStandalone(List<RoutingFragment> teams) {
    List<Scope> scopes =
        teams.stream()
            .map(RoutingFragment::source)
            .filter(RoutingFragment.Source::standalone)
            .flatMap(source -> source.scope().stream())
            .toList();
    String values =
        scopes.stream()
            .flatMap(scope -> scope.values().stream())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    return scopes.stream()
        .findFirst()
        .map(first -> Matcher.of(MatchType.NOT_MATCHES, first.label(), values));
  }

  private static InhibitRule withTarget(InhibitRule rule, Matcher more) {
    return new InhibitRule(
        rule.name(),
        rule.source(),
        Stream.concat(rule.target().stream(), Stream.of(more)).toList(),
        rule.equal(),
        rule.ownTeamOnly());
  }
}
