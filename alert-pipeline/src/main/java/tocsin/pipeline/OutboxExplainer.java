package tocsin.pipeline;

import static tocsin.pipeline.DeliveryStatus.time;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.detail.Detail;
import tocsin.nflog.LogKey;
import tocsin.notify.Destination;
import tocsin.notify.Notifications;
import tocsin.notify.plan.SkipReason;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.OutboxEntry;
import tocsin.quota.Limit;
import tocsin.reason.Reason;

/// Says what a due notification is waiting for. Use it on the pipeline's loop.
///
/// @param lastAttempt the alert's latest event of an attempt at this integration
record OutboxExplainer(
    Notifications notifications,
    Alert alert,
    LogKey key,
    Optional<Event> lastAttempt,
    Instant now) {
  /// The status of an outbox entry; empty if it is settled.
  ///
  /// @param failures the attempts for this alert
  /// @param cause the error that the reader may see
  Optional<DeliveryStatus> status(
      OutboxEntry entry, int failures, String cause, Optional<Instant> nextFlush) {
    Detail.Failed failure = Detail.Failed.parse(entry.cause());
    DeliveryStatus failing =
        DeliveryStatus.failing(key.receiver(), failures, cause, failure.shadow());
    return switch (entry.state()) {
      case PENDING, ASKED ->
          Optional.of(
              entry.attempts() > 0 ? retrying(failing) : queued(Optional.of(entry.since())));
      case DEAD ->
          Optional.of(
              (entry.attempts() > 0
                      ? failing.givenUp(failure.permanent())
                      : DeliveryStatus.notSent(Reason.DELIVERY_EXPIRED, entry.cause()))
                  .withOutlook(
                      nextFlush
                          .map(
                              at -> "after a fix, the group flush at " + time(at) + " will send it")
                          .orElse("retry it from the outbox")));
      case DROPPED ->
          Optional.of(
              DeliveryStatus.notSent(
                  Reason.OUTBOX_DROPPED, new SkipReason.Dropped(entry.lastAt()).text()));
      case SETTLED -> Optional.empty();
    };
  }

  private DeliveryStatus retrying(DeliveryStatus failing) {
    return pause()
        .map(text -> failing.because(Reason.RECEIVER_PAUSED).and(text))
        .orElse(failing)
        .withOutlook("will retry");
  }

  /// Does not say whose turn it is, because members would then give different answers.
  ///
  /// @param since empty until the notification has waited long enough to enter the outbox
  DeliveryStatus queued(Optional<Instant> since) {
    Optional<Event> inFlight = lastAttempt.filter(event -> event.kind() == Event.Kind.CLAIMED);
    if (inFlight.isPresent()) {
      return DeliveryStatus.waiting(
          Reason.SENDING,
          "a request to %s has had no reply since %s"
              .formatted(key.receiver(), time(inFlight.get().at())));
    }
    String queued =
        "queued for " + key.receiver() + since.map(at -> " since " + time(at)).orElse("");
    if (pause().isPresent()) {
      return DeliveryStatus.waiting(Reason.RECEIVER_PAUSED, queued).and(pause().get());
    }
    if (notifications.isDown(key)) {
      return DeliveryStatus.waiting(
          Reason.RECEIVER_DOWN,
          queued + ", which is failing and gets few requests until it recovers");
    }
    Optional<Long> teamLimit = since.flatMap(_ -> notifications.teamLimit(alert));
    if (teamLimit.isPresent()) {
      return DeliveryStatus.waiting(
          Reason.RATE_LIMITED,
          "%s, behind the rate limit of its team (%s: %d)"
              .formatted(queued, Limit.NOTIFICATIONS_PER_MINUTE.key(), teamLimit.get()));
    }
    Optional<DeliveryPolicy> policy = notifications.destination(key).map(Destination::terms);
    return policy
        .flatMap(DeliveryPolicy::rate)
        .map(rate ->
            DeliveryStatus.waiting(
                Reason.RATE_LIMITED,
                "%s, behind its rate limit (outbox rate: per_second %s, burst %d)"
                    .formatted(
                        queued,
                        BigDecimal.valueOf(rate.perSecond()).stripTrailingZeros().toPlainString(),
                        rate.burst())))
        .orElseGet(() ->
            DeliveryStatus.waiting(
                Reason.QUEUED,
                queued
                    + (since.isPresent()
                        ? policy
                            .map(terms ->
                                ", until a member has a free request"
                                    + " (outbox concurrency: "
                                    + terms.atOnce()
                                    + ")")
                            .orElse("")
                        : "")));
  }

  private Optional<String> pause() {
    return notifications
        .destination(key)
        .map(Destination::pausedUntil)
        .filter(now::isBefore)
        .map(until -> "the receiver asked for a pause until " + time(until) + " (Retry-After)");
  }
}
