package tocsin.server.shadow;

import static java.util.stream.Collectors.toSet;

import java.util.Optional;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.inhibit.Cycle;
import tocsin.labels.Labels;
import tocsin.nflog.LogKey;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.plan.SendReason;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.Views;

/// One of Tocsin's notifications, with the reason why Alertmanager is not expected to send it.
///
/// @param shared its alerts that Alertmanager should see as Tocsin does
record OwnNotification(Optional<Difference> difference, GroupNotification shared) {
  /// A difference is deliberate only within its limits: no cycle lifts a marker, and no additional
  /// message resolves a group in which a notified alert fires. Runs on the pipeline's loop.
  static OwnNotification of(SendRequest request, LogKey key, AlertPipeline pipeline) {
    Views views = pipeline.views();
    Notification notification = request.notification();
    GroupNotification sent = GroupNotification.of(notification);
    Set<Labels> chosen =
        sent.firing().stream().filter(each -> isChosenFromCycle(each, views)).collect(toSet());
    if (!chosen.isEmpty()) {
      return new OwnNotification(Optional.of(Difference.CYCLE), sent.without(chosen));
    }
    if (sent.firing().isEmpty() && request.context().firingElsewhere() > 0) {
      return new OwnNotification(Optional.empty(), sent);
    }
    boolean onlyResolves =
        sent.firing().isEmpty() || notification.reason().equals(SendReason.SOME_RESOLVED.text());
    if (onlyResolves
        && sent.resolved().stream().allMatch(each -> isLostToMute(each, key, pipeline))) {
      return new OwnNotification(Optional.of(Difference.MUTED_RESOLUTION), sent);
    }
    if (views.followsMute(key.group())) {
      return new OwnNotification(Optional.of(Difference.MUTE_ENDED), sent);
    }
    return new OwnNotification(Optional.empty(), sent);
  }

  /// Alertmanager loses a resolution that is muted, also if the mute ends while Tocsin lets it
  /// wait. It also forgets an alert that was muted during another notification.
  private static boolean isLostToMute(Labels resolved, LogKey key, AlertPipeline pipeline) {
    return pipeline.views().isMuted(resolved, key.group(), key.receiver())
        || pipeline.views().hasLeft(resolved, key.group())
        || pipeline.wasLeftOut(key, resolved.fingerprint());
  }

  private static boolean isChosenFromCycle(Labels alert, Views views) {
    return views
        .chosenFrom(alert)
        .filter(cycle ->
            cycle.members().stream()
                .map(Alert::labels)
                .noneMatch(each -> Cycle.hasMarkerSeverity(each) || views.isDiscarded(each)))
        .isPresent();
  }
}
