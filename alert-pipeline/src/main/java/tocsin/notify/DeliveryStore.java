package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.incident.Escalations;
import tocsin.incident.continuity.Continuity;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.Basis;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.delivery.Effect;
import tocsin.notify.delivery.RetryState;
import tocsin.notify.delivery.SendFailure;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.Selection;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.replica.Stamp;
import tocsin.replica.WriteResult;

/// Reads and writes the replicated record of deliveries: the notification log, the outbox and the
/// start times of escalations. Confined to the pipeline's loop.
///
/// @param alerts the newest known version of an alert
/// @param alertRetention how long the alert store keeps a resolved alert
record DeliveryStore(
    EventLoop loop,
    NotificationLog log,
    Outbox outbox,
    DeferredMail deferred,
    SendLeases leases,
    Escalations escalations,
    Function<Fingerprint, @Nullable Alert> alerts,
    Duration alertRetention) {
  /// The notification log entry with the alerts in doubt.
  Basis snapshot(LogKey key) {
    return log.basis(key, leases.inDoubt(key));
  }

  /// The snapshot that a notification of `selection` replaces. Alerts that keep an incident open,
  /// or that have not reached this member, will still need a resolution.
  Basis snapshot(LogKey key, Selection selection) {
    var kept = new HashSet<>(leases.inDoubt(key));
    kept.addAll(selection.omitted().keepOpen());
    return log.basis(key, kept).of(this::isKnown, loop.now().minus(alertRetention));
  }

  /// Whether a [#snapshot] has an alert as open, in constant time.
  boolean isOpen(LogKey key, Fingerprint alert) {
    return log.last(key).filter(last -> last.awaits(alert)).isPresent()
        || leases.inDoubt(key).contains(alert);
  }

  /// Whether a notification or a resolution is outstanding.
  boolean isOutstanding(LogKey key) {
    return outbox.open(key).isPresent() || !snapshot(key).open().isEmpty();
  }

  /// The outbox entry, unless some recipients have its notification already, or the receiver has
  /// got newer ones without its alerts.
  Optional<OutboxEntry> undelivered(LogKey key) {
    return deferred.isWaiting(key)
        ? Optional.empty()
        : outbox.open(key).filter(entry -> !isPassedOver(key, entry));
  }

  private boolean isPassedOver(LogKey key, OutboxEntry entry) {
    return !entry.firing().isEmpty()
        && entry.resolved().isEmpty()
        && entry.firing().stream()
            .map(alerts)
            .allMatch(alert -> alert != null && isGivenUp(key, entry, alert, Instant.MIN));
  }

  /// Whether an alert of a dead letter is left to the operator. It has ended, and either its
  /// deadline has passed, or the receiver has since accepted a notification without it.
  ///
  /// @param deadline what began and ended before this is past its deadline
  boolean isGivenUp(LogKey key, OutboxEntry entry, Alert alert, Instant deadline) {
    if (entry.state() != OutboxEntry.State.DEAD || !alert.isResolved(loop.now())) {
      return false;
    }
    return (entry.since().isBefore(deadline) && alert.endsAt().isBefore(deadline))
        || log.last(key).filter(last -> last.at().isAfter(alert.endsAt())).isPresent();
  }

  /// Leaves only the alerts that are given up in a dead letter.
  ///
  /// @param waiting resolved alerts that a later notification must include
  void keepDeadLetter(LogKey key, List<Alert> givenUp, List<Alert> waiting) {
    var copies = new ArrayList<>(givenUp);
    copies.addAll(waiting);
    outbox.waits(key, loop.now(), new Outbox.Contents(Selection.ids(givenUp), Set.of(), copies));
  }

  /// Ends the retries of a mail. Its muted alerts go to all recipients again once they are unmuted.
  void giveUp(LogKey key, DeferredPlan plan, String cause, Duration repeatInterval) {
    deferred.giveUp(key, plan.waiting(), cause);
    recordUnsent(key, plan.muted(), repeatInterval);
    // This overwrites a drop, which must not keep later mail from the other recipients.
    outbox.waits(key, loop.now(), contents(key, Selection.EMPTY));
    outbox.settle(key);
  }

  CompletionStage<WriteResult> recordDelivery(
      LogKey key,
      Basis replaced,
      Selection sent,
      Map<String, String> receiverData,
      Duration repeatInterval) {
    var firing = new HashSet<>(sent.firing());
    firing.addAll(sent.omitted().stillNotified());
    var resolved = new HashSet<>(sent.resolved());
    resolved.addAll(sent.omitted().stillResolved());
    return log.recordDelivery(key, replaced, firing, resolved, receiverData, repeatInterval);
  }

  /// Has notified alerts sent again whenever they fire unmuted. They still need a resolution.
  void recordUnsent(LogKey key, Set<Fingerprint> unsent, Duration repeatInterval) {
    var notified = new HashSet<>(log.last(key).map(LogEntry::notified).orElse(Set.of()));
    notified.retainAll(unsent);
    if (!notified.isEmpty()) {
      // Firing alerts in doubt stay with the lease, where they still count as unsent.
      log.doubt(key, log.basis(key, Set.of()), notified, repeatInterval);
    }
  }

  /// Marks notified alerts as unsent if they have started firing again, and a member died during an
  /// attempt since their notification. That attempt may have delivered their resolution.
  ///
  /// @return whether there were any
  boolean recordReturned(LogKey key, Duration repeatInterval) {
    Optional<LogEntry> last = leases.isAbandoned(key) ? log.last(key) : Optional.empty();
    if (last.isEmpty()) {
      return false;
    }
    var returned = new HashSet<Fingerprint>();
    for (Fingerprint id : last.get().notified()) {
      Alert alert = alerts.apply(id);
      if (alert != null && Continuity.isNew(alert, last.get().at(), Evidence.END_FLUSHED)) {
        returned.add(id);
      }
    }
    if (!returned.isEmpty()) {
      log.doubt(key, snapshot(key), returned, repeatInterval);
    }
    return !returned.isEmpty();
  }

  /// Records notified alerts that resolved without a notification, so that their next occurrence
  /// counts as new. Members write in rank order, unless the entry has changed by then.
  ///
  /// @param unsentEnds those whose resolution the integration does not need
  void recordSkip(
      LogKey key, Plan.Skip plan, Set<Fingerprint> unsentEnds, Duration repeatInterval) {
    if (leases.isLastHolder(key)) {
      // No attempt will renew the lease, which can expire or lose a merge.
      log.keepInDoubt(key, snapshot(key), repeatInterval);
    }
    Selection selection = plan.selection();
    var ended = new HashSet<>(selection.omitted().mutedResolved());
    ended.addAll(unsentEnds);
    if (ended.isEmpty()) {
      return;
    }
    Optional<Stamp> before = log.stamp(key);
    loop.after(
        leases.timing().peerTimeout().multipliedBy(leases.rank(key)),
        () -> {
          ended.removeIf(id -> isLoggedOccurrenceFiring(key, id));
          if (log.stamp(key).equals(before) && !ended.isEmpty()) {
            log.recordResolved(key, snapshot(key, selection), ended, repeatInterval);
            escalations.recordResolved(key.group(), key.receiver(), ended);
          }
        });
  }

  /// The log entry of an alert's next occurrence can reach this member before the alert does.
  private boolean isLoggedOccurrenceFiring(LogKey key, Fingerprint id) {
    Alert alert = alerts.apply(id);
    return alert != null
        && !alert.isResolved(loop.now())
        && log.last(key)
            .filter(last -> !Continuity.isNew(alert, last.at(), Evidence.END_FLUSHED))
            .isPresent();
  }

  void persistPending(LogKey key, Selection selection, RetryState retry) {
    outbox.waits(key, retry.since(), contents(key, selection));
  }

  void persistFailure(LogKey key, Effect.PersistFailure failed, RetryState retry) {
    SendFailure failure = failed.failure();
    Outbox.Contents contents = contents(key, failed.selection());
    if (!failed.dead()
        && failure.kind() == SendFailure.Kind.PERMANENT
        && outbox.isDead(key, contents)) {
      // The parts of each flush must not make an alarm flap.
      return;
    }
    outbox.failed(
        key,
        new Outbox.Failure(
            failed.dead() ? OutboxEntry.State.DEAD : OutboxEntry.State.PENDING,
            retry.since(),
            retry.attempts(),
            failure.reason(),
            failure.text(retry.attempts())),
        contents);
  }

  /// The entry holds copies of resolved alerts, because it can outlive them in the alert store.
  private Outbox.Contents contents(LogKey key, Selection selection) {
    var copies = new ArrayList<>(selection.late());
    copies.addAll(awaitedResolutions(key, selection));
    return new Outbox.Contents(selection.firing(), selection.resolved(), copies);
  }

  /// The resolved alerts of a selection that the receiver has as firing.
  List<Alert> awaitedResolutions(LogKey key, Selection selection) {
    Set<Fingerprint> open = snapshot(key).open();
    return selection.alerts().stream()
        .filter(alert -> alert.isResolved(selection.at()) && open.contains(alert.fingerprint()))
        .toList();
  }

  /// Closes the outbox entry, unless it names alerts that are still on their way to this member, or
  /// is a mail that a peer retries.
  ///
  /// @param waiting resolved alerts that a later notification must include
  void clearEntry(LogKey key, Predicate<Fingerprint> isKnown, List<Alert> waiting) {
    if (deferred.isWaiting(key) && deferred.own(key).isEmpty()) {
      return;
    }
    outbox
        .open(key)
        .filter(entry ->
            entry.firing().stream().allMatch(isKnown)
                || entry.lastAt().plus(alertRetention).isBefore(loop.now()))
        .ifPresent(_ -> outbox.settle(key));
    outbox.keepForLater(key, waiting);
  }

  private boolean isKnown(Fingerprint alert) {
    return alerts.apply(alert) != null;
  }
}
