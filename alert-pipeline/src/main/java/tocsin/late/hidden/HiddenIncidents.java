package tocsin.late.hidden;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alert.EndTimes;
import tocsin.alerts.AlertStore;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.late.hidden.Occurrences.Occurrence;
import tocsin.late.hold.Holds;
import tocsin.late.hold.Lifetime;
import tocsin.late.hold.Period;
import tocsin.late.missed.BacklogEntry;
import tocsin.late.missed.BacklogEntry.Phase;
import tocsin.late.missed.BacklogEntry.Skip;
import tocsin.late.missed.BacklogRouting;
import tocsin.late.missed.BacklogTable;
import tocsin.late.missed.BacklogTiming;
import tocsin.late.missed.DeliveryProgress;
import tocsin.late.missed.PastMuting;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.Notifications;
import tocsin.notify.Peers;
import tocsin.routing.Route;

/// Finds the incidents that a route has not got, although the complete samples call for it. While a
/// sender lagged, an alert inhibited them that had ended or never fired, they were held, or they
/// were found too late for a flush. An alert that has ended is notified as a missed incident, and
/// one that is open through [MuteExemptions]. A resolution that such an alert has muted is sent
/// too. Confined to the pipeline's loop.
public final class HiddenIncidents {
  private static final BacklogTiming TIMING = BacklogTiming.DEFAULT;

  private final Dependencies dependencies;
  private final DeliveryProgress progress;
  private final Supplier<PastMuting> past;

  /// Dependencies.
  public record Dependencies(
      EventLoop loop,
      Peers peers,
      BacklogTable table,
      Holds holds,
      MuteExemptions exemptions,
      UnnotifiedIncidents unnotified,
      Rechecks rechecks,
      MutedResolutions mutedResolutions,
      AlertStore alerts,
      Notifications notifications,
      Supplier<BacklogRouting> routing) {}

  public HiddenIncidents(
      Dependencies dependencies, DeliveryProgress progress, Supplier<PastMuting> past) {
    this.dependencies = dependencies;
    this.progress = progress;
    this.past = past;
  }

  /// Call it before a rule's alert is resolved or held. One whose end is late has inhibited for too
  /// long. One that has expired meanwhile, as an inhibited alert does while all members are down,
  /// is on record for too long.
  public void ends(Alert ended) {
    if (takesPartInInhibition(ended)) {
      expiryOf(ended).ifPresent(expiry -> dependencies.holds().skip(ended, expiry));
    }
    if (dependencies.holds().isSource(ended.labels()) && EndTimes.isLate(ended)) {
      firedSoFar(ended)
          .filter(source -> ended.endsAt().plus(TIMING.step()).isBefore(source.end()))
          .map(source ->
              new Lifetime(
                  source.labels(), Instants.later(source.start(), ended.endsAt()), source.end()))
          .ifPresent(excess ->
              dependencies.holds().withoutGaps(excess).forEach(dependencies.rechecks()::doubt));
    }
  }

  /// When an alert expired, if that was after its real end. Only an expiry puts an occurrence on
  /// record beyond the time at which its rule reports that end.
  private Optional<Instant> expiryOf(Alert ended) {
    Stream<Period> stored =
        Optional.ofNullable(dependencies.alerts().get(ended.fingerprint()))
            .filter(each -> each.isExpired(dependencies.loop().now()))
            .map(Period::of)
            .stream();
    Stream<Period> recorded =
        dependencies.unnotified().of(ended.fingerprint()).sent().stream()
            .map(Occurrence::time)
            .filter(time -> time.end().isAfter(ended.updatedAt()));
    return Stream.concat(stored, recorded)
        .filter(Period.of(ended)::overlaps)
        .map(Period::end)
        .filter(ended.endsAt()::isBefore)
        .max(Comparator.naturalOrder());
  }

  /// Call it before the alert store gets a resolution.
  public void resolved(Alert ended, boolean fromRule) {
    Optional<Alert> open = storedOpen(ended);
    if (open.isPresent() && !EndTimes.isLate(ended)) {
      dependencies.rechecks().postpone(ended.fingerprint());
    }
    if (EndTimes.isLate(ended) && open.isPresent() && mayLoseResolution(ended)) {
      dependencies.rechecks().judge(ended.fingerprint(), ended.endsAt());
    }
    if (open.filter(stored -> stored.startsAt().isBefore(ended.endsAt())).isEmpty()) {
      return;
    }
    // A late end may rest on part of a backlog, and a rewind may join the next incident to it.
    if ((fromRule && EndTimes.isLate(ended)) || dependencies.holds().isSource(ended.labels())) {
      dependencies.unnotified().keep(ended, routesThatLack(ended));
    } else {
      dependencies.unnotified().add(ended, routesThatLack(ended));
    }
  }

