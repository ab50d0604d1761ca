package tocsin.alerts;

import tocsin.alert.Alert;
import tocsin.replica.Replication;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;

/// Makes one alert of two accounts of it, by upstream's rule (`alert.Merge`): accounts whose
/// stretches overlap are one alert that began with the earlier; others are told apart, and the
/// newer stands.
public final class AlertMerge {
    /// Of a beginning and an end that two members heard in one instant the end is the newer.
    private static final Comparator<Alert> BY_AGE =
            Comparator.comparing(Alert::updatedAt)
                    .thenComparing(Alert::startsAt)
                    .thenComparing(Alert::endsAt, Comparator.reverseOrder())
                    .thenComparing(Alert::annotations)
                    .thenComparing(Alert::generatorUrl);

    private AlertMerge() {}

    /// What is known after `posted` arrives on top of `known`.
    public static Alert onto(Alert known, Alert posted) {
        return overlap(known, posted) ? merge(known, posted) : posted;
    }

    /// One alert of the accounts of several sources, oldest first; the order in which they are
    /// given does not matter.
    ///
    /// @param accounts at least one
    public static Alert of(Collection<Alert> accounts, Instant now) {
        return accounts.stream()
                .sorted(BY_AGE)
                .reduce((known, posted) ->
                        endsBoth(known, posted, now)
                                ? known
                                : beginsAnew(known, posted) ? posted : onto(known, posted))
                .orElseThrow();
    }

    /// Whether an account is of a later beginning. Who wrote it knew the end between the two, which
    /// stands in no account any more; else it would have gone on from the first.
    private static boolean beginsAnew(Alert known, Alert posted) {
        return posted.startsAt().isAfter(known.updatedAt());
    }

    /// What is posted to somebody who knows more of the alert already: it is newer than that, be it
    /// that another member with a fast clock heard it, and no end stands against it.
    static Alert after(Alert known, Alert posted, Instant now) {
        Instant heard = known.updatedAt();
        if (!posted.isResolved(now)
                && known.isResolved(heard)
                && known.startsAt().equals(posted.startsAt())
                && posted.updatedAt().isBefore(heard.plus(Replication.CLOCKS_APART))) {
            return posted.heardAt(heard.plus(Replication.CLOCKS_APART));
        }
        return posted.updatedAt().isBefore(heard) ? posted.heardAt(heard.plusMillis(1)) : posted;
    }

    /// Whether an end stands against the word of another member that the same alert fires. What
    /// fires anew begins anew, so that word is the older one, however the clocks have it.
    private static boolean endsBoth(Alert end, Alert other, Instant now) {
        return end.startsAt().equals(other.startsAt())
                && end.updatedAt().isBefore(now.plus(Replication.CLOCKS_APART))
                && !end.timedOut()
                && end.isResolved(end.updatedAt())
                && !other.isResolved(other.updatedAt())
                && other.updatedAt().isBefore(end.updatedAt().plus(Replication.CLOCKS_APART));
    }

    private static boolean overlap(Alert known, Alert posted) {
        return within(posted.endsAt(), known) || within(posted.startsAt(), known);
    }

    private static boolean within(Instant at, Alert alert) {
        return at.isAfter(alert.startsAt()) && at.isBefore(alert.endsAt());
    }

    private static Alert merge(Alert known, Alert posted) {
        boolean postedIsOlder = posted.updatedAt().isBefore(known.updatedAt());
        Alert newer = postedIsOlder ? known : posted;
        Alert older = postedIsOlder ? posted : known;
        Instant start =
                older.startsAt().isBefore(newer.startsAt()) ? older.startsAt() : newer.startsAt();
        // As it was when the newer one came in: later on, what was predicted looks like an end.
        Instant then = newer.updatedAt();
        boolean olderCounts = newer.isResolved(then) ? older.isResolved(then) : !older.timedOut();
        Instant end =
                olderCounts && older.endsAt().isAfter(newer.endsAt())
                        ? older.endsAt()
                        : newer.endsAt();
        return new Alert(
                        newer.labels(),
                        newer.annotations(),
                        start,
                        end,
                        newer.updatedAt(),
                        newer.generatorUrl(),
                        newer.timedOut())
                .withOffsets(
                        (start.equals(newer.startsAt()) ? newer : older).offsets().start(),
                        (end.equals(newer.endsAt()) ? newer : older).offsets().end());
    }
}
