package tocsin.server.ui;

import java.util.ArrayList;
import java.util.List;
import tocsin.rules.RuleGroupView;
import tocsin.server.member.services.RuleService;
import tocsin.server.member.services.RuleService.Quarantined;

/// Rule state that a test sets.
public final class FakeRules {
  private final List<RuleGroupView> groups = new ArrayList<>();
  public final List<List<String>> cycles = new ArrayList<>();
  public final List<Quarantined> quarantined = new ArrayList<>();

  public void add(RuleGroupView group) {
    groups.add(group);
  }

  public RuleService service() {
    return new RuleService(() -> groups, same -> same, () -> cycles, List::of, () -> quarantined);
  }
}
