package tocsin.rules.group;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.rules.LateData;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleHealth;
import tocsin.rules.SampleSink.Receipt;

/// What a rule remembers between evaluations. A reload hands it on to the rule's next version.
/// Confined to the rules loop.
public final class RuleState implements Cloneable {
  /// Restoration follows this many evaluations, so that the recording rules an alert reads have
  /// run.
  private static final int EVALUATIONS_BEFORE_RESTORATION = 2;

  private EvaluationHistory history = new EvaluationHistory();
  private Set<Labels> written = new HashSet<>();
  private Instant writtenFor = Instant.MIN;
  private RuleHealth health = RuleHealth.UNKNOWN;
  private String lastError = "";
  private boolean failed;
  private Receipt lastWrite = Receipt.of(List.of());
  private Optional<Instant> lastEvaluation = Optional.empty();
  private Duration lastDuration = Duration.ZERO;
  private int lastSeries;
  private Optional<Instant> lastFired = Optional.empty();
  private boolean fresh = true;
  private boolean unknownSeries = true;
  private int untilRestoration;
  private boolean moved;
  private Instant unconfirmedSince = Instant.MAX;
  private Instant withheldUntil = Instant.MIN;
  private Instant keptAlive = Instant.MIN;
  private Optional<LateData> lateData = Optional.empty();
  private Instant definedSince = Instant.MAX;

  private Optional<MemoryBackoff> backoff = Optional.empty();

  private Instant awaitsSince = Instant.MIN;
  private Instant storedThrough = Instant.MIN;

  RuleState() {}

  /// The state with which this one's rule continues from its version before a reload. Every field
  /// is handed on, unless it is named here.
  RuleState continuedFrom(RuleState before, boolean sameExpression) {
    RuleState next = before.copy();
    next.withheldUntil = Instants.later(next.withheldUntil, withheldUntil);
    next.definedSince = definedSince;
    if (sameExpression) {
      next.definedSince(before.definedSince);
    }
    // These belong to one version of the rule.
    next.unconfirmedSince = unconfirmedSince;
    next.keptAlive = keptAlive;
    next.moved = moved;
    next.backoff = backoff;
    return next;
  }