  /// A hold keeps an alert from returning to the log after it was muted. An extra page may have
  /// passed a held source, which the same rewind has fire again.
  private boolean mayLoseResolution(Alert ended) {
    return routes(ended).stream().anyMatch(route -> !mutedKeys(ended, route).isEmpty())
        || (Period.of(ended).isWithdrawn()
            && dependencies.routing().get().canBeInhibited(ended)
            && progress.isOpen(ended));
  }

  /// Call it whenever an expiry is noticed, and before a group flushes it. That can be long after
  /// it happened, and only the record shows that the log may have forgotten it since.
  public void expired(Alert ended) {
    if (takesPartInInhibition(ended)
        && !dependencies.unnotified().of(ended.fingerprint()).covers(Period.of(ended))) {
      dependencies.unnotified().keep(ended, routesThatLack(ended));
    }
  }

  /// Call it for each new entry of the notification log. A notification that was under way when an
  /// alert ended has it as firing, so its route has got that incident after all.
  public void logged(LogKey key, LogEntry entry) {
    for (Fingerprint id : entry.firing()) {
      Alert ended = dependencies.alerts().get(id);
      if (ended != null
          && ended.isResolved(dependencies.loop().now())
          && entry.at().isAfter(ended.startsAt())) {
        notifiedAt(ended, key::equals);
      }
    }
  }

  private void notifiedAt(Alert ended, Predicate<LogKey> integrations) {
    routes(ended).stream()
        .filter(route -> dependencies.routing().get().keys(route, ended).anyMatch(integrations))
        .forEach(route -> dependencies.unnotified().notified(ended, route.id()));
  }

  public boolean takesPartInInhibition(Alert alert) {
    return dependencies.routing().get().canBeInhibited(alert)
        || dependencies.holds().isSource(alert.labels());
  }

  private Set<String> routesThatLack(Alert ended) {
    return routes(ended).stream()
        .filter(route -> lacks(ended, route))
        .map(Route::id)
        .collect(Collectors.toSet());
  }

  private boolean lacks(Alert ended, Route route) {
    BacklogRouting routing = dependencies.routing().get();
    return routing.firstKeys(route, ended, dependencies.loop().now()).findAny().isPresent()
        && routing
            .keys(route, ended)
            .noneMatch(key ->
                progress.hasGot(key, ended) || dependencies.mutedResolutions().hasGot(key, ended));
  }

  /// Applies the incidents of one alert that a rewind has found, oldest first.
  ///
  /// @param ended its occurrences that have been resolved, if it is a source
  public void rewound(List<Alert> incidents, List<Lifetime> ended) {
    Alert last = incidents.getLast();
    dependencies
        .unnotified()
        .correct(incidents)
        .ifPresent(from -> dependencies.rechecks().judge(last.fingerprint(), from));
    dependencies
        .holds()
        .firstWrongGap(incidents)
        .ifPresent(from -> dependencies.rechecks().judge(last.fingerprint(), from));
    Optional<Lifetime> open = firedSoFar(last).map(stored -> sinceExtraPages(stored, incidents));
    List<Lifetime> known = Stream.concat(ended.stream(), open.stream()).toList();
    List<Lifetime> inhibiting = dependencies.holds().isSource(last.labels()) ? known : List.of();
    var before = new LinkedHashSet<>(withoutGaps(inhibiting));
    dependencies
        .holds()
        .correct(
            open.map(Lifetime::start).orElse(last.startsAt()),
            known.stream().map(Lifetime::end).reduce(Instant.MIN, Instants::later),
            incidents);
    withoutGaps(inhibiting).forEach(before::remove);
    before.forEach(dependencies.rechecks()::doubt);
  }

  /// Checks all resolutions that this member knows to be muted. After a partition, its peers may
  /// not know of one, nor of the time in which its source fired.
  public void reopenMuted() {
    Instant now = dependencies.loop().now();
    List<Alert> ended =
        dependencies
            .mutedResolutions()
            .alerts()
            .flatMap(id -> Stream.ofNullable(dependencies.alerts().get(id)))
            .filter(
                each -> each.isResolved(now) && dependencies.routing().get().canBeInhibited(each))
            .toList();
    if (!ended.isEmpty()) {
      reopen(ended, past.get());
    }
  }

  /// After a partition, the store has lost a page of one side if the other's began later.
  private static Lifetime sinceExtraPages(Lifetime stored, List<Alert> incidents) {
    Instant start =
        incidents.stream()
            .filter(each -> Period.of(each).isWithdrawn())
            .map(Alert::startsAt)
            .reduce(stored.start(), Instants::earlier);
    return new Lifetime(stored.labels(), start, stored.end());
  }

