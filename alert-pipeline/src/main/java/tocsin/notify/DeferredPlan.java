package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.Selection;
import tocsin.notify.plan.SendReason;
import tocsin.outbox.OutboxEntry;

/// What the deferred recipients of a mail get now: its alerts that are not muted.
///
/// @param muted the firing alerts that are left out
/// @param abandoned why the mail is not retried any more, if it is not
record DeferredPlan(
    DeferredMail.Waiting waiting,
    Selection selection,
    Set<Fingerprint> muted,
    Optional<String> abandoned) {

  /// @param entry the mail's entry in the outbox
  static DeferredPlan of(
      DeferredMail.Waiting waiting, Predicate<Alert> isMuted, Optional<OutboxEntry> entry) {
    Instant sentAt = waiting.mail().now();
    var alerts = new ArrayList<Alert>();
    var firing = new HashSet<Fingerprint>();
    var resolved = new HashSet<Fingerprint>();
    var muted = new HashSet<Fingerprint>();
    for (Alert alert : waiting.mail().alerts()) {
      if (!isMuted.test(alert)) {
        alerts.add(alert);
        (alert.isResolved(sentAt) ? resolved : firing).add(alert.fingerprint());
      } else if (!alert.isResolved(sentAt)) {
        muted.add(alert.fingerprint());
      }
    }
    var selection =
        new Selection(
            alerts,
            firing,
            resolved,
            Set.of(),
            List.of(),
            0,
            Selection.EMPTY.omitted(),
            Set.of(),
            sentAt);
    return new DeferredPlan(waiting, selection, muted, dropped(waiting, entry));
  }

  private static Optional<String> dropped(
      DeferredMail.Waiting waiting, Optional<OutboxEntry> entry) {
    return entry
        .filter(found ->
            found.state() == OutboxEntry.State.DROPPED
                && found.lastAt().isAfter(waiting.mail().now()))
        .map(_ -> "it was dropped from the outbox");
  }

  /// The same, but abandoned if the outbox's deadline has passed.
  DeferredPlan within(Duration deadline, Instant now) {
    return waiting.mail().now().plus(deadline).isBefore(now)
        ? new DeferredPlan(waiting, selection, muted, Optional.of("its deadline has passed"))
        : this;
  }

  boolean sends() {
    return abandoned.isEmpty() && !selection.alerts().isEmpty();
  }

  Plan.Send plan() {
    SendReason reason =
        Stream.of(SendReason.values())
            .filter(each -> each.text().equals(waiting.mail().reason()))
            .findFirst()
            .orElse(SendReason.REPEAT);
    return new Plan.Send(selection, reason);
  }

  Notification notification() {
    return waiting.mail().with(selection.alerts());
  }
}
