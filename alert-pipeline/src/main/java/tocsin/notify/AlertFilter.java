package tocsin.notify;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.nflog.Basis;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.notify.plan.Eligibility;
import tocsin.routing.Route;

/// Applies routing and muting to the alerts of one key, at one instant. Several routes can share a
/// key, such as a day and a night route. An alert is muted only if all of them mute it.
final class AlertFilter {
  private final LogKey key;
  private final TargetResolver targets;
  private final Set<Fingerprint> open;
  private final Set<Fingerprint> notified;
  private final Set<Fingerprint> due;
  private final Instant now;
  private final List<Source> sources = new ArrayList<>();

  private record Source(PendingFlush pending, Predicate<Alert> wants) {}

  /// @param flushes newest first; at least one
  /// @param log what the receiver has been sent
  /// @param due the alerts that an earlier plan was to send as firing
  AlertFilter(
      LogKey key,
      List<PendingFlush> flushes,
      TargetResolver targets,
      Basis log,
      Set<Fingerprint> due,
      Instant now) {
    this.key = key;
    this.targets = targets;
    this.open = log.open();
    this.notified = log.last().map(LogEntry::notified).orElse(Set.of());
    this.due = due;
    this.now = now;
    flushes.forEach(
        each -> sources.add(new Source(each, targets.wants(key, each.role(), each.flush()))));
  }

  Eligibility eligibility(Alert alert) {
    // A hold causes no first notification, but does not cancel one that was already due.
    Fingerprint id = alert.fingerprint();
    if (!open.contains(id) && !due.contains(id) && isHeld(alert)) {
      return new Eligibility.Excluded();
    }
    boolean wanted = false;
    Optional<String> muted = Optional.empty();
    for (Source source : sources) {
      if (!accepts(source, alert)) {
        continue;
      }
      wanted = true;
      if (source.pending().contains(alert)) {
        muted = mutedBy(alert, source.pending().flush());
        if (muted.isEmpty()) {
          return new Eligibility.Flushed();
        }
      }
    }
    Flush newest = sources.getFirst().pending().flush();
    for (Route route : targets.routes(alert, key)) {
      if (wanted || route.receiver().equals(key.receiver())) {
        muted = targets.rules().muting().mutedBy(alert, route, newest.now(), now);
        if (muted.isEmpty()) {
          return new Eligibility.Routed();
        }
      }
    }
    // A step no longer wants a muted alert, but has it as firing until its resolution is sent.
    if (!wanted && (!open.contains(id) || mutedBy(alert, newest).isEmpty())) {
      return new Eligibility.Excluded();
    }
    return muted
        .or(() -> mutedBy(alert, newest))
        .<Eligibility>map(Eligibility.Muted::new)
        .orElseGet(Eligibility.Unrouted::new);
  }

  /// The flushes that contribute at least one unmuted alert, newest first.
  List<PendingFlush> active() {
    var active = new ArrayList<PendingFlush>(1);
    for (Source source : sources) {
      Flush flush = source.pending().flush();
      for (Alert alert : flush.alerts()) {
        if (accepts(source, alert) && mutedBy(alert, flush).isEmpty()) {
          active.add(source.pending());
          break;
        }
      }
    }
    return active;
  }

  private boolean isHeld(Alert alert) {
    for (Source source : sources) {
      if (!targets.rules().muting().isHeld(alert, source.pending().flush().route())) {
        return false;
      }
    }
    return true;
  }

  private boolean accepts(Source source, Alert alert) {
    if (source.wants().test(alert)) {
      return true;
    }
    // A step whose outcome is unknown is not retried after an acknowledgement or a handoff.
    boolean isStep =
        source.pending().role() instanceof DeliveryTarget.Escalation && !alert.isResolved(now);
    return open.contains(alert.fingerprint())
        && (!isStep || notified.contains(alert.fingerprint()));
  }

  private Optional<String> mutedBy(Alert alert, Flush flush) {
    return targets.rules().muting().mutedBy(alert, flush.route(), flush.now(), now);
  }
}
