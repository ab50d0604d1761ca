package tocsin.server.member.configuration;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import tocsin.config.RoutingFragment;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.Settings;
import tocsin.oncall.OnCallConfig;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.configs.StoredDocuments;
import tocsin.server.files.JoinedFiles;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;
import tocsin.server.teams.TeamSource;

/// Joins the server's files with the rules and routes of teams. Any thread may read it, and one at
/// a time may change it.
public final class ActiveConfiguration {

  private final TeamConfigs teams;
  private final boolean hasTenants;

  /// Stands for a missing section `scopes`, once anything has a scope.
  private volatile Scopes implied;

  /// The configuration without that of teams.
  private volatile Configuration files;

  private volatile Configuration current;

  /// Puts a first configuration in force.
  public ActiveConfiguration(Configuration first, MemberSettings settings, InstantSource clock) {
    hasTenants = settings.hasTenants();
    implied = hasTenants ? Scopes.implied(Scopes.DEFAULT.label()) : Scopes.DEFAULT;
    files = first;
    current = first;
    ParserOptions syntax = settings.query().promql().syntax();
    teams =
        new TeamConfigs(
            server(first),
            RuleTemplates.checking(expression -> Parser.parse(expression, syntax)),
            clock);
    teams.add(new TeamFileSource(settings.directory().resolve("team-files")));
    var _ = updateTeams();
  }

  /// The files that `tocsin.yml` gives to teams.
  private final class TeamFileSource implements TeamSource {
    private final Path lastValid;

    TeamFileSource(Path lastValid) {
      this.lastValid = lastValid;
    }

    @Override
    public List<TeamDocument> documents() {
      return files.teamFiles();
    }

    @Override
    public Optional<Path> lastValidFolder() {
      return Optional.of(lastValid);
    }
  }

  private static TeamConfigs.Server server(Configuration files) {
    return new TeamConfigs.Server(files.routing(), files.rules(), files.settings());
  }

  /// Replaces the server's files, and returns them with the rules and routes of teams added.
  public Configuration use(Configuration read) {
    files = read;
    return merge(teams.use(server(read)));
  }

  /// Makes the newest rules and routes of teams current, and returns the result.
  public Configuration updateTeams() {
    return merge(teams.update());
  }

  private Configuration merge(TeamConfigs.InForce added) {
    for (CompiledDocument each : added.documents()) {
      // A member without the API must keep tenants apart as its peers do.
      if (StoredDocuments.isOfTenant(each.document())) {
        implied = Scopes.implied(Scopes.DEFAULT.label());
      } else if (!implied.enabled()) {
        each.document().scope().ifPresent(scope -> implied = Scopes.implied(scope.label()));
      }
    }
    current = files.with(added, join(files.routing(), added.fragments()));
    return current;
  }

  /// The routing that would be in force with these routes of teams.
  public AlertmanagerFile.Read join(AlertmanagerFile.Read server, List<RoutingFragment> ofTeams) {
    return JoinedFiles.join(server, ofTeams, scopes(), hasTenants, files.settings().problems());
  }

  /// The label that tells teams apart, if there are any.
  public Optional<String> teamLabel() {
    return scopes().teamLabel();
  }

  /// The live groups of the server's own files.
  public List<RuleGroupSpec> serverRules() {
    return files.liveRules();
  }

  /// Notes the label that scopes have in the web configuration. Its holders are teams, which must
  /// not inhibit each other even if `tocsin.yml` does not mention them.
  public void rolesHaveScopes(String label) {
    if (!implied.enabled()) {
      implied = Scopes.implied(label);
      teams.changed();
    }
  }

  /// The configuration in force, with that of teams.
  public Configuration current() {
    return current;
  }

  /// The current `alertmanager.yml`, without the routes of teams.
  public AlertmanagerFile.Read serverRouting() {
    return files.routing();
  }

  /// The current escalation steps and schedules, without those of teams.
  public OnCallConfig serverOnCall() {
    return files.onCall();
  }

  /// The current `tocsin.yml`.
  public Settings settings() {
    return current.settings();
  }

  /// The current `scopes`.
  public Scopes scopes() {
    Scopes written = files.settings().scopes();
    return written.enabled() ? written : implied;
  }

  /// The configuration of teams.
  public TeamConfigs teams() {
    return teams;
  }
}
