package tocsin.pipeline;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.dispatch.Dispatcher;
import tocsin.duration.DurationText;
import tocsin.history.DeliveryStats;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.detail.Detail;
import tocsin.incident.Escalations;
import tocsin.incident.IncidentKey;
import tocsin.inhibit.Cycle;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.late.LateAlerts;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.Integration;
import tocsin.notify.Muting.Cause;
import tocsin.notify.Notifications;
import tocsin.notify.delivery.DeliveryState;
import tocsin.notify.lease.PeerWait;
import tocsin.notify.plan.SkipReason;
import tocsin.oncall.Deliveries;
import tocsin.oncall.Page;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.OutboxEntry;
import tocsin.pipeline.DeliveryStatus.Rank;
import tocsin.pipeline.Explanation.LastNotification;
import tocsin.reason.Reason;
import tocsin.receipt.Receipt;
import tocsin.receipt.Receipts;
import tocsin.replica.Replication;
import tocsin.routing.Route;
import tocsin.silence.Silence;
import tocsin.silence.Silences;

/// Explains the current state of one alert. It prefers replicated state, so that members agree. Use
/// an instance once, on the pipeline's loop.
final class Explainer {
  /// The components that decide about notifications.
  record Sources(
      Views views,
      Dispatcher dispatcher,
      Notifications notifications,
      Escalations escalations,
      Receipts receipts,
      Silences silences,
      LateAlerts late,
      Views.Current current) {}

  /// The alert's group on a route.
  ///
  /// @param nextFlush empty if the group no longer holds the alert

  private record Membership(Route route, String key, Optional<Instant> nextFlush, Muted muted) {}

  /// @param text empty if nothing mutes the alert
  private record Muted(Reason reason, String text) {
    static final Muted NOT = new Muted(Reason.UNKNOWN, "");

    boolean isEmpty() {
      return text.isEmpty();
    }

    DeliveryStatus status() {
      return DeliveryStatus.notSent(reason, text);
    }
  }

  /// When a fallback or a step is used, or why it is not.
  ///
  /// @param isStopped whether its step will not come
  private record Condition(String text, boolean isStopped) {
    static Condition stopped(String cause) {
      return new Condition("Not escalated: " + cause, true);
    }
  }

  private static final String NO_STEP_APPLIES =
      "the matchers or time intervals of its step leave the alert out";

  private final Sources sources;
  private final Notifications notifications;
  private final AlertView view;
  private final Alert alert;
  private final List<Event> events;
  private final Optional<Scope> scope;
  private final Instant now;
  private final Optional<String> missed;
  private final List<DeliveryStatus> statuses = new ArrayList<>();
  private final Map<LogKey, Instant> deliveredAt = new HashMap<>();
  private final SentSummary sends = new SentSummary();

  /// @param events the alert's history, oldest first; the notification log has only each group's
  ///   last notification
  /// @param scope the reader's, to which `events` have been reduced
  Explainer(
      Sources sources, AlertView view, List<Event> events, Optional<Scope> scope, Instant now) {
    this.sources = sources;
    this.notifications = sources.notifications();
    this.view = view;
    this.alert = view.alert();
    this.events = events;
    this.scope = scope;
    this.now = now;
    this.missed = sources.late().origin(alert);
  }

  Explanation explain() {
    List<Explanation.Way> routes =
        sources.current().config().route().match(alert.labels()).stream().map(this::route).toList();
    statuses.replaceAll(each ->
        each.reason() == Reason.SENT
            ? new DeliveryStatus(Rank.SENT, sends.text(), "", Reason.SENT)
            : each);
    String ended = alert.isExpired(now) ? "expired" : "resolved";
    return new Explanation(
        view,
        alert.isResolved(now) ? ended : "firing",
        routes,
        DeliveryStatus.verdict(statuses)
            + missed.or(this::refired).map(origin -> " (" + origin + ")").orElse(""),
        DeliveryStatus.reason(statuses));
  }

  /// Why the current incident counts as new, although no resolution came before it.
  private Optional<String> refired() {
    return events.reversed().stream()
        .takeWhile(event -> !event.at().isBefore(alert.startsAt()))
        .filter(event -> event.description() instanceof Detail.Refired)
        .map(Event::detail)
        .findFirst();
  }

