package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.Rejection;
import tocsin.history.RejectionRecorder;
import tocsin.history.StoredEvent;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Expr;
import tocsin.reason.Reason;

/// Finds what any member had rejected by a time.
record RejectionSearch(EventStore history, Instant at) {
  /// A rejection that goes on is recorded again well within this time.
  static final Duration RECENT = RejectionRecorder.PERIOD.multipliedBy(3);

  private static final Duration MAX_AGE = Duration.ofDays(14);
  private static final int MAX_READ = 10_000;

  private Stream<Rejection> newest(Duration age, String nameLabel, List<Matcher> matchers) {
    EventQuery all =
        EventQuery.ALL
            .kinds(Event.Kind.REFUSED::equals)
            .since(at.minus(age))
            .before(at.plusNanos(1));
    return history
        .newest(
            Expressions.required(matchers, nameLabel)
                .map(name -> all.label(nameLabel, name))
                .orElse(all))
        .limit(MAX_READ)
        .flatMap(each -> Rejection.of(each.event()).stream());
  }

  /// The latest rejection of alerts with a matching name that were too many to record.
  Optional<Cause> unlistedAlerts(List<Matcher> matchers) {
    return newest(RECENT, Labels.ALERT_NAME, matchers)
        .filter(each -> each.isOfAlerts() && !each.exact() && each.labels().has(Labels.ALERT_NAME))
        .filter(each -> LiveData.mayMatch(matchers, each.labels()))
        .findFirst()
        .map(each ->
            new Cause(
                each.reason(),
                "Further alerts named %s were rejected at %s: %s"
                    .formatted(
                        each.labels().get(Labels.ALERT_NAME), time(each.at()), each.message())));
  }

  /// The latest recent rejection of alerts or samples whose names are unknown.
  Optional<Cause> unnamed(boolean ofSamples) {
    return newest(RECENT, Labels.ALERT_NAME, List.of())
        .filter(
            each -> each.labels().isEmpty() && (ofSamples ? each.isOfSamples() : each.isOfAlerts()))
        .findFirst()
        .map(each ->
            new Cause(
                each.reason(),
                "Unidentified %s were rejected at %s: %s"
                    .formatted(ofSamples ? "samples" : "alerts", time(each.at()), each.message())));
  }

  /// The latest recent failure to send alerts to an external Alertmanager.
  Optional<Cause> forwarding() {
    return newest(RECENT, Labels.ALERT_NAME, List.of())
        .filter(each -> each.reason() == Reason.FORWARDING_FAILED)
        .findFirst()
        .map(each -> new Cause(each.reason(), "At " + time(each.at()) + ", " + each.message()));
  }

  /// The latest rejection of a selector's samples.
  ///
  /// @param since empty to search as far back as possible
  Optional<Cause> samples(
      Expr.VectorSelector selector, Predicate<Rejection> wanted, Optional<Instant> since) {
    return newest(
            since.map(time -> Duration.between(time, at)).orElse(MAX_AGE),
            Labels.METRIC_NAME,
            selector.matchers())
        .filter(each -> each.isOfSamples() && !each.labels().isEmpty())
        .filter(each ->
            each.exact()
                ? Matcher.all(selector.matchers(), each.labels())
                : LiveData.mayMatch(selector.matchers(), each.labels()))
        .filter(wanted)
        .findFirst()
        .map(each ->
            new Cause(
                each.reason(),
                "samples of %s were %s at %s: %s"
                    .formatted(
                        LiveData.print(selector),
                        each.reason() == Reason.HA_STANDBY ? "dropped" : "rejected",
                        time(each.at()),
                        each.message())));
  }

  /// The matching alerts that were rejected one by one, newest first.
  static Stream<Event> alerts(EventStore history, EventQuery range, List<Matcher> matchers) {
    EventQuery all = range.kinds(Event.Kind.REFUSED::equals);
    return history
        .newest(
            Expressions.required(matchers, Labels.ALERT_NAME)
                .map(name -> all.label(Labels.ALERT_NAME, name))
                .orElse(all))
        .limit(MAX_READ)
        .map(StoredEvent::event)
        .filter(event -> !event.alerts().isEmpty() && Matcher.all(matchers, event.labels()));
  }
}
