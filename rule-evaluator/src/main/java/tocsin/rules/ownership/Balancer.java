package tocsin.rules.ownership;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Map;
import tocsin.rules.evaluation.RuleContext;

/// Chooses shared groups to move off the busiest member, by measured evaluation time. Confined to
/// the rules loop.
public final class Balancer {
  static final int MAX_MOVES = 16;

  private final RuleContext context;
  private final Gauge load;
  private final RuleMembers members;

  public Balancer(RuleContext context, RuleMembers members) {
    this.members = members;
    this.context = context;
    PrometheusRegistry registry = context.metrics().registry();
    load =
        Gauge.builder()
            .name("tocsin_rule_groups_load")
            .help(
                "Evaluation seconds per second of the remote-write groups that this"
                    + " member owns.")
            .register(registry);
  }

  /// Moves some of the groups, which are given by key, if this member is the busiest.
  public void balance(Map<String, OwnershipStateMachine> groups) {
    List<String> ready = members.ready();
    List<Balance.Placed> placed =
        groups.values().stream().flatMap(group -> group.placement(ready).stream()).toList();
    load.set(Balance.loads(ready, placed).getOrDefault(context.self(), 0.0));
    for (Balance.Move move : Balance.moves(ready, placed, MAX_MOVES)) {
      OwnershipStateMachine group = groups.get(move.group());
      if (move.from().equals(context.self()) && group != null) {
        group.moveForLoad(move.to());
      }
    }
  }
}
