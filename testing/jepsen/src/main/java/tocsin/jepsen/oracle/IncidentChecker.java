package tocsin.jepsen.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.jepsen.oracle.Evidence.Alert;
import tocsin.jepsen.oracle.Evidence.Incident;
import tocsin.jepsen.oracle.Evidence.Notification;

/// Compares the notifications of one alert with the oracle's incidents.
///
/// - Each incident is notified once, in order and with its original start, at most `settle` and the
///   slack after its evaluation time. An inhibited one is not.
/// - It is never resolved early, and at most the tolerance late. If it returns meanwhile, the two
///   may be one incident.
/// - Nothing else is notified. The exception is an alert that missing samples make true: it may
///   fire while they are missing, and must be resolved when they have arrived.
///
/// Faults extend deadlines. In a partition each side notifies what its own samples show, so an
/// incident may be notified twice and with a later start.
final class IncidentChecker {
  private final Evidence evidence;
  private final Disturbances disturbances;
  private final Tally tally;
  private final Alert alert;
  private final List<Incident> incidents;
  private final List<Notification> notifications;

  /// The results for all alerts.
  static final class Tally {
    final List<String> findings = new ArrayList<>();

    /// From the evaluation time to the notification, without and with faults.
    final List<Duration> calmDelays = new ArrayList<>();

    final List<Duration> disturbedDelays = new ArrayList<>();
    final List<Duration> delaysBeyondSettle = new ArrayList<>();
    final List<Duration> calmResolutionDelays = new ArrayList<>();
    long merged;
    long overtaken;
    long inhibited;
    long withdrawn;
    long onOldValue;
    long repeated;
  }

  IncidentChecker(Evidence evidence, Alert alert, Tally tally) {
    this.evidence = evidence;
    // One site's lag excuses nothing at the other.
    boolean punctual = alert.instance().startsWith(Scraper.PUNCTUAL_SITE);
    this.disturbances =
        new Disturbances(
            evidence.disturbances().stream()
                .filter(each -> !punctual || each.fault() != SampleFault.SITE_LAG)
                .toList(),
            evidence.timing());
    this.tally = tally;
    this.alert = alert;
    incidents = incidentsOf(alert);
    notifications =
        evidence.notifications().stream()
            .filter(each -> each.alert().equals(alert))
            .map(this::withItsStart)
            .toList();
  }

  /// An incident from a backlog that is queued a second time has a start one millisecond earlier.
  private Notification withItsStart(Notification sent) {
    Instant start = sent.startsAt().plusMillis(1);
    boolean isQueuedAgain =
        disturbances.lackedSamples(start)
            && incidents.stream().anyMatch(each -> each.start().equals(start));
    return isQueuedAgain ? new Notification(alert, sent.at(), sent.firing(), start) : sent;
  }

  private List<Incident> incidentsOf(Alert wanted) {
    return evidence.incidents().stream().filter(each -> each.alert().equals(wanted)).toList();
  }

  void check() {
    incidents.forEach(this::checkNotified);
    firing().filter(page -> !page.startsAt().isAfter(evidence.end())).forEach(this::checkPage);
    checkOrder();
    checkRepeatedResolutions();
  }

  private void checkNotified(Incident incident) {
    List<Notification> pages = pagesOf(incident);
    if (isInhibited(incident)) {
      tally.inhibited++;
      pages.forEach(page -> find("not inhibited", page));
      return;
    }
    Duration settle = settleAt(incident.start());
    Instant due = incident.start().plus(settle).plus(evidence.timing().slack());
    Instant deadline = disturbances.extend(incident.start(), due);
    if (pages.isEmpty()) {
      if (firing().anyMatch(page -> continuedBy(page).contains(incident))) {
        tally.merged++;
      } else if (isOvertaken(incident, deadline)) {
        tally.overtaken++;
      } else if (!deadline.isAfter(evidence.end())) {
        find("missed", incident);
      }
      return;
    }
    Notification first = pages.getFirst();
    Duration delay = Duration.between(incident.start(), first.at());
    if (disturbances.isCalm(incident.start(), due)) {
      tally.calmDelays.add(delay);
      tally.delaysBeyondSettle.add(delay.minus(settle));
    } else {
      tally.disturbedDelays.add(delay);
    }
    if (first.at().isAfter(deadline)) {
      find("late", first + ", due by " + deadline + " with settle " + settle);
    }
    if (!hasOriginalStart(first, incident) && !disturbances.wasPartitioned(first.startsAt())) {
      find("wrong start", first + " for " + incident);
    }
    for (Notification repeat : pages.subList(1, pages.size())) {
      checkRepeat(first, repeat);
    }
  }

  /// Whether an incident lay in a backlog, and a later one paged before the rewind was due.
  private boolean isOvertaken(Incident incident, Instant deadline) {
    return disturbances.lackedSamples(incident.start())
        && firing()
            .anyMatch(page ->
                !incident.endsAfter(page.startsAt())
                    && page.at().isBefore(deadline)
                    && incidentOf(page).isPresent());
  }

