package tocsin.rules.state;

import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import tocsin.labels.Labels;
import tocsin.memory.Admission;
import tocsin.memory.Footprint;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.replicated.AlertTimeline;
import tocsin.rules.replicated.LedgerEntry;
import tocsin.rules.replicated.LedgerSchema;

/// Accounts for rule state and results in the memory budget. State belongs to its alert name.
/// Thread-safe.
public final class RuleMemory {
  /// An alert in the replicated map and its index, and the label sets of its two series.
  private static final int STATE_BYTES = 600;

  /// A timeline or ledger entry in its map and index, and each period of a timeline.
  private static final long TIMELINE_BYTES = 400;

  private static final long EPISODE_BYTES = 100;
  static final String TIMELINES = "alert timelines";

  /// A recorded sample with its label set, in the result and the write batch.
  private static final int SAMPLE_BYTES = 250;

  /// A rule with less than this fraction of the limit is not shed when others fill the budget.
  private static final int SMALL_RULE_DIVISOR = 100;

  private final MemoryPool state;
  private final MemoryPool evaluations;

  public RuleMemory(MemoryBudget budget) {
    state = budget.pool(MemoryUse.RULE_STATE);
    evaluations = budget.pool(MemoryUse.RULE_EVALUATION);
  }

  /// Accounts for the current and future entries of the state map.
  public void track(ReplicatedMap<RuleAlertKey, RuleAlert> map) {
    map.forEach((_, alert) -> added(alert));
    map.watch((_, before, after) -> {
      before.ifPresent(this::removed);
      after.ifPresent(this::added);
    });
    map.admitFromPeers((_, alert) -> admitFromPeer(alert));
  }

  /// Accounts for the current and future timelines.
  public void trackTimelines(ReplicatedMap<RuleAlertKey, AlertTimeline> map) {
    map.forEach((_, timeline) -> state.add(TIMELINES, size(timeline)));
    map.watch((_, before, after) ->
        state.add(
            TIMELINES,
            after.map(RuleMemory::size).orElse(0L) - before.map(RuleMemory::size).orElse(0L)));
  }

  /// Accounts for the current and future entries of the ledger.
  public void trackLedger(ReplicatedMap<LedgerSchema.Key, LedgerEntry> map) {
    map.forEach((_, _) -> state.add(TIMELINES, TIMELINE_BYTES));
    map.watch((_, before, after) ->
        state.add(TIMELINES, TIMELINE_BYTES * (after.stream().count() - before.stream().count())));
  }

  private static long size(AlertTimeline timeline) {
    return TIMELINE_BYTES
        + EPISODE_BYTES * (timeline.episodes().size() + timeline.notified().size());
  }

  /// Grows the lease of a rewind to cover the alerts in its fold.
  public void reserveFold(MemoryLease lease, RuleSpec rule, long alerts)
      throws EvaluationException {
    try {
      lease.grow(Math.max(0, alerts * STATE_BYTES - lease.size()));
    } catch (MemoryLimitException e) {
      throw new EvaluationException(
          "rule " + rule.name() + " had " + alerts + " alerts: " + e.getMessage(), e);
    }
  }

  public MemoryLease lease() {
    return evaluations.lease();
  }

  /// Reserves memory for turning a query result into samples or alerts, before any template is
  /// expanded.
  public void reserveResult(MemoryLease lease, RuleSpec rule, List<SampleSink.Sample> result)
      throws EvaluationException {
    long each =
        rule instanceof RuleSpec.Alerting alerting
            ? STATE_BYTES + alerting.annotations().values().stream().mapToLong(Footprint::of).sum()
            : SAMPLE_BYTES;
    long bytes = 0;
    for (SampleSink.Sample sample : result) {
      bytes += each + 8L * sample.labels().size();
    }
    try {
      lease.grow(bytes);
    } catch (MemoryLimitException e) {
      throw new EvaluationException(
          "rule " + rule.name() + " returned " + result.size() + " series: " + e.getMessage(), e);
    }
  }

  /// Names the rule as an offender if it failed for lack of memory.
  public void failed(RuleSpec rule, EvaluationException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof MemoryLimitException) {
        evaluations.blame(rule.name());
      }
    }
  }

  /// Whether an evaluation failed because its result or its alerts did not fit.
  public static boolean isShortage(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof RejectedExecutionException || (cause != null && isShortage(cause));
  }

  /// Throws unless the state of all these new alerts fits.
  void admit(RuleSpec rule, List<AlertResult> added) throws EvaluationException {
    long bytes = added.stream().mapToLong(alert -> size(alert.labels(), alert.annotations())).sum();
    if (!fits(rule.name(), bytes, Admission.NEW)) {
      state.reject(rule.name());
      String reason = state.explain(rule.name());
      throw new EvaluationException(
          added.size() + " new alerts need " + MemoryPool.size(bytes) + ": " + reason,
          new RejectedExecutionException(reason));
    }
  }

  private boolean admitFromPeer(RuleAlert alert) {
    boolean fits =
        fits(name(alert), size(alert.labels(), alert.annotations()), Admission.REPLICATED);
    if (!fits) {
      state.reject(name(alert));
    }
    return fits;
  }

  boolean fits(String rule, long bytes, Admission admission) {
    boolean small = state.usedBy(rule) + bytes <= state.limit() / SMALL_RULE_DIVISOR;
    return state.fits(rule, bytes, small ? Admission.ESSENTIAL : admission)
        || (small && fitsWithoutTimelines(bytes));
  }

  /// Timelines and ledger entries follow the alerts that were admitted, and cannot be refused. So
  /// they can take the pool past its limit, and past the headroom that small rules need.
  private boolean fitsWithoutTimelines(long bytes) {
    long alerts = state.used() - state.usedBy(TIMELINES) + bytes;
    return state.used() > state.limit() && alerts <= state.limit() + state.limit() / 5;
  }

  private void added(RuleAlert alert) {
    state.add(name(alert), size(alert.labels(), alert.annotations()));
  }

  private void removed(RuleAlert alert) {
    state.add(name(alert), -size(alert.labels(), alert.annotations()));
  }

  private static String name(RuleAlert alert) {
    return alert.labels().get(Labels.ALERT_NAME);
  }

  private static long size(Labels labels, Labels annotations) {
    return (long) STATE_BYTES + Footprint.of(labels) + Footprint.of(annotations);
  }
}
