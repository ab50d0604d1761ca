package tocsin.server.replay;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
import tocsin.metering.RequestMemory;
import tocsin.promql.parse.Parser;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.replay.ReplayReport.Run;

/// Estimates the memory of a replay's rules and of its report.
final class ReplayCost {
  /// The schedule, metrics and checkpoints of a group.
  private static final long GROUP_BYTES = 8 << 10;

  /// The state and evaluation history of a rule, without its expression.
  private static final long RULE_BYTES = 4 << 10;

  private static final long TEMPLATE_CHARACTER_BYTES = 32;

  /// An alert, a notification or a daily count in a report, without its text.
  private static final long ITEM_BYTES = 128;

  private ReplayCost() {}

  /// Reserves what the rules will need once they are compiled.
  ///
  /// @throws tocsin.memory.MemoryLimitException if they do not fit
  static void reserveRules(List<RuleGroupSpec> groups, ReplayRun.Input input, MemoryLease memory) {
    var parsed = new RequestMemory(memory::grow);
    for (RuleGroupSpec group : groups) {
      memory.grow(GROUP_BYTES);
      boolean opaque = input.isOpaque(group);
      for (RuleSpec rule : group.rules()) {
        memory.grow(
            RULE_BYTES
                + (rule instanceof RuleSpec.Alerting alerting
                    ? templates(alerting.labels()) + templates(alerting.annotations())
                    : 0));
        if (!opaque) {
          parsed.call(() -> Parser.parse(rule.expression(), input.options().parser()));
        }
      }
    }
  }

  private static long templates(Map<String, String> texts) {
    return TEMPLATE_CHARACTER_BYTES
        * texts.values().stream()
            .filter(text -> text.contains("{{"))
            .mapToLong(String::length)
            .sum();
  }

  /// The size of an alert or a notification in a report.
  static long ofItem(Labels labels) {
    long bytes = ITEM_BYTES;
    for (int i = 0; i < labels.size(); i++) {
      bytes += 2L * Integer.BYTES + labels.name(i).length() + labels.value(i).length();
    }
    return bytes;
  }

  static long of(ReplayReport report) {
    return of(report.after()) + report.before().map(ReplayCost::of).orElse(0L);
  }

  private static long of(Run run) {
    return run.episodes().stream().mapToLong(each -> ofItem(each.labels())).sum()
        + run.firstPages().stream().mapToLong(each -> ofItem(each.labels())).sum()
        + run.notices().stream().mapToLong(each -> ofItem(each.groupLabels())).sum()
        + ITEM_BYTES
            * Stream.concat(run.fired().values().stream(), run.pages().values().stream())
                .mapToLong(Map::size)
                .sum();
  }
}