  private Explanation.Way route(Route route) {
    Labels labels = sources.notifications().groupLabels(route, alert);
    Optional<Dispatcher.Snapshot> snapshot = sources.dispatcher().group(route, labels);
    Optional<Instant> nextFlush = snapshot.map(found -> found.state().nextFlush());
    boolean isMember =
        snapshot.stream()
            .flatMap(found -> found.alerts().stream())
            .anyMatch(each -> each.labels().equals(alert.labels()));
    TimeIntervalMuting calendar = sources.current().calendar();
    String inactive = calendar.why(route, now);
    var group =
        new Membership(
            route,
            route.groupKey(labels),
            isMember ? nextFlush : Optional.empty(),
            missed.isPresent() ? skipped(route).orElse(Muted.NOT) : muted(route, inactive));

    int known = statuses.size();
    var integrations = new ArrayList<>(integrations(group, route.receiver(), Optional.empty()));
    integrations.addAll(escalations(group));
    if (statuses.stream().skip(known).allMatch(status -> status.rank() == Rank.UNUSED)) {
      statuses.add(beforeFirstStep(group));
    }
    return new Explanation.Way(
        route.id(),
        route.receiver(),
        group.key(),
        labels,
        nextFlush,
        calendar.mutedBy(route, now),
        inactive,
        integrations);
  }

  private Optional<Instant> start(Membership group) {
    return sources
        .escalations()
        .start(new IncidentKey(group.key(), group.route().receiver()), alert.fingerprint());
  }

  /// Why a receiver without integrations of its own has notified nobody.
  private DeliveryStatus beforeFirstStep(Membership group) {
    String receiver = group.route().receiver();
    if (sources.escalations().reach().discards(receiver)) {
      return DeliveryStatus.noIntegrations(receiver);
    }
    if (alert.isResolved(now)) {
      return resolution("not sent: no step of " + receiver + " has the alert as firing");
    }
    if (group.muted().isEmpty() && acknowledgement().isPresent()) {
      return DeliveryStatus.notSent(Reason.ACKNOWLEDGED, acknowledgement().get());
    }
    Optional<Instant> started = group.muted().isEmpty() ? start(group) : Optional.empty();
    return started
        .flatMap(start ->
            sources
                .escalations()
                .chain(group.key(), receiver, alert.labels(), start)
                .pages()
                .stream()
                .findFirst())
        .map(page ->
            DeliveryStatus.waiting(
                Reason.NOT_NEEDED,
                "the first step of " + receiver + " is due at " + time(page.first())))
        .orElseGet(() ->
            started.isPresent()
                ? DeliveryStatus.notSent(
                    Reason.NOT_NEEDED, "no step of " + receiver + " applies to the alert now")
                : firing(group, new LogKey(group.key(), receiver, "", 0), Optional.empty()));
  }

  /// Why a route would not have notified the alert, if it is a missed incident.
  private Optional<Muted> skipped(Route route) {
    return sources
        .late()
        .skipped(alert, route)
        .map(skip ->
            new Muted(
                skip.reason(),
                scope.isEmpty() ? skip.text() : Detail.IncidentSkipped.summary(skip.reason())));
  }

  /// The fallback, the receivers that the steps lead to, and those that they led to earlier.
  private List<Explanation.IntegrationStatus> escalations(Membership group) {
    String primary = group.route().receiver();
    ReceiverGraph reach = sources.escalations().reach();
    Optional<Instant> start = start(group);
    var first = new LinkedHashMap<String, Page>();
    if (reach.escalates(primary)) {
      sources
          .escalations()
          .chain(group.key(), primary, alert.labels(), start.orElse(now))
          .pages()
          .forEach(page -> first.putIfAbsent(page.receiver(), page));
      first.remove(primary);
    }
    var explained = new ArrayList<Explanation.IntegrationStatus>();
    var earlier = new LinkedHashSet<>(reach.others(primary));
    earlier.removeAll(first.keySet());
    reach
        .fallback(primary)
        .ifPresent(fallback -> {
          if (earlier.remove(fallback.receiver())) {
            String condition =
                "Fallback: used only if %s cannot be notified for %s"
                    .formatted(primary, DurationText.format(fallback.after()));
            explained.addAll(
                integrations(
                    group, fallback.receiver(), Optional.of(new Condition(condition, false))));
          }
        });
    first.forEach((receiver, page) -> {
      if (reach.integrations(receiver).isEmpty()
          && start.isPresent()
          && !page.first().isAfter(now)) {
        statuses.add(DeliveryStatus.noIntegrations(receiver).and(page.describe(primary)));
      }
      Condition condition =
          group.muted().isEmpty()
              ? escalation(page, primary, start.isPresent())
              : Condition.stopped(group.muted().text());
      explained.addAll(
          integrations(
              group, receiver, Optional.of(condition), status -> withGap(status, page, primary)));
    });
    Set<String> ofAnyAlert =
        reach.of(primary, now).pages().stream().map(Page::receiver).collect(Collectors.toSet());
    for (String receiver : earlier) {
      if (ofAnyAlert.contains(receiver) && reach.kindOf(alert.labels()).isPresent()) {
        explained.addAll(
            integrations(group, receiver, Optional.of(Condition.stopped(NO_STEP_APPLIES))));
      } else if (wasNotified(group, receiver)) {
        explained.addAll(
            integrations(group, receiver, Optional.of(Condition.stopped("no longer on call"))));
      }
    }
    return explained;
  }

