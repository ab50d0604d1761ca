package tocsin.notify;

import tocsin.duration.internal.Instants;
import tocsin.nflog.LogKey;
import tocsin.oncall.internal.Deliveries;
import tocsin.outbox.Letter;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Reads from the outbox and the receipts how the notifications of a group have gone.
///
/// @param isDown whether an integration fails for all groups, so that this one may not be attempted
/// @param isPaused whether a member's pause of an integration lasts beyond a time
/// @param reachedNobody whether the last call or message since a time is known to have failed
record GroupDeliveries(
        String group,
        TargetResolver targets,
        DeliveryStore store,
        Predicate<LogKey> isDown,
        BiPredicate<LogKey, Instant> isPaused,
        BiPredicate<LogKey, Instant> reachedNobody)
        implements Deliveries {
    /// How long a page is retried before others stop waiting for it. Lower wakes the fallback for a
    /// provider's short outage. Higher leaves an alert unattended for longer.
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

    @Override
    public Optional<Instant> failedFrom(String receiver, Instant due) {
        List<Optional<Instant>> all =
                targets.primaries(group, receiver).stream()
                        .map(target -> failedFrom(target, due))
                        .toList();
        return all.contains(Optional.empty())
                ? Optional.empty()
                : Optional.of(all.stream().flatMap(Optional::stream).reduce(due, Instants::later));
    }

    private Optional<Instant> failedFrom(DeliveryTarget target, Instant due) {
        LogKey key = target.key();
        // Shadow mode puts attempts off without contacting anybody.
        Optional<Letter> entry =
                store.undelivered(key)
                        .filter(found ->
                                !found.isAllResolved()
                                        && !target.integration().notifier().recordsOnly());
        if (reachedNobody.test(key, due)) {
            return Optional.of(due);
        }
        if (entry.filter(found -> found.state() == Letter.State.DEAD).isPresent()) {
            // The refusal may be of one member's secret, so its peers get their turns first.
            Duration turns = store.leases().allTurns(isPaused.test(key, due));
            return Optional.of(
                    turns.isZero() ? due : Instants.later(entry.get().since(), due).plus(turns));
        }
        return entry.filter(found -> found.attempts() > 0 || isDown.test(key))
                .map(found -> Instants.later(found.since(), due).plus(RETRY_TIMEOUT));
    }

    @Override
    public boolean wasSent(String receiver, Instant due) {
        return targets.primaries(group, receiver).stream()
                .flatMap(target -> store.log().last(target.key()).stream())
                .anyMatch(last -> !last.at().isBefore(due) && !last.notified().isEmpty());
    }

    @Override
    public Optional<Instant> pendingSince(String receiver, Instant due) {
        return targets.pendingSince(group, receiver).map(since -> Instants.later(since, due));
    }
}
