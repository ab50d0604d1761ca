package tocsin.server.adapters;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.config.RoutingFragment;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.RoutingOutline;
import tocsin.config.settings.MustacheFields;
import tocsin.config.settings.Settings;
import tocsin.labels.Scope;
import tocsin.oncall.OnCallConfig;
import tocsin.pipeline.PipelineConfig;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.reload.ConfigReader;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.TeamDocument;
import tocsin.yaml.Problems;

/// The routing that a replay tries, merged as it would be if it were in force.
///
/// @param printed the submitted text without its secrets
/// @param prefix goes before the names of its receivers
record SubmittedRouting(
    PipelineConfig pipeline, OnCallConfig onCall, String printed, String prefix) {
  /// Without a scope, the text replaces `alertmanager.yml`. With one, it replaces the routes of
  /// that team, and is trusted no more than they are.
  ///
  /// @param outline has the integrations, if the text has none
  /// @throws IllegalArgumentException with one line for each error
  static SubmittedRouting read(
      String text,
      Optional<RoutingOutline> outline,
      Optional<Scope> scope,
      ActiveConfiguration config,
      ConfigReader reader) {
    List<RoutingFragment> running = config.teams().inForce().fragments();
    if (scope.isPresent()) {
      return ofTeam(text, outline, scope.get(), running, config);
    }
    AlertmanagerFile.Read file = reader.routing(text, config.current().routing().sources());
    if (outline.isPresent()) {
      // Read again, so that what these overrides no longer find is not held against the loaded
      // file.
      MustacheFields overrides =
          Settings.read(Path.of("tocsin.yml"), config.current().ownText(), new Problems())
              .outgoing()
              .mustache();
      file = file.with(file.pipeline().withReceivers(outline.get().receivers("", overrides)));
    }
    // An uploaded configuration without a scope would replace the submitted one.
    List<RoutingFragment> teams =
        running.stream()
            .filter(each -> each.source().scope().isPresent() || !each.source().standalone())
            .toList();
    return new SubmittedRouting(
        config.join(file, teams).pipeline(), config.current().onCall(), file.printed(), "");
  }

  private static SubmittedRouting ofTeam(
      String text,
      Optional<RoutingOutline> outline,
      Scope scope,
      List<RoutingFragment> running,
      ActiveConfiguration config) {
    String team =
        scope
            .onlyValue()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "config: routes belong to one team, and your scope has" + " several"));
    List<TeamDocument> own = documents(scope, config);
    // The names of a single document stay, so that the report can compare its receivers.
    TeamDocument like =
        own.size() == 1
            ? own.getFirst()
            : TeamDocument.of(
                "", TeamDocument.Kind.ROUTES, team + "/replay/", Optional.of(scope), "");
    CompiledDocument compiled =
        config
            .teams()
            .compile(
                new TeamDocument(
                    "config",
                    like.kind(),
                    like.name(),
                    Optional.of(scope),
                    true,
                    text,
                    like.templates(),
                    "",
                    like.onCall()));
    RoutingFragment submitted =
        compiled
            .routing()
            .orElseThrow(() -> new IllegalArgumentException(Problems.lines(compiled.errors())));
    String prefix = submitted.source().prefix();
    if (outline.isPresent()) {
      submitted = submitted.with(outline.get().receivers(prefix, MustacheFields.NONE));
    }
    List<RoutingFragment> fragments =
        Stream.concat(
                running.stream().filter(each -> !each.source().scope().equals(Optional.of(scope))),
                Stream.of(submitted))
            .toList();
    return new SubmittedRouting(
        config.join(config.serverRouting(), fragments).pipeline(),
        config.serverOnCall().with(List.of(compiled.onCall())),
        submitted.printed(),
        prefix);
  }

  /// Those that have the routes of a team.
  static List<TeamDocument> documents(Scope scope, ActiveConfiguration config) {
    return config.teams().inForce().documents().stream()
        .filter(each ->
            each.routing().isPresent() && each.document().scope().equals(Optional.of(scope)))
        .map(CompiledDocument::document)
        .toList();
  }
}
