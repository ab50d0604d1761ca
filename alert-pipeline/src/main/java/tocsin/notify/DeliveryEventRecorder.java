package tocsin.notify;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.Recorder;
import tocsin.history.detail.Detail;
import tocsin.history.detail.Detail.Attempt.Trigger;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.notify.delivery.DeliveryEvent;
import tocsin.notify.delivery.DeliveryMachine;
import tocsin.notify.delivery.DeliveryState;
import tocsin.notify.delivery.Effect;
import tocsin.notify.delivery.SendFailure;
import tocsin.notify.lease.LeaseResult;
import tocsin.notify.lease.PeerWait;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.Selection;
import tocsin.notify.plan.SkipReason;
import tocsin.reason.Reason;
import tocsin.replica.WriteResult;

/// Renders the steps of deliveries as history events, log lines and metrics.
final class DeliveryEventRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(Notifications.class);

  private final EventLoop loop;
  private final Recorder history;
  private final NotifyMetrics metrics;
  private final RepeatedWarning notDurable;
  private final Map<LogKey, Reported> reported = new HashMap<>();

  /// What has been reported about a pending notification.
  private static final class Reported {
    boolean started;
    boolean heldInMinority;
    String lastCause = "";

    /// The last retryable failure since the newest flush.
    @Nullable SendFailure failure;
  }

  DeliveryEventRecorder(EventLoop loop, Recorder history, NotifyMetrics metrics) {
    this.loop = loop;
    this.history = history;
    this.metrics = metrics;
    this.notDurable =
        new RepeatedWarning(
            loop,
            count ->
                LOG.atWarn()
                    .addKeyValue("count", count)
                    .log(
                        "More notifications were delivered before they were"
                            + " durable in the notification log"));
  }

  void stepped(
      LogKey key,
      DeliveryEvent event,
      DeliveryMachine.Step step,
      Plan plan,
      DeliveryRunner runner) {
    int attempts = step.state().retry().attempts();
    metrics.overflowed(plan.selection().overflow());
    if (event instanceof DeliveryEvent.Recorded(WriteResult.Failed(String error))
        && notDurable.occurred()) {
      warn(key, plan.selection(), attempts)
          .addKeyValue("err", error)
          .log(
              "Notification delivered, but not yet durable in the notification log; a"
                  + " crash now may repeat it");
    }
    if (step.state().phase() instanceof DeliveryState.WaitingForPeers(var wait)) {
      waiting(key, plan.selection(), wait);
    }
    if (event instanceof DeliveryEvent.LeaseAnswered(var result)) {
      metrics.leaseAnswered(result);
    }
    for (Effect effect : step.effects()) {
      switch (effect) {
        case Effect.Enqueue _, Effect.Send _ when runner.isDeferred() -> {}
        case Effect.WriteLog write when runner.wasRetryOfDeferred() ->
            deferred(key, write.plan().selection(), "deferred recipients accepted the mail");
        case Effect.PersistFailure failure when runner.isDeferred() ->
            deferred(key, failure.selection(), "recipients deferred the mail again");
        case Effect.Enqueue _ -> started(key);
        case Effect.Send send -> sending(key, send, attempts);
        case Effect.WriteLog write -> delivered(key, write, runner);
        case Effect.PersistFailure failure -> failed(key, failure, attempts, runner.recordsOnly());
        case Effect.Skip(var skip) -> skipped(key, skip, attempts);
        default -> {}
      }
    }
  }

  /// Alertmanager stops retrying at the next flush and counts a failure. Counting likewise keeps
  /// alerts on its metrics working.
  void superseded(LogKey key) {
    Reported state = state(key);
    if (state.failure != null) {
      metrics.gaveUp(key.integration(), key.receiver(), state.failure.reason());
      state.failure = null;
      state.started = false;
    }
  }

  void closed(LogKey key) {
    reported.remove(key);
  }

  private void started(LogKey key) {
    Reported state = state(key);
    if (!state.started) {
      state.started = true;
      metrics.begun(key.integration(), key.receiver());
    }
  }

  /// The mail has been counted as delivered, so a retry is neither a notification nor a failure.
  private void deferred(LogKey key, Selection selection, String outcome) {
    held(key, selection, new Detail.Held(Reason.SENT, outcome), EventData.Marker.NONE);
  }

  private void waiting(LogKey key, Selection selection, PeerWait wait) {
    held(
        key,
        selection,
        detail(wait),
        wait instanceof PeerWait.MinorityHold ? EventData.Marker.NONE : EventData.Marker.STANDBY);
    if (wait instanceof PeerWait.MinorityHold && !state(key).heldInMinority) {
      state(key).heldInMinority = true;
      metrics.heldInMinority(key.integration());
    }
  }

  private static Detail detail(PeerWait wait) {
    return switch (wait) {
      case PeerWait.LeaseHeld held -> new Detail.LeaseHeld(held.holder());
      case PeerWait.MinorityHold _ -> new Detail.Held(Reason.MINORITY_HOLD, wait.text());
      case PeerWait.Syncing _, PeerWait.Standby _, PeerWait.RankDelay _ ->
          new Detail.Note(wait.text());
    };
  }

  private void sending(LogKey key, Effect.Send send, int attempts) {
    started(key);
    String why = send.plan().reason().text() + (attempts == 0 ? "" : ", attempt " + (attempts + 1));
    Trigger trigger =
        switch (send.plan().reason()) {
          case FIRST -> Trigger.FIRST;
          case NEW_ALERTS -> Trigger.NEW_ALERTS;
          case SOME_RESOLVED, ALL_RESOLVED -> Trigger.RESOLVED_ALERTS;
          case REPEAT -> Trigger.REPEAT;
        };
    Detail detail =
        switch (send.lease()) {
          case LeaseResult.Granted _ -> new Detail.Attempt(trigger, why, Optional.empty());
          case LeaseResult.HeldByPeer(var holder) ->
              new Detail.Attempt(trigger, why, Optional.of(holder));
          case LeaseResult.Unconfirmed _, LeaseResult.DiskError _ ->
              new Detail.Attempt(trigger, why + "; " + send.lease().text(), Optional.empty());
        };
    history.add(event(Event.Kind.CLAIMED, key, send.plan().selection(), detail));
  }

  private void delivered(LogKey key, Effect.WriteLog write, DeliveryRunner runner) {
    started(key);
    reported.remove(key);
    Selection sent = write.plan().selection();
    String escalation =
        runner.pending().lead().role() instanceof DeliveryTarget.Escalation(var cause) ? cause : "";
    var detail =
        new Detail.Sent(
            write.result().reply(),
            runner.recordsOnly(),
            runner.acceptedResult().flatMap(SendResult.Delivered::kept),
            escalation,
            String.join(" and ", sent.despite()),
            sent.late().size(),
            runner.acceptedResult().map(SendResult.Delivered::templateError).orElse(""));
    List<Fingerprint> alerts = fingerprints(sent.alerts());
    alerts.sort(Comparator.comparing(id -> !sent.firing().contains(id)));
    history.add(
        Event.of(loop.now(), Event.Kind.DELIVERED, alerts, key.group(), key.place(), detail)
            .with(new EventData.Sent(sent.firing().size())));
  }

  private void failed(LogKey key, Effect.PersistFailure failed, int attempts, boolean shadow) {
    SendFailure failure = failed.failure();
    String cause = failure.text(attempts);
    if (failed.dead()) {
      reported.remove(key);
      metrics.gaveUp(key.integration(), key.receiver(), failure.reason());
      warn(key, failed.selection(), attempts)
          .addKeyValue("err", cause)
          .log("Notify for alerts failed");
    } else {
      Reported state = state(key);
      if (!cause.equals(state.lastCause)) {
        warn(key, failed.selection(), attempts)
            .log("Notify attempt failed, will retry later: " + failure.cause());
      }
      state.lastCause = cause;
      state.failure = failure;
    }
    String doubt =
        failure.kind() == SendFailure.Kind.UNKNOWN_OUTCOME ? Detail.Failed.MAY_HAVE_ARRIVED : "";
    var detail =
        new Detail.Failed(
            cause + doubt,
            failure.kind() == SendFailure.Kind.PERMANENT,
            shadow && failure.kind() != SendFailure.Kind.EVICTED);
    history.add(
        event(
                failed.dead() ? Event.Kind.FAILED : Event.Kind.RETRIED,
                key,
                failed.selection(),
                detail)
            .with(new EventData.Failure(failure.reason(), failure.cause())));
  }

  private void skipped(LogKey key, Plan.Skip skip, int attempts) {
    if (skip.reason() instanceof SkipReason.IntegrationRemoved) {
      warn(key, skip.selection(), attempts)
          .log("Discarded a pending notification: " + skip.reason().text());
    }
    if (!skip.selection().alerts().isEmpty()) {
      held(key, skip.selection(), detail(skip.reason()), EventData.Marker.NONE);
    }
  }

  private static Detail detail(SkipReason reason) {
    return switch (reason) {
      case SkipReason.NoAlerts _,
          SkipReason.NeverNotified _,
          SkipReason.Unchanged _,
          SkipReason.AlreadyResolved _ ->
          new Detail.Note(reason.text());
      case SkipReason.Acknowledged _ -> new Detail.Quote(reason.text());
      case SkipReason.Dropped _ -> new Detail.Held(Reason.OUTBOX_DROPPED, reason.text());
      case SkipReason.IntegrationRemoved _ ->
          new Detail.Held(Reason.INTEGRATION_REMOVED, reason.text());
      case SkipReason.IncidentStillFiring(var firing) -> new Detail.IncidentOpen(firing.size());
    };
  }

  private void held(LogKey key, Selection selection, Detail reason, EventData data) {
    history.stands(
        key.group(),
        key.place(),
        List.of(event(Event.Kind.HELD, key, selection, reason).with(data)));
  }

  void deliveredByPeer(LogKey key, LogEntry entry, String peer) {
    var alerts = new ArrayList<>(entry.firing());
    alerts.addAll(entry.resolved());
    if (alerts.isEmpty()) {
      return;
    }
    var detail = new Detail.SentByPeer(peer, entry.firing().size(), entry.resolved().size());
    history.add(
        Event.of(entry.at(), Event.Kind.DELIVERED_BY_PEER, alerts, key.group(), key.place(), detail)
            .with(new EventData.Sent(entry.firing().size())));
  }

  void muted(Flush flush, Map<Muting.Cause, Map<List<String>, List<Alert>>> muted) {
    var events = new ArrayList<Event>();
    muted.forEach((cause, groups) ->
        groups.forEach((by, alerts) -> {
          metrics.muted(cause, alerts.size());
          events.add(mutedEvent(flush, cause, by, alerts));
        }));
    history.stands(flush.key(), flush.route().receiver(), events);
  }

  private Event mutedEvent(Flush flush, Muting.Cause cause, List<String> by, List<Alert> alerts) {
    Event.Kind kind =
        switch (cause) {
          case INHIBITION -> Event.Kind.INHIBITED;
          case SILENCE -> Event.Kind.SILENCED;
          case ACTIVE_TIME, MUTE_TIME -> Event.Kind.TIME_MUTED;
        };
    Detail detail =
        switch (cause) {
          case INHIBITION -> inhibited(by);
          case SILENCE -> new Detail.Silenced(by);
          case ACTIVE_TIME -> new Detail.Note("outside of " + String.join(", ", by));
          case MUTE_TIME -> new Detail.Note("by " + String.join(", ", by));
        };
    return Event.of(
        loop.now(), kind, fingerprints(alerts), flush.key(), flush.route().receiver(), detail);
  }

  /// A library user's mute stage may report something other than fingerprints.
  private static Detail inhibited(List<String> by) {
    try {
      return new Detail.Inhibited(by.stream().map(Fingerprint::parse).toList(), false);
    } catch (IllegalArgumentException _) {
      return new Detail.Unknown("by " + String.join(", ", by));
    }
  }

  private Event event(Event.Kind kind, LogKey key, Selection selection, Detail detail) {
    return Event.of(
        loop.now(), kind, fingerprints(selection.alerts()), key.group(), key.place(), detail);
  }

  private Reported state(LogKey key) {
    return reported.computeIfAbsent(key, _ -> new Reported());
  }

  private static List<Fingerprint> fingerprints(List<Alert> alerts) {
    var ids = new ArrayList<Fingerprint>(alerts.size());
    alerts.forEach(alert -> ids.add(alert.fingerprint()));
    return ids;
  }

  private static LoggingEventBuilder warn(LogKey key, Selection selection, int attempts) {
    return LOG.atWarn()
        .addKeyValue("receiver", key.receiver())
        .addKeyValue("integration", key.integration() + "[" + key.index() + "]")
        .addKeyValue("aggrGroup", key.group())
        .addKeyValue("attempts", attempts)
        .addKeyValue("num_alerts", selection.alerts().size());
  }
}