  /// Says so if a notification was sent only because a schedule has nobody who can be reached.
  private DeliveryStatus withGap(DeliveryStatus status, Page page, String primary) {
    boolean isGap =
        page.cause() instanceof Page.Unknown
            || page.cause() instanceof Page.Unreachable
            || (page.cause() instanceof Page.Nobody nobody && !nobody.next());
    if (!isGap || page.first().isAfter(now) || status.reason() != Reason.SENT) {
      return status;
    }
    DeliveryStatus explained = status.and(page.describe(primary));
    return new DeliveryStatus(
        explained.rank(), explained.headline(), explained.outlook(), Reason.NOBODY_ON_CALL);
  }

  private boolean wasNotified(Membership group, String receiver) {
    return integrationsOf(receiver).stream()
        .flatMap(each -> lastNotification(each.key(group.key(), receiver)).stream())
        .anyMatch(last -> last.asFiring() || last.asResolved());
  }

  private Condition escalation(Page page, String primary, boolean started) {
    String when =
        started
            ? "at " + time(page.first())
            : DurationText.format(Duration.between(now, page.first()))
                + " after notifying "
                + primary;
    String why = page.cause() instanceof Page.Named ? "" : ": " + page.describe(primary);
    return acknowledgement()
        .map(Condition::stopped)
        .orElse(new Condition("Will escalate " + when + " unless acknowledged" + why, false));
  }

  private List<Integration> integrationsOf(String receiver) {
    return sources.current().config().receivers().stream()
        .filter(each -> each.name().equals(receiver))
        .flatMap(each -> each.integrations().stream())
        .toList();
  }

  /// @param condition when a fallback or escalation is used; empty for the route's own receiver
  private List<Explanation.IntegrationStatus> integrations(
      Membership group, String receiver, Optional<Condition> condition) {
    return integrations(group, receiver, condition, status -> status);
  }

  private List<Explanation.IntegrationStatus> integrations(
      Membership group,
      String receiver,
      Optional<Condition> condition,
      UnaryOperator<DeliveryStatus> refine) {
    var explained = new ArrayList<Explanation.IntegrationStatus>();
    for (Integration integration : integrationsOf(receiver)) {
      LogKey key = integration.key(group.key(), receiver);
      Optional<LastNotification> last = lastNotification(key);
      Optional<Muted> skip = condition.isEmpty() ? skipped(group.route()) : Optional.empty();
      DeliveryStatus status =
          skip.map(Muted::status)
              .or(() -> pending(group, key, last))
              .or(() ->
                  group.muted().isEmpty() || lastDelivery(key).isEmpty()
                      ? unused(condition, last)
                      : Optional.empty())
              .orElseGet(() ->
                  alert.isResolved(now)
                      ? resolved(group, key, integration, last)
                      : firing(group, key, last));
      status = refine.apply(status);
      if (status.reason() == Reason.SENT) {
        sends.add(receiver, Objects.requireNonNull(deliveredAt.get(key)));
        // Other alerts of its group can still repeat an acknowledged one.
        (group.muted().isEmpty() ? acknowledgement() : notRepeated(group)).ifPresent(sends::remark);
        if (cycle().filter(each -> each.exempts(alert.labels())).isPresent()) {
          sends.remark("it was chosen from alerts that inhibit each other");
        }
      }
      statuses.add(status);
      explained.add(
          new Explanation.IntegrationStatus(key.place(), last, status.text(), status.reason()));
    }
    return explained;
  }

