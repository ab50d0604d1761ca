package tocsin.notify;

import tocsin.labels.Fingerprint;
import tocsin.nflog.LogEntry;
import tocsin.notify.plan.Deduplication;
import tocsin.notify.plan.SendReason;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/// Whether a flush differs from the last notification, with the reason as text. Delivery uses
/// [Deduplication], which has typed reasons.
public sealed interface Decision {
    /// Send a notification.
    ///
    /// @param reason in Alertmanager's wording
    record Tell(String reason, boolean isFirst) implements Decision {}

    /// The reason of a repeated notification.
    String REPEATED = "repeat interval elapsed";

    /// Send nothing.
    record Hold(String why) implements Decision {}

    /// The contents of a flush.
    ///
    /// @param open alerts that still need a resolved notification
    /// @param now the scheduled time of the flush
    record Question(
            Set<Fingerprint> firing,
            Set<Fingerprint> resolved,
            Set<Fingerprint> open,
            boolean sendResolved,
            Duration repeatInterval,
            Instant now) {}

    /// Compares a flush with the notification log.
    static Decision of(Optional<LogEntry> last, Question question) {
        var log =
                new Deduplication(
                        last,
                        question.open(),
                        question.sendResolved(),
                        question.now().minus(question.repeatInterval()));
        return log.sendReason(question.firing(), question.resolved())
                .<Decision>map(reason -> new Tell(reason.text(), reason == SendReason.FIRST))
                .orElseGet(() -> new Hold(log.skipReason(question.firing()).text()));
    }
}
