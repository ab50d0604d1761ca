package tocsin.server.explain.path;

import static tocsin.duration.DurationText.format;
import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.history.DeliveryStats;
import tocsin.history.Event;
import tocsin.history.detail.Detail;
import tocsin.notify.SendResult;
import tocsin.routing.Route;
import tocsin.server.explain.path.PathLine.Weight;

/// Explains what no single notification shows: why one problem was notified several times, or why a
/// second outage was not notified at all.
///
/// @param others the recent episodes of all other alerts
record SequenceTrace(TracedAlert alert, List<RoutePath> routes, List<Episode> others) {
  /// A duplicate that is older than this is hardly what the reader asks about.
  private static final Duration RECENT = Duration.ofHours(1);

  /// One change of a label is a deployment. Two in a row are a pattern.
  private static final int MIN_VALUES = 3;

  private static final int MAX_VALUES = 20;

  List<PathLine> findings() {
    return Stream.of(possibleDuplicates(), changingLabel(), unnoticedReturn())
        .flatMap(Optional::stream)
        .toList();
  }

  /// Finds attempts that failed, but may have arrived.
  private Optional<PathLine> possibleDuplicates() {
    List<Event> doubtful =
        alert.latest().stream()
            .takeWhile(event -> !TracedAlert.isEnd(event))
            .filter(event ->
                event.description() instanceof Detail.Failed failed && failed.mayHaveArrived())
            .toList();
    if (doubtful.isEmpty()) {
      return Optional.empty();
    }
    Event last = doubtful.getLast();
    long count =
        doubtful.stream().filter(event -> event.receiver().equals(last.receiver())).count();
    boolean wasAnswered =
        doubtful.stream()
            .filter(event -> event.receiver().equals(last.receiver()))
            .map(event -> DeliveryStats.Failure.of(event).reason())
            .anyMatch(SendResult.FailureReason.SERVER_ERROR.label()::equals);
    String clause =
        "%s may have got duplicates: %s %s may have arrived"
            .formatted(
                last.receiverName(),
                count == 1 ? "an attempt" : count + " attempts",
                wasAnswered ? "that ended in an error" : "without an answer");
    PathLine finding =
        Stage.NOTIFICATION.triggered(
            "%s, the last at %s (%s)"
                .formatted(
                    ShortForms.sentence("the receiver " + clause),
                    time(last.at()),
                    ShortForms.cut(DeliveryStats.Failure.of(last).cause())));
    boolean isRecent = last.at().plus(RECENT).isAfter(alert.decidedAt());
    return Optional.of(finding.weighing(isRecent ? Weight.SEQUENCE : Weight.POSSIBLE, clause));
  }

  /// Follows the alerts back that took each other's place, and differ in the same one label.
  private Optional<PathLine> changingLabel() {
    Optional<Episode> previous = Episode.replacedBy(alert.labels(), alert.start(), others);
    if (previous.isEmpty()) {
      return Optional.empty();
    }
    String label = ShortForms.differing(alert.labels(), previous.get().labels()).getFirst();
    List<Episode> candidates =
        new ArrayList<>(
            others.stream()
                .filter(other ->
                    ShortForms.differing(alert.labels(), other.labels()).equals(List.of(label)))
                .toList());
    var values = new ArrayDeque<>(List.of(alert.labels().get(label)));
    while (previous.isPresent() && values.size() < MAX_VALUES) {
      Episode episode = previous.get();
      values.addFirst(episode.labels().get(label));
      candidates.remove(episode);
      previous = Episode.replacedBy(episode.labels(), episode.start(), candidates);
    }
    if (values.size() < MIN_VALUES) {
      return Optional.empty();
    }
    String clause = "its label %s keeps changing, and each value is a new alert".formatted(label);
    String text =
        "%s (%s). If the label is a measurement, make it an annotation"
            .formatted(ShortForms.sentence(clause), ShortForms.cut(String.join(", ", values)));
    return Optional.of(Stage.ALERT.decided(text).weighing(Weight.SEQUENCE, clause));
  }

  /// Finds an alert that ended and fired again before a flush could notify its end.
  private Optional<PathLine> unnoticedReturn() {
    Optional<Event> end = TracedAlert.last(alert.earlier(), TracedAlert::isEnd);
    boolean isNewIncident =
        alert.latest().stream().anyMatch(event -> event.description() instanceof Detail.Refired);
    if (end.isEmpty() || isNewIncident) {
      return Optional.empty();
    }
    Instant endedAt = TracedAlert.expiry(end.get()).orElse(end.get().at());
    for (RoutePath path : routes) {
      Route route = path.route();
      if (endedAt.plus(route.groupInterval()).isAfter(alert.start()) && staysOpen(route)) {
        String clause =
            "it %s and fired again within group_interval (%s), so %s still had it as firing"
                .formatted(
                    end.get().kind().word(), format(route.groupInterval()), route.receiver());
        String text =
            "%s: it ended at %s, and was back at %s"
                .formatted(ShortForms.sentence(clause), time(endedAt), time(alert.start()));
        return Optional.of(Stage.GROUP.decided(text).weighing(Weight.SEQUENCE, clause));
      }
    }
    return Optional.empty();
  }

  /// Whether the route's last notification before the return was a firing one, and no other has
  /// followed while the alert fired.
  private boolean staysOpen(Route route) {
    Predicate<Event> isOnRoute =
        event ->
            route.receiver().equals(event.receiverName())
                && route.possibleKeys(alert.labels()).contains(event.group());
    Optional<Event> before =
        TracedAlert.last(alert.earlier(), isOnRoute.and(event -> event.kind().isDelivery()));
    return before.isPresent()
        && alert.isPage(before.get())
        && alert.latest().stream().noneMatch(isOnRoute.and(alert::isPage));
  }
}