  private Optional<DeliveryStatus> unused(
      Optional<Condition> condition, Optional<LastNotification> last) {
    return last.filter(sent -> sent.asFiring() || isCurrent(sent)).isEmpty()
        ? condition.map(unmet ->
            new DeliveryStatus(
                Rank.UNUSED,
                alert.isResolved(now) ? "Not needed: the alert has resolved" : unmet.text(),
                "",
                acknowledgement().isPresent() && unmet.isStopped()
                    ? Reason.ACKNOWLEDGED
                    : Reason.NOT_NEEDED))
        : Optional.empty();
  }

  private boolean isCurrent(LastNotification last) {
    return alert.isResolved(now) ? last.asResolved() : last.asFiring();
  }

  /// An alert that fires again counts as not notified, even if its earlier resolution is pending.
  private Optional<LastNotification> lastNotification(LogKey key) {
    NotificationLog log = notifications.log();
    Fingerprint id = alert.fingerprint();
    return log.last(key)
        .map(entry ->
            new LastNotification(
                entry.at(),
                log.writer(key),
                (alert.isResolved(now) ? entry.open() : entry.notified()).contains(id),
                entry.resolved().contains(id)));
  }

  /// The status of a notification that is due and has not been delivered.
  private Optional<DeliveryStatus> pending(
      Membership group, LogKey key, Optional<LastNotification> last) {
    if (!group.muted().isEmpty() || last.filter(this::isCurrent).isPresent()) {
      return Optional.empty();
    }
    Fingerprint id = alert.fingerprint();
    Optional<Event> lastAttempt =
        latest(
            key,
            event ->
                event.receiver().equals(key.place())
                    && (event.kind() == Event.Kind.CLAIMED
                        || event.kind().isDelivery()
                        || event.kind().isFailure()));
    var outbox = new OutboxExplainer(notifications, alert, key, lastAttempt, now);
    boolean isHeld = isHeldInMinority(key);
    Optional<OutboxEntry> stored =
        isHeld ? Optional.empty() : notifications.outboxEntries().of(key);
    return stored
        .filter(entry -> entry.firing().contains(id) || entry.resolved().contains(id))
        .flatMap(entry ->
            outbox.status(entry, failures(entry, key), cause(entry, key), group.nextFlush()))
        .or(() ->
            group
                .nextFlush()
                .flatMap(_ -> notifications.waitsFor(key))
                .map(local ->
                    isHeld
                        ? DeliveryStatus.waiting(Reason.MINORITY_HOLD, local)
                        : outbox.queued(Optional.empty())));
  }

  /// Counts what the alert's timeline shows. The outbox counts for the whole group and is updated
  /// less often, so it only stands in for a history that lacks the beginning.
  private int failures(OutboxEntry entry, LogKey key) {
    int count = 0;
    for (Event event : events.reversed()) {
      boolean isOwn = event.group().equals(key.group()) && event.receiver().equals(key.place());
      if (event.kind() == Event.Kind.RECEIVED || (isOwn && event.kind().isDelivery())) {
        return count > 0 ? count : entry.attempts();
      }
      count += isOwn && event.kind().isFailure() ? 1 : 0;
    }
    return Math.max(count, entry.attempts());
  }

  /// An error can quote any alert of its notification. A team therefore gets the one in its own
  /// history, and never that of the outbox.
  private String cause(OutboxEntry entry, LogKey key) {
    if (scope.isEmpty()) {
      return Detail.Failed.parse(entry.cause()).cause();
    }
    return latest(key, event -> event.kind().isFailure() && event.receiver().equals(key.place()))
        .map(event -> DeliveryStats.Failure.of(event).cause())
        .orElse(entry.reason());
  }

  private boolean isHeldInMinority(LogKey key) {
    return notifications
        .state(key)
        .filter(state ->
            state.phase() instanceof DeliveryState.WaitingForPeers(PeerWait.MinorityHold _))
        .isPresent();
  }

