package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.pipeline.PipelineConfig;
import tocsin.replica.Replication;
import tocsin.rules.Oracle.Incident;

/// Compares what receivers got with the incidents of the plain fold. It knows only the route
/// timers, the inhibition, the [Disturbance]s and what senders had delivered, and nothing of a
/// member's state.
final class Judge {

  /// From an evaluation's start until its result has reached every pipeline and a receiver.
  private static final Duration DELIVERY = Duration.ofSeconds(5);

  /// A member's clock may be this far ahead of the receiver's.
  private static final Duration MAX_SKEW = Duration.ofSeconds(2);

  /// The longest interval of a rule group.
  static final Duration EVALUATION_INTERVAL = Duration.ofSeconds(30);

  /// The ways in which a run can be wrong.
  enum Kind {
    /// An incident that was not inhibited was notified late, or never.
    MISSED_PAGE,
    /// An alert was notified without an incident, with another start, or to another receiver.
    FALSE_PAGE,
    INHIBITED_PAGE,
    /// An incident was resolved, and then notified again.
    REPEATED_PAGE,
    /// A receiver got the same notification twice.
    DUPLICATE,
    EARLY_RESOLUTION,
    LATE_RESOLUTION,
    /// Recorded series or `ALERTS` differ from the oracle's.
    WRONG_RECORD,
    /// A rewind ran although nothing had failed.
    NEEDLESS_REWIND
  }

  /// One thing that was wrong.
  record Violation(Kind kind, String detail) {}

  /// An alert in a notification, with the times that it carried. It has an end if it is resolved.
  record Entry(Labels labels, Instant start, Optional<Instant> end) {}

  /// A notification, and when it arrived by the true clock.
  record Received(Instant at, String sender, String receiver, String group, List<Entry> alerts) {
    /// Gives a member its own routes, with every integration adding to a list.
    static BiFunction<String, AlertmanagerFile.Read, PipelineConfig> into(
        List<Received> received, SimCluster cluster) {
      return (member, routing) -> {
        PipelineConfig config = routing.pipeline();
        Notifier notifier =
            request -> {
              received.add(of(cluster.time.now(), member, request.notification()));
              return new SendResult.Delivered(Map.of(), "ok");
            };
        List<Integration> integrations =
            List.of(new Integration("webhook", 0, true, false, 0, notifier));
        return config.withReceivers(
            config.receivers().stream()
                .map(each -> new Receiver(each.name(), integrations))
                .toList());
      };
    }

    static Received of(Instant at, String sender, Notification sent) {
      return new Received(
          at,
          sender,
          sent.receiver(),
          sent.groupKey(),
          sent.alerts().stream()
              .map(alert ->
                  new Entry(
                      alert.labels(),
                      alert.startsAt(),
                      alert.isResolved(sent.now())
                          ? Optional.of(alert.endsAt())
                          : Optional.empty()))
              .toList());
    }
  }

  /// An alert at one receiver, from its first notification until its resolution.
  ///
  /// @param first as it was first notified
  /// @param last as it was last notified
  /// @param closed when the resolution arrived; the end of the run if none did
  private record Page(String receiver, Instant opened, Entry first, Instant closed, Entry last) {
    Incident asStated() {
      return new Incident(last.labels(), last.start(), last.end().orElse(Instant.MAX));
    }
  }

  private final List<Incident> incidents;
  private final List<Disturbance> disturbances;
  private final BiPredicate<Labels, Instant> lackedWithoutEvidence;
  private final List<Received> received;
  private final Duration slack;
  private final Duration tolerance;
  private final Instant end;
  private final List<Page> pages = new ArrayList<>();
  private final List<Violation> violations = new ArrayList<>();

