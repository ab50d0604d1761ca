package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tocsin.duration.Instants;
import tocsin.nflog.LogKey;
import tocsin.oncall.Deliveries;
import tocsin.outbox.OutboxEntry;

/// Reads from the outbox and the receipts how the notifications of a group have gone.
///
/// @param isDown whether an integration fails for all groups, so that this one may not be attempted
/// @param haveAllGivenUp whether every ready member has given up a notification to an integration
///   since a time
/// @param reachedNobody whether the last call or message since a time is known to have failed
record GroupDeliveries(
    String group,
    TargetResolver targets,
    DeliveryStore store,
    Predicate<LogKey> isDown,
    BiPredicate<LogKey, Instant> haveAllGivenUp,
    BiPredicate<LogKey, Instant> reachedNobody)
    implements Deliveries {
  /// How long a page is retried before others stop waiting for it. Lower wakes the fallback for a
  /// provider's short outage. Higher leaves an alert unattended for longer.
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

  /// What peers usually need to get the lease, send, and replicate the result. Members report only
  /// that they gave up some notification, so this one gets that long in any case. Higher delays the
  /// fallback of a receiver that refuses everybody.
  private static final Duration TURNS = Duration.ofSeconds(5);

  /// How often an escalation looks whether the last peer has given up or left.
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  @Override
  public Optional<Instant> failedFrom(String receiver, Instant due) {
    List<Optional<Instant>> all =
        targets.primaries(group, receiver).stream().map(target -> failedFrom(target, due)).toList();
    return all.contains(Optional.empty())
        ? Optional.empty()
        : Optional.of(all.stream().flatMap(Optional::stream).reduce(due, Instants::later));
  }

  private Optional<Instant> failedFrom(DeliveryTarget target, Instant due) {
    LogKey key = target.key();
    // Shadow mode puts attempts off without contacting anybody.
    Optional<OutboxEntry> entry =
        store
            .undelivered(key)
            .filter(
                found -> !found.isAllResolved() && !target.integration().notifier().recordsOnly());
    if (reachedNobody.test(key, due)) {
      return Optional.of(due);
    }
    if (entry.filter(found -> found.state() == OutboxEntry.State.DEAD).isPresent()) {
      return Optional.of(deadFrom(key, entry.get(), due));
    }
    return entry
        .filter(found -> found.attempts() > 0 || isDown.test(key))
        .map(found -> Instants.later(found.since(), due).plus(RETRY_TIMEOUT));
  }

  /// A dead letter may come from one member's stale secret. It counts for the cluster once every
  /// ready member has given up, and until then it is a page that is being retried.
  private Instant deadFrom(LogKey key, OutboxEntry entry, Instant due) {
    if (!store.leases().hasReadyPeer()) {
      return due;
    }
    Instant start = Instants.later(entry.since(), due);
    // Members find a notification due at slightly different times.
    if (haveAllGivenUp.test(key, entry.since().minus(TURNS))) {
      return start.plus(TURNS);
    }
    return Collections.min(
        List.of(start.plus(RETRY_TIMEOUT), store.loop().now().plus(CHECK_INTERVAL)));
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