  private List<Lifetime> withoutGaps(List<Lifetime> occurrences) {
    return occurrences.stream()
        .flatMap(each -> dependencies.holds().withoutGaps(each).stream())
        .toList();
  }

  /// The stored version of an alert, if it is open and no missed incident.
  private Optional<Alert> storedOpen(Alert alert) {
    return Optional.ofNullable(dependencies.alerts().get(alert.fingerprint()))
        .filter(stored ->
            !stored.isResolved(dependencies.loop().now())
                && !dependencies.table().isMissed(stored));
  }

  /// How long the stored version of an alert has been firing, if it is open.
  private Optional<Lifetime> firedSoFar(Alert alert) {
    return storedOpen(alert).map(stored -> Lifetime.of(soFar(stored)));
  }

  /// Ends an open alert now, or where its hold began. A peer's clock may be ahead.
  private Alert soFar(Alert open) {
    Instant end = dependencies.holds().endOf(open).orElse(dependencies.loop().now());
    return open.endingAt(Instants.later(end, open.startsAt()));
  }

  /// Notifies the incidents and resolutions that these entries of [Rechecks] bring to light.
  public void search(Map<Fingerprint, Recheck> due) {
    PastMuting truth = past.get();
    Predicate<Alert> doubted =
        truth.inhibitedBy(due.values().stream().flatMap(Recheck::doubts).toList());

    var stored = new ArrayList<Alert>();
    dependencies.alerts().forEach(each -> stored.add(each.alert()));

    Instant now = dependencies.loop().now();
    List<Alert> ended =
        stored.stream()
            .filter(each -> each.isResolved(now))
            .filter(each -> due.containsKey(each.fingerprint()) || doubted.test(each.endingAt(now)))
            .toList();
    ended.stream().filter(each -> each.isExpired(now)).forEach(this::expired);
    ended.forEach(
        each -> notifiedAt(each, key -> progress.isQueuedAsFiring(key, each.fingerprint())));
    Set<Fingerprint> reopened = reopen(ended, truth);

    // The store has another incident of an alert until its earlier ones are done.
    due.forEach((id, entry) -> {
      if (entry.judgesIncidents() && isQueued(id)) {
        dependencies.rechecks().judge(id, entry.from());
      }
    });
    for (Alert alert : stored) {
      Fingerprint id = alert.fingerprint();
      Instant from = due.containsKey(id) ? due.get(id).from() : Instant.MAX;
      List<Occurrence> suspects =
          unnotified(
              alert, time -> time.end().isAfter(from) || doubted.test(withTimes(alert, time)));
      if (suspects.isEmpty()) {
        continue;
      }
      // A skip would mute a reopened resolution again.
      if (isQueued(id) || reopened.contains(id)) {
        dependencies.rechecks().judge(id, suspects.getFirst().time().start());
      } else if (!alert.isResolved(now) || dependencies.table().hasRoom(alert)) {
        judge(alert, suspects, truth);
      }
    }
  }

  private boolean isQueued(Fingerprint alert) {
    return !dependencies.table().pending(alert).isEmpty();
  }

  /// The selected incidents of a stored alert that some route has not got, oldest first.
  private List<Occurrence> unnotified(Alert stored, Predicate<Period> selected) {
    Occurrences known = dependencies.unnotified().of(stored.fingerprint());
    if (!stored.isResolved(dependencies.loop().now())) {
      Alert soFar = soFar(stored);
      if (selected.test(Period.of(soFar))) {
        known = known.with(new Occurrence(Period.of(soFar), routesThatLack(soFar)));
      }
    }
    return known.unnotified().stream()
        .flatMap(each -> withoutGaps(stored, each))
        .filter(each -> !each.time().isWithdrawn() && selected.test(each.time()))
        .toList();
  }

  /// An alert would not have been notified between the incidents that a hold has joined.
  private Stream<Occurrence> withoutGaps(Alert alert, Occurrence joined) {
    var whole = new Lifetime(alert.labels(), joined.time().start(), joined.time().end());
    return dependencies.holds().withoutGaps(whole).stream()
        .map(part -> new Occurrence(part.time(), joined.unnotified()));
  }

  /// The routes that would not have notified an incident, and those that already have.
  private static Map<String, Skip> skips(
      Alert incident, Set<String> unnotified, List<Route> routes, PastMuting truth) {
    var skips = new HashMap<>(truth.skips(incident, routes));
    routes.stream()
        .filter(route -> !unnotified.contains(route.id()))
        .forEach(route -> skips.put(route.id(), Skip.NOTIFIED));
    return skips;
  }