  /// @param lackedWithoutEvidence whether an alert's evaluation lacked samples, and nothing showed
  ///   it. Its resolution is then not held
  /// @param settle how long after its time an evaluation starts
  /// @param tolerance by how much a resolution may be late
  /// @param end when the senders stopped; what arrived later is not judged
  Judge(
      List<Incident> incidents,
      List<Disturbance> disturbances,
      BiPredicate<Labels, Instant> lackedWithoutEvidence,
      List<Received> received,
      Duration settle,
      Duration tolerance,
      Instant end) {
    this.slack = settle.plus(DELIVERY);
    this.tolerance = tolerance;
    this.lackedWithoutEvidence = lackedWithoutEvidence;
    this.incidents =
        incidents.stream()
            .sorted(Comparator.comparing(Incident::start).thenComparing(Incident::labels))
            .toList();
    this.disturbances =
        disturbances.stream().sorted(Comparator.comparing(Disturbance::from)).toList();
    this.received = received.stream().filter(each -> each.at().isBefore(end)).toList();
    this.end = end;
  }

  List<Violation> violations() {
    collectPages();
    for (Incident incident : incidents) {
      receiversOf(incident.labels()).forEach(receiver -> check(incident, receiver));
    }
    pages.forEach(this::check);
    checkDuplicates();
    return violations;
  }

  /// Call it after [#violations].
  PageTimes pageTimes() {
    var margins = new TreeMap<String, Duration>();
    var notified = new TreeMap<String, Instant>();
    var opened = new TreeMap<String, Instant>();
    for (Incident incident : incidents) {
      for (String receiver : receiversOf(incident.labels())) {
        Duration delay = delayOf(receiver);
        Optional<Instant> due =
            notifiableFrom(incident, delay).filter(from -> deadline(from, delay).isBefore(end));
        if (due.isPresent()) {
          String key = incident + " at " + receiver;
          margins.put(key, Collections.max(List.of(Floor.MARGIN, groupIntervalOf(receiver))));
          // A page is not due while it should be inhibited.
          firstNotified(incident, receiver)
              .ifPresent(at -> notified.put(key, Instants.later(at, due.get())));
          pagesOf(incident, receiver).stream()
              .filter(page -> page.closed().isAfter(incident.start()))
              .map(Page::opened)
              .min(Comparator.naturalOrder())
              .ifPresent(at -> opened.put(key, at));
        }
      }
    }
    return new PageTimes(margins, notified, opened, pages.stream().filter(this::isExtra).count());
  }

  private Optional<Instant> firstNotified(Incident incident, String receiver) {
    Predicate<Entry> firing =
        alert ->
            alert.labels().equals(incident.labels())
                && alert.end().isEmpty()
                && alert.start().isBefore(incident.end());
    return received.stream()
        .filter(each -> each.receiver().equals(receiver) && each.alerts().stream().anyMatch(firing))
        .map(Received::at)
        .filter(incident.start()::isBefore)
        .findFirst();
  }

  private boolean isExtra(Page page) {
    Entry first = page.first();
    return incidents.stream()
        .noneMatch(each ->
            each.labels().equals(first.labels())
                && !each.start().isAfter(first.start())
                && each.end().isAfter(first.start()));
  }

  private static List<String> receiversOf(Labels alert) {
    return alert.get(TeamStory.LABEL).isEmpty()
        ? List.of("fast", "default")
        : List.of(TeamStory.receiverOf(alert));
  }

  /// The longest time in which a receiver need not see a change.
  private Duration delayOf(String receiver) {
    return slack.plus(groupIntervalOf(receiver));
  }

  private static Duration groupIntervalOf(String receiver) {
    return Duration.ofSeconds(receiver.equals("fast") ? 5 : 300);
  }

  private void collectPages() {
    var open = new LinkedHashMap<List<Object>, Page>();
    for (Received notification : received) {
      for (Entry alert : notification.alerts()) {
        List<Object> key = List.of(notification.receiver(), alert.labels());
        Page page = open.remove(key);
        if (alert.end().isEmpty()) {
          open.put(
              key,
              page == null
                  ? new Page(notification.receiver(), notification.at(), alert, end, alert)
                  : new Page(page.receiver(), page.opened(), page.first(), end, alert));
        } else if (page != null) {
          pages.add(
              new Page(page.receiver(), page.opened(), page.first(), notification.at(), alert));
        }
      }
    }
    pages.addAll(open.values());
  }

  private List<Page> pagesOf(Incident incident, String receiver) {
    return pages.stream()
        .filter(page ->
            page.receiver().equals(receiver) && page.first().labels().equals(incident.labels()))
        .toList();
  }

