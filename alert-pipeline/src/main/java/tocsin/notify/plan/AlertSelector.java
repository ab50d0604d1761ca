package tocsin.notify.plan;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tocsin.alert.Alert;
import tocsin.alert.AlertOrder;
import tocsin.duration.Instants;
import tocsin.incident.continuity.Continuity;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogEntry;
import tocsin.replica.Replication;

/// The planner's first stage: refreshes the flushed alerts, adds those left over from earlier
/// flushes, and applies muting.
final class AlertSelector {
  /// Late alerts per group and integration. A delivery keeps a copy of each.
  static final int MAX_LATE = 10_000;

  private final PlanInput input;
  private final Deduplication log;
  private final MuteAction muteAction;
  private final boolean resolvesWhenMuted;
  private final Instant now;
  private final Set<Fingerprint> notified;
  private final List<Alert> alerts = new ArrayList<>();
  private final Set<Fingerprint> firing = new HashSet<>();
  private final Set<Fingerprint> resolved = new HashSet<>();
  private final List<Alert> late = new ArrayList<>();
  private final List<Alert> routedFiring = new ArrayList<>();
  private final List<Alert> unroutedFiring = new ArrayList<>();
  private final Map<Fingerprint, MutedAlert> mutedFiring = new LinkedHashMap<>();
  private final Set<Fingerprint> mutedResolved = new HashSet<>();
  private final Set<String> despite = new TreeSet<>();
  private int mutedIncluded;
  private int overflow;
  private boolean hasFlushedFiring;

  private record MutedAlert(Alert alert, String by) {}

  private AlertSelector(PlanInput input, MuteAction muteAction) {
    this.input = input;
    this.log = input.log();
    this.muteAction = muteAction;
    this.resolvesWhenMuted = muteAction != MuteAction.IGNORE || input.closesIncidents();
    this.now = input.now();
    this.notified = log.last().map(LogEntry::notified).orElse(Set.of());
  }

  static Selection select(PlanInput input, MuteAction muteAction) {
    return new AlertSelector(input, muteAction).run();
  }

  private Selection run() {
    var leftOver = new HashSet<>(input.due());
    leftOver.addAll(log.open());
    for (Alert alert : input.flushed()) {
      leftOver.remove(alert.fingerprint());
      add(refresh(alert), alert.isResolved(now));
    }
    int sorted = alerts.size();
    for (Fingerprint id : leftOver) {
      Alert alert = input.latest().apply(id);
      if (alert != null) {
        add(alert.isResolved(now) ? alert : asFiring(alert), false);
      }
    }
    completeGroup();
    if (muteAction == MuteAction.TREAT_MUTE_AS_RESOLVED) {
      resolveMutedGroup();
    }
    var unsent = new HashSet<>(firing);
    unsent.removeAll(notified);
    return new Selection(
        sorted == alerts.size() ? alerts : AlertOrder.sorted(alerts),
        firing,
        resolved,
        unsent,
        late,
        overflow,
        omitted(),
        despite,
        now);
  }

  /// Applies what has happened to an alert since its flush. An expiry waits for the next flush,
  /// because the source may still refresh the alert.
  private Alert refresh(Alert flushed) {
    Fingerprint id = flushed.fingerprint();
    Alert latest = input.latest().apply(id);
    if (latest == null || (latest.isResolved(now) && flushed.isResolved(now))) {
      return flushed;
    }
    if (latest.isResolved(now)) {
      return !latest.isExpired(now) || isResolutionLogged(latest) ? latest : flushed;
    }
    if (!flushed.isResolved(now)) {
      // An occurrence whose resolution has been sent must not fire again.
      boolean replaced =
          resolutionLoggedAt(flushed).isPresent()
              && Continuity.isNew(latest, flushed.startsAt(), Evidence.END_FLUSHED);
      return replaced ? asFiring(latest) : flushed;
    }
    boolean continues = notified.contains(id) || latest.startsAt().equals(flushed.startsAt());
    return continues ? asFiring(latest) : flushed;
  }

  private void add(Alert alert, boolean resolvedAtFlush) {
    Eligibility eligibility = input.eligibility().apply(alert);
    if (alert.isResolved(now)) {
      addResolved(alert, eligibility, resolvedAtFlush);
    } else {
      addFiring(alert, eligibility);
    }
  }

  private void addFiring(Alert alert, Eligibility eligibility) {
    Fingerprint id = alert.fingerprint();
    switch (eligibility) {
      case Eligibility.Flushed _ -> {
        hasFlushedFiring = true;
        include(alert);
      }
      case Eligibility.Routed _ when input.due().contains(id) -> include(alert);
      case Eligibility.Routed _ -> routedFiring.add(alert);
      case Eligibility.Unrouted _ when log.open().contains(id) -> unroutedFiring.add(alert);
      case Eligibility.Muted(String by) -> mutedFiring.put(id, new MutedAlert(alert, by));
      case Eligibility.Unrouted _, Eligibility.Excluded _ -> {}
    }
  }

