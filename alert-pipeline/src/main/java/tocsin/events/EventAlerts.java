package tocsin.events;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alert.EventLabels;
import tocsin.alerts.AlertStore;
import tocsin.alerts.Tracked;
import tocsin.cluster.ClusterTiming;
import tocsin.cluster.ClusterView;
import tocsin.duration.Instants;
import tocsin.events.EventRecord.Resolution;
import tocsin.events.EventRecord.Trigger;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;

/// Keeps the stored alerts of event senders as their [EventRecord]s have them. Confined to the
/// pipeline's loop.
///
/// The member that accepts an event writes both the alert and the record. Events that members
/// accept without knowing of each other leave the newest alert in the store, which may be the wrong
/// one. Every member then writes the same correction. An alert gets an earlier expiry in the same
/// way, from its record alone.
///
/// An alert that is newer than its records is left alone. Its record is still on the way, or its
/// writer keeps none, such as a client of Alertmanager's API.
final class EventAlerts implements AlertStore.Listener {
  /// The time for an alert to follow its record from a peer, which saves a correction.
  private static final Duration REPLICATION = ClusterTiming.DEFAULT.ackTimeout();

  private final EventLoop loop;
  private final ClusterView cluster;
  private final AlertStore store;
  private final EventRecords records;

  /// The alerts in PagerDuty's format, with or without a record.
  private final SetMultimap<EventKey, Fingerprint> labelled = LinkedHashMultimap.create(16, 1);

  EventAlerts(EventLoop loop, ClusterView cluster, AlertStore store, EventRecords records) {
    this.loop = loop;
    this.cluster = cluster;
    this.store = store;
    this.records = records;
    store.forEach(alert -> changed(alert, /* here= */ false));
    store.listen(this);
    records.watch(key -> loop.after(REPLICATION, () -> alertsOf(key).forEach(this::correct)));
  }

  @Override
  public void changed(Tracked tracked, boolean here) {
    Alert alert = tracked.alert();
    if (EventLabels.isEvent(alert.labels())) {
      EventKey.in(alert.labels()).ifPresent(key -> labelled.put(key, alert.fingerprint()));
      if (!here) {
        loop.executeUnbounded(() -> correct(alert.fingerprint()));
      }
    }
  }

  /// A member that was away for long drops the alerts that its peers lack, because they may have
  /// ended. For an event, the record knows.
  @Override
  public void forgotten(Tracked tracked) {
    Alert alert = tracked.alert();
    if (!EventLabels.isEvent(alert.labels())) {
      return;
    }
    EventKey.in(alert.labels()).ifPresent(key -> labelled.remove(key, alert.fingerprint()));
    if (!alert.isResolved(loop.now())) {
      loop.after(ClusterTiming.DEFAULT.peerTimeout(), () -> putBack(alert));
    }
  }

  private void putBack(Alert dropped) {
    if (store.get(dropped.fingerprint()) == null && !openTriggers(dropped).isEmpty()) {
      var _ = store.putEvent(corrected(dropped));
    }
  }

  /// The alerts that a key has had.
  Set<Fingerprint> alertsOf(EventKey key) {
    var all = new LinkedHashSet<>(labelled.get(key));
    records.get(key).triggers().values().forEach(trigger -> all.add(trigger.alert()));
    return all;
  }

  /// Those of some alerts that fire, if this member's corrections are taken into account.
  List<Alert> firing(Set<Fingerprint> ids) {
    return ids.stream()
        .flatMap(id -> Stream.ofNullable(store.get(id)))
        .map(this::corrected)
        .filter(alert -> !alert.isResolved(loop.now()))
        .toList();
  }

  /// The triggers that keep an alert firing.
  List<Trigger> openTriggers(Alert alert) {
    return records.keysOf(alert).stream()
        .flatMap(key -> records.get(key).open().stream())
        .filter(trigger -> trigger.alert().equals(alert.fingerprint()))
        .toList();
  }

  /// A member that lacks the state of its peers could overwrite a newer alert.
  private void correct(Fingerprint id) {
    Alert stored = store.get(id);
    if (stored == null) {
      return;
    }
    Alert next = corrected(stored);
    if (next.equals(stored)) {
      return;
    }
    if (cluster.isInformed()) {
      var _ = store.putEvent(next);
    } else {
      loop.after(REPLICATION, () -> correct(id));
    }
  }

  private Alert corrected(Alert stored) {
    Instant now = loop.now();
    List<EventRecord> all = records.keysOf(stored).stream().map(records::get).toList();
    Instant last = all.stream().map(EventRecord::last).reduce(Instant.EPOCH, Instants::later);
    if (stored.updatedAt().isAfter(last)) {
      return stored;
    }
    Instant at = Instants.unlessFromFuture(last, now);
    Optional<Trigger> open =
        openTriggers(stored).stream().max(Comparator.comparing(Trigger::until));
    if (open.isEmpty()) {
      return stored.isResolved(now) ? stored : EventText.ended(stored, reason(all), at, now);
    }
    Instant until = open.get().until();
    boolean isDue = until.isAfter(Instants.later(at, now));
    if (isDue && (stored.isResolved(now) || hasMissedResolution(stored, all))) {
      return EventText.reopened(stored, at, until);
    }
    if (open.get().origin().isPresent()
        && !stored.isResolved(now)
        && until.isBefore(stored.endsAt())) {
      return EventText.unlisted(stored, at, until);
    }
    return stored;
  }

  /// Whether a member has continued an incident that another had already resolved. The alert then
  /// starts again, so that it pages in spite of an acknowledgement.
  private boolean hasMissedResolution(Alert firing, List<EventRecord> all) {
    return all.stream()
        .filter(record -> !record.open().isEmpty())
        .allMatch(record ->
            record
                .resolution()
                .filter(each -> !Instants.isFromFuture(each.at(), loop.now()))
                .filter(each -> firing.startsAt().isBefore(each.certainlyAfter()))
                .isPresent());
  }

  private static String reason(List<EventRecord> all) {
    return all.stream()
        .filter(record -> record.open().isEmpty())
        .flatMap(record -> record.resolution().stream())
        .max(Comparator.comparing(Resolution::at))
        .map(Resolution::reason)
        .orElse(EventText.REPLACED);
  }
}