  private void check(Incident incident, String receiver) {
    List<Page> ofAlert = pagesOf(incident, receiver);
    Duration delay = delayOf(receiver);
    checkNotified(incident, receiver, ofAlert);
    // What a long lag has resolved must page again if it still fires afterwards.
    longLags()
        .map(Disturbance::over)
        .max(Comparator.naturalOrder())
        .filter(over -> incident.start().isBefore(over) && incident.end().isAfter(over))
        .map(over -> new Incident(incident.labels(), over, incident.end()))
        .ifPresent(rest -> checkNotified(rest, receiver, ofAlert));
    List<Page> own =
        ofAlert.stream()
            .filter(page ->
                page.asStated().overlaps(incident)
                    && !endedWithoutEvidence(page, incident)
                    && !endedInALongLag(page, incident))
            .toList();
    for (Page page : own) {
      if (page.last().end().isPresent()
          && page.closed().plus(MAX_SKEW).isBefore(incident.end())
          && !outlastedTolerance(page)) {
        report(Kind.EARLY_RESOLUTION, "%s in %s", page, incident);
      }
    }
    if (own.stream().filter(page -> !isForALaterIncident(page, incident)).count() > 1
        && own.stream().noneMatch(page -> isPartitioned(page.opened(), delay))) {
      report(Kind.REPEATED_PAGE, "%s in %s", own, incident);
    }
  }

  private void checkNotified(Incident incident, String receiver, List<Page> ofAlert) {
    Duration delay = delayOf(receiver);
    notifiableFrom(incident, delay)
        .ifPresent(from -> {
          Instant deadline = deadline(from, delay);
          if (deadline.isBefore(end)
              && ofAlert.stream()
                  .noneMatch(page ->
                      page.opened().isBefore(deadline)
                          && page.closed().isAfter(incident.start()))) {
            report(
                Kind.MISSED_PAGE,
                "%s at %s by %s, which has %s",
                incident,
                receiver,
                deadline,
                ofAlert);
          }
        });
  }

  private Stream<Disturbance> longLags() {
    return disturbances.stream()
        .filter(each -> each.kind() == Disturbance.Kind.LAG)
        .filter(each -> each.from().plus(tolerance).isBefore(each.to()));
  }

  /// Whether a page was cut short while a sender lagged, after the tolerance of that lag.
  private boolean endedInALongLag(Page page, Incident incident) {
    Instant ended = page.asStated().end();
    return ended.isBefore(incident.end())
        && longLags()
            .anyMatch(lag ->
                ended.plus(slack).isAfter(lag.from())
                    && ended.isBefore(lag.to())
                    && page.closed().isAfter(lag.from().plus(tolerance)));
  }

  /// Whether a page has the start of an incident, but came while a later one fired. A partition has
  /// then passed that start on, and holds may have passed it further.
  private boolean isForALaterIncident(Page page, Incident incident) {
    Duration delay = delayOf(page.receiver());
    return beganInPartition(incident.labels(), incident.end(), page.opened())
        && incidents.stream()
            .filter(each -> each.labels().equals(incident.labels()))
            .filter(each -> each.start().isAfter(incident.end()))
            .anyMatch(later ->
                page.opened().isAfter(later.start())
                    && (page.opened().isBefore(later.end())
                        || page.opened().isBefore(deadline(later.end(), delay))));
  }

  private boolean endedWithoutEvidence(Page page, Incident incident) {
    Instant ended = page.asStated().end();
    return ended.isBefore(incident.end()) && lackedWithoutEvidence.test(incident.labels(), ended);
  }

  /// Whether a page was held for the whole tolerance, and one fault kept samples away throughout.
  private boolean outlastedTolerance(Page page) {
    Instant ended = page.asStated().end();
    Instant held = ended.plus(tolerance);
    return page.closed().isAfter(held)
        && disturbances.stream()
            .anyMatch(each ->
                each.delaysSamples()
                    && each.from().isBefore(ended.plus(slack))
                    && each.to().isAfter(held));
  }

