package tocsin.server.adapters;

import java.util.List;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.server.api.tocsin.RuleStatusService;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.reload.ConfigReader;

/// The state of all rules of a member, whatever the caller's scope.
public record MemberRuleStatus(RulesPart rules, ConfigReader reader) implements RuleStatusService {
  @Override
  public List<RuleGroupView> groups() throws InterruptedException {
    return rules.groups();
  }

  @Override
  public List<List<String>> cycles() throws InterruptedException {
    return rules.cycles();
  }

  @Override
  public List<RuleMemberView> members() {
    return rules.members();
  }

  @Override
  public List<Quarantined> quarantined() {
    return reader.quarantined();
  }
}
