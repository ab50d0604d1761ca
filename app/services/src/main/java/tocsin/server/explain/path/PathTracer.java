package tocsin.server.explain.path;

import static tocsin.pipeline.DeliveryStatus.time;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.StoredEvent;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.pipeline.DeliveryStatus;
import tocsin.reason.Description;
import tocsin.server.explain.path.PathLine.Weight;

/// Traces alerts through the stages after their rule, for one request. It reads immutable copies,
/// and so takes no time from the pipeline's loop.
///
/// @param history what the reader may see of it
/// @param episodes the latest of each recent alert that the reader may see, in an order that all
///   members share
/// @param staleness why the routing of an alert is not what the files say, if it is not
public record PathTracer(
    RunningConfig config,
    EventStore history,
    List<Episode> episodes,
    Function<Labels, Optional<String>> staleness) {
  private static final int MAX_COMPARED = 1_000;
  private static final int MAX_CHANGES = 2;

  /// The findings of all stages, in their order.
  ///
  /// @param outsideScope names the routes of other teams that would otherwise match
  public record Trace(List<PathLine> findings, Optional<String> outsideScope) {
    /// That of an alert that never entered the pipeline.
    public static final Trace NONE = new Trace(List.of(), Optional.empty());
  }

  /// Asks each stage about an alert.
  public Trace trace(TracedAlert alert) {
    List<Episode> others =
        episodes.stream().filter(each -> !each.labels().equals(alert.labels())).toList();
    var routing = new RouteTrace(config, alert);
    List<RoutePath> routes = routing.isOutdated() ? List.of() : routing.taken();
    var findings = new LinkedHashSet<>(new OriginTrace(alert, others, history).findings());
    findings.addAll(routing.findings());
    staleness
        .apply(alert.labels())
        .ifPresent(text -> findings.add(Stage.ROUTE.differs(text).weighing(Weight.LIKELY)));
    List<Event> changes =
        RoutingChanges.concerning(alert, routing.taken(), history, config.reach());
    Set<String> seen = new HashSet<>();
    changes.stream()
        .filter(each -> seen.add(each.detail()))
        .limit(MAX_CHANGES)
        .forEach(each ->
            findings.add(Stage.ROUTE.differs("At " + time(each.at()) + " " + each.detail())));
    routes.forEach(path -> findings.addAll(new GroupTrace(config, alert, others).findings(path)));

    var inhibitions = new InhibitionTrace(config, alert, others);
    var times = new TimeTrace(config, alert, routes.stream().filter(config::shows).toList());
    var silences = new SilenceTrace(config, alert);
    var sends = new SendTrace(this, alert, routes, changes);
    List<Description> ended = sends.endedMutings();
    List<PathLine> applied =
        Stream.of(inhibitions.applied(), inhibitions.chosen(), times.applied(), silences.applied())
            .flatMap(each -> each)
            .toList();
    findings.addAll(
        applied.isEmpty() && !alert.isMuted()
            ? List.of(Stage.MUTING.decided("No inhibition, time interval or silence applies"))
            : applied);
    findings.addAll(
        NearMiss.closest(
            Stage.MUTING,
            Stream.of(times.nearMisses(), silences.nearMisses(ended), inhibitions.nearMisses(ended))
                .flatMap(each -> each)
                .filter(each -> each.isSlight() || !alert.isMuted())));

    inhibitions.asSource().ifPresent(findings::add);
    var onCall = new OnCallTrace(config, alert);
    routes.stream().flatMap(onCall::findings).forEach(findings::add);
    new FollowUpTrace(config, alert, routes).finding().ifPresent(findings::add);
    sends.acknowledgement().forEach(findings::add);
    alert.latest().stream()
        .filter(each -> each.kind() == Event.Kind.NOTE)
        .forEach(each ->
            findings.add(
                Stage.ON_CALL.decided("Note at " + time(each.at()) + " by " + each.detail())));
    findings.addAll(sends.findings());
    findings.addAll(new SequenceTrace(alert, routes, others).findings());
    // A near miss in today's configuration may not have been one when the alert was decided.
    boolean isOutdated = changes.stream().anyMatch(each -> each.at().isAfter(alert.decidedAt()));
    return new Trace(
        findings.stream()
            .sorted(Comparator.comparing(PathLine::stage))
            .map(each ->
                isOutdated && each.kind() == PathLine.Kind.NEAR_MISS ? each.leading(false) : each)
            .toList(),
        routing.outsideScope());
  }

  /// The alert that comes nearest to a question that no alert matches.
  public Optional<String> nearest(List<Matcher> question) {
    return episodes.stream()
        .map(Episode::labels)
        .filter(each -> question.size() > 1 && Unmet.failing(question, each).size() == 1)
        .filter(each -> !Unmet.failing(question, each).getFirst().name().equals(Labels.ALERT_NAME))
        .limit(MAX_COMPARED)
        .map(each ->
            Unmet.of(
                Unmet.failing(question, each).getFirst(),
                each,
                "the nearest " + DeliveryStatus.name(each)))
        .min(Comparator.comparing(each -> !each.isSlight()))
        .map(each -> "No alert matches the question, because " + each.text());
  }

  /// A delivery with all its alerts. An alert's own history leaves out those of a large group.
  Event whole(Event delivery) {
    return history
        .newest(
            EventQuery.ALL
                .since(delivery.at())
                .before(delivery.at().plusNanos(1))
                .kinds(delivery.kind()::equals))
        .map(StoredEvent::event)
        .filter(each ->
            each.group().equals(delivery.group()) && each.receiver().equals(delivery.receiver()))
        .findFirst()
        .orElse(delivery);
  }

  String name(Fingerprint alert) {
    return episodes.stream()
        .map(Episode::labels)
        .filter(each -> each.fingerprint().equals(alert))
        .findFirst()
        .or(() ->
            history
                .newest(EventQuery.ALL.alerts(Set.of(alert)).labels(List.of()))
                .map(each -> each.event().labels())
                .findFirst())
        .map(ShortForms::alert)
        .orElse("another alert");
  }
}
