package tocsin.notify;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.history.Event;
import tocsin.history.Recorder;
import tocsin.history.detail.Detail;
import tocsin.incident.IncidentKey;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.incident.continuity.NewIncident;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.routing.Route;

/// Begins the incidents that `Continuity` finds new. It resets the notification log, the timers of
/// steps and the acknowledgement together, on every route of the alert. Confined to the pipeline's
/// loop.
final class Incidents {
  private final DeliveryStore store;
  private final TargetResolver targets;
  private final Recorder history;

  /// Those with notified alerts or timers, but no group, as after the removal of a route. If their
  /// alerts have ended, the flush of another route saw that.
  private final Set<IncidentKey> withoutGroup = new HashSet<>();

  private BiPredicate<String, String> hasGroup = (_, _) -> true;

  private record Group(Route route, String key) {}

  Incidents(DeliveryStore store, TargetResolver targets, Recorder history) {
    this.store = store;
    this.targets = targets;
    this.history = history;
  }

  /// Call it once the groups have formed.
  ///
  /// @param groups whether there is one with a key and a receiver
  void open(BiPredicate<String, String> groups) {
    hasGroup = groups;
    noteMissingGroups();
  }

  /// Call it before a reload, which can bring a route back.
  void noteMissingGroups() {
    withoutGroup.clear();
    store
        .log()
        .forEachUnresolved(key -> withoutGroup.add(new IncidentKey(key.group(), key.receiver())));
    store
        .escalations()
        .forEachGroup((group, receiver) -> withoutGroup.add(new IncidentKey(group, receiver)));
    withoutGroup.removeIf(key -> hasGroup.test(key.group(), key.receiver()));
  }

  /// Begins the incidents of alerts that have fired again since their acknowledgement, or since
  /// their group last existed.
  void flushed(Flush flush) {
    var found = new ArrayList<NewIncident>(0);
    boolean returns = withoutGroup.remove(new IncidentKey(flush.key(), flush.route().receiver()));
    for (Alert alert : flush.alerts()) {
      Instant start = Instants.earlier(alert.startsAt(), alert.updatedAt());
      Optional<Instant> acknowledged = store.escalations().earlierAcknowledgement(alert);
      if (acknowledged.isPresent()) {
        found.add(
            new NewIncident(
                alert, Evidence.ACKNOWLEDGED, Instants.later(start, acknowledged.get())));
      } else if (returns) {
        found.add(new NewIncident(alert, Evidence.END_FLUSHED, start));
      }
    }
    begin(found, flush.now());
  }

  /// Writes once for each group, however many of its alerts are new.
  ///
  /// @param at when their acknowledgements end
  void begin(List<NewIncident> incidents, Instant at) {
    var byGroup = new LinkedHashMap<Group, List<NewIncident>>();
    for (NewIncident each : incidents) {
      for (Route route : targets.routes(each.alert())) {
        String key = route.groupKey(targets.groups().labelsOf(route, each.alert()));
        byGroup.computeIfAbsent(new Group(route, key), _ -> new ArrayList<>()).add(each);
      }
    }
    var sentAgain = new HashSet<Fingerprint>();
    byGroup.forEach((group, ofGroup) -> {
      String receiver = group.route().receiver();
      store.escalations().restart(group.key(), receiver, ofGroup, at);
      for (DeliveryTarget target : targets.all(group.key(), receiver)) {
        sentAgain.addAll(resetLog(target.key(), group.route(), ofGroup));
      }
    });
    for (NewIncident each : incidents) {
      if (sentAgain.contains(each.alert().fingerprint())) {
        history.add(
            Event.of(
                store.loop().now(),
                Event.Kind.UPDATED,
                each.alert().labels(),
                new Detail.Refired(each.reason())));
      }
    }
  }

  /// Returns the alerts that the log had as notified.
  private Set<Fingerprint> resetLog(LogKey key, Route route, List<NewIncident> incidents) {
    LogEntry last = store.log().last(key).orElse(null);
    if (last == null) {
      return Set.of();
    }
    Set<Fingerprint> unsent =
        incidents.stream()
            .filter(each -> !last.at().isAfter(each.boundary()))
            .map(each -> each.alert().fingerprint())
            .filter(last.notified()::contains)
            .collect(Collectors.toSet());
    if (!unsent.isEmpty()) {
      store.recordUnsent(key, unsent, route.repeatInterval());
    }
    return unsent;
  }
}
