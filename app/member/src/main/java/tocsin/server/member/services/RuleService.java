package tocsin.server.member.services;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Scope;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// The state of the rule groups in a scope. The server's own groups are no team's.
public final class RuleService {
  private final Read<List<RuleGroupView>> groups;
  private final CurrentValues values;
  private final Read<List<List<String>>> cycles;
  private final Supplier<List<RuleMemberView>> members;
  private final Supplier<List<Quarantined>> quarantined;

  /// Waits for a value from the rules' loop.
  @FunctionalInterface
  public interface Read<T> {
    T get() throws InterruptedException;
  }

  /// Gives the alerts of groups the values and annotations of their last evaluation.
  @FunctionalInterface
  public interface CurrentValues {
    List<RuleGroupView> of(List<RuleGroupView> groups) throws InterruptedException;
  }

  /// A rule file with errors.
  ///
  /// @param since when they were first found
  public record Quarantined(String file, Instant since, InForce inForce, List<Problem> errors) {
    /// One line for each error.
    public String reason() {
      return Problems.lines(errors);
    }

    /// Whether rules of its last valid version are still evaluated.
    public boolean lastGoodRuns() {
      return inForce == InForce.LAST_VALID || inForce == InForce.VALID_PART_AND_LAST_VALID;
    }

    /// The same as a sentence.
    public String message() {
      return file + " has errors since " + since + "; " + inForce.text() + ": " + reason();
    }
  }

  /// What is evaluated of a rule file with errors.
  public enum InForce {
    NOTHING,
    LAST_VALID,
    VALID_PART,
    VALID_PART_AND_LAST_VALID;

    /// The same as a clause.
    public String text() {
      return switch (this) {
        case NOTHING -> "none of its rules run";
        case LAST_VALID -> "its last valid version is in force";
        case VALID_PART -> "only its valid part is in force";
        case VALID_PART_AND_LAST_VALID ->
            "its valid part is in force, with the last valid version of the rest";
      };
    }
  }

  /// Each argument supplies the state of all teams.
  public RuleService(
      Read<List<RuleGroupView>> groups,
      CurrentValues values,
      Read<List<List<String>>> cycles,
      Supplier<List<RuleMemberView>> members,
      Supplier<List<Quarantined>> quarantined) {
    this.groups = groups;
    this.values = values;
    this.cycles = cycles;
    this.members = members;
    this.quarantined = quarantined;
  }

  /// The groups, in order of file and name.
  public List<RuleGroupView> groups(Optional<Scope> scope) throws InterruptedException {
    return groups.get().stream().filter(group -> group.spec().isWithin(scope)).toList();
  }

  /// The same groups for a reader of their alerts' values and annotations. It can ask peers.
  public List<RuleGroupView> withCurrentValues(List<RuleGroupView> shown)
      throws InterruptedException {
    return values.of(shown);
  }

  /// The pending and firing alerts whose labels are in the scope, whoever owns their rules.
  public List<RuleAlert> alerts(Optional<Scope> scope) throws InterruptedException {
    Predicate<RuleAlert> inScope = alert -> scope.isEmpty() || scope.get().contains(alert.labels());
    List<RuleGroupView> shown =
        groups.get().stream().filter(group -> alertsOf(group).anyMatch(inScope)).toList();
    return values.of(shown).stream().flatMap(RuleService::alertsOf).filter(inScope).toList();
  }

  private static Stream<RuleAlert> alertsOf(RuleGroupView group) {
    return group.rules().stream().flatMap(rule -> rule.alerts().stream());
  }

  /// The keys of the groups in each dependency cycle.
  public List<List<String>> cycles(Optional<Scope> scope) throws InterruptedException {
    if (scope.isEmpty()) {
      return cycles.get();
    }
    Set<String> own = keys(groups(scope));
    return cycles.get().stream()
        .map(cycle -> cycle.stream().filter(own::contains).toList())
        .filter(cycle -> !cycle.isEmpty())
        .toList();
  }

  private static Set<String> keys(List<RuleGroupView> groups) {
    return groups.stream().map(group -> group.spec().key()).collect(Collectors.toSet());
  }

  /// The configuration and sample coverage of the live members.
  public List<RuleMemberView> members(Optional<Scope> scope) {
    if (scope.isEmpty()) {
      return members.get();
    }
    try {
      List<RuleGroupView> own = groups(scope);
      return members.get().stream().map(member -> within(member, own)).toList();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  private static RuleMemberView within(RuleMemberView member, List<RuleGroupView> groups) {
    long owned =
        groups.stream()
            .flatMap(group -> group.owner().stream())
            .filter(owner -> owner.member().equals(member.name()))
            .count();
    return new RuleMemberView(
        member.name(),
        member.rulesHash(),
        member.routingHash(),
        member.completeSince(),
        (int) owned,
        member.outdatedGroups().stream().filter(keys(groups)::contains).toList());
  }

  /// The server's rule files that failed to load. A team's invalid files are on the teams page.
  public List<Quarantined> quarantined(Optional<Scope> scope) {
    return scope.isEmpty() ? quarantined.get() : List.of();
  }

  /// Lists only the groups whose file starts with a prefix, and leaves that prefix out.
  public RuleService below(String prefix) {
    return new RuleService(
        () ->
            groups.get().stream()
                .filter(group -> group.spec().file().startsWith(prefix))
                .map(group -> inFile(group, group.spec().file().substring(prefix.length())))
                .toList(),
        values,
        cycles,
        members,
        quarantined);
  }

  private static RuleGroupView inFile(RuleGroupView group, String file) {
    return new RuleGroupView(
        group.spec().inFile(file),
        group.interval(),
        group.rules(),
        group.lastEvaluation(),
        group.lastDuration(),
        group.ticks(),
        group.owner(),
        group.shadow());
  }
}
