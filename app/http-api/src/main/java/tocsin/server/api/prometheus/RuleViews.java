package tocsin.server.api.prometheus;

import java.util.List;
import tocsin.rules.RuleGroupView;

/// Provides the current state of all rule groups.
@FunctionalInterface
public interface RuleViews {
  /// The groups, by file and name. Blocks on the rules loop.
  List<RuleGroupView> groups() throws InterruptedException;
}
