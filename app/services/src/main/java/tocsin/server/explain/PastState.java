package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tocsin.duration.DurationText;
import tocsin.history.DeliveryStats;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.Rejection;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;
import tocsin.pipeline.SentSummary;
import tocsin.reason.Reason;
import tocsin.routing.Route;

/// Reconstructs from an alert's events what had happened to its latest occurrence.
final class PastState {
  static final String REJECTED = "rejected";

  /// @param receiver with or without its integration
  private record Destination(String group, String receiver) {}

  /// Today's configuration.
  ///
  /// @param routes those that the alert matches
  /// @param discards whether a receiver reaches no integration
  record Routing(List<Route> routes, Predicate<String> discards, boolean limitsGroups) {}

  private final Fingerprint alert;
  private final EventNames names;
  private final Routing routing;
  private final Map<Destination, DeliveryStatus> statuses = new LinkedHashMap<>();
  private final Map<Destination, Integer> failures = new HashMap<>();
  private final Map<Destination, Event> pages = new HashMap<>();
  private final Map<Destination, Event> muting = new LinkedHashMap<>();

  private final Instant now;

  /// Where the last notification had the alert as firing, even if that was an earlier occurrence.
  private final Set<Destination> open = new HashSet<>();

  /// For each status that says "not sent yet", what it becomes once the alert has ended.
  private final Map<DeliveryStatus, DeliveryStatus> ifEnded = new HashMap<>();

  /// When the alert last joined each of its groups.
  private final Map<Destination, Event> groups = new LinkedHashMap<>();

  private Optional<Event> start = Optional.empty();
  private Optional<Event> rejection = Optional.empty();
  private boolean postedEnded;
  private Optional<Event> end = Optional.empty();
  private Optional<Event> acknowledgement = Optional.empty();

  /// @param events oldest first
  /// @param now the time that is explained
  PastState(Fingerprint alert, List<Event> events, EventNames names, Routing routing, Instant now) {
    this.now = now;
    this.alert = alert;
    this.names = names;
    this.routing = routing;
    events.forEach(this::apply);
  }

  private void apply(Event event) {
    var destination = new Destination(event.group(), event.receiver());
    var route = new Destination(event.group(), event.receiverName());
    switch (event.kind()) {
      case RECEIVED -> received(event);
      case REFUSED -> rejection = Optional.of(event);
      case UPDATED -> rejection = Optional.empty();
      case RESOLVED, EXPIRED -> ended(event);
      case ACKNOWLEDGED -> acknowledgement = Optional.of(event);
      case UNACKNOWLEDGED -> acknowledgement = Optional.empty();
      case GROUPED -> {
        groups.put(route, event);
        muting.remove(route);
        if (routing.discards().test(event.receiver())) {
          statuses.put(route, DeliveryStatus.noIntegrations(event.receiver()));
        }
      }
      case INHIBITED, SILENCED, TIME_MUTED ->
          muting.merge(
              route, event, (first, next) -> first.detail().equals(next.detail()) ? first : next);
      case DELIVERED, DELIVERED_BY_PEER -> {
        if (event.firing().contains(alert)) {
          // A step's receiver is not the one whose route was muted.
          boolean isStep =
              event.description() instanceof Detail.Sent sent && !sent.escalation().isEmpty();
          muting
              .keySet()
              .removeIf(
                  muted -> isStep ? muted.group().equals(event.group()) : muted.equals(route));
        }
        delivered(destination, event);
      }
      case RETRIED, FAILED -> {
        if (event.description() instanceof Detail.Held(Reason reason, String outcome)) {
          statuses.put(
              destination, DeliveryStatus.unreached(event.receiverName(), reason, outcome));
          return;
        }
        muting.remove(route);
        Detail.Failed failed =
            event.description() instanceof Detail.Failed typed
                ? typed
                : new Detail.Failed(event.detail(), false, false);
        DeliveryStatus failing =
            DeliveryStatus.failing(
                event.receiverName(),
                failures.merge(destination, 1, Integer::sum),
                DeliveryStats.Failure.of(event).cause(),
                failed.shadow());
        statuses.put(
            destination,
            event.kind() == Event.Kind.FAILED ? failing.givenUp(failed.permanent()) : failing);
      }
      case CLAIMED -> {
        if (end.isEmpty()
            && (!statuses.containsKey(destination)
                || statuses.get(destination).reason() == Reason.QUEUED)) {
          muting.remove(route);
          statuses.put(
              destination,
              waiting(
                  Reason.SENDING,
                  "a request to %s has had no reply since %s"
                      .formatted(event.receiverName(), time(event.at()))));
        }
      }
      case HELD -> {
        if (event.group().isEmpty()) {
          skippedIncident(destination, event);
        } else if (!Detail.Held.isOutcome(event.description())) {
          held(destination, route, event);
        }
      }
      default -> {}
    }
  }