  private void addResolved(Alert alert, Eligibility eligibility, boolean resolvedAtFlush) {
    switch (eligibility) {
      case Eligibility.Flushed _ ->
          addUnmutedResolved(
              alert, (resolvedAtFlush && log.sendResolved()) || isResolutionLogged(alert));
      case Eligibility.Routed _, Eligibility.Unrouted _ -> addUnmutedResolved(alert, false);
      case Eligibility.Muted(String by) when log.open().contains(alert.fingerprint()) -> {
        if (resolvesWhenMuted) {
          despite.add(by);
          mutedIncluded++;
          include(alert);
        } else {
          mutedResolved.add(alert.fingerprint());
        }
      }
      case Eligibility.Muted _, Eligibility.Excluded _ -> {}
    }
  }

  private void addUnmutedResolved(Alert alert, boolean listedAnyway) {
    Fingerprint id = alert.fingerprint();
    if (input.due().contains(id) && !isLogged(alert)) {
      if (late.size() < MAX_LATE) {
        late.add(alert);
        include(asFiring(alert));
        return;
      }
      overflow++;
    }
    if (listedAnyway || log.open().contains(id)) {
      include(alert);
    }
  }

  /// Whether the log has this occurrence as delivered, in any state. An alert in doubt is not.
  private boolean isLogged(Alert alert) {
    Fingerprint id = alert.fingerprint();
    return notified.contains(id)
        || isResolutionLogged(alert)
        || log.last()
            .filter(last ->
                last.firing().contains(id)
                    && !Continuity.isNew(alert, last.at(), Evidence.END_FLUSHED))
            .isPresent();
  }

  /// Whether the log has the resolution of this occurrence, rather than of an earlier one.
  private boolean isResolutionLogged(Alert alert) {
    return resolutionLoggedAt(alert)
        .filter(at -> at.plus(Replication.CLOCKS_APART).isAfter(alert.endsAt()))
        .isPresent();
  }

  /// When the last notification resolved the alert, if that was after this occurrence began.
  private Optional<Instant> resolutionLoggedAt(Alert alert) {
    return log.last()
        .filter(last -> last.resolved().contains(alert.fingerprint()))
        .map(LogEntry::at)
        .filter(alert.startsAt()::isBefore);
  }

  /// A notification that consists of left-over alerts must not suggest that nothing else fires.
  private void completeGroup() {
    if (alerts.isEmpty() || hasFlushedFiring) {
      return;
    }
    routedFiring.forEach(this::include);
    routedFiring.clear();
    if (firing.isEmpty() && !input.closesIncidents()) {
      unroutedFiring.forEach(this::include);
      unroutedFiring.clear();
    }
  }

  /// Presents the notified alerts as resolved, if all that fire are muted.
  private void resolveMutedGroup() {
    if (!firing.isEmpty() || !routedFiring.isEmpty()) {
      return;
    }
    mutedFiring.forEach((id, muted) -> {
      if (log.open().contains(id)) {
        despite.add(muted.by());
        mutedIncluded++;
        Instant start = Instants.earlier(muted.alert().startsAt(), now);
        Alert alert = muted.alert();
        include(
            new Alert(
                alert.labels(),
                alert.annotations(),
                start,
                now,
                now,
                alert.generatorUrl(),
                false,
                alert.offsets()));
      }
    });
    mutedFiring.clear();
  }

  private Selection.Omitted omitted() {
    var outside = new HashSet<Fingerprint>();
    routedFiring.forEach(alert -> outside.add(alert.fingerprint()));
    unroutedFiring.forEach(alert -> outside.add(alert.fingerprint()));
    var keepOpen = new HashSet<Fingerprint>();
    if (input.closesIncidents()) {
      keepOpen.addAll(outside);
      keepOpen.addAll(mutedFiring.keySet());
      // A muted alert that was never notified holds back only a resolution that is muted too.
      if (mutedIncluded < alerts.size()) {
        keepOpen.retainAll(log.open());
      }
    } else if (resolvesWhenMuted) {
      mutedFiring.keySet().stream().filter(log.open()::contains).forEach(keepOpen::add);
    }
    outside.retainAll(notified);
    return new Selection.Omitted(outside, keepOpen, mutedResolved);
  }

  private void include(Alert alert) {
    alerts.add(alert);
    (alert.isResolved(now) ? resolved : firing).add(alert.fingerprint());
  }

  private static Alert asFiring(Alert alert) {
    return alert.endingAt(Instant.MAX);
  }
}
