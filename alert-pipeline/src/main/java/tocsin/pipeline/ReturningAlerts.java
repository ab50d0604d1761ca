package tocsin.pipeline;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alert.EventLabels;
import tocsin.alerts.AlertStore;
import tocsin.duration.Instants;
import tocsin.incident.continuity.Continuity;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.incident.continuity.NewIncident;
import tocsin.incident.continuity.Outages;
import tocsin.incident.continuity.Outages.Outage;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.notify.Notifications;
import tocsin.notify.Peers;

/// Asks [Continuity] about the alerts that this member gets, from a sender or a peer, after an
/// outage or a restore. Only the arrival shows when an alert was last heard of: afterwards the
/// store has merged the two versions.
///
/// A member that starts gets alerts before it has the state of its peers, so it decides later.
/// Confined to the pipeline's loop.
final class ReturningAlerts {
  private final EventLoop loop;
  private final Peers peers;
  private final AlertStore alerts;
  private final Outages outages;
  private final Notifications notifications;
  private final Map<Fingerprint, Arrival> undecided = new LinkedHashMap<>();
  private boolean open;

  private enum Origin {
    SENDER,
    PEER,
    HOLD
  }

  /// @param lastHeard when it was last known to fire; empty if this member had no version of it
  private record Arrival(Alert alert, Optional<Instant> lastHeard, Origin origin) {
    /// The first version that a peer sends to an empty member can be that of the backup.
    Arrival followedBy(Arrival next) {
      return lastHeard.isEmpty() ? next : new Arrival(next.alert, lastHeard, next.origin);
    }
  }

  ReturningAlerts(
      EventLoop loop,
      Peers peers,
      AlertStore alerts,
      Outages outages,
      Notifications notifications) {
    this.loop = loop;
    this.peers = peers;
    this.alerts = alerts;
    this.outages = outages;
    this.notifications = notifications;
  }

  void open() {
    open = true;
    decide();
    peers.watch(() -> loop.executeUnbounded(this::decide));
  }

  void replicated(@Nullable Alert known, Alert version) {
    note(known, version, Origin.PEER);
  }

  void arrived(@Nullable Alert known, Alert posted) {
    note(known, posted, Origin.SENDER);
  }

  private void note(@Nullable Alert known, Alert posted, Origin origin) {
    if (posted.isResolved(loop.now())) {
      return;
    }
    if (known == null) {
      add(new Arrival(posted, Optional.empty(), origin));
    } else if (known.isResolved(loop.now()) || hasOwnStart(posted) || isFromBackup(known)) {
      Instant lastHeard =
          Instants.later(known.startsAt(), Instants.earlier(known.updatedAt(), known.endsAt()));
      if (Continuity.isNew(posted, lastHeard, Evidence.OUTAGE)) {
        add(new Arrival(posted, Optional.of(lastHeard), origin));
      }
    }
  }

  /// An alert without a start gets its time of arrival, so its refresh shows nothing. The alert of
  /// an event gets that time only when it begins a new incident.
  private static boolean hasOwnStart(Alert posted) {
    return !posted.startsAt().equals(posted.updatedAt()) || EventLabels.isEvent(posted.labels());
  }

  /// Its incident may have ended since, and a repeated page does less harm than a missed one.
  private boolean isFromBackup(Alert known) {
    Outage outage = outages.last().orElse(null);
    return outage != null && outage.restored() && known.updatedAt().isBefore(outage.until());
  }

  /// A rule keeps the start of a held alert that fires again.
  ///
  /// @param heldEnd the end that it would have got
  void holdEnded(Alert alert, Instant heldEnd) {
    add(new Arrival(alert, Optional.of(heldEnd), Origin.HOLD));
  }

  private void add(Arrival arrival) {
    if (isInformed() && judge(arrival).isEmpty()) {
      return;
    }
    if (undecided.isEmpty()) {
      loop.executeUnbounded(this::decide);
    }
    undecided.merge(arrival.alert().fingerprint(), arrival, Arrival::followedBy);
  }

  private boolean isInformed() {
    return open && peers.isInformed();
  }

  /// Begins the new incidents among the arrivals. Call it before a flush too.
  void decide() {
    if (undecided.isEmpty() || !isInformed()) {
      return;
    }
    List<NewIncident> found =
        undecided.values().stream().flatMap(each -> judge(each).stream()).toList();
    undecided.clear();
    found.forEach(this::keepOwnStart);
    notifications.begin(found);
  }

  private Optional<NewIncident> judge(Arrival arrival) {
    Outage outage = outages.last().orElse(null);
    if (outage == null) {
      return Optional.empty();
    }
    Instant known = arrival.lastHeard().orElse(outage.from());
    Evidence evidence =
        !outage.restored()
            ? Evidence.OUTAGE
            : arrival.origin() == Origin.HOLD ? Evidence.HELD_IN_BACKUP : Evidence.RESTORE;
    Alert alert = arrival.alert();
    // This member may have stopped before its peers did.
    boolean isOldVersion =
        arrival.origin() == Origin.PEER && alert.updatedAt().isBefore(outage.until());
    if (known.isAfter(outage.until())
        || isOldVersion
        || !Continuity.isNew(alert, known, evidence)) {
      return Optional.empty();
    }
    // Peers may have heard of an unknown alert since. Then nothing of it is older than the
    // outage.
    Instant start = Instants.earlier(alert.startsAt(), alert.updatedAt());
    Instant boundary =
        arrival.lastHeard().isPresent()
            ? Instants.later(start, outage.until())
            : Instants.earlier(start, outage.until());
    return Optional.of(new NewIncident(alert, evidence, boundary));
  }

  /// The store has given it the start of the earlier incident, if that had not expired.
  private void keepOwnStart(NewIncident incident) {
    Alert posted = incident.alert();
    Alert stored = alerts.get(posted.fingerprint());
    if (stored != null
        && !stored.isResolved(loop.now())
        && stored.startsAt().isBefore(Instants.earlier(posted.startsAt(), incident.boundary()))) {
      alerts.replace(
          stored.updatedAt().isAfter(posted.updatedAt())
              ? posted.endingAt(stored.endsAt())
              : posted);
    }
  }
}