  private DeliveryStatus firing(Membership group, LogKey key, Optional<LastNotification> last) {
    Optional<Instant> sentAt = last.filter(LastNotification::asFiring).map(LastNotification::at);
    if (!group.muted().isEmpty()) {
      return sentAt
          .or(() -> lastDelivery(key).map(Event::at))
          .map(at -> sent(key, at).and(notRepeated(group).orElseThrow()))
          .orElseGet(group.muted()::status);
    }
    if (sentAt.isEmpty()) {
      return group
          .nextFlush()
          .map(at -> awaitingFlush(group, key, at))
          .orElseGet(() ->
              DeliveryStatus.notSent(
                  Reason.GROUP_LIMIT,
                  "the alert is in no group, because --dispatch.group-limit was" + " reached"));
    }
    DeliveryStatus sent = sent(key, sentAt.get());
    return notRepeated(group)
        .map(sent::and)
        .orElseGet(() -> sent.withOutlook(repeat(group, key.receiver(), sentAt.get())));
  }

  private DeliveryStatus delivered(LogKey key, Instant at) {
    deliveredAt.put(key, at);
    return DeliveryStatus.sent(key.receiver(), at);
  }

  private Optional<String> notRepeated(Membership group) {
    return (group.muted().isEmpty() ? acknowledgement() : Optional.of(group.muted().text()))
        .map(text -> "not repeated: " + text);
  }

  /// Only the route's own receiver always gets repeats. Others do while a step or a failure leads
  /// to them.
  private String repeat(Membership group, String receiver, Instant sentAt) {
    String primary = group.route().receiver();
    ReceiverGraph reach = sources.escalations().reach();
    Instant regular = sentAt.plus(group.route().repeatInterval());
    List<Page> due =
        start(group).stream()
            .flatMap(start ->
                sources
                    .escalations()
                    .chain(group.key(), primary, alert.labels(), start)
                    .due(now)
                    .stream())
            .filter(page -> page.receiver().equals(receiver))
            .toList();
    Optional<Instant> byStep =
        due.stream()
            .flatMap(page -> page.next(now).stream())
            .filter(regular::isAfter)
            .min(Comparator.naturalOrder());
    String promise =
        byStep
            .map(at -> "will repeat at " + time(at) + " unless acknowledged")
            .orElse("will repeat at the first flush after " + time(regular));
    if (receiver.equals(primary)) {
      return promise;
    }
    if (due.isEmpty()) {
      return reach.fallback(primary).filter(to -> to.receiver().equals(receiver)).isPresent()
          ? "will repeat only while " + primary + " cannot be notified"
          : "will not repeat: no longer on call, or no step leads there now";
    }
    Instant next = byStep.orElse(regular);
    boolean endsBefore =
        due.stream().allMatch(page -> page.cause() instanceof Page.OnCall)
            && reach
                .of(
                    primary,
                    reach.kindOf(alert.labels()),
                    start(group).orElse(now),
                    next,
                    Deliveries.WORKING)
                .pages()
                .stream()
                .noneMatch(page -> page.receiver().equals(receiver));
    return endsBefore ? "will not repeat: the shift ends before " + time(next) : promise;
  }

  private DeliveryStatus awaitingFlush(Membership group, LogKey key, Instant at) {
    if (at.plus(Replication.CLOCKS_APART).isBefore(now)) {
      return DeliveryStatus.waiting(
          Reason.DISPATCH_NOT_STARTED,
          "the group flush was due at "
              + time(at)
              + ", but this member still waits for its peers or for"
              + " --dispatch.start-delay");
    }
    Route route = group.route();
    Optional<Instant> afterMute = sources.dispatcher().flushAfterMute(route, alert);
    if (afterMute.isPresent()) {
      return DeliveryStatus.waiting(
          Reason.GROUP_INTERVAL,
          "its group was muted, and will be flushed at " + time(afterMute.get()));
    }
    Instant joined =
        latest(key, event -> event.kind() == Event.Kind.GROUPED)
            .map(Event::at)
            .orElse(alert.updatedAt());
    boolean isNew =
        notifications.log().last(key).filter(entry -> !entry.firing().isEmpty()).isEmpty()
            && !at.isAfter(joined.plus(route.groupWait()).plusSeconds(1));
    return DeliveryStatus.waiting(
        isNew ? Reason.GROUP_WAIT : Reason.GROUP_INTERVAL,
        "the next group flush is at %s (%s: %s)"
            .formatted(
                time(at),
                isNew ? "group_wait" : "group_interval",
                DurationText.format(isNew ? route.groupWait() : route.groupInterval())));
  }

