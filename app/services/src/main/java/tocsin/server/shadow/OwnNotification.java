package tocsin.server.shadow;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.plan.SendReason;
import tocsin.pipeline.Views;

/// One of Tocsin's notifications, with the reason why Alertmanager is not expected to send it.
///
/// @param shared its alerts that Alertmanager should see as Tocsin does
record OwnNotification(Optional<Difference> difference, GroupNotification shared) {
  /// Runs on the pipeline's loop.
  static OwnNotification of(Notification notification, Views views) {
    GroupNotification sent = GroupNotification.of(notification);
    List<Labels> plain =
        sent.firing().stream().filter(each -> !views.isChosenFromCycle(each)).toList();
    if (plain.size() < sent.firing().size()) {
      return new OwnNotification(
          Optional.of(Difference.CYCLE),
          new GroupNotification(sent.receiver(), sent.groupKey(), plain, sent.resolved(), 0));
    }
    boolean onlyResolves =
        sent.firing().isEmpty() || notification.reason().equals(SendReason.SOME_RESOLVED.text());
    if (onlyResolves
        && sent.resolved().stream().allMatch(each -> views.isMuted(each, sent.groupKey()))) {
      return new OwnNotification(Optional.of(Difference.MUTED_RESOLUTION), sent);
    }
    if (views.followsMute(sent.groupKey())) {
      return new OwnNotification(Optional.of(Difference.MUTE_ENDED), sent);
    }
    return new OwnNotification(Optional.empty(), sent);
  }
}
