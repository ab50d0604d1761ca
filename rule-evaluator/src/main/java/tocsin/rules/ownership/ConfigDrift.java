package tocsin.rules.ownership;

import io.prometheus.metrics.core.metrics.Gauge;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.rules.RuleMemberView;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.replicated.MemberStatus;
import tocsin.rules.time.Deadline;

/// Reports peers whose rule or routing files differ from this member's. Confined to the rules loop.
public final class ConfigDrift {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigDrift.class);

  private final RuleContext context;
  private final RuleMembers members;
  private final Gauge differingPeers;
  private final List<Check> checks;

  public ConfigDrift(RuleContext context, RuleMembers members) {
    this.members = members;
    this.context = context;
    this.differingPeers =
        Gauge.builder()
            .name("tocsin_cluster_config_mismatch_peers")
            .help(
                "Live peers whose rule files or routing configuration differ from"
                    + " this member's.")
            .labelNames("config")
            .register(context.metrics().registry());
    this.checks =
        List.of(
            new Check("rules", MemberStatus::rulesHash),
            new Check("routing", MemberStatus::routingHash));
  }

  public void check() {
    checks.forEach(Check::run);
  }

  private final class Check {
    private final String config;
    private final Function<MemberStatus, Long> hash;
    private final Deadline logDelay =
        new Deadline(context.loop(), context.timing().driftLogDelay());
    private List<String> logged = List.of();

    Check(String config, Function<MemberStatus, Long> hash) {
      this.config = config;
      this.hash = hash;
    }

    void run() {
      List<String> ready = members.ready();
      List<String> peers =
          ready.contains(context.self())
              ? ready.stream()
                  .filter(peer -> !hashOf(peer).equals(hashOf(context.self())))
                  .sorted()
                  .toList()
              : List.of();
      differingPeers.labelValues(config).set(peers.size());
      if (peers.equals(logged)) {
        logDelay.clear();
        return;
      }
      logDelay.startIfClear();
      if (!logDelay.isPending()) {
        log(peers);
      }
    }

    private Optional<Long> hashOf(String member) {
      return members.status(member).map(hash);
    }

    private void log(List<String> peers) {
      logged = peers;
      if (peers.isEmpty()) {
        LOG.atInfo()
            .addKeyValue("config", config)
            .log("All members have the same configuration again");
      } else {
        LOG.atWarn()
            .addKeyValue("config", config)
            .addKeyValue("peers", peers)
            .log(
                "Configuration differs between members; unless a change is still"
                    + " being applied, deploy the same files to all members and"
                    + " reload");
      }
    }
  }

  /// The live members that have loaded their configuration, by name.
  public List<RuleMemberView> members(Collection<OwnershipStateMachine> groups) {
    var upToDate = new TreeMap<String, List<String>>();
    var owned = new HashMap<String, Integer>();
    for (OwnershipStateMachine group : groups) {
      upToDate.put(group.key(), members.upToDate(group.key()));
      group.owner().ifPresent(owner -> owned.merge(owner, 1, Integer::sum));
    }
    var views = new ArrayList<RuleMemberView>();
    for (String member : new TreeSet<>(members.ready())) {
      MemberStatus status = members.status(member).orElseThrow();
      List<String> outdated =
          upToDate.entrySet().stream()
              .filter(group -> !group.getValue().contains(member))
              .map(Map.Entry::getKey)
              .toList();
      views.add(
          new RuleMemberView(
              member,
              "%016x".formatted(status.rulesHash()),
              "%012x".formatted(status.routingHash()),
              status.completeSince(),
              owned.getOrDefault(member, 0),
              outdated));
    }
    return List.copyOf(views);
  }
}