  /// Sends a stored alert to the routes that would have notified its incidents. If it is open, it
  /// stands for them all. Otherwise the first is queued, and the others wait for the next search.
  private void judge(Alert stored, List<Occurrence> incidents, PastMuting truth) {
    List<Route> routes = routes(stored);
    var due = new LinkedHashSet<String>();
    for (Occurrence each : incidents) {
      Alert incident = withTimes(stored, each.time());
      Map<String, Skip> skips = skips(incident, each.unnotified(), routes, truth);
      if (skips.size() == routes.size()) {
        continue;
      }
      // A route that had only its beginning lacks the rest, which may prove a new incident.
      dependencies.unnotified().add(incident, skips.keySet());
      if (stored.isResolved(dependencies.loop().now())) {
        queue(stored, each.time(), skips);
        dependencies.rechecks().judge(stored.fingerprint(), each.time().end());
        return;
      }
      progress.unawareRoutes(stored).stream()
          .filter(route -> !skips.containsKey(route))
          .forEach(due::add);
    }
    if (!due.isEmpty()) {
      dependencies.exemptions().grant(stored, List.copyOf(due));
    }
  }

  /// An incident replaces its own stored version. If a later one is stored, it waits for its turn.
  private void queue(Alert stored, Period time, Map<String, Skip> skips) {
    Alert incident = withTimes(stored, time);
    // An entry that is done stays so, and a millisecond more gives the incident another.
    while (dependencies.table().of(incident).isPresent()) {
      incident = withTimes(stored, new Period(incident.startsAt().minusMillis(1), time.end()));
    }
    boolean isStored = stored.startsAt().isBefore(time.end());
    var _ =
        dependencies
            .table()
            .put(
                new BacklogEntry(
                    incident,
                    isStored ? Phase.FIRING : Phase.WAITING,
                    incident.updatedAt(),
                    dependencies.peers().self(),
                    skips));
  }

  private Alert withTimes(Alert stored, Period time) {
    return new Alert(
        stored.labels(),
        stored.annotations(),
        time.start(),
        time.end(),
        Instants.later(dependencies.loop().now(), time.end()),
        stored.generatorUrl(),
        false);
  }

  /// Has the muted resolutions of incidents sent after all, if nothing muted their real ends.
  /// Returns the alerts that had one. They are judged later, or a skip would mute it again.
  private Set<Fingerprint> reopen(List<Alert> ended, PastMuting truth) {
    record Target(LogKey key, Duration repeatInterval) {}
    var due = new LinkedHashMap<Target, Set<Fingerprint>>();
    for (Alert alert : ended) {
      var unmuted = new LinkedHashSet<String>();
      List<String> aboutToMute =
          truth.shouldHaveInhibited(alert) ? progress.openRoutes(alert) : List.of();
      for (Route route : routes(alert)) {
        List<LogKey> muted = mutedKeys(alert, route);
        if ((muted.isEmpty() && !aboutToMute.contains(route.id()))
            || truth.mutesEnd(alert, route)) {
          continue;
        }
        unmuted.add(route.id());
        for (LogKey key : muted) {
          due.computeIfAbsent(new Target(key, route.repeatInterval()), _ -> new HashSet<>())
              .add(alert.fingerprint());
        }
      }
      if (!unmuted.isEmpty()) {
        exempt(alert, unmuted);
      }
    }
    NotificationLog log = dependencies.notifications().log();
    due.forEach((target, alerts) ->
        log.doubt(
            target.key(), log.basis(target.key(), Set.of()), alerts, target.repeatInterval()));
    return due.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
  }

  /// The integrations of a route that have an alert as firing, and await no resolution.
  private List<LogKey> mutedKeys(Alert alert, Route route) {
    return dependencies
        .routing()
        .get()
        .keys(route, alert)
        .filter(key -> dependencies.mutedResolutions().contains(key, alert.fingerprint()))
        .toList();
  }

  /// Lets a resolution pass what mutes its alert now, or did when its incident was judged.
  private void exempt(Alert ended, Set<String> routes) {
    dependencies.exemptions().grant(ended, List.copyOf(routes));
    dependencies
        .table()
        .missed(ended)
        .ifPresent(entry -> {
          var skips = new HashMap<>(entry.skips());
          skips.keySet().removeAll(routes);
          var _ = dependencies.table().put(entry.skipping(skips));
        });
  }

  private List<Route> routes(Alert alert) {
    return dependencies.routing().get().routes(alert);
  }
}
