package tocsin.late.missed;

import static tocsin.duration.Instants.later;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.alerts.AlertStore;
import tocsin.cluster.RendezvousHash;
import tocsin.history.Event;
import tocsin.history.Recorder;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.late.missed.BacklogEntry.Phase;
import tocsin.late.missed.BacklogEntry.Skip;
import tocsin.late.missed.BacklogTable.Outcome;
import tocsin.loop.EventLoop;
import tocsin.notify.Peers;
import tocsin.reason.Reason;
import tocsin.routing.Route;

/// Takes the entries of one alert through the alert store, one at a time and oldest first. Delivery
/// sees only an alert that fires and resolves, so its guarantees apply unchanged.
///
/// - A waiting incident is judged by [PastMuting] once the previous one's resolution is delivered.
///   If no route would have notified it, it is stored as resolved and is done.
/// - Otherwise it is stored as firing. When that is delivered, it is stored as resolved and is
///   done.
/// - An incident from `HiddenIncidents` that is the stored one starts with that step, once the
///   routes that got it have its resolution.
/// - A waiting alert that still fires is stored when its turn comes. After `maxHold` it is stored
///   anyway, and the incidents before it are coalesced.
///
/// Invariants: only the owner of the first entry writes, and a peer takes over when it is gone. A
/// notified alert that still fires is never replaced. Each step can be repeated after a crash.
public final class BacklogSequencer {
  private static final BacklogTiming TIMING = BacklogTiming.DEFAULT;

  private final Dependencies dependencies;
  private final BacklogTable table;
  private final DeliveryProgress progress;
  private final Map<Fingerprint, Observation> observed = new HashMap<>();
  private final Instant startedAt;

  /// What a timeout applies to. A change starts it again.
  private record Situation(BacklogEntry.Key key, Phase phase, String owner, boolean ownerIsLive) {}

  private record Observation(Situation situation, long sinceNanos) {}

  /// Dependencies.
  ///
  /// @param unnotified records an incident with the IDs of the routes that do not get it
  public record Dependencies(
      EventLoop loop,
      Peers peers,
      BacklogTable table,
      AlertStore alerts,
      Writer writer,
      Recorder recorder,
      Supplier<BacklogRouting> routing,
      BiConsumer<Alert, Set<String>> unnotified) {}

  /// Writes to the alert store.
  @FunctionalInterface
  public interface Writer {
    /// Replaces an alert, and returns false if a limit rejected it.
    ///
    /// @param origin what the history says about it
    boolean replace(Alert alert, String origin);
  }

  public BacklogSequencer(Dependencies dependencies, DeliveryProgress progress) {
    this.dependencies = dependencies;
    this.table = dependencies.table();
    this.progress = progress;
    this.startedAt = dependencies.loop().now();
    table.watch(entry -> {
      if (table.pending(entry.key().alert()).isEmpty()) {
        observed.remove(entry.key().alert());
      }
    });
  }

  /// Makes at most one transition for an alert that has pending entries.
  public void step(Fingerprint alert, Supplier<PastMuting> past) {
    List<BacklogEntry> entries = table.pending(alert);
    BacklogEntry first = entries.getFirst();
    Duration waited = waited(first);
    if (!first.owner().equals(dependencies.peers().self())) {
      takeOver(first, waited);
    } else if (isOverdue(entries.getLast())) {
      entries.subList(0, entries.size() - 1).forEach(this::overtake);
      release(entries.getLast());
    } else if (first.phase() == Phase.FIRING) {
      fire(first, waited);
    } else if (isReady(first, waited)) {
      if (first.isMissed()) {
        judge(first, past.get());
      } else {
        release(first);
      }
    }
  }

  private Duration waited(BacklogEntry first) {
    var situation = new Situation(first.key(), first.phase(), first.owner(), hasOwner(first));
    long now = dependencies.loop().monotonicNanos();
    Observation seen =
        observed.merge(
            first.key().alert(),
            new Observation(situation, now),
            (old, fresh) -> old.situation().equals(situation) ? old : fresh);
    return Duration.ofNanos(now - seen.sinceNanos());
  }

  private boolean hasOwner(BacklogEntry entry) {
    return dependencies.peers().live().contains(entry.owner());
  }

