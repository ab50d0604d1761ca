package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.Rejection;
import tocsin.history.detail.Detail;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.reason.Reason;

/// Keeps in the history what each member could not load, so that all members can explain it.
///
/// The events of one attempt to load have the same time, and replace the member's earlier ones.
/// There is one for each failure and for each rule that it kept out, or one that says all is well.
public final class LoadFailures {
  /// Lets the index find these events among other rejections.
  private static final Labels MARK = Labels.of("source", "configuration");

  private static final String FILE = "file";
  private static final int MAX_RULES = 200;
  private static final int MAX_READ = 5_000;

  /// A failed reload, or a quarantined file.
  ///
  /// @param text a clause that says what failed
  /// @param missing the rules that are in files and not in force
  public record Failure(Reason reason, String text, List<MissingRule> missing) {}

  /// An alerting or recording rule that is not in force.
  public record MissingRule(String name, boolean isAlert, String file) {}

  private final List<Rejection> current = new ArrayList<>();

  /// Reads the failures that stood at a time.
  LoadFailures(EventStore history, Instant at, Predicate<String> members) {
    Map<String, Instant> latest = new HashMap<>();
    history
        .newest(query().before(at.plusNanos(1)))
        .limit(MAX_READ)
        .filter(each -> members.test(each.member()))
        .filter(each ->
            latest.computeIfAbsent(each.member(), _ -> each.event().at()).equals(each.event().at()))
        .forEach(each -> Rejection.of(each.event()).ifPresent(current::add));
  }

  private static EventQuery query() {
    return EventQuery.ALL
        .kinds(Event.Kind.REFUSED::equals)
        .label(MARK.name(0), MARK.value(0))
        .where(event -> event.alerts().isEmpty());
  }

  /// Whether the last attempt that a member recorded had failures.
  public static boolean standFor(EventStore history, String member) {
    return !new LoadFailures(history, Instant.MAX.minusNanos(1), member::equals).current.isEmpty();
  }

  /// The events of one attempt. Each names the host, or equal ones of two members would merge.
  public static List<Event> events(Instant at, String host, List<Failure> failures) {
    if (failures.isEmpty()) {
      return List.of(
          new Event(
              at,
              Event.Kind.REFUSED,
              List.of(),
              MARK,
              "",
              "",
              new Detail.Note(
                  "no longer: the configuration on " + host + " has loaded without errors"),
              EventData.Marker.NONE));
    }
    Stream<Rejection> general =
        failures.stream()
            .map(each ->
                new Rejection(at, each.reason(), MARK, false, "on " + host + ", " + each.text()));
    Stream<Rejection> rules =
        failures.stream()
            .flatMap(failure ->
                failure.missing().stream()
                    .map(rule ->
                        new Rejection(
                            at,
                            failure.reason(),
                            MARK.with(FILE, rule.file())
                                .with(
                                    rule.isAlert() ? Labels.ALERT_NAME : Labels.METRIC_NAME,
                                    rule.name()),
                            true,
                            "the rule %s is not loaded on %s, because %s"
                                .formatted(rule.name(), host, failure.text()))));
    return Stream.concat(general, rules).limit(MAX_RULES).map(Rejection::event).toList();
  }

  private Stream<Rejection> standing() {
    return current.stream().filter(each -> !each.isOfSamples() && !each.isOfAlerts());
  }

  /// One note for each failure.
  List<Cause> notes() {
    return standing()
        .filter(each -> !each.exact())
        .map(each -> new Cause(each.reason(), "Since " + time(each.at()) + " " + each.message()))
        .toList();
  }

  /// The alerting rules with a matching name that are not in force.
  List<RuleReport> rules(List<Matcher> matchers) {
    List<Matcher> onName =
        matchers.stream().filter(each -> each.name().equals(Labels.ALERT_NAME)).toList();
    Set<String> seen = new HashSet<>();
    return standing()
        .filter(each ->
            !onName.isEmpty()
                && each.labels().has(Labels.ALERT_NAME)
                && Matcher.all(onName, each.labels()))
        .filter(each -> seen.add(each.labels().get(Labels.ALERT_NAME)))
        .map(each ->
            RuleReport.notLoaded(
                each.labels().get(Labels.ALERT_NAME),
                each.labels().get(FILE),
                new Cause(each.reason(), each.message())))
        .toList();
  }

  /// Why a recording rule is not in force, if it is not.
  Optional<Cause> recordingRule(String metric) {
    return standing()
        .filter(each -> each.labels().get(Labels.METRIC_NAME).equals(metric))
        .map(each -> new Cause(each.reason(), each.message()))
        .findFirst();
  }
}
