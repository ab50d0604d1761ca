package tocsin.server.teams;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import tocsin.config.RoutingFragment;
import tocsin.config.alertmanager.TeamRoutesReader;
import tocsin.config.alertmanager.TeamRoutesReader.Read;
import tocsin.config.rules.RuleVariables;
import tocsin.metering.RequestMemory;
import tocsin.oncall.OnCallConfig;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.rulenames.SkippedGroups;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// A parsed document: its rule groups or its routing, and its errors.
///
/// @param groups if it has errors, those that could be read, which must not be run
/// @param errors empty if it is valid
/// @param recovered the errors of the YAML documents that were skipped
/// @param warnings these, and other likely mistakes
/// @param advisories the likely mistakes that do not fail a strict check
/// @param bytes the size of its text
public record CompiledDocument(
    TeamDocument document,
    List<RuleGroupSpec> groups,
    Optional<RoutingFragment> routing,
    OnCallConfig onCall,
    List<Problem> errors,
    List<Problem> recovered,
    List<Problem> warnings,
    List<Problem> advisories,
    long bytes) {
  private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(1);

  /// Copies the groups.
  public CompiledDocument {
    groups = List.copyOf(groups);
  }

  /// Parses a document.
  public static CompiledDocument of(
      TeamDocument document, ExpressionSyntax syntax, TeamRoutesReader routes) {
    if (!document.error().isEmpty()) {
      return invalid(document, List.of(), document.error().lines().map(Problem::of).toList());
    }
    var problems = new Problems();
    try (var _ = RequestMemory.temporary()) {
      List<RuleGroupSpec> groups = groups(document, syntax, problems);
      Optional<Read> routing = routing(document, routes, problems);
      if (!problems.isEmpty()) {
        return invalid(document, groups, problems.all());
      }
      return new CompiledDocument(
          document,
          groups,
          routing.map(Read::routing),
          routing.map(Read::onCall).orElse(OnCallConfig.NONE),
          List.of(),
          problems.recovered(),
          Stream.concat(
                  problems.warnings().stream(),
                  RuleVariables.unexpanded(groups)
                      .map(text -> new Problem(document.id(), 0, "", text))
                      .stream())
              .toList(),
          problems.advisories(),
          document.bytes());
    } catch (RejectedExecutionException e) {
      return invalid(
          document,
          List.of(),
          List.of(Problem.of(document.id() + " is too large: " + e.getMessage())));
    }
  }

  private static CompiledDocument invalid(
      TeamDocument document, List<RuleGroupSpec> groups, List<Problem> errors) {
    return new CompiledDocument(
        document,
        groups,
        Optional.empty(),
        OnCallConfig.NONE,
        errors,
        List.of(),
        List.of(),
        List.of(),
        0);
  }

  private static List<RuleGroupSpec> groups(
      TeamDocument document, ExpressionSyntax syntax, Problems problems) {
    Stream<RuleGroupSpec> groups =
        switch (document.kind()) {
          case RULE_FILE ->
              RuleFile.read(document.name(), document.text(), syntax, problems).stream();
          case RULE_GROUP ->
              RuleFile.readGroup(document.name(), document.text(), syntax, problems).stream();
          case ROUTES, ROOT_ROUTES, ALERTMANAGER -> Stream.empty();
        };
    return groups
        .map(group -> document.scope().map(paced(group)::confinedTo).orElse(group))
        .toList();
  }

  /// A team's group is slowed down and not refused, so that its alerts still fire.
  private static RuleGroupSpec paced(RuleGroupSpec group) {
    return new RuleGroupSpec(
        group.file(),
        group.name(),
        group.interval().map(own -> Comparators.max(own, SHORTEST_INTERVAL)),
        group.queryOffset(),
        group.limit(),
        group.rules(),
        group.scope(),
        group.extensions());
  }

  private static Optional<Read> routing(
      TeamDocument document, TeamRoutesReader routes, Problems problems) {
    var source =
        new RoutingFragment.Source(
            document.id(),
            document.name(),
            document.scope(),
            document.kind() != TeamDocument.Kind.ROUTES);
    return switch (document.kind()) {
      case RULE_FILE, RULE_GROUP -> Optional.empty();
      case ROUTES, ROOT_ROUTES -> routes.readInheriting(source, document.text(), problems);
      case ALERTMANAGER -> {
        Optional<Read> read = routes.read(source, document.text(), document.templates(), problems);
        if (read.isEmpty() || document.onCall().isEmpty()) {
          yield read;
        }
        RoutingFragment routing = read.get().routing();
        yield routes
            .readOnCall(routing, "on_call", document.onCall(), problems)
            .map(onCall -> new Read(routing, onCall));
      }
    };
  }

  /// Whether it has no errors.
  public boolean isValid() {
    return errors.isEmpty();
  }

  /// Whether a group of an earlier version would stop because of an error in this one.
  boolean skipsGroupsOf(CompiledDocument earlier) {
    return !recovered.isEmpty()
        && !SkippedGroups.among(earlier.groups, document.text(), groups).isEmpty();
  }

  /// The number of rules.
  public long rules() {
    return groups.stream().mapToLong(group -> group.rules().size()).sum();
  }
}
