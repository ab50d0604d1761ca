package tocsin.memory;

import java.util.Locale;

/// What memory is used for, in the order in which it is shed. All shares are percentages of the
/// budget.
public enum MemoryUse {
  /// Prepared rule plans, exemplars and metric metadata. Paging works without them.
  CACHES(0, 25, 85, false),
  /// Ad-hoc queries, replays and query responses that are being sent.
  QUERIES(4, 35, 88, true),
  /// Head series and their labels.
  SERIES(4, 50, 90, false),
  /// The state of the alerts of rules.
  RULE_STATE(2, 20, 92, false),
  /// Running rule evaluations.
  RULE_EVALUATION(6, 30, 93, true),
  /// Lists of alerts, series and labels, and large request headers.
  LISTINGS(1, 20, 94, true),
  /// Request bodies other than alerts.
  REQUESTS(4, 25, 96, true),
  /// Posted alerts that are being read.
  ALERT_REQUESTS(3, 25, 98, true),
  /// Stored alerts, with an allowance for notifying them.
  ALERTS(6, 70, 100, false);

  /// The share that no other use can take.
  final int guaranteed;

  /// The default limit.
  final int limit;

  /// The use cannot grow past its guarantee while this much of the budget is committed.
  final int shedAt;

  /// Whether the memory is held only during a request or an evaluation.
  final boolean temporary;

  MemoryUse(int guaranteed, int limit, int shedAt, boolean temporary) {
    this.guaranteed = guaranteed;
    this.limit = limit;
    this.shedAt = shedAt;
    this.temporary = temporary;
  }

  /// The name in metrics and messages.
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
