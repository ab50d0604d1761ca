package tocsin.server.explain;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tocsin.history.DeliveryStats;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;

/// Decides what a team sees of an event that concerns it.
///
/// The stored text is never passed on: it is derived again from the parts of the [Detail] that are
/// known to be safe. The switches have no default, so a new type needs a decision here.
///
/// @param alerts the team's part of the event's alerts
/// @param isOwn whether an alert is the team's
record ScopedEvent(Event event, List<Fingerprint> alerts, Predicate<Fingerprint> isOwn) {
  private static final String SHARED = "in a group with alerts outside your scope";
  private static final String HIDDEN = "details are not shown within a scope";

  Event reduced() {
    Detail detail = detail();
    return new Event(
        event.at(),
        event.kind(),
        alerts,
        event.labels(),
        event.group(),
        event.receiver(),
        detail,
        data(detail));
  }

  private boolean isShared() {
    return alerts.size() < event.alerts().size() || event.mayOmitAlerts();
  }

  private Detail detail() {
    Detail detail = Detail.of(event.description());
    return switch (detail) {
      case Detail.Note _,
          Detail.Held _,
          Detail.Grouped _,
          Detail.Refired _,
          Detail.Expired _,
          Detail.Silenced _,
          Detail.LeaseHeld _,
          Detail.Attempt _ ->
          detail;
      case Detail.Quote _, Detail.SentByPeer _ -> isShared() ? new Detail.Note(SHARED) : detail;
      case Detail.Inhibited(var sources, boolean hasForeign) ->
          new Detail.Inhibited(
              sources.stream().filter(isOwn).toList(),
              hasForeign || !sources.stream().allMatch(isOwn));
      case Detail.IncidentOpen _ -> new Detail.Note(Detail.IncidentOpen.SUMMARY);
      case Detail.IncidentSkipped(var reason, _, String origin) ->
          new Detail.IncidentSkipped(reason, Detail.IncidentSkipped.summary(reason), origin);
      case Detail.Sent sent -> sent(sent);
      case Detail.Failed failed ->
          isShared()
              ? new Detail.Failed(
                  DeliveryStats.Failure.of(event).reason()
                      + ", "
                      + SHARED
                      + (failed.mayHaveArrived() ? Detail.Failed.MAY_HAVE_ARRIVED : ""),
                  failed.permanent(),
                  failed.shadow())
              : detail;
      case Detail.Unknown _ -> new Detail.Note(HIDDEN);
    };
  }

  private Detail sent(Detail.Sent sent) {
    if (isShared()) {
      return new Detail.Sent(
              sent.shadow() ? "shadow mode: recorded " + SHARED : SHARED, sent.shadow())
          .with(sent.kept().flatMap(kept -> kept.among(alerts)));
    }
    // A digest's list also has the alerts of other groups.
    return new Detail.Sent(
        sent.reply(),
        sent.shadow(),
        sent.kept()
            .flatMap(kept ->
                kept.listed().stream().allMatch(isOwn) ? Optional.of(kept) : kept.among(alerts)),
        sent.escalation(),
        sent.despite().isEmpty() ? "" : "muted",
        sent.late(),
        sent.templateError());
  }

  private EventData data(Detail visible) {
    return switch (event.data()) {
      case EventData.Marker _,
          EventData.Lifetime _,
          EventData.Acknowledged _,
          EventData.SilenceCopy _ ->
          event.data();
      case EventData.Sent _ ->
          new EventData.Sent((int) event.firing().stream().filter(isOwn).count());
      // A rejection has codes in place of a cause.
      case EventData.Failure failure ->
          event.kind() == Event.Kind.REFUSED || visible.equals(event.description())
              ? failure
              : new EventData.Failure(failure.reason(), visible.text());
    };
  }
}