  /// The current evaluation may see a backlog before the rewind does. The resolved notification
  /// then has the original start.
  private boolean hasOriginalStart(Notification page, Incident incident) {
    return page.startsAt().equals(incident.start())
        || (disturbances.lackedSamples(page.startsAt())
            && resolutionOf(page)
                .map(resolved -> resolved.startsAt().equals(incident.start()))
                .orElse(true));
  }

  private void checkRepeat(Notification first, Notification repeat) {
    if (disturbances.allowsRepeat(first.at()) || disturbances.wasPartitioned(repeat.at())) {
      tally.repeated++;
    } else {
      find("repeated", repeat + ", first at " + first.at());
    }
  }

  private void checkPage(Notification page) {
    Optional<Incident> own = incidentOf(page);
    if (own.isEmpty() && isOnARepeatedSpike(page)) {
      tally.onOldValue++;
      Instant end = page.at().plus(evidence.timing().steps(UntidySender.SPIKE));
      checkResolvedAfter(page, disturbances.extend(page.at(), end));
      return;
    }
    if (own.isEmpty() && !isProvisional(page)) {
      find("false", page);
      return;
    }
    if (own.isEmpty()) {
      firing()
          .filter(each -> each.startsAt().equals(page.startsAt()))
          .findFirst()
          .filter(first -> !first.equals(page))
          .ifPresent(first -> checkRepeat(first, page));
    }
    List<Incident> covered = Stream.concat(own.stream(), continuedBy(page).stream()).toList();
    if (!covered.isEmpty()) {
      checkResolution(page, covered.getLast());
      return;
    }
    tally.withdrawn++;
    Instant deadline = disturbances.extend(page.startsAt(), page.at());
    joinedAcrossPartition(page, deadline)
        .ifPresentOrElse(
            incident -> checkResolution(page, incident), () -> checkResolvedBy(page, deadline));
  }

  /// A real incident that the other side of a partition notified while this page was open. It keeps
  /// the alert firing, and one resolution ends both.
  private Optional<Incident> joinedAcrossPartition(Notification page, Instant deadline) {
    Instant resolved = resolutionOf(page).map(Notification::at).orElse(Instant.MAX);
    return incidents.stream()
        .filter(
            each -> each.start().isBefore(deadline) && disturbances.wasPartitioned(each.start()))
        .filter(each ->
            pagesOf(each).stream()
                .anyMatch(own -> own.at().isAfter(page.at()) && own.at().isBefore(resolved)))
        .max(Comparator.comparing(Incident::start));
  }

  private void checkResolution(Notification page, Incident incident) {
    Optional<Notification> resolved = resolutionOf(page);
    if (resolved
        .filter(each -> each.at().isBefore(incident.end().orElse(evidence.end())))
        .isPresent()) {
      find("resolved early", resolved.get() + " for " + incident);
    } else if (incident.end().isPresent()) {
      Instant end = incident.end().get();
      checkResolvedAfter(page, end);
      resolved
          .filter(each -> disturbances.isCalm(end, each.at()))
          .ifPresent(each -> tally.calmResolutionDelays.add(Duration.between(end, each.at())));
    }
  }

  private void checkResolvedAfter(Notification page, Instant end) {
    Instant held = disturbances.holdEnd(end, evidence.timing().lookback());
    Instant due =
        held.plus(settleAt(held)).plus(Timing.GROUP_INTERVAL).plus(evidence.timing().slack());
    checkResolvedBy(page, disturbances.extend(end, due));
  }

  /// Evaluations that follow a lag read the last of an exporter's old timestamps for longer than it
  /// was current.
  private boolean isOnARepeatedSpike(Notification page) {
    Instant pending = page.startsAt().minus(evidence.timing().steps(2 * UntidySender.SPIKE));
    return alert.name().equals(OracleRules.OLD_SPIKE)
        && (disturbances.lackedSamples(pending) || disturbances.lackedSamples(page.at()));
  }

  private void checkResolvedBy(Notification page, Instant deadline) {
    if (!deadline.isAfter(evidence.end())
        && resolutionOf(page).filter(each -> !each.at().isAfter(deadline)).isEmpty()) {
      find("not resolved", page + ", due by " + deadline);
    }
  }

  /// An incident's page must follow the resolution of the one before.
  private void checkOrder() {
    List<Notification> pages = firing().filter(page -> incidentOf(page).isPresent()).toList();
    for (int i = 1; i < pages.size(); i++) {
      Notification before = pages.get(i - 1);
      Notification page = pages.get(i);
      boolean inOrder =
          before.startsAt().isBefore(page.startsAt())
              && resolutionOf(before).filter(each -> !each.at().isAfter(page.at())).isPresent();
      if (!inOrder
          && !incidentOf(before).equals(incidentOf(page))
          && !disturbances.wasPartitioned(page.at())) {
        find("out of order", page + " after " + before);
      }
    }
  }