  private void held(Destination destination, Destination route, Event event) {
    Reason reason = heldReason(event);
    if (reason == Reason.OUTBOX_DROPPED || reason == Reason.INTEGRATION_REMOVED) {
      statuses.merge(
          destination, DeliveryStatus.notSent(reason, event.detail()), PastState::unlessSent);
    } else if (end.isEmpty()
        && event.description() instanceof Detail.Note
        && reason == Reason.UNKNOWN
        && open.contains(destination)) {
      // The flush found nothing new: the earlier notification stands for this occurrence too.
      muting.remove(route);
      Event page = Objects.requireNonNull(pages.get(destination));
      statuses.putIfAbsent(destination, DeliveryStatus.sent(page.receiverName(), page.at()));
    } else if (end.isEmpty()) {
      muting.remove(route);
      statuses.putIfAbsent(
          destination,
          waiting(
              reason,
              reason == Reason.QUEUED
                  ? "queued for " + event.receiverName()
                  : names.describe(event)));
    }
  }

  private DeliveryStatus waiting(Reason reason, String text) {
    DeliveryStatus status = DeliveryStatus.waiting(reason, text);
    ifEnded.put(
        status, new DeliveryStatus(status.rank(), "Not sent while it fired: " + text, "", reason));
    return status;
  }

  private static DeliveryStatus unlessSent(DeliveryStatus before, DeliveryStatus next) {
    return before.rank() == DeliveryStatus.Rank.SENT ? before : next;
  }

  private static Reason heldReason(Event event) {
    return switch (event.description()) {
      case Detail.Held held -> held.reason();
      case Detail.IncidentSkipped skipped -> skipped.reason();
      default -> event.data() == EventData.Marker.STANDBY ? Reason.QUEUED : Reason.UNKNOWN;
    };
  }

  private void ended(Event event) {
    boolean isNext =
        event.kind() == Event.Kind.RESOLVED
            && event.data() instanceof EventData.Lifetime times
            && end.filter(last -> times.startsAt().isAfter(endTime(last))).isPresent();
    if (isNext) {
      received(event);
      muting.clear();
    }
    if (isNext
        || (start.isEmpty()
            && end.isEmpty()
            && groups.isEmpty()
            && statuses.isEmpty()
            && muting.isEmpty())) {
      postedEnded = event.kind() == Event.Kind.RESOLVED;
    }
    if (event.kind() == Event.Kind.RESOLVED) {
      rejection = Optional.empty();
    }
    end = end.or(() -> Optional.of(event));
  }

  /// An incident from a backlog says nothing about a later one that is firing.
  private void skippedIncident(Destination destination, Event event) {
    if (end.isPresent()) {
      statuses.put(destination, DeliveryStatus.notSent(heldReason(event), event.detail()));
    }
  }

  /// Keeps the muting, which is not recorded again if the alert never left its group.
  private void received(Event event) {
    rejection = Optional.empty();
    postedEnded = false;
    if (start.isEmpty() || end.isPresent()) {
      start = Optional.of(event);
    }
    if (end.isPresent()) {
      statuses.keySet().removeIf(destination -> !routing.discards().test(destination.receiver()));
      failures.clear();
      acknowledgement = Optional.empty();
      end = Optional.empty();
    }
  }