  /// The notification log does not distinguish what shadow mode recorded; the history does.
  private Optional<DeliveryStatus> recorded(LogKey key) {
    return latest(key, event -> event.kind().isDelivery() && event.receiver().equals(key.place()))
        .filter(event -> Detail.Sent.isShadow(event.description()))
        .map(event -> DeliveryStatus.recorded(key.receiver(), event.at()));
  }

  /// @param at the time of the group's last notification, which may be a part without this alert
  private DeliveryStatus sent(LogKey key, Instant at) {
    return recorded(key)
        .or(() -> unreached(key))
        .or(() -> deferred(key))
        .or(() -> truncated(key))
        .orElseGet(() ->
            delivered(
                key,
                lastDelivery(key)
                    .map(Event::at)
                    .filter(own -> own.plus(Replication.CLOCKS_APART).isBefore(at))
                    .orElse(at)));
  }

  /// Empty unless the alert's last call or message is known to have reached nobody.
  private Optional<DeliveryStatus> unreached(LogKey key) {
    return sources
        .receipts()
        .of(key)
        .filter(receipt ->
            receipt.groups().getOrDefault(key.group(), Set.of()).contains(alert.fingerprint()))
        .max(Comparator.comparing(Receipt::at))
        .flatMap(receipt ->
            receipt
                .state()
                .failure()
                .map(reason -> DeliveryStatus.unreached(key.receiver(), reason, receipt.text())));
  }

  /// Empty unless some recipients still lack the last mail.
  private Optional<DeliveryStatus> deferred(LogKey key) {
    if (!sources.notifications().hasDeferredRecipients(key)) {
      return Optional.empty();
    }
    String retry =
        notifications
            .outboxEntries()
            .open(key)
            .filter(entry -> entry.attempts() > 0)
            .map(entry -> " and will be retried (" + cause(entry, key) + ")")
            .orElse("");
    return Optional.of(
        DeliveryStatus.unreached(
            key.receiver(), Reason.DELIVERY_RETRYING, "some recipients were deferred" + retry));
  }

  /// Empty unless the last notification left the alert out. An earlier one may have had it.
  private Optional<DeliveryStatus> truncated(LogKey key) {
    Fingerprint id = alert.fingerprint();
    return lastDelivery(key)
        .filter(last -> Detail.Sent.leftOut(last.description(), id))
        .map(last ->
            latest(
                    key,
                    event ->
                        isDelivery(event, key)
                            && !Detail.Sent.leftOut(event.description(), id)
                            && !Detail.Sent.isShadow(event.description()))
                .map(earlier -> delivered(key, earlier.at()))
                .orElseGet(() -> DeliveryStatus.leftOut(key.receiver(), last.at())));
  }

  private DeliveryStatus resolutionSent(LogKey key, Instant at) {
    return recorded(key)
        .or(() -> deferred(key))
        .orElseGet(() -> DeliveryStatus.resolutionSent(key.receiver(), at));
  }

  private DeliveryStatus resolved(
      Membership group, LogKey key, Integration integration, Optional<LastNotification> last) {
    if (!integration.sendResolved()) {
      return resolution("not sent: send_resolved is off");
    }
    if (last.filter(LastNotification::asResolved).isPresent()) {
      return resolutionSent(key, last.get().at());
    }
    if (last.filter(LastNotification::asFiring).isEmpty()) {
      return resolvedFromHistory(group, key);
    }
    if (!group.muted().isEmpty() && !integration.resolvesWhenMuted()) {
      return resolution("not sent: " + group.muted().text());
    }
    Optional<Event> held =
        latest(
            key,
            event ->
                event.kind() == Event.Kind.HELD
                    && event.receiver().equals(key.place())
                    && event.data() == EventData.Marker.NONE
                    && !Detail.Held.isOutcome(event.description())
                    && event.at().isAfter(alert.updatedAt())
                    && event.at().isAfter(alert.endsAt()));
    if (held.isPresent()) {
      return resolution("not sent: " + held.get().detail());
    }
    String purpose = integration.closesIncidents() ? " to close the incident" : "";
    String despite = group.muted().isEmpty() ? "" : purpose + ", although " + group.muted().text();
    return resolution(
        group
            .nextFlush()
            .map(at ->
                "will be sent at "
                    + time(at)
                    + (despite.isEmpty()
                        ? " (group_interval: "
                            + DurationText.format(group.route().groupInterval())
                            + ")"
                        : despite))
            .orElse("not sent: the alert was muted when its group was flushed"));
  }