  /// The start of the first part of an incident that is not inhibited, and is too long to fall
  /// between two flushes.
  private Optional<Instant> notifiableFrom(Incident incident, Duration delay) {
    Instant from = incident.start();
    for (Incident source : sourcesOf(incident.labels())) {
      if (source.start().isBefore(from.plus(delay)) && source.end().isAfter(from)) {
        if (!source.end().isBefore(end)) {
          return Optional.empty();
        }
        from = source.end();
      }
    }
    return Optional.of(from).filter(start -> !start.plus(delay).isAfter(incident.end()));
  }

  private List<Incident> sourcesOf(Labels alert) {
    return alert.get(Labels.ALERT_NAME).equals(MemberScenario.INHIBITED)
        ? incidents.stream()
            .filter(each -> each.labels().get(Labels.ALERT_NAME).equals(MemberScenario.INHIBITING))
            .toList()
        : List.of();
  }

  /// When a receiver must have seen a change, given the disturbances that held it up.
  private Instant deadline(Instant change, Duration delay) {
    Instant deadline = change.plus(delay);
    for (Disturbance each : disturbances) {
      if (each.from().isBefore(deadline) && each.over().plus(delay).isAfter(deadline)) {
        deadline = each.over().plus(delay);
      }
    }
    return deadline;
  }

  private void check(Page page) {
    Labels alert = page.first().labels();
    if (alert.get(Labels.ALERT_NAME).equals("TocsinMemberCutOff")) {
      checkCutOff(page);
      return;
    }
    Duration delay = delayOf(page.receiver());
    List<Incident> ofAlert =
        incidents.stream().filter(each -> each.labels().equals(alert)).toList();
    if (!receiversOf(alert).contains(page.receiver())) {
      report(Kind.FALSE_PAGE, "%s is misrouted", page);
    }
    if (!lackedSamples(page.first().start(), page.opened())) {
      if (ofAlert.stream().noneMatch(each -> each.start().equals(page.first().start()))) {
        report(Kind.FALSE_PAGE, "%s in %s", page, ofAlert);
      }
      for (Incident source : sourcesOf(alert)) {
        if (deadline(source.start(), slack).isBefore(page.opened())
            && source.end().isAfter(page.opened())) {
          report(Kind.INHIBITED_PAGE, "%s by %s", page, source);
        }
      }
    }
    // From when nothing has fired for the tolerance, the page must be resolved.
    Instant withdrawnBy = deadline(page.opened(), Duration.ZERO);
    Instant quiet =
        lackedSamples(page.first().start(), page.opened()) ? withdrawnBy : page.first().start();
    for (Incident each : ofAlert) {
      if (each.start().isBefore(dueBy(quiet, delay)) && each.end().isAfter(quiet)) {
        quiet = Collections.min(List.of(each.end(), end));
      }
    }
    // An alert that fired for lack of samples is held like any other.
    Instant statedEnd = page.asStated().end();
    if (statedEnd.isBefore(end)
        && statedEnd.isAfter(quiet)
        && lackedSamples(statedEnd, statedEnd)) {
      quiet = statedEnd;
    }
    Instant due = afterMutes(page, dueBy(quiet, delay));
    if (page.closed().isAfter(due)) {
      report(Kind.LATE_RESOLUTION, "%s was due by %s in %s", page, due, ofAlert);
    }
  }

  /// A resolution that is inhibited is not sent alone while a notified alert of its group fires. It
  /// is then due at the flush after the inhibitor's end.
  private Instant afterMutes(Page page, Instant unmuted) {
    Duration delay = delayOf(page.receiver());
    Instant due = unmuted;
    for (Incident source : sourcesOf(page.first().labels())) {
      Instant over = Instants.earlier(source.end(), end);
      if (source.start().isBefore(due)
          && over.plus(delay).isAfter(due)
          && hasFiringNeighbour(page, source)) {
        due = deadline(over, delay);
      }
    }
    return due;
  }

  /// Whether another alert of a page's group was notified, and fired during an incident.
  private boolean hasFiringNeighbour(Page page, Incident during) {
    Labels alert = page.first().labels();
    return page.receiver().equals("default")
        && incidents.stream()
            .filter(each -> each.labels().get(Labels.ALERT_NAME).equals(MemberScenario.INHIBITED))
            .filter(each -> !each.labels().equals(alert))
            .filter(
                each -> each.start().isBefore(during.end()) && each.end().isAfter(during.start()))
            .flatMap(each -> pagesOf(each, page.receiver()).stream())
            .anyMatch(other -> other.opened().isBefore(during.end()));
  }

