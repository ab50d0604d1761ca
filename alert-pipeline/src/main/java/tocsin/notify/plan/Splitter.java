package tocsin.notify.plan;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alert.Severity;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.notify.plan.Plan.Extent;

/// Chooses what to send after a failure that the contents of the message may have caused, so that
/// no alert keeps another from the receiver. It changes no plan before such a failure.
///
/// 1. After a refusal, the alerts that ended undelivered are listed as resolved, where Alertmanager
///    would list them.
/// 2. After any such failure, they are left out. One of these two messages is Alertmanager's.
/// 3. After a refusal, the due alerts are sent in parts, the most urgent first. A refused part is
///    halved. An alert that is refused alone is a *suspect*, and is in no part with others.
/// 4. One suspect is tried alone. Its refusal ends the *round*, and the rest is a dead letter.
///
/// A receiver that keeps breaking off its work gets a round too, but the rest is then retried.
///
/// Only this member knows the round. The notification log has each delivered part, so a peer or a
/// later process sends none of them again.
public final class Splitter {
  /// The most parts of one flush. Higher floods a receiver with the parts of a storm. Lower leaves
  /// more of it to the next flush.
  static final int MAX_PARTS = 32;

  /// A round ends once this many alerts in a row were refused alone, because the receiver seems to
  /// refuse everything. Higher sends more requests to such a receiver.
  private static final int MAX_REFUSED_ALONE = 4;

  /// How often a request is broken off before that counts as a refusal, once in each flush. Lower
  /// sends parts during a receiver's restart. Higher delays the other alerts.
  private static final int BREAKS_BEFORE_PARTS = 8;

  /// The one that was tried longest ago comes first.
  private final SequencedSet<Fingerprint> suspects = new LinkedHashSet<>();

  /// The alerts of the last request, if it failed.
  private Set<Fingerprint> failed = Set.of();

  /// The alerts of a repeat that its delivered parts lack. The log's entry no longer calls for
  /// them.
  private final Set<Fingerprint> unrepeated = new HashSet<>();

  /// What the receiver has refused in this round.
  private final Set<Extent> refused = EnumSet.noneOf(Extent.class);

  /// Whether it has refused anything, or accepted only a part, since the last whole delivery.
  private boolean wasRefused;

  /// Whether it seems to refuse everything, so that a round begins with single alerts.
  private boolean refusesAll;

  /// Whether the last request was refused, and not merely failed.
  private boolean followsRefusal;

  private boolean leavesDigest;

  /// Whether a part leaves out the notified alerts, although it replaces their message.
  private boolean omitsNotified;

  private int partSize = Integer.MAX_VALUE;
  private int refusedAlone;
  private int parts;
  private int breaks;
  private boolean hadRound;

  /// Chooses the next request. Changes no state.
  ///
  /// @param whole the plan for `input`
  /// @param replacesMessages whether a notification overwrites the text of the previous one
  public Plan.Send next(
      Plan.Send whole,
      PlanInput input,
      Function<PlanInput, Plan> planner,
      boolean replacesMessages) {
    if (leavesDigest) {
      return whole.as(Extent.OUTSIDE_DIGEST);
    }
    if (!failed.isEmpty() && !refused.contains(Extent.CURRENT)) {
      Optional<Plan.Send> current = withoutEnded(whole, input, planner);
      if (current.isPresent()) {
        return current.get();
      }
    }
    boolean isOnlyRecorded = whole.selection().firing().isEmpty() && !input.log().sendResolved();
    return refused.isEmpty()
            || parts >= MAX_PARTS
            || refusedAlone >= MAX_REFUSED_ALONE
            || isOnlyRecorded
        ? whole
        : part(whole.selection(), input.log(), replacesMessages).orElse(whole);
  }

  /// Empty unless alerts of the failed request have ended, and others are to be sent.
  private Optional<Plan.Send> withoutEnded(
      Plan.Send whole, PlanInput input, Function<PlanInput, Plan> planner) {
    Set<Fingerprint> ended = input.log().endedUndelivered(whole.selection());
    if (Collections.disjoint(failed, ended)) {
      return Optional.empty();
    }
    Set<Fingerprint> listed = endedBesideOthers(whole.selection());
    if (followsRefusal
        && input.log().sendResolved()
        && !listed.isEmpty()
        && !refused.contains(Extent.AS_RESOLVED)) {
      if (refused.isEmpty()) {
        // If the receiver has been fixed, it gets them as firing.
        return Optional.of(whole);
      }
      PlanInput asResolved = input.without(Sets.difference(ended, listed)).notDue(listed);
      if (planner.apply(asResolved) instanceof Plan.Send plan) {
        return Optional.of(plan.as(Extent.AS_RESOLVED));
      }
    }
    return planner.apply(input.without(ended)) instanceof Plan.Send plan
        ? Optional.of(plan.as(Extent.CURRENT))
        : Optional.empty();
  }

