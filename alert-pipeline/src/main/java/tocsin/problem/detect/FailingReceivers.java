package tocsin.problem.detect;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.notify.Destination;
import tocsin.notify.SendResult;
import tocsin.oncall.OnCallHost;
import tocsin.outbox.Health;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Detector;
import tocsin.problem.Detectors;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;

/// Finds the integrations that fail. It reads the outbox, because another member may be the one
/// that sends.
final class FailingReceivers implements Detector {
  /// Ten minutes, with the delay of the alert.
  private static final Duration OUTAGE = Duration.ofMinutes(9);

  /// After this long, alarms avoid an integration. Less wakes the pager for a hiccup of the chat.
  private static final Duration HICCUP = Duration.ofMinutes(2);

  /// The shipped rules about delivery, which are alarms too.
  private static final Set<String> SHIPPED =
      Set.of("TocsinDeadLetters", "TocsinNotificationsFailing");

  private final AlertPipeline pipeline;
  private final OnCallHost host;
  private final PagingFailures paging;

  /// When `TocsinPagingFailed` last reported a receiver. What it had lost by then is no news.
  private final Map<String, Instant> coveredAt = new HashMap<>();

  private int entries;
  private Set<IntegrationId> broken = Set.of();

  /// @param lost the user's alerts that an outbox entry has not delivered
  private record Failure(State state, String reason, String cause, List<Alert> lost) {}

  FailingReceivers(AlertPipeline pipeline, OnCallHost host, PagingFailures paging) {
    this.pipeline = pipeline;
    this.host = host;
    this.paging = paging;
  }

  @Override
  public Duration pause() {
    return Duration.ofMillis(Math.min(10L * entries, 60_000));
  }

  @Override
  public List<Problem> find(Instant now) {
    Set<String> covered = paging.covered();
    covered.forEach(receiver -> coveredAt.put(receiver, now));
    coveredAt.values().removeIf(now.minus(Problem.RECENT.multipliedBy(2))::isAfter);
    List<Outbox.Entry> open = pipeline.notifications().outboxEntries().open();
    entries = open.size();
    Map<IntegrationId, List<OutboxEntry>> byPlace =
        open.stream()
            .filter(each -> !host.hasDeferredRecipients(each.key()))
            .collect(
                Collectors.groupingBy(
                    each -> IntegrationId.of(each.key()),
                    Collectors.mapping(Outbox.Entry::outboxEntry, Collectors.toList())));
    var found = new ArrayList<Problem>();
    var failing = new HashSet<IntegrationId>();
    for (Destination each : pipeline.notifications().destinations()) {
      IntegrationId place = each.place();
      List<OutboxEntry> own = byPlace.getOrDefault(place, List.of());
      List<Failure> failures = failures(place.receiver(), own, now);
      if (failures.stream().anyMatch(failure -> failure.state() == State.FIRING)
          || own.stream().anyMatch(entry -> showsOutage(entry, now))) {
        failing.add(place);
      }
      if (!failures.isEmpty()) {
        found.add(problem(place, failures, covered.contains(place.receiver()), now));
      } else if (pipeline.notifications().goesLast(place)) {
        each.health().lastFailure().ifPresent(last -> found.add(goesLast(place, last)));
      } else if (each.health().failures() > 0) {
        each.health()
            .lastFailure()
            .ifPresent(last -> found.add(problem(place, State.QUIET, last.reason(), last.cause())));
      }
    }
    broken = failing;
    return found;
  }

  /// The integrations that failed at the last search, whether for an alert or for an alarm.
  Set<IntegrationId> broken() {
    return broken;
  }

  private static boolean showsOutage(OutboxEntry entry, Instant now) {
    if (entry.state() == OutboxEntry.State.DEAD) {
      return entry.lastAt().plus(Problem.RECENT).isAfter(now);
    }
    return entry.attempts() > 0
        && !isRateLimited(entry)
        && entry.since().plus(HICCUP).isBefore(now);
  }

  private static boolean isRateLimited(OutboxEntry entry) {
    return entry.reason().equals(SendResult.FailureReason.RATE_LIMITED.label());
  }