  /// A member says that it is cut off only while it is, and takes that back afterwards.
  private void checkCutOff(Page page) {
    if (!isPartitioned(page.opened(), delayOf(page.receiver()))) {
      report(Kind.FALSE_PAGE, "%s without a partition", page);
    }
    if (page.closed().isAfter(deadline(page.opened(), delayOf(page.receiver())))) {
      report(Kind.LATE_RESOLUTION, "%s after the heal", page);
    }
  }

  private Instant dueBy(Instant incidentEnd, Duration delay) {
    return deadline(toleranceFrom(incidentEnd).plus(tolerance).plus(EVALUATION_INTERVAL), delay);
  }

  /// The tolerance of an alert that ends while no member runs begins when they are back.
  private Instant toleranceFrom(Instant incidentEnd) {
    return disturbances.stream()
        .filter(each ->
            each.kind() == Disturbance.Kind.ALL_DOWN
                && each.from().minus(slack).isBefore(incidentEnd)
                && each.to().isAfter(incidentEnd))
        .map(Disturbance::to)
        .findFirst()
        .orElse(incidentEnd);
  }

  /// Whether a member may have lacked samples at some time in a period. Its pages may be extra.
  private boolean lackedSamples(Instant from, Instant to) {
    return disturbances.stream()
        .anyMatch(each ->
            each.delaysSamples()
                && each.from().minus(slack).isBefore(to)
                && each.over().isAfter(from));
  }

  private boolean isPartitioned(Instant at, Duration delay) {
    return disturbances.stream()
        .anyMatch(each ->
            each.kind() == Disturbance.Kind.PARTITION
                && each.from().isBefore(at)
                && each.over().plus(delay).isAfter(at));
  }

  private void checkDuplicates() {
    var last = new HashMap<List<String>, Received>();
    for (Received second : received) {
      Received first = last.put(List.of(second.receiver(), second.group()), second);
      if (first != null
          && first.alerts().equals(second.alerts())
          && !beganAgainInPartition(first, second)
          && !followsALostResolution(first)
          && disturbances.stream()
              .noneMatch(each -> each.excusesRepeating(first.sender(), first.at()))) {
        report(Kind.DUPLICATE, "%s and %s", first, second);
      }
    }
  }

  /// Whether a member died as it resolved one of these alerts, so shortly before that their clocks
  /// cannot order its log entry when it returns.
  private boolean followsALostResolution(Received firing) {
    List<Labels> alerts =
        firing.alerts().stream().filter(each -> each.end().isEmpty()).map(Entry::labels).toList();
    return received.stream()
        .filter(
            each -> each.receiver().equals(firing.receiver()) && each.at().isBefore(firing.at()))
        .filter(each -> each.at().plus(Replication.CLOCKS_APART).isAfter(firing.at()))
        .filter(each ->
            each.alerts().stream()
                .anyMatch(alert -> alert.end().isPresent() && alerts.contains(alert.labels())))
        .anyMatch(lost ->
            disturbances.stream()
                .anyMatch(each ->
                    each.kind() == Disturbance.Kind.DOWNTIME
                        && each.excusesRepeating(lost.sender(), lost.at())));
  }

  private boolean beganAgainInPartition(Received first, Received second) {
    return second.alerts().stream()
        .anyMatch(alert ->
            alert.end().isEmpty() && beganInPartition(alert.labels(), first.at(), second.at()));
  }

  /// Whether a new incident began in a partition, between two times. It can have the start of the
  /// last one, if one side has held that until the alert fired again.
  private boolean beganInPartition(Labels alert, Instant from, Instant to) {
    return incidents.stream()
        .anyMatch(each ->
            each.labels().equals(alert)
                && each.start().isAfter(from)
                && each.start().isBefore(to)
                && isPartitioned(each.start(), Duration.ZERO));
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  private void report(Kind kind, String format, Object... arguments) {
    violations.add(new Violation(kind, format.formatted(arguments)));
  }
}