  private void takeOver(BacklogEntry entry, Duration waited) {
    String self = dependencies.peers().self();
    int rank =
        RendezvousHash.rank(dependencies.peers().live(), self, entry.key().alert().toString());
    Duration turn = TIMING.takeover().multipliedBy(rank + 1L);
    if (waited.compareTo(hasOwner(entry) ? turn.plus(TIMING.stalled()) : turn) >= 0) {
      var _ = table.put(entry.ownedBy(self));
    }
  }

  /// Time in which this member was down does not count.
  private boolean isOverdue(BacklogEntry last) {
    return !last.isMissed() && hasPassed(later(last.since(), startedAt), TIMING.maxHold());
  }

  private boolean isReady(BacklogEntry entry, Duration waited) {
    Alert alert = entry.alert();
    // An alert that still fires must be stored before `Rechecks` has it judged by its past.
    Duration sourceWait = TIMING.sourceWait().dividedBy(entry.isMissed() ? 1 : 2);
    if (dependencies.routing().get().canBeInhibited(alert)
        && !hasPassed(later(entry.since(), startedAt), sourceWait)) {
      return false;
    }
    return stored(entry).filter(this::isFiring).isPresent()
        || !progress.awaitsResolution(alert)
        || waited.compareTo(TIMING.deliveryTimeout()) >= 0;
  }

  private void judge(BacklogEntry waiting, PastMuting past) {
    List<Route> routes = dependencies.routing().get().routes(waiting.alert());
    Map<String, Skip> skips = new HashMap<>(past.skips(waiting.alert(), routes));
    skips.putAll(waiting.skips());
    Optional<Alert> stored = stored(waiting);
    Optional<Alert> same = stored.filter(alert -> BacklogEntry.isVersionOf(waiting.alert(), alert));
    List<String> open = same.map(progress::openRoutes).orElse(List.of());
    open.forEach(skips::remove);
    boolean hasEnded = same.filter(BacklogSequencer::isResolvedBySender).isPresent();
    if (!hasEnded) {
      dependencies.unnotified().accept(waiting.alert(), skips.keySet());
    }
    if (hasEnded || (!open.isEmpty() && open.size() + skips.size() == routes.size())) {
      // It was notified as it began, so only its end can be missing. The entry stays firing,
      // so that it does not count as missed.
      store(waiting, waiting.alert());
      finish(waiting.skipping(skips).with(waiting.alert().endingAt(now().plus(TIMING.expiry()))));
    } else if (skips.size() == routes.size()) {
      skip(waiting.skipping(skips), same.isPresent());
    } else if (same.isPresent() || stored.filter(this::isFiring).map(this::hold).orElse(true)) {
      // The firing version follows one step later, so that peers have the entry first.
      Instant since = later(now(), stored.map(Alert::updatedAt).orElse(Instant.MIN));
      var _ = table.put(waiting.skipping(skips).in(Phase.FIRING, since));
    } else {
      coalesce(waiting, "the alert is firing already");
    }
  }

  private void skip(BacklogEntry incident, boolean isStored) {
    boolean isNewest =
        stored(incident)
            .filter(alert -> isFiring(alert) || isLater(alert, incident) || progress.isOpen(alert))
            .isEmpty();
    finish(incident);
    if (isStored || isNewest) {
      store(incident, incident.alert());
    }
    List<Skip> skips =
        incident.skips().values().stream().sorted(Comparator.comparing(Skip::text)).toList();
    var detail =
        new Detail.IncidentSkipped(
            skips.stream().map(Skip::reason).findFirst().orElse(Reason.UNKNOWN),
            skips.stream().map(Skip::text).distinct().collect(Collectors.joining("; ")),
            incident.origin());
    table.count(Outcome.SKIPPED);
    dependencies
        .recorder()
        .add(Event.of(now(), Event.Kind.HELD, incident.alert().labels(), detail));
  }

  /// Moves a firing alert behind the missed incidents, unless it has been notified.
  private boolean hold(Alert current) {
    if (table.of(current).isPresent()
        || !isLater(current, table.pending(current.fingerprint()).getFirst())
        || progress.isOpen(current)
        || !table.hasRoom(current)) {
      return false;
    }
    var _ = table.put(BacklogEntry.waiting(current, now(), dependencies.peers().self()));
    return true;
  }