  /// A rule that moves to another group may still be evaluated in the old one, and that must not
  /// change its successor.
  private RuleState copy() {
    try {
      var copy = (RuleState) clone();
      copy.history = history.copy();
      return copy;
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  /// Alerts recorded as sent from this time on may have been lost with the previous owner.
  public Instant unconfirmedSince() {
    return unconfirmedSince;
  }

  public void unconfirmedSince(Instant time) {
    unconfirmedSince = time;
  }

  /// Whether its alerts were last evaluated in shadow mode, where they only count as sent.
  public boolean wasWithheld() {
    return withheldUntil.equals(Instant.MAX);
  }

  /// Its first evaluation after shadow mode. Earlier messages may not have been sent.
  public Instant withheldUntil() {
    return withheldUntil;
  }

  void withhold() {
    withheldUntil = Instant.MAX;
  }

  /// Records an evaluation whose alerts are sent.
  public void liveAt(Instant time) {
    withheldUntil = Instants.earlier(withheldUntil, time);
  }

  /// Returns true once in each period, when its firing alerts are to be kept from expiring.
  public boolean keepAlive(Instant at, Duration period) {
    boolean due = at.isBefore(keptAlive) || at.minus(period).isAfter(keptAlive);
    if (due) {
      keptAlive = at;
    }
    return due;
  }

  /// The overdue series that held alerts in its last evaluation.
  public Optional<LateData> lateData() {
    return lateData;
  }

  public void lateData(Optional<LateData> late) {
    lateData = late;
  }

  /// The earliest time from which the rule is known to have applied. No rewind goes further back.
  public Instant definedSince() {
    return definedSince;
  }

  /// Records that the rule applied at this time.
  public void definedSince(Instant time) {
    if (time.isBefore(definedSince)) {
      definedSince = time;
    }
  }

  /// Keeps rewinds from going back before this time.
  public void neverRewindBefore(Instant time) {
    definedSince = time;
  }

  public EvaluationHistory history() {
    return history;
  }

  public RuleHealth health() {
    return health;
  }

  public String lastError() {
    return lastError;
  }

  public Optional<Instant> lastEvaluation() {
    return lastEvaluation;
  }

  public Duration lastDuration() {
    return lastDuration;
  }

  /// The number of series in the last successful evaluation.
  public int lastSeries() {
    return lastSeries;
  }

  /// The series that the last successful evaluation wrote.
  public Set<Labels> written() {
    return written;
  }

  /// Whether this process has not evaluated the rule yet.
  public boolean isFresh() {
    return fresh;
  }

  /// Records that an evaluation is changing the rule's alerts. Its outcome follows only when its
  /// samples are written, and the group can be lost before that.
  public void applying() {
    fresh = false;
  }

  public void awaitRestoration(Instant since) {
    untilRestoration = EVALUATIONS_BEFORE_RESTORATION;
    awaitsSince = since;
  }

  /// Cancels a pending restoration from samples.
  public void cancelRestoration() {
    untilRestoration = 0;
  }

  /// When the restoration was requested. Older alert state came from peers.
  public Instant awaitsSince() {
    return awaitsSince;
  }

  /// Whether a restoration is pending. Until then no samples are written, because they would hide
  /// the old ones.
  public boolean awaitsRestoration() {
    return untilRestoration > 0;
  }

  /// Counts an evaluation before the restoration.
  ///
  /// @return whether it was the last one
  public boolean isRestoredNow() {
    return untilRestoration > 0 && --untilRestoration == 0;
  }

  /// When one of its alerts was last firing, if known.
  public Optional<Instant> lastFired() {
    return lastFired;
  }

  public void fired(Instant at) {
    lastFired = lastFired.filter(at::isBefore).or(() -> Optional.of(at));
  }

  /// Adopts the outcome of a newer evaluation on another member.
  void recall(RuleGroupMark.RuleMark mark) {
    Instant known = lastEvaluation.orElse(Instant.MIN);
    if (mark.evaluated().filter(at -> at.isAfter(known)).isEmpty()) {
      return;
    }
    health = mark.health();
    lastError = mark.error();
    lastEvaluation = mark.evaluated();
    lastDuration = mark.took();
    lastSeries = mark.series();
    lastFired = mark.lastFired().or(() -> lastFired);
  }

  /// Whether another member or an earlier process wrote the rule's current series.
  public boolean hasUnknownSeries() {
    return unknownSeries;
  }

  public void forgetSeries() {
    written = new HashSet<>();
    unknownSeries = true;
  }

  /// Adopts a previous owner's series, to mark them stale when they end.
  public void inherit(Collection<Labels> series) {
    written = new HashSet<>(series);
    unknownSeries = false;
  }

  /// Whether the series are those of an evaluation before this one.
  public boolean wroteBefore(Instant slot) {
    return writtenFor.isBefore(slot);
  }

  public void wrote(Set<Labels> series, Instant slot) {
    written = series;
    writtenFor = slot;
    unknownSeries = false;
  }

  /// Records that a previous owner has sent the results up to this time to the storage.
  public void storedThrough(Instant time) {
    storedThrough = time;
  }

  public boolean isStored(Instant slot) {
    return !slot.isAfter(storedThrough);
  }

  /// The previous owner's last evaluation, if it handed the group over.
  public Instant storedThrough() {
    return storedThrough;
  }

  /// Drops what only the group's owner keeps up to date.
  public void disown() {
    forgetSeries();
    if (!fresh) {
      cancelRestoration();
    }
    lateData = Optional.empty();
    backoff = Optional.empty();
  }

  /// Records that the same rule in another group continues its series.
  void moved() {
    moved = true;
  }

  /// The series to mark stale after this rule was removed from its group.
  public Set<Labels> abandonedSeries() {
    return moved ? Set.of() : written;
  }

  public void succeeded(Instant at, Duration took, int series) {
    fresh = false;
    backoff = Optional.empty();
    lastSeries = series;
    health = RuleHealth.OK;
    failed = false;
    lastError = "";
    lastEvaluation = Optional.of(at);
    lastDuration = took;
  }

  /// Present while its last evaluation on this member was wasted for lack of memory.
  public Optional<MemoryBackoff> backoff() {
    return backoff;
  }

  /// Records an evaluation of which nothing fitted into memory.
  public void ranOutOfMemory(Instant at, Duration took, String error) {
    MemoryBackoff next =
        backoff.isEmpty() ? MemoryBackoff.first(at) : MemoryBackoff.repeated(at, took);
    failed(at, took, error);
    backoff = Optional.of(next);
  }

  public void failed(Instant at, Duration took, String error) {
    backoff = Optional.empty();
    fresh = false;
    health = RuleHealth.ERROR;
    failed = true;
    lastError = error;
    lastEvaluation = Optional.of(at);
    lastDuration = took;
  }

  /// Whether its last evaluation on this member gave no result.
  public boolean hasFailed() {
    return failed;
  }

  /// Records that a remote storage lacks the results of a successful evaluation.
  public void notStored(String error) {
    health = RuleHealth.ERROR;
    lastError = error;
  }

  public Receipt lastWrite() {
    return lastWrite;
  }

  public void lastWrite(Receipt receipt) {
    lastWrite = receipt;
  }
}
