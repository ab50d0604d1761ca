package tocsin.server.flags;

import java.util.EnumMap;
import picocli.CommandLine.Option;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;

/// Flags that override the memory budget. Zero selects the default, which follows from the heap.
final class MemoryFlags {
  @Option(
      names = "--memory.budget",
      paramLabel = "BYTES",
      description =
          "Heap for series, queries, rules, requests and alerts together. 0 for 85%% of"
              + " the heap, less 40MiB.")
  long total;

  @Option(
      names = "--memory.series-limit",
      paramLabel = "BYTES",
      description = "Memory for head series. 0 for 50%% of the budget.")
  long series;

  @Option(
      names = "--memory.query-limit",
      paramLabel = "BYTES",
      description = "Memory for all ad-hoc queries and replays. 0 for 35%% of the budget.")
  long queries;

  @Option(
      names = "--memory.rule-limit",
      paramLabel = "BYTES",
      description =
          "Memory for running rule evaluations, and as much again for rule state. 0 for"
              + " 30%% and 20%% of the budget.")
  long rules;

  @Option(
      names = "--memory.request-limit",
      paramLabel = "BYTES",
      description =
          "Memory for alert posts in progress, and as much again for other request"
              + " bodies. 0 for 25%% of the budget.")
  long requests;

  @Option(
      names = "--memory.alert-limit",
      paramLabel = "BYTES",
      description = "Memory for stored alerts. 0 for 70%% of the budget.")
  long alerts;

  Options.Memory options() {
    long heap = Runtime.getRuntime().maxMemory();
    check("budget", total, "heap", heap);
    long budget = total == 0 ? MemoryBudget.defaultFor(heap) : total;
    var limits = new EnumMap<MemoryUse, Long>(MemoryUse.class);
    limits.put(MemoryUse.SERIES, check("series-limit", series, "budget", budget));
    limits.put(MemoryUse.QUERIES, check("query-limit", queries, "budget", budget));
    limits.put(MemoryUse.RULE_EVALUATION, check("rule-limit", rules, "budget", budget));
    limits.put(MemoryUse.RULE_STATE, rules);
    limits.put(MemoryUse.REQUESTS, check("request-limit", requests, "budget", budget));
    limits.put(MemoryUse.ALERT_REQUESTS, requests);
    limits.put(MemoryUse.ALERTS, check("alert-limit", alerts, "budget", budget));
    limits.values().removeIf(bytes -> bytes == 0);
    return new Options.Memory(budget, limits);
  }

  private static long check(String flag, long bytes, String whole, long max) {
    if (bytes != 0 && (bytes < 1 << 20 || bytes > max)) {
      throw new IllegalArgumentException(
          "--memory.%s must be between 1 MiB and the size of the %s (%s), got %d bytes"
              .formatted(flag, whole, MemoryPool.size(max), bytes));
    }
    return bytes;
  }
}
