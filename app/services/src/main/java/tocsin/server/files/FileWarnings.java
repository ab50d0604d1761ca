package tocsin.server.files;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.ShadowRules;
import tocsin.config.settings.Storages;
import tocsin.labels.Scope;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.ConfiguredReach;
import tocsin.pipeline.PipelineConfig;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.TeamConfigs;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems.Problem;

/// The warnings about a configuration that has loaded. `check-config` prints them, and a member
/// logs and lists them. The errors, which prevent a load, are those of [ServerFiles#read].
public final class FileWarnings {
  private final ServerFiles files;
  private final List<RuleGroupSpec> groups;
  private final List<Warning> warnings = new ArrayList<>();

  /// A setting that does not do what it seems to.
  ///
  /// @param team the one whose configuration has it
  public record Warning(Problem problem, Optional<Scope> team) {
    /// One about the server's own settings.
    public Warning(Problem problem) {
      this(problem, Optional.empty());
    }
  }

  private FileWarnings(ServerFiles files, TeamConfigs.InForce teams) {
    this.files = files;
    this.groups = Stream.concat(files.rules().stream(), teams.groups().stream()).toList();
  }

  /// Judges the server's files together with the rules and routes of teams.
  ///
  /// @param pipeline the routing of the server and the teams
  public static List<Warning> of(
      ServerFiles files, TeamConfigs.InForce teams, PipelineConfig pipeline) {
    var verdict = new FileWarnings(files, teams);
    files.warnings().forEach(problem -> verdict.warnings.add(new Warning(problem)));
    files.unmatched().stream()
        .filter(each -> !each.isSpare())
        .forEach(each -> verdict.warnings.add(new Warning(each.warning())));
    for (CompiledDocument each : teams.documents()) {
      each.warnings()
          .forEach(problem -> verdict.warnings.add(new Warning(problem, each.document().owner())));
    }
    verdict.checkStorages(files.own().settings().storages());
    files.own().settings().shadowRules().ifPresent(verdict::checkShadowRules);
    verdict.checkOutbox(pipeline, teams.addTo(files.own().settings().onCall()));
    return verdict.warnings.stream().distinct().toList();
  }

  /// The warnings that do not fail a strict check, because earlier releases did not give them.
  public static List<Warning> advisories(ServerFiles files, TeamConfigs.InForce teams) {
    var advisories = new ArrayList<Warning>();
    files.advisories().forEach(problem -> advisories.add(new Warning(problem)));
    for (CompiledDocument document : teams.documents()) {
      document
          .advisories()
          .forEach(problem -> advisories.add(new Warning(problem, document.document().owner())));
    }
    return advisories;
  }

  /// Warns if the roles of the web configuration tell teams apart by another label.
  public static Optional<Problem> ofScopes(Scopes teams, Optional<String> labelOfRoles) {
    return labelOfRoles
        .filter(label -> teams.enabled() && !label.equals(teams.label()))
        .map(label ->
            new Diagnostic(
                "roles are scoped by the label %s, and teams by %s, so these roles have no limits or tenants"
                    .formatted(label, teams.label()),
                "set scopes.label"))
        .map(Problem::of);
  }

  private void checkStorages(Storages storages) {
    var left = new ArrayList<>(groups);
    for (int i = 0; i < storages.routes().size(); i++) {
      Storages.Route route = storages.routes().get(i);
      Predicate<RuleGroupSpec> fits = group -> route.fits(group.file(), group.name());
      if (!left.removeIf(fits)) {
        warn(
            "storage.groups[" + i + "]",
            groups.stream().anyMatch(fits)
                ? "has no effect: earlier entries select all its rule groups"
                : "the entry selects no rule group");
      }
    }
    for (int i = 0; i < storages.all().size(); i++) {
      Storages.Storage storage = storages.all().get(i);
      if (storage.write().isPresent()
          && !storage.name().equals(storages.rules())
          && groups.stream().map(storages::of).noneMatch(storage.name()::equals)) {
        warn(
            "storages[" + i + "].write",
            new Diagnostic(
                "has no effect: no rule group reads this storage",
                "set storage.rules or storage.groups"));
      }
    }
  }

  private void checkShadowRules(ShadowRules shadow) {
    checkSelectors("shadow_rules.groups", shadow.groups());
    checkSelectors("shadow_rules.live", shadow.live());
  }

  private void checkSelectors(String key, List<ShadowRules.Selector> selectors) {
    for (int i = 0; i < selectors.size(); i++) {
      ShadowRules.Selector selector = selectors.get(i);
      if (groups.stream().noneMatch(group -> selector.matches(group.file(), group.name()))) {
        warn(key + "[" + i + "]", "the entry " + selector.text() + " selects no rule group");
      }
    }
  }

  private void checkOutbox(PipelineConfig pipeline, OnCallConfig onCall) {
    ReceiverGraph reach = ConfiguredReach.offline(pipeline.receivers(), pipeline.outbox(), onCall);
    Set<String> routed = ConfiguredReach.routed(pipeline.route());
    Set<String> reached = reach.othersOfAll(routed);
    for (String name :
        new TreeSet<>(Sets.difference(pipeline.outbox().byReceiver().keySet(), routed))) {
      String key = "outbox.receivers." + name;
      if (!reached.contains(name)) {
        warn(
            key,
            Diagnostic.of("has no effect: no route, step or fallback leads to this receiver"),
            reach.scopeOf(name));
      } else if (!reach.integrations(name).isEmpty()
          && !onCall.steps().getOrDefault(name, List.of()).isEmpty()) {
        warn(
            key + ".escalations",
            Diagnostic.of(
                "has no effect: no route names this receiver, and a step or fallback uses only its"
                    + " integrations"),
            reach.scopeOf(name));
      }
    }
  }

  private void warn(String key, String message) {
    warn(key, Diagnostic.of(message));
  }

  private void warn(String key, Diagnostic message) {
    warn(key, message, Optional.empty());
  }

  private void warn(String key, Diagnostic message, Optional<Scope> team) {
    warnings.add(
        new Warning(
            team.isPresent()
                ? new Problem("", 0, key, message)
                : files.own().describe(key, message),
            team));
  }
}
