package tocsin.server.api.tocsin;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.labels.Scope;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.server.http.RequestScope;

/// Shows a request only the rule groups in its scope. The server's own groups are no team's.
public record ScopedRuleStatus(RuleStatusService all) implements RuleStatusService {
  @Override
  public List<RuleGroupView> groups() throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    return all.groups().stream().filter(group -> group.spec().isWithin(scope)).toList();
  }

  @Override
  public List<List<String>> cycles() throws InterruptedException {
    if (RequestScope.current().isEmpty()) {
      return all.cycles();
    }
    Set<String> own = keys(groups());
    return all.cycles().stream()
        .map(cycle -> cycle.stream().filter(own::contains).toList())
        .filter(cycle -> !cycle.isEmpty())
        .toList();
  }

  private static Set<String> keys(List<RuleGroupView> groups) {
    return groups.stream().map(group -> group.spec().key()).collect(Collectors.toSet());
  }

  @Override
  public List<RuleMemberView> members() {
    if (RequestScope.current().isEmpty()) {
      return all.members();
    }
    try {
      List<RuleGroupView> groups = groups();
      return all.members().stream().map(member -> within(member, groups)).toList();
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

  /// Only the server's files are quarantined. A team's invalid files are on the teams page.
  @Override
  public List<Quarantined> quarantined() {
    return RequestScope.current().isEmpty() ? all.quarantined() : List.of();
  }
}