  /// The late alerts that ended while another alert kept their group alive.
  private static Set<Fingerprint> endedBesideOthers(Selection whole) {
    Set<Fingerprint> late = Selection.ids(whole.late());
    Instant firstStart =
        whole.alerts().stream()
            .filter(alert -> !late.contains(alert.fingerprint()))
            .map(Alert::startsAt)
            .reduce(Instant.MAX, Instants::earlier);
    return Selection.ids(
        whole.late().stream().filter(alert -> alert.endsAt().isAfter(firstStart)).toList());
  }

  private Optional<Plan.Send> part(Selection whole, Deduplication log, boolean replacesMessages) {
    List<Alert> notified =
        whole.firingAlerts().stream()
            .filter(alert -> !whole.unsent().contains(alert.fingerprint()) && !isSuspect(alert))
            .toList();
    // A message without a firing alert says that the group is resolved.
    boolean stillFires = !whole.isAllResolved() || !whole.omitted().keepOpen().isEmpty();
    List<Alert> due = log.due(whole);
    List<Alert> chosen =
        choose(stillFires ? besideFiring(due, whole, !notified.isEmpty()) : due, whole);
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    Set<Fingerprint> ids = Selection.ids(chosen);
    if (replacesMessages && !(omitsNotified && chosen.stream().allMatch(Splitter::isUrgent))) {
      ids.addAll(Selection.ids(notified));
    } else if (stillFires && Collections.disjoint(ids, whole.firing())) {
      ids.add(Collections.max(notified, mostUrgentFirst(whole)).fingerprint());
    }
    Selection part = log.part(whole, ids);
    return log.sendReason(part.firing(), part.resolved())
        .map(reason -> new Plan.Send(part, reason).as(Extent.PART));
  }

  /// The due alerts that a part may have while the group fires. Resolutions go with a firing alert
  /// that is due, or all at once with a notified one, which several parts would page for again and
  /// again. A late alert waits if its resolution would.
  private List<Alert> besideFiring(List<Alert> due, Selection whole, boolean hasNotified) {
    Set<Fingerprint> late = Selection.ids(whole.late());
    Predicate<Alert> isLate = alert -> late.contains(alert.fingerprint());
    Predicate<Alert> isResolved = alert -> alert.isResolved(whole.at());
    List<Alert> others = due.stream().filter(alert -> !isSuspect(alert)).toList();
    long resolutions = others.stream().filter(isResolved).count();
    long ended = resolutions + others.stream().filter(isLate).count();
    boolean sendsResolutions = hasNotified && (resolutions <= partSize || ended < others.size());
    return due.stream()
        .filter(alert -> sendsResolutions || !isResolved.test(alert))
        .filter(alert -> ended <= partSize || !isLate.test(alert))
        .toList();
  }

  private List<Alert> choose(List<Alert> due, Selection whole) {
    List<Alert> chosen =
        due.stream()
            .filter(alert -> !isSuspect(alert))
            .sorted(mostUrgentFirst(whole))
            .limit(partSize)
            .toList();
    if (!chosen.isEmpty() || refusedAlone > 0) {
      return chosen;
    }
    Map<Fingerprint, Alert> byId = Maps.uniqueIndex(due, Alert::fingerprint);
    return suspects.stream().flatMap(id -> Stream.ofNullable(byId.get(id))).limit(1).toList();
  }

  private boolean isSuspect(Alert alert) {
    return suspects.contains(alert.fingerprint());
  }

  private static boolean isUrgent(Alert alert) {
    return Severity.of(alert.labels()).isUrgent();
  }

  /// Firing alerts, then resolutions, and then the alerts that ended undelivered. Among each, the
  /// most severe and then the newest come first.
  private static Comparator<Alert> mostUrgentFirst(Selection whole) {
    Set<Fingerprint> late = Selection.ids(whole.late());
    var ranks = new HashMap<String, Integer>();
    return Comparator.comparing((Alert alert) -> late.contains(alert.fingerprint()))
        .thenComparing(alert -> alert.isResolved(whole.at()))
        .thenComparing(
            alert -> ranks.computeIfAbsent(alert.labels().get("severity"), Severity::rank))
        .thenComparing(Alert::startsAt, Comparator.reverseOrder());
  }

  /// The alerts that still need the repeat which a delivered part has begun.
  public Set<Fingerprint> unrepeated() {
    return Set.copyOf(unrepeated);
  }

  /// What the outbox should hold of a notification. After a refusal, that is only its due alerts,
  /// because the others are delivered without them.
  public Selection outstanding(Selection whole, Deduplication log) {
    return wasRefused ? log.part(whole, Selection.ids(log.due(whole))) : whole;
  }

