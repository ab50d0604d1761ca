package tocsin.server.api.prometheus;

import tocsin.rules.RuleGroupView;

import java.util.List;

/// Provides the current state of all rule groups.
@FunctionalInterface
public interface RuleViews {
    /// The groups, by file and name. Blocks on the rules loop.
    List<RuleGroupView> groups() throws InterruptedException;
}