  /// A resolved notification does not replace the firing one, which is what paged.
  private void delivered(Destination destination, Event event) {
    boolean recovered = failures.remove(destination) != null;
    boolean asFiring =
        event.data() instanceof EventData.Sent ? event.firing().contains(alert) : end.isEmpty();
    open.remove(destination);
    if (Detail.Sent.isShadow(event.description())) {
      if (asFiring || recovered) {
        statuses.put(destination, DeliveryStatus.recorded(event.receiverName(), event.at()));
      }
    } else if (asFiring && Detail.Sent.leftOut(event.description(), alert)) {
      statuses.merge(
          destination,
          DeliveryStatus.leftOut(event.receiverName(), event.at()),
          PastState::unlessSent);
    } else if (asFiring) {
      pages.put(destination, event);
      open.add(destination);
      statuses.put(destination, DeliveryStatus.sent(event.receiverName(), event.at()));
    } else if ((recovered || !statuses.containsKey(destination))
        && !(event.description() instanceof Detail.Sent sent && sent.isOnlyLogged())) {
      statuses.put(destination, DeliveryStatus.resolutionSent(event.receiverName(), event.at()));
    }
  }

  /// Ends an occurrence whose expiry will be recorded only at its group's next flush.
  void expire(Instant at) {
    if (start.isPresent() && end.isEmpty()) {
      end = Optional.of(Event.of(at, Event.Kind.EXPIRED, Labels.EMPTY, ""));
    }
  }

  /// Whether the last thing that happened is the rejection of a new occurrence.
  private boolean isRejected() {
    return rejection.isPresent()
        && (end.isPresent() || (start.isEmpty() && groups.isEmpty() && statuses.isEmpty()));
  }

  String state() {
    return isRejected() ? REJECTED : end.map(event -> event.kind().word()).orElse("firing");
  }

  /// Whether the history has no final outcome of a notification.
  boolean isUndecided() {
    return !isRejected()
        && statuses.values().stream().noneMatch(each -> each.rank() == DeliveryStatus.Rank.SENT);
  }

  /// Mentions an update of a firing alert that was rejected.
  Cause withRejectedUpdate(Cause cause) {
    return rejection
        .map(event ->
            cause.and("an update was rejected at " + time(event.at()) + ": " + event.detail()))
        .orElse(cause);
  }

  Cause cause() {
    if (isRejected()) {
      Event event = rejection.orElseThrow();
      return new Cause(
          Rejection.of(event).map(Rejection::reason).orElse(Reason.UNKNOWN),
          "Rejected at " + time(event.at()) + ": " + event.detail());
    }
    List<DeliveryStatus> all = withSendsJoined();
    if (end.isPresent()) {
      all.replaceAll(status -> ifEnded.getOrDefault(status, status));
    }
    muting.forEach((route, event) -> {
      // After the end there is no repeat to stop.
      if (!wasSent(route) || end.filter(last -> last.at().isBefore(event.at())).isEmpty()) {
        all.add(muted(route, event));
      }
    });
    Cause cause = new Cause(DeliveryStatus.reason(all), DeliveryStatus.verdict(all));
    if (all.stream().allMatch(each -> each.reason() == Reason.RESOLUTION_SENT)) {
      DeliveryStatus status = unattempted();
      var why = new Cause(status.reason(), status.headline());
      if (all.isEmpty()) {
        cause = why;
      } else if (why.reason() != Reason.UNKNOWN) {
        cause = why.and(DeliveryStatus.asClause(cause.text()));
      }
    }
    return withRejectedUpdate(
        new Cause(
            cause.reason(),
            cause.text()
                + acknowledgement.map(event -> "; acknowledged " + event.detail()).orElse("")
                + end.map(event -> "; " + state() + " at " + time(event.at())).orElse("")));
  }

  private List<DeliveryStatus> withSendsJoined() {
    var sends = new SentSummary();
    statuses.forEach((destination, status) -> {
      if (status.reason() == Reason.SENT) {
        Event page = Objects.requireNonNull(pages.get(destination));
        sends.add(page.receiverName(), page.at());
      }
    });
    var all = new ArrayList<>(statuses.values());
    all.replaceAll(each ->
        each.reason() == Reason.SENT
            ? new DeliveryStatus(each.rank(), sends.text(), "", Reason.SENT)
            : each);
    return all;
  }

