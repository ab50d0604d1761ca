package tocsin.server.explain;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;
import tocsin.pipeline.Explanation;
import tocsin.reason.Reason;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.PathLine.Weight;
import tocsin.server.explain.path.PathTracer;
import tocsin.server.explain.path.Stage;
import tocsin.server.explain.path.TracedAlert;

/// What happened to one alert.
///
/// @param state `firing`, `resolved`, `expired`, `rejected`, or `forgotten` if only the history
///   still has it
/// @param current empty for a past time or a forgotten alert
/// @param history its latest events, oldest first
/// @param truncated whether it has older events
public record AlertReport(
    Fingerprint fingerprint,
    Labels labels,
    String state,
    Reason reason,
    String outcome,
    Optional<Explanation> current,
    List<EventLine> history,
    boolean truncated,
    PathTracer.Trace trace) {
  private static final Pattern TIME = Pattern.compile("\\d{4}-[-\\d]+T[\\d:.]+Z");

  /// The alert, if it fires now and was posted to the API.
  Optional<Alert> postedAndFiring() {
    boolean isPosted =
        history.reversed().stream()
            .map(EventLine::event)
            .filter(each -> each.kind() == Event.Kind.RECEIVED)
            .limit(1)
            .anyMatch(TracedAlert::isPosting);
    return isPosted && state.equals("firing")
        ? current.map(found -> found.alert().alert())
        : Optional.empty();
  }

  /// A copy whose path begins with these findings.
  AlertReport after(List<PathLine> first) {
    var longer =
        new PathTracer.Trace(
            Stream.concat(first.stream(), path().stream()).toList(), trace.outsideScope());
    return new AlertReport(
        fingerprint, labels, state, reason, outcome, current, history, truncated, longer);
  }

  /// The outcome with its causes.
  public String verdict() {
    return outcome + clauses();
  }

  String clauses() {
    return causes().stream().map(each -> "; " + each.clause()).collect(Collectors.joining());
  }

  List<PathLine> causes() {
    return Verdicts.causes(cause(), path());
  }

  /// That of the first cause in the verdict.
  Weight weight() {
    return causes().stream().map(PathLine::weight).findFirst().orElse(Weight.NONE);
  }

  /// What the verdict says of several notifications, or of a missing second one.
  Optional<String> sequence() {
    return causes().stream()
        .filter(cause -> cause.weight() == Weight.SEQUENCE)
        .map(PathLine::clause)
        .findFirst();
  }

  /// The verdict without its ordinary causes, for a page that draws those.
  public String headline() {
    return weight() == Weight.ORDINARY ? outcome : verdict();
  }

  /// What a short answer shows besides the verdict.
  public List<PathLine> notable() {
    List<PathLine> said = causes();
    return path().stream()
        .filter(each -> each.isNotable() && !said.contains(each))
        .filter(each -> each.leads() || each.stage().compareTo(reached()) <= 0)
        .toList();
  }

  /// The last stage that it has reached.
  public Stage reached() {
    return Verdicts.stage(reason);
  }

  /// The stage that stopped it, or that made its notification unusual.
  public Stage deciding() {
    return causes().stream()
        .filter(each -> each.leads() && reason == Reason.SENT)
        .map(PathLine::stage)
        .findFirst()
        .orElseGet(this::reached);
  }

  /// The receivers of its routes.
  public List<String> receivers() {
    return current
        .map(found -> found.ways().stream().map(Explanation.Way::receiver))
        .orElseGet(() ->
            history.stream()
                .map(EventLine::event)
                .filter(each -> each.kind() == Event.Kind.GROUPED)
                .map(Event::receiver))
        .distinct()
        .toList();
  }

  /// Equal for alerts whose answers differ only in their labels and times.
  List<Object> story() {
    return List.of(
        name(),
        state,
        receivers(),
        TIME.matcher(outcome).replaceAll(""),
        causes().stream()
            .filter(PathLine::leads)
            .limit(1)
            .map(each -> List.of(each.stage(), each.kind(), each.weight()))
            .toList());
  }

  /// What each stage decided.
  public List<PathLine> path() {
    return trace.findings();
  }

  public String name() {
    return labels.isEmpty() ? fingerprint.toString() : DeliveryStatus.name(labels);
  }

  /// The history with repeated attempts folded.
  public List<EventLine> timeline() {
    return EventLine.fold(history);
  }

  /// Whether it fires, or its sender lately tried to make it fire.
  boolean isActive(Instant at) {
    return state.equals("firing")
        || (state.equals(PastState.REJECTED) && changedWithin(RejectionSearch.RECENT, at));
  }

  boolean changedWithin(Duration age, Instant at) {
    return !history.isEmpty() && history.getLast().event().at().plus(age).isAfter(at);
  }

  Cause cause() {
    return new Cause(reason, outcome);
  }
}
