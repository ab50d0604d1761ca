package tocsin.server.explain.path;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.Rejection;
import tocsin.history.RejectionRecorder;
import tocsin.labels.Labels;
import tocsin.reason.Reason;
import tocsin.server.explain.path.PathLine.Weight;

/// Says where an alert comes from, and what keeps it firing.
record OriginTrace(TracedAlert alert, List<Episode> others, EventStore history) {
  /// A sender that refreshes its alerts gives them a nearer end.
  private static final Duration DISTANT_END = Duration.ofMinutes(30);

  private static final int MAX_REFUSALS = 10_000;

  List<PathLine> findings() {
    return Stream.of(
            posted(),
            expired(),
            replaced().map(text -> Stage.ALERT.decided(text).weighing(Weight.POSSIBLE)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<PathLine> posted() {
    if (alert.latest().stream().noneMatch(TracedAlert::isPosting)) {
      return Optional.empty();
    }
    String posted =
        "It was posted to the API, and not raised by a rule here"
            + alert
                .stored()
                .flatMap(found -> ShortForms.generator(found.alert().alert()))
                .map(host -> "; its rule runs on " + host)
                .orElse("");
    return alert
        .current()
        .map(found -> found.alert().alert().endsAt())
        .filter(alert.at().plus(DISTANT_END)::isBefore)
        .map(end -> "it fires until its endsAt, " + time(end) + ", unless its sender resolves it")
        .map(
            clause -> Stage.ALERT.decided(posted + "; " + clause).weighing(Weight.ORDINARY, clause))
        .or(() -> Optional.of(Stage.ALERT.decided(posted)));
  }

  private Optional<PathLine> expired() {
    if (!alert.hasExpired()) {
      return Optional.empty();
    }
    String cause =
        refusal()
            .map(found -> "its sender's refreshes were probably refused: " + found.message())
            .orElse("its sender did not refresh it before its endsAt or" + " resolve_timeout");
    return Optional.of(
        Stage.ALERT
            .decided("It counts as resolved, because " + cause)
            .weighing(Weight.DECISIVE, cause));
  }

  /// A post of alerts that was refused as a whole while a refresh of this alert was due. Refusals
  /// that go on are recorded once in a period, so the record can be older than the last refresh.
  private Optional<Rejection> refusal() {
    if (alert.latest().stream().noneMatch(TracedAlert::isPosting)) {
      return Optional.empty();
    }
    EventQuery query =
        EventQuery.ALL
            .kinds(Event.Kind.REFUSED::equals)
            .since(alert.lastRefresh().minus(RejectionRecorder.PERIOD))
            .before(alert.expiredAt().plusNanos(1));
    return history
        .newest(query)
        .limit(MAX_REFUSALS)
        .flatMap(stored -> Rejection.of(stored.event()).stream())
        .filter(found -> found.reason() == Reason.ALERTS_REFUSED)
        .findFirst();
  }

  private Optional<String> replaced() {
    Labels own = alert.labels();
    return Episode.replacedBy(own, alert.start(), others)
        .map(other -> {
          String label = ShortForms.differing(own, other.labels()).getFirst();
          return "With %s, it is another alert than the one with %s that ended at %s"
              .formatted(
                  ShortForms.label(own, label),
                  ShortForms.label(other.labels(), label),
                  time(other.end().orElseThrow()));
        });
  }
}