  /// Explains an occurrence for which no firing notification was attempted.
  private DeliveryStatus unattempted() {
    if (postedEnded) {
      return DeliveryStatus.notSent(
          Reason.POSTED_ENDED, "it had already ended when it was posted (endsAt was in the past)");
    }
    if (routing.limitsGroups()
        && start.isPresent()
        && groups.isEmpty()
        && start.get().at().plusSeconds(1).isBefore(now)) {
      return DeliveryStatus.notSent(
          Reason.GROUP_LIMIT,
          "the alert joined no group, because --dispatch.group-limit was reached");
    }
    Instant until = end.map(PastState::endTime).orElse(now);
    return groups.values().stream()
        .flatMap(joined -> flush(joined).stream())
        .min(Comparator.comparing(Flush::at))
        .map(flush -> flush.at().isAfter(until) ? beforeFlush(flush) : afterFlush(flush))
        .orElseGet(() ->
            end.isPresent()
                ? DeliveryStatus.notSent(Reason.UNKNOWN, "no attempt while it fired is on record")
                : DeliveryStatus.waiting(Reason.GROUP_WAIT, "waiting for its group's flush"));
  }

  /// An expiry is recorded only at the next flush.
  private static Instant endTime(Event event) {
    return event.kind() == Event.Kind.EXPIRED && event.data() instanceof EventData.Lifetime times
        ? times.expiredAt().orElse(event.at())
        : event.at();
  }

  /// The first flush of a group after the alert started.
  ///
  /// @param setting the name and value of the setting that it waited for
  private record Flush(Instant at, String receiver, boolean isFirst, String setting) {}

  private Optional<Flush> flush(Event joined) {
    if (!(joined.description() instanceof Detail.Grouped grouped)) {
      return Optional.empty();
    }
    Instant next = grouped.nextFlush();
    Optional<Route> route =
        routing.routes().stream()
            .filter(each ->
                each.receiver().equals(joined.receiver()) && joined.group().startsWith(each.key()))
            .findFirst();
    if (route.isEmpty()) {
      return Optional.of(new Flush(next, joined.receiver(), true, "group_wait or group_interval"));
    }
    Duration wait = route.get().groupWait();
    Duration interval = route.get().groupInterval();
    boolean isFirst = !next.isAfter(joined.at().plus(wait).plusSeconds(1));
    // An alert that fires again may never have left its group.
    Instant started = start.map(Event::at).orElse(next);
    if (started.isAfter(next) && started.isAfter(joined.at())) {
      next =
          next.plus(interval.multipliedBy(Duration.between(next, started).dividedBy(interval) + 1));
      isFirst = false;
    }
    return Optional.of(
        new Flush(
            next,
            joined.receiver(),
            isFirst,
            isFirst
                ? "group_wait: " + DurationText.format(wait)
                : "group_interval: " + DurationText.format(interval)));
  }

  private DeliveryStatus beforeFlush(Flush flush) {
    return end.isPresent()
        ? DeliveryStatus.notSent(
            Reason.ENDED_BEFORE_FLUSH,
            "it ended before its group's flush at %s (%s)"
                .formatted(time(flush.at()), flush.setting()))
        : DeliveryStatus.waiting(
            flush.isFirst() ? Reason.GROUP_WAIT : Reason.GROUP_INTERVAL,
            "the next group flush is at %s (%s)".formatted(time(flush.at()), flush.setting()));
  }

  private DeliveryStatus afterFlush(Flush flush) {
    return end.isPresent()
        ? DeliveryStatus.notSent(
            Reason.UNKNOWN,
            "no attempt while it fired is on record, although a flush was due at "
                + time(flush.at()))
        : DeliveryStatus.waiting(
            Reason.QUEUED,
            "queued for %s since the group flush at %s"
                .formatted(flush.receiver(), time(flush.at())));
  }

  private DeliveryStatus muted(Destination route, Event event) {
    String muted = groups.size() > 1 ? "the route to " + route.receiver() + " was muted" : "muted";
    String reason =
        (event.kind() == Event.Kind.TIME_MUTED ? muted : event.kind().word())
            + " "
            + names.describe(event)
            + " since "
            + time(event.at());

    Reason typed =
        switch (event.kind()) {
          case INHIBITED -> Reason.INHIBITED;
          case SILENCED -> Reason.SILENCED;
          default -> Reason.TIME_MUTED;
        };
    return wasSent(route)
        ? new DeliveryStatus(DeliveryStatus.Rank.NOT_SENT, "Not repeated: " + reason, "", typed)
        : DeliveryStatus.notSent(typed, reason);
  }

  private boolean wasSent(Destination route) {
    return statuses.entrySet().stream()
        .anyMatch(each ->
            each.getKey().group().equals(route.group())
                && each.getValue().rank() == DeliveryStatus.Rank.SENT);
  }
}
