package tocsin.server.ui;

import java.util.ArrayList;
import java.util.List;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.server.api.tocsin.RuleStatusService;

/// Rule state that a test sets.
public final class FakeRules implements RuleStatusService {
  private final List<RuleGroupView> groups = new ArrayList<>();
  public final List<List<String>> cycles = new ArrayList<>();
  public final List<Quarantined> quarantined = new ArrayList<>();

  public void add(RuleGroupView group) {
    groups.add(group);
  }

  @Override
  public List<RuleGroupView> groups() {
    return List.copyOf(groups);
  }

  @Override
  public List<List<String>> cycles() {
    return List.copyOf(cycles);
  }

  @Override
  public List<Quarantined> quarantined() {
    return List.copyOf(quarantined);
  }

  @Override
  public List<RuleMemberView> members() {
    return List.of();
  }
}