  /// Whether the last request failed with an alert that this selection lacks.
  public boolean avoidsFailure(Selection next) {
    return failed.stream()
        .anyMatch(id -> !next.firing().contains(id) && !next.resolved().contains(id));
  }

  /// Reports a failure that will be retried.
  ///
  /// @param brokeOff whether the receiver read the request and then failed. It may be unable to
  ///   process one of the alerts, or be down behind a proxy
  public void failed(Plan.Send sent, Deduplication log, boolean brokeOff) {
    followsRefusal = false;
    boolean isInRound = !refused.isEmpty() && sent.isSubstitute();
    if (brokeOff && (isInRound || (++breaks >= BREAKS_BEFORE_PARTS && !hadRound))) {
      narrow(sent, log);
      if (refusesAll && sent.extent() == Extent.PART) {
        // It is probably down, and gets only one further request in each flush.
        refusedAlone = MAX_REFUSED_ALONE;
      }
    } else {
      endRound();
      failed = Selection.ids(sent.selection().alerts());
    }
  }

  /// Reports a failure that the contents cannot have caused, such as a rate limit.
  public void postponed() {
    followsRefusal = false;
  }

  /// Reports the refusal of a digest, which another group may have caused.
  public void digestRefused() {
    leavesDigest = true;
  }

  /// Reports a refusal.
  public void refused(Plan.Send sent, Deduplication log) {
    wasRefused = true;
    followsRefusal = true;
    narrow(sent, log);
  }

  private void narrow(Plan.Send sent, Deduplication log) {
    switch (sent.extent()) {
      case WHOLE, OUTSIDE_DIGEST -> endRound();
      case AS_RESOLVED, CURRENT -> startParts();
      case PART -> parts++;
    }
    refused.add(sent.extent());
    hadRound = true;
    failed = Selection.ids(sent.selection().alerts());
    suspects.retainAll(Selection.ids(log.due(sent.outstanding())));
    List<Alert> tried = log.due(sent.selection());
    Selection selection = sent.selection();
    if (sent.extent() != Extent.PART
        && tried.size() < (log.sendResolved() ? selection.alerts() : selection.firing()).size()) {
      // The alerts that it only lists may be the cause, so the first part has all due ones.
      return;
    }
    if (tried.size() > 1) {
      if (tried.stream().noneMatch(this::isSuspect)) {
        partSize = Math.min(partSize, Math.ceilDiv(tried.size(), 2));
      }
    } else if (!omitsNotified && selection.firing().size() > 1 && isUrgent(tried.getFirst())) {
      omitsNotified = true;
    } else {
      suspect(tried.getFirst().fingerprint());
    }
  }

  private void suspect(Fingerprint alert) {
    suspects.addLast(alert);
    unrepeated.remove(alert);
    refusesAll |= ++refusedAlone == MAX_REFUSED_ALONE;
    omitsNotified = false;
    // One more alert shows whether the receiver accepts any.
    partSize = 1;
  }

  /// Reports a delivery by this member.
  ///
  /// @param log what the request was compared with
  public void delivered(Plan.Send sent, Deduplication log) {
    boolean wasAlone = refusedAlone > 0 || refusesAll;
    failed = Set.of();
    followsRefusal = false;
    refusesAll = false;
    unrepeated.clear();
    if (sent.extent() != Extent.PART) {
      if (!sent.isSubstitute()) {
        wasRefused = false;
        breaks = 0;
      }
      endRound();
      return;
    }
    wasRefused = true;
    parts++;
    Set<Fingerprint> due = Selection.ids(log.due(sent.outstanding()));
    for (Fingerprint id : sent.selection().omitted().withheld()) {
      if (due.contains(id) && !sent.outstanding().unsent().contains(id) && !suspects.contains(id)) {
        unrepeated.add(id);
      }
    }
    if (sent.selection().alerts().stream().anyMatch(this::isSuspect)) {
      suspects.clear();
    }
    if (wasAlone) {
      refusedAlone = 0;
      partSize = Integer.MAX_VALUE;
    }
  }

  /// Reports a delivery by a peer, which counts towards the limit of the flush.
  public void peerDelivered() {
    unrepeated.clear();
    refusesAll = false;
    parts++;
  }

  /// Reports a flush, which allows further parts.
  public void flushed() {
    parts = 0;
    hadRound = false;
  }

  /// Ends the parts, at a dead letter or a backoff.
  public void endRound() {
    leavesDigest = false;
    refused.clear();
    startParts();
  }

  private void startParts() {
    omitsNotified = false;
    partSize = refusesAll ? 1 : Integer.MAX_VALUE;
    refusedAlone = 0;
  }

  /// Has the whole notification sent next, as after a reload or a manual retry.
  public void reset() {
    refusesAll = false;
    endRound();
    suspects.clear();
    failed = Set.of();
    parts = 0;
  }
}