  private void fire(BacklogEntry incident, Duration waited) {
    Optional<Alert> stored = stored(incident);
    Optional<Alert> same =
        stored.filter(alert -> BacklogEntry.Key.of(alert).equals(incident.key()));
    boolean timedOut = waited.compareTo(TIMING.deliveryTimeout()) >= 0;
    if (same.filter(BacklogSequencer::isResolvedBySender)
        .filter(alert -> !alert.updatedAt().isBefore(incident.since()))
        .isPresent()) {
      finish(incident);
      table.count(Outcome.NOTIFIED);
    } else if (same.isEmpty() && stored.filter(alert -> displaces(alert, incident)).isPresent()) {
      coalesce(incident, "a later incident of the alert came first");
    } else if (stored.filter(incident::follows).isPresent()) {
      if (timedOut || !progress.awaitsResolution(incident.alert())) {
        storeAsFiring(includingOpenRoutes(incident));
      }
    } else if (same.filter(alert -> !needsRefresh(alert)).isEmpty()) {
      storeAsFiring(incident);
    } else if ((timedOut || !progress.awaitsFiring(incident)) && !progress.wouldBeLost(incident)) {
      store(incident, incident.alert());
      finish(incident);
      table.count(Outcome.NOTIFIED);
    }
  }

  private void storeAsFiring(BacklogEntry incident) {
    if (!store(incident, incident.alert().endingAt(now().plus(TIMING.expiry())))) {
      finish(incident);
      withhold(incident, Outcome.DROPPED, "an alert limit was reached");
    }
  }

  /// A skip would keep the resolution from a receiver that has not accepted it yet.
  private BacklogEntry includingOpenRoutes(BacklogEntry incident) {
    var skips = new HashMap<>(incident.skips());
    progress.openRoutes(incident.alert()).forEach(skips::remove);
    BacklogEntry changed = incident.skipping(skips);
    if (!changed.equals(incident)) {
      var _ = table.put(changed);
    }
    return changed;
  }

  /// Whether another incident was stored since this one's turn came, and must stay.
  private boolean displaces(Alert other, BacklogEntry incident) {
    if (BacklogEntry.isVersionOf(incident.alert(), other)
        || table.of(other).filter(entry -> entry.phase() == Phase.WAITING).isPresent()) {
      return false;
    }
    return isFiring(other)
        || (isLater(other, incident) && other.updatedAt().isAfter(incident.since()));
  }

  private boolean needsRefresh(Alert firing) {
    return firing.isResolved(now().plus(TIMING.expiry().dividedBy(2)));
  }

  private void overtake(BacklogEntry entry) {
    if (entry.isMissed()) {
      coalesce(entry, "the alert fires again, and could wait no longer");
    } else {
      finish(entry);
    }
  }

  /// An alert that expired while it waited is still notified.
  private void release(BacklogEntry held) {
    Alert alert = held.alert();
    Alert firing = isFiring(alert) ? alert : alert.endingAt(now().plus(TIMING.expiry()));
    dependencies.writer().replace(firing.heardAt(now()), "after the rest of a backlog");
    finish(held);
  }

  private void coalesce(BacklogEntry incident, String reason) {
    finish(incident);
    withhold(incident, Outcome.COALESCED, reason);
  }

  private void withhold(BacklogEntry incident, Outcome outcome, String reason) {
    table.count(outcome);
    dependencies.recorder().add(withheld(incident, reason, now()));
  }

  /// The history's record of an incident that gets no notifications of its own.
  ///
  /// @param reason names no alert
  public static Event withheld(BacklogEntry incident, String reason, Instant now) {
    return Event.of(
        now,
        Event.Kind.HELD,
        incident.alert().labels(),
        new Detail.Note(reason + " (" + incident.origin() + ")"));
  }

  private boolean store(BacklogEntry incident, Alert version) {
    return dependencies.writer().replace(version.heardAt(now()), incident.origin());
  }

  private void finish(BacklogEntry entry) {
    var _ = table.put(entry.in(Phase.DONE, now()));
  }

  private Optional<Alert> stored(BacklogEntry entry) {
    return Optional.ofNullable(dependencies.alerts().get(entry.key().alert()));
  }

  private boolean isFiring(Alert alert) {
    return !alert.isResolved(now());
  }

  private static boolean isResolvedBySender(Alert alert) {
    return alert.isResolved(alert.updatedAt());
  }

  private static boolean isLater(Alert alert, BacklogEntry than) {
    return BacklogEntry.Key.of(alert).startsAt().isAfter(than.key().startsAt());
  }

  private boolean hasPassed(Instant since, Duration timeout) {
    return !now().isBefore(since.plus(timeout));
  }

  private Instant now() {
    return dependencies.loop().now();
  }
}