  private void checkRepeatedResolutions() {
    for (int i = 0; i < notifications.size(); i++) {
      Notification each = notifications.get(i);
      if (!each.firing() && i == 0) {
        find("resolved without a page", each);
      } else if (!each.firing() && !notifications.get(i - 1).firing()) {
        checkRepeat(notifications.get(i - 1), each);
      }
    }
  }

  /// The incident that a page announces. With missing samples, its start can be seen late.
  private Optional<Incident> incidentOf(Notification page) {
    Instant start = page.startsAt();
    if (start.isAfter(evidence.end())) {
      return Optional.empty();
    }
    // One side of a partition may keep reading a sample that has a successor on the other.
    Instant sampled =
        disturbances.wasPartitioned(start) && !isProvisional(page)
            ? start.minus(evidence.timing().lookback())
            : start;
    return incidents.stream()
        .filter(each -> !each.start().isAfter(start) && each.endsAfter(sampled))
        .max(Comparator.comparing(Incident::start));
  }

  /// The later incidents that have no page of their own because this one was still open: each began
  /// within the tolerance of the one before, or while missing samples kept the alert firing.
  private List<Incident> continuedBy(Notification page) {
    Instant resolved = resolutionOf(page).map(Notification::at).orElse(Instant.MAX);
    Optional<Instant> previousEnd = incidentOf(page).flatMap(Incident::end);
    var continued = new ArrayList<Incident>();
    for (Incident next : incidents) {
      if (!next.start().isAfter(page.startsAt())) {
        continue;
      }
      boolean held =
          previousEnd
              .map(end -> disturbances.joinsUntil(end, evidence.timing().lookback()))
              .filter(until -> !until.isBefore(next.start()))
              .isPresent();
      boolean keptFiring =
          OracleRules.TRUE_WITHOUT_SAMPLES.contains(alert.name())
              && disturbances.lackedSamples(previousEnd.orElse(page.startsAt()))
              && disturbances.lackedSamples(next.start());
      if (!(held || keptFiring)
          || !resolved.isAfter(next.start())
          || precedesEvaluation(resolved, next)
          || !pagesOf(next).isEmpty()) {
        break;
      }
      continued.add(next);
      previousEnd = next.end();
    }
    return continued;
  }

  /// A resolution that comes while the first evaluation of an incident is still settling belongs to
  /// the one before. So that incident needs a page of its own.
  private boolean precedesEvaluation(Instant resolved, Incident incident) {
    return incident.endsAfter(resolved)
        && resolved.isBefore(incident.start().plus(settleAt(incident.start())));
  }

  private boolean isProvisional(Notification page) {
    if (alert.name().equals(OracleRules.CUT_OFF)) {
      return disturbances.wasPartitioned(page.startsAt());
    }
    if (alert.name().equals(OracleRules.SILENT)) {
      return disturbances.hadNoSender(page.startsAt());
    }
    return disturbances.lackedSamples(page.startsAt())
        && (OracleRules.TRUE_WITHOUT_SAMPLES.contains(alert.name()) || isOnAnOldValue(page));
  }

  /// An evaluation during the arrival of a backlog may see an incident in it as going on.
  private boolean isOnAnOldValue(Notification page) {
    return incidents.stream()
            .noneMatch(
                each -> !each.start().isAfter(page.startsAt()) && each.endsAfter(page.startsAt()))
        && incidents.stream()
            .anyMatch(each ->
                disturbances.lackedSamples(each.start())
                    && !each.endsAfter(page.startsAt())
                    && each.endsAfter(page.startsAt().minus(evidence.timing().lookback()))
                    && pagesBefore(each, page).findAny().isEmpty());
  }

  private Stream<Notification> pagesBefore(Incident incident, Notification page) {
    return firing()
        .filter(each ->
            each.at().isBefore(page.at())
                && !each.startsAt().equals(page.startsAt())
                && !each.startsAt().isBefore(incident.start()));
  }

  private boolean isInhibited(Incident incident) {
    return alert.name().equals(OracleRules.INHIBITED)
        && incidentsOf(new Alert(OracleRules.INHIBITOR, alert.instance())).stream()
            .anyMatch(source ->
                source.start().isBefore(incident.start())
                    && source.endsAfter(incident.end().orElse(evidence.end())));
  }

  /// The highest reading between an evaluation time and the latest start of that evaluation.
  private Duration settleAt(Instant time) {
    Instant from = Optional.ofNullable(evidence.settle().floorKey(time)).orElse(time);
    var readings = evidence.settle().subMap(from, time.plus(Timing.MAX_SETTLE)).values();
    return readings.isEmpty() ? Duration.ZERO : Collections.max(readings);
  }

  private Stream<Notification> firing() {
    return notifications.stream().filter(Notification::firing);
  }

  private List<Notification> pagesOf(Incident incident) {
    return firing().filter(page -> incidentOf(page).equals(Optional.of(incident))).toList();
  }

  private Optional<Notification> resolutionOf(Notification page) {
    return notifications.subList(notifications.indexOf(page), notifications.size()).stream()
        .filter(each -> !each.firing())
        .findFirst();
  }

  private void find(String problem, Object subject) {
    tally.findings.add(problem + ": " + subject);
  }
}
