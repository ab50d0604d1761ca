package tocsin.server.explain.path;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.duration.DurationText;
import tocsin.history.Event;
import tocsin.notify.Integration;
import tocsin.pipeline.Explanation;
import tocsin.reason.Reason;
import tocsin.server.explain.path.PathLine.Weight;

/// Says why no repeat or resolved notification has followed an alert's last notification.
record FollowUpTrace(RunningConfig config, TracedAlert alert, List<RoutePath> routes) {
  Optional<PathLine> finding() {
    List<Event> pages = alert.latest().stream().filter(alert::isPage).toList();
    if (pages.isEmpty()) {
      return Optional.empty();
    }
    return alert.hasEnded()
        ? pages.reversed().stream()
            .flatMap(page -> unresolved(page).stream())
            .findFirst()
            .map(text -> Stage.NOTIFICATION.decided(text).weighing(Weight.DECISIVE))
        : unrepeated(pages.getLast());
  }

  private Optional<String> unresolved(Event page) {
    if (integration(page).anyMatch(each -> !each.sendResolved())) {
      return Optional.of(
          "No resolved notification for " + page.receiver() + ", because send_resolved is off");
    }
    if (alert.stored().isEmpty()) {
      boolean resolvesWhenMuted = integration(page).anyMatch(Integration::resolvesWhenMuted);
      return TracedAlert.last(
              alert.latest(),
              each ->
                  each.group().equals(page.group())
                      && each.receiverName().equals(page.receiverName())
                      && (each.kind().isMuting() || each.kind().isDelivery()))
          .filter(each -> each.kind().isMuting() && !resolvesWhenMuted)
          .map(each -> "No resolved notification, because it was " + each.kind().word());
    }
    return alert.stored().stream()
        .flatMap(found -> found.ways().stream())
        .flatMap(route -> route.integrations().stream())
        .filter(each ->
            each.place().equals(page.receiver()) && each.reason() == Reason.RESOLUTION_NOT_SENT)
        .map(Explanation.IntegrationStatus::why)
        .findFirst();
  }

  private Stream<Integration> integration(Event page) {
    return config.pipeline().receivers().stream()
        .filter(each -> each.name().equals(page.receiverName()))
        .flatMap(each -> each.integrations().stream())
        .filter(
            each -> each.key(page.group(), page.receiverName()).place().equals(page.receiver()));
  }

  /// Empty until a flush has passed without a notification.
  private Optional<PathLine> unrepeated(Event page) {
    if (alert.isMuted()
        || alert.latest().stream().anyMatch(each -> each.kind() == Event.Kind.ACKNOWLEDGED)) {
      return Optional.empty();
    }
    boolean wasUpdated =
        alert.latest().stream()
            .anyMatch(each -> each.kind() == Event.Kind.UPDATED && each.at().isAfter(page.at()));
    return routes.stream()
        .filter(config::shows)
        .map(RoutePath::route)
        .filter(route ->
            route.receiver().equals(page.receiverName())
                && page.at().plus(route.groupInterval()).isBefore(alert.at())
                && page.at().plus(route.repeatInterval()).isAfter(alert.at()))
        .findFirst()
        .map(route ->
            Stage.NOTIFICATION
                .decided(
                    "%s for repeat_interval (%s)"
                        .formatted(
                            wasUpdated ? "Changed annotations wait" : "A repeat waits",
                            DurationText.format(route.repeatInterval())))
                .weighing(Weight.ORDINARY));
  }
}
