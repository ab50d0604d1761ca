package tocsin.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterView;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.oncall.GroupFlush;
import tocsin.replica.ReplicatedMap;

/// Keeps the time from which the steps of each alert count. Confined to the loop of its map.
///
/// - It starts at the first flush that has the alert unmuted.
/// - Muting removes it, so that the alert returns to the first step.
/// - An acknowledgement moves it to its own end.
/// - An alert that ends unacknowledged passes it on to the rest of its group, so that a group whose
///   pods keep being replaced still escalates.
/// - It moves with the alert when an edit of the routes changes the group's key.
final class StepTimers {
  /// Members that flush this soon after the scheduled time take that as the start, and so agree.
  private static final Duration PUNCTUAL = Duration.ofSeconds(1);

  /// Each new group routes this many resolved alerts after a reload. The timers of others are lost.
  private static final int MAX_ENDED = 100;

  private final ReplicatedMap<IncidentKey, Incident> map;
  private final Acknowledgements acks;
  private final EventLoop loop;
  private final ClusterView peers;
  private final BiPredicate<Alert, Instant> mutedSince;
  private final Consumer<IncidentKey> listener;

  /// The groups that had a timer for an alert at the last reload, until the alert is flushed.
  private final Map<RoutedAlert, List<IncidentKey>> beforeReload = new HashMap<>();

  /// Those of them that had resolved. They join no new group, but their timers pass on to it.
  private final List<Alert> endedBeforeReload = new ArrayList<>();

  private Instant reloadedAt = Instant.EPOCH;
  private boolean isOpen;

  private record RoutedAlert(String receiver, Fingerprint alert) {}

  /// @param listener gets the groups whose timers have changed, on any member
  StepTimers(
      ReplicatedMap<IncidentKey, Incident> map,
      Acknowledgements acks,
      EventLoop loop,
      ClusterView peers,
      BiPredicate<Alert, Instant> mutedSince,
      Consumer<IncidentKey> listener) {
    this.map = map;
    this.acks = acks;
    this.loop = loop;
    this.peers = peers;
    this.mutedSince = mutedSince;
    this.listener = listener;
    map.watch(this::changed);
  }

  /// Call it once the state of peers has arrived.
  void open() {
    isOpen = true;
  }

  /// Notes the groups of all timers, whose routes may have changed, and returns them.
  List<IncidentKey> reloaded() {
    var keys = new ArrayList<IncidentKey>(map.size());
    reloadedAt = loop.now();
    beforeReload.clear();
    endedBeforeReload.clear();
    map.forEach((key, incident) -> {
      keys.add(key);
      for (Fingerprint id : incident.since().keySet()) {
        beforeReload
            .computeIfAbsent(new RoutedAlert(key.receiver(), id), _ -> new ArrayList<>(1))
            .add(key);
        acks.alert(id)
            .filter(alert -> alert.isResolved(reloadedAt) && endedBeforeReload.size() < MAX_ENDED)
            .ifPresent(endedBeforeReload::add);
      }
    });
    return keys;
  }

  void forEachGroup(Consumer<IncidentKey> action) {
    map.forEach((key, incident) -> {
      if (!incident.since().isEmpty()) {
        action.accept(key);
      }
    });
  }

  /// The stored times of a group, which know nothing of acknowledgements.
  Map<Fingerprint, Instant> since(IncidentKey key) {
    return map.get(key).map(Incident::since).orElse(Map.of());
  }

  /// When an alert's steps started or, if it is acknowledged, will start again.
  Instant start(Fingerprint alert, Instant since) {
    return acks.end(alert).filter(since::isBefore).orElse(since);
  }

  /// Applies a flush, and returns the start of the timers that are new in it, if any is.
  Optional<Instant> flushed(GroupFlush flush) {
    Instant now = loop.now();
    Instant scheduled = flush.scheduled();
    Instant start =
        scheduled.isBefore(now) && scheduled.plus(PUNCTUAL).isAfter(now) ? scheduled : now;
    var key = new IncidentKey(flush.group(), flush.receiver());
    Incident known = map.get(key).orElse(Incident.NEW);
    var since = new HashMap<>(known.since());
    adoptMoved(flush, since);
    since.replaceAll((_, first) -> Instants.unlessFromFuture(first, start));
    flush.firing().forEach(id -> since.putIfAbsent(id, start));

    since.keySet().removeAll(flush.muted());
    passOnEnded(flush, since);
    boolean isStale = !since.isEmpty() && known.at().plus(flush.refresh()).isBefore(now);
    if (isStale || !since.equals(known.since())) {
      map.put(key, new Incident(since, now));
    }
    return known.since().keySet().containsAll(flush.firing())
        ? Optional.empty()
        : Optional.of(start);
  }