  /// An entry without an attempt counts while it waits behind one that is being retried.
  private List<Failure> failures(String receiver, List<OutboxEntry> all, Instant now) {
    Optional<OutboxEntry> retried =
        all.stream()
            .filter(each -> each.attempts() > 0 && each.state() != OutboxEntry.State.DEAD)
            .max(Comparator.comparing(OutboxEntry::lastAt));
    var failures = new ArrayList<Failure>();
    for (OutboxEntry entry : all) {
      Optional<OutboxEntry> attempt = entry.attempts() > 0 ? Optional.of(entry) : retried;
      if (attempt.isPresent()) {
        failures.add(
            new Failure(
                state(receiver, entry, attempt.get(), now),
                attempt.get().reason(),
                attempt.get().cause(),
                firingAfter(entry, now.minus(Problem.RECENT)).toList()));
      }
    }
    return failures;
  }

  private State state(String receiver, OutboxEntry entry, OutboxEntry attempt, Instant now) {
    boolean isDead = attempt.state() == OutboxEntry.State.DEAD;
    if ((!isDead && isRateLimited(attempt)) || !firedAfter(entry, now.minus(Problem.RECENT))) {
      return State.QUIET;
    }
    Instant reported = coveredAt.get(receiver);
    boolean isNews =
        reported == null
            || firedAfter(entry, reported.plus(pause()).plus(Detectors.INTERVAL.multipliedBy(2)));
    return isNews
            && (isDead || (attempt.attempts() > 1 && attempt.since().plus(OUTAGE).isBefore(now)))
        ? State.FIRING
        : State.PENDING;
  }

  /// Whether an entry has an alert, other than an alarm, that still fired at a time.
  private boolean firedAfter(OutboxEntry entry, Instant time) {
    return firingAfter(entry, time).findAny().isPresent();
  }

  private Stream<Alert> firingAfter(OutboxEntry entry, Instant time) {
    return entry.firing().stream()
        .flatMap(id -> pipeline.views().alert(id).stream())
        .map(AlertView::alert)
        .filter(alert ->
            !alert.isResolved(time)
                && !AlarmLabels.isAlarm(alert.labels())
                && !SHIPPED.contains(alert.name()));
  }

  /// No alarm starts while all lost alerts are silenced, because the user knows of them.
  ///
  /// @param isCovered whether `TocsinPagingFailed` reports the receiver
  private Problem problem(
      IntegrationId place, List<Failure> failures, boolean isCovered, Instant now) {
    Failure worst = Collections.max(failures, Comparator.comparing(Failure::state));
    List<Labels> lost =
        failures.stream()
            .filter(each -> each.state() != State.QUIET)
            .flatMap(each -> each.lost().stream())
            .map(Alert::labels)
            .toList();
    boolean isSilenced =
        !lost.isEmpty()
            && lost.stream().noneMatch(each -> pipeline.silences().muting(each, now).isEmpty());
    boolean waits = worst.state() == State.FIRING && (isCovered || isSilenced);
    return problem(place, waits ? State.PENDING : worst.state(), worst.reason(), worst.cause())
        .losing(lost.stream());
  }

  private Problem goesLast(IntegrationId place, Health.Failure failure) {
    return Problem.quiet(
            ProblemKind.STEPPED_ASIDE,
            "This member goes last for %s, because peers have delivered what it could not"
                .formatted(place),
            "Check this member's secrets and proxy, and send a test message from it."
                + " Last error: "
                + Problem.excerpt(failure.cause()))
        .ownedBy(host.reach().scopeOf(place.receiver()));
  }

  private Problem problem(IntegrationId place, State state, String reason, String cause) {
    String advice =
        reason.equals(SendResult.FailureReason.RATE_LIMITED.label())
            ? "The provider is limiting the rate"
            : "Check its address and credentials";
    return new Problem(
            ProblemKind.RECEIVER_FAILING,
            Labels.of(
                "receiver",
                place.receiver(),
                "integration",
                place.integration() + "[" + place.index() + "]"),
            state,
            "Notifications to " + place + " are failing",
            advice
                + "; `tocsin outbox show` lists what is undelivered. Last error: "
                + Problem.excerpt(cause))
        .ownedBy(host.reach().scopeOf(place.receiver()));
  }
}
