package tocsin.server.files;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.config.RoutingFragment;
import tocsin.config.SecretFile;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.Settings;
import tocsin.oncall.DeadEnd;
import tocsin.oncall.OnCallAdvice;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.ConfiguredReach;
import tocsin.pipeline.PipelineConfig;
import tocsin.problem.ProblemSettings;
import tocsin.problem.detect.LastResort;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;
import tocsin.server.teams.TeamSource;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// What a server would run from its files alone, with those of its teams. Unlike a server, this has
/// no last valid version to fall back on, so a team's invalid file is an error.
public record JoinedFiles(
    ServerFiles server, PipelineConfig pipeline, OnCallConfig onCall, TeamConfigs.InForce teams) {
  /// The documents that have passed their check so far.
  public record Accepted(List<TeamDocument> documents) implements TeamSource {
    @Override
    public Optional<Path> lastValidFolder() {
      return Optional.empty();
    }
  }

  /// Parses the files of teams, and applies their limits. Empty if there are problems.
  public static Optional<JoinedFiles> of(
      ServerFiles files, ExpressionSyntax syntax, Problems problems) {
    Settings own = files.own().settings();
    var teams =
        new TeamConfigs(
            new TeamConfigs.Server(files.routing(), files.rules(), own),
            syntax,
            InstantSource.system());
    var accepted = new ArrayList<TeamDocument>();

    teams.add(new Accepted(accepted));
    for (TeamDocument document : files.teamFiles()) {
      List<Problem> errors = teams.check(teams.compile(document));
      errors.forEach(problems::add);
      if (errors.isEmpty()) {
        accepted.add(document);
      }
    }
    if (!problems.isEmpty()) {
      return Optional.empty();
    }
    TeamConfigs.InForce added = teams.update();
    OnCallConfig onCall = added.addTo(own.onCall());
    PipelineConfig pipeline =
        join(files.routing(), added.fragments(), own.scopes(), false, own.problems()).pipeline();
    return Optional.of(
        new JoinedFiles(
            files, pipeline.with(onCall.addTeamPolicies(pipeline.outbox())), onCall, added));
  }

  /// Adds the routes of teams and the last resort to a server's routing.
  ///
  /// @param hasTenants whether each tenant has groups of its own
  public static AlertmanagerFile.Read join(
      AlertmanagerFile.Read server,
      List<RoutingFragment> ofTeams,
      Scopes scopes,
      boolean hasTenants,
      ProblemSettings problems) {
    AlertmanagerFile.Read read = server.withFragments(ofTeams, scopes);
    PipelineConfig pipeline =
        hasTenants ? read.pipeline().withTenants(scopes.label()) : read.pipeline();
    return read.with(LastResort.addTo(pipeline, problems, scopes.teamLabel()));
  }

  /// The groups of the server and of its teams.
  public List<RuleGroupSpec> rules() {
    return Stream.concat(server.rules().stream(), teams.groups().stream()).toList();
  }

  /// All that a member would warn of. No files will appear later, so a pattern that waits for them
  /// counts too.
  public List<Problem> warnings() {
    return Stream.of(
            FileWarnings.of(server, teams, pipeline).stream().map(FileWarnings.Warning::problem),
            deadEnds().stream().map(DeadEnd::text).map(Problem::of),
            server.unmatched().stream()
                .filter(UnmatchedPattern::isSpare)
                .map(UnmatchedPattern::warning))
        .flatMap(each -> each)
        .toList();
  }

  /// The warnings that do not fail a strict check. A missing secret file is not among them, because
  /// files are often checked on a machine that has no secrets.
  public List<Problem> advisories() {
    var advisories = new ArrayList<Problem>();
    FileWarnings.advisories(server, teams).forEach(advisory -> advisories.add(advisory.problem()));
    OnCallAdvice.of(onCall, reach(), Instant.now())
        .forEach(text -> advisories.add(Problem.of(text)));
    for (SecretFile secret : server.secrets()) {
      SecretFile.State state = secret.state();
      if (state != SecretFile.State.MISSING) {
        secret.problem(state).ifPresent(advisories::add);
      }
    }
    return advisories;
  }

  /// What is meant to notify a person and cannot.
  private List<DeadEnd> deadEnds() {
    return ConfiguredReach.deadEnds(pipeline.route(), reach(), settings().problems());
  }

  /// Where the alerts of each receiver can go, as far as the files say.
  public ReceiverGraph reach() {
    return ConfiguredReach.offline(pipeline.receivers(), pipeline.outbox(), onCall)
        .during(pipeline.timeIntervals());
  }

  /// The settings of `tocsin.yml`.
  public Settings settings() {
    return server.own().settings();
  }
}