  /// Takes over the timers that the alerts had in groups to which no route leads them any more.
  private void adoptMoved(GroupFlush flush, Map<Fingerprint, Instant> since) {
    if (beforeReload.isEmpty()) {
      return;
    }
    var moved = new HashMap<IncidentKey, Set<Fingerprint>>();
    var ended = new HashSet<Fingerprint>();
    if (since.isEmpty() && loop.now().isBefore(reloadedAt.plus(flush.interval()))) {
      endedBeforeReload.stream()
          .filter(alert -> flush.isRouted().test(alert, flush.group()))
          .forEach(alert -> ended.add(alert.fingerprint()));
    }
    for (Set<Fingerprint> ids : List.of(flush.firing(), flush.muted(), ended)) {
      for (Fingerprint id : ids) {
        List<IncidentKey> keys = beforeReload.remove(new RoutedAlert(flush.receiver(), id));
        for (IncidentKey old : keys == null ? List.<IncidentKey>of() : keys) {
          acks.alert(id)
              .filter(alert ->
                  !old.group().equals(flush.group()) && !alert.startsAt().isAfter(reloadedAt))
              .filter(alert -> !flush.isRouted().test(alert, old.group()))
              .ifPresent(_ -> moved.computeIfAbsent(old, _ -> new HashSet<>()).add(id));
        }
      }
    }
    // An entry that nobody has refreshed lost its group long before this reload.
    Instant oldest = reloadedAt.minus(flush.refresh()).minus(flush.interval());
    moved.forEach((old, ids) -> {
      map.get(old)
          .filter(incident -> incident.at().isAfter(oldest))
          .ifPresent(
              incident -> ids.forEach(id -> since.computeIfAbsent(id, incident.since()::get)));
      stop(old, ids);
    });
  }

  /// Removes the alerts that have ended. The others take the earliest start among them, unless they
  /// began over a flush later.
  private void passOnEnded(GroupFlush flush, Map<Fingerprint, Instant> since) {
    var ended = new HashMap<Fingerprint, Instant>();
    since.forEach((id, first) -> {
      if (!flush.firing().contains(id) && hasEnded(id, first)) {
        // Nobody has seen an alert that only joined a taken group.
        ended.put(id, acks.hasJoined(id) ? first : start(id, first));
      }
    });
    since.keySet().removeAll(ended.keySet());
    ended.entrySet().stream()
        .min(Map.Entry.<Fingerprint, Instant>comparingByValue().thenComparing(Map.Entry::getKey))
        .ifPresent(oldest ->
            acks.alert(oldest.getKey())
                .ifPresent(replaced -> {
                  Instant latest = replaced.endsAt().plus(flush.interval());
                  since.replaceAll((id, own) ->
                      oldest.getValue().isBefore(own) && hasStartedBy(id, latest)
                          ? oldest.getValue()
                          : own);
                  since.forEach((id, first) -> acks.limitJoined(id, first.plus(Taking.WINDOW)));
                }));
  }

  private boolean hasStartedBy(Fingerprint id, Instant time) {
    return acks.alert(id).filter(alert -> !alert.startsAt().isAfter(time)).isPresent();
  }

  /// An unknown alert of a recent entry may still be on its way to this member.
  private boolean hasEnded(Fingerprint id, Instant since) {
    Instant now = loop.now();
    return acks.alert(id)
        .map(alert -> alert.isResolved(now))
        .orElseGet(() -> since.plus(Acknowledgements.STANDARD).isBefore(now));
  }

  /// Removes timers.
  void stop(IncidentKey key, Set<Fingerprint> alerts) {
    map.get(key)
        .filter(known -> !Collections.disjoint(known.since().keySet(), alerts))
        .ifPresent(known -> map.put(key, known.without(alerts)));
  }

  /// Of two starts of an alert, the earlier is right, unless a mute has stopped it. The newest
  /// write wins the merge, so a member that knows the other start writes it back: an earlier one at
  /// any time, and a later one when it meets its peers again.
  private void changed(IncidentKey key, Optional<Incident> before, Optional<Incident> after) {
    var rivals = new HashMap<>(before.orElse(Incident.NEW).since());
    Map<Fingerprint, Instant> written = after.orElse(Incident.NEW).since();
    rivals.entrySet().removeIf(own -> !isRival(own.getKey(), own.getValue(), written));
    // A member that has been down may have missed a mute of which no record is left.
    if (rivals.isEmpty() || !isOpen) {
      listener.accept(key);
    } else {
      loop.after(Duration.ZERO, () -> choose(key, rivals));
    }
  }

  private boolean isRival(Fingerprint id, Instant own, Map<Fingerprint, Instant> written) {
    Instant other = written.getOrDefault(id, own);
    return (own.plus(PUNCTUAL).isBefore(other) || (other.isBefore(own) && !peers.isInformed()))
        && hasStartedBy(id, Instants.earlier(own, other));
  }

  /// Waits for the state of the peers, whose silences and inhibitors may arrive after their timers.
  private void choose(IncidentKey key, Map<Fingerprint, Instant> rivals) {
    if (!peers.isInformed()) {
      loop.after(PUNCTUAL, () -> choose(key, rivals));
      return;
    }
    Incident incident = map.get(key).orElse(Incident.NEW);
    var since = new HashMap<>(incident.since());
    since.replaceAll((id, stored) -> {
      Instant rival = rivals.getOrDefault(id, stored);
      Instant earlier = Instants.earlier(stored, rival);
      boolean stopped = acks.alert(id).filter(each -> mutedSince.test(each, earlier)).isPresent();
      return stopped ? Instants.later(stored, rival) : earlier;
    });
    if (since.equals(incident.since())) {
      listener.accept(key);
    } else {
      map.put(key, new Incident(since, incident.at()));
    }
  }
}