  /// The group's last notification does not list the alert. With `mute_action: ignore`, an alert
  /// that was muted then gets no resolved notification of its own.
  private DeliveryStatus resolvedFromHistory(Membership group, LogKey key) {
    String outcome =
        group.muted().isEmpty() && group.nextFlush().isPresent()
            ? "will be sent at "
                + time(group.nextFlush().get())
                + " only with other alerts of its group"
            : "not sent";
    Optional<Instant> sent = lastDelivery(key).map(Event::at);
    if (sent.isEmpty()) {
      return resolution(outcome + ": no firing notification is on record");
    }
    if (!sent.get().isBefore(alert.endsAt())) {
      return resolutionSent(key, sent.get());
    }
    return latest(key, event -> event.kind().isMuting() && event.at().isAfter(sent.get()))
        .map(muted ->
            resolution(
                outcome
                    + ": the alert was muted when its group was flushed at "
                    + time(muted.at())))
        .orElseGet(() ->
            resolution("not on record; the firing notification was sent at " + time(sent.get())));
  }

  private static DeliveryStatus resolution(String outcome) {
    return new DeliveryStatus(
        Rank.NOT_SENT, "Resolved notification " + outcome, "", Reason.RESOLUTION_NOT_SENT);
  }

  /// The last delivery of this occurrence.
  private Optional<Event> lastDelivery(LogKey key) {
    return latest(key, event -> isDelivery(event, key));
  }

  private boolean isDelivery(Event event, LogKey key) {
    return event.kind().isDelivery()
        && event.receiver().equals(key.place())
        && !event.at().isBefore(alert.startsAt());
  }

  private Optional<Event> latest(LogKey key, Predicate<Event> wanted) {
    return events.reversed().stream()
        .filter(event -> event.group().equals(key.group()))
        .filter(wanted)
        .findFirst();
  }

  private Optional<String> acknowledgement() {
    return sources
        .escalations()
        .acks()
        .of(alert)
        .map(ack -> new SkipReason.Acknowledged(ack).text());
  }

  private Optional<Cycle> cycle() {
    return sources.current().inhibitor().cycle(alert.labels(), now);
  }

  private String describe(Cycle cycle) {
    Labels chosen = cycle.chosen().labels();
    boolean isVisible = scope.isEmpty() || scope.get().contains(chosen);
    return "; they are in a cycle of inhibitions, from which "
        + (isVisible ? DeliveryStatus.name(chosen) : Detail.FOREIGN_ALERT)
        + " was chosen";
  }

  /// The first cause, in the order of the mute stages.
  private Muted muted(Route route, String inactive) {
    List<Alert> inhibitors =
        view.status().inhibitedBy().stream()
            .flatMap(id -> sources.views().alert(id).stream())
            .map(AlertView::alert)
            .toList();
    if (scope.isPresent()
        && !inhibitors.stream().map(Alert::labels).allMatch(scope.get()::contains)) {
      return new Muted(Reason.INHIBITED, Cause.INHIBITION.words(List.of(Detail.FOREIGN_ALERT)));
    }
    if (!inhibitors.isEmpty()) {
      Alert source = inhibitors.getFirst();
      return new Muted(
          Reason.INHIBITED,
          Cause.INHIBITION.words(List.of(DeliveryStatus.name(source.labels())))
              + " since "
              + time(Collections.max(List.of(source.startsAt(), alert.startsAt())))
              + cycle().map(this::describe).orElse(""));
    }
    if (!inactive.isEmpty()) {
      boolean hasOtherRoutes = sources.current().config().route().match(alert.labels()).size() > 1;
      return new Muted(
          Reason.TIME_MUTED,
          hasOtherRoutes ? "the route to " + route.receiver() + " is " + inactive : inactive);
    }
    return view.status().silencedBy().stream()
        .flatMap(id -> sources.silences().get(id).stream())
        .max(Comparator.comparing(Silence::endsAt).thenComparing(Silence::id))
        .map(silence ->
            Cause.SILENCE.words(List.of(InputRecorder.describe(silence)))
                + " until "
                + time(silence.endsAt()))
        .map(text -> new Muted(Reason.SILENCED, text))
        .orElse(Muted.NOT);
  }
}
