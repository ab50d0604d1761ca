package tocsin.server.explain.path;

import static tocsin.duration.DurationText.format;
import static tocsin.pipeline.DeliveryStatus.asClause;
import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.history.DeliveryStats;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.detail.Detail;
import tocsin.history.detail.Detail.Attempt.Trigger;
import tocsin.labels.Fingerprint;
import tocsin.reason.Description;
import tocsin.replica.Replication;
import tocsin.routing.Route;
import tocsin.server.explain.path.PathLine.Weight;
import tocsin.silence.Silence;

/// Says why an alert's last notification to each receiver was sent.
///
/// The planner's reason is in the history. The rest is what the history shows to have changed since
/// the alert's notification before it.
record SendTrace(PathTracer tracer, TracedAlert alert, List<RoutePath> routes, List<Event> edits) {
  private static final int MAX_RECEIVERS = 5;

  /// A first notification that waits longer than this is felt to be late.
  private static final Duration LONG_WAIT = Duration.ofMinutes(1);

  /// An alert that fires within this time of its end has fired "again".
  private static final Duration RECENT = Duration.ofHours(6);

  /// One notification.
  ///
  /// @param previous the alert's notification before it at the same integration
  /// @param between the alert's events since then, or since it started
  private record Send(Event event, Optional<Event> previous, List<Event> between) {
    Optional<Event> last(Predicate<Event> wanted) {
      return TracedAlert.last(between, wanted);
    }

    boolean isOwn(Event other) {
      return other.group().equals(event.group()) && other.receiver().equals(event.receiver());
    }

    Trigger reason() {
      return last(each -> isOwn(each) && each.kind() == Event.Kind.CLAIMED)
                  .map(Event::description)
                  .orElse(null)
              instanceof Detail.Attempt attempt
          ? attempt.trigger()
          : Trigger.UNKNOWN;
    }

    String step() {
      return event.description() instanceof Detail.Sent sent ? sent.escalation() : "";
    }
  }

  /// Newest first.
  List<PathLine> findings() {
    return Stream.concat(failedTemplates(alert.latest()), sends().map(this::explain)).toList();
  }

  /// The silences and inhibitions whose end the findings give as a cause. They did apply, and so
  /// are no near misses.
  List<Description> endedMutings() {
    return sends().flatMap(send -> lastMuting(send).stream()).map(Event::description).toList();
  }

  /// The last notification to each receiver, newest first.
  private Stream<Send> sends() {
    List<Event> events = alert.latest();
    var sends = new LinkedHashMap<String, Send>();
    for (int i = events.size() - 1; i >= 0 && sends.size() < MAX_RECEIVERS; i--) {
      Event event = events.get(i);
      if (alert.isPage(event) && !sends.containsKey(event.receiverName())) {
        List<Event> before = events.subList(0, i);
        Optional<Event> previous =
            TracedAlert.last(
                before,
                each ->
                    alert.isPage(each)
                        && each.group().equals(event.group())
                        && each.receiver().equals(event.receiver()));
        int since = previous.map(before::lastIndexOf).orElse(-1) + 1;
        sends.put(event.receiverName(), new Send(event, previous, before.subList(since, i)));
      }
    }
    return sends.values().stream();
  }

  /// The integrations whose last message lacked the output of a template.
  private static Stream<PathLine> failedTemplates(List<Event> events) {
    var errors = new LinkedHashMap<String, String>();
    for (Event event : events) {
      if (event.description() instanceof Detail.Sent sent) {
        errors.put(event.receiver(), sent.templateError());
      }
    }
    errors.values().removeIf(String::isEmpty);
    return errors.entrySet().stream()
        .limit(MAX_RECEIVERS)
        .map(each ->
            Stage.NOTIFICATION
                .decided(
                    "A template of %s failed, so the message lacked its text: %s"
                        .formatted(each.getKey(), each.getValue()))
                .weighing(Weight.DECISIVE));
  }

  private PathLine explain(Send send) {
    List<String> changes =
        Stream.of(
                newIncident(send),
                unmuted(send),
                unacknowledged(send),
                handoff(send),
                reconfigured(send).or(() -> regrouped(send)),
                fallback(send))
            .flatMap(Optional::stream)
            .toList();
    var causes = new ArrayList<>(changes);
    if (changes.isEmpty()) {
      (send.previous().isPresent() ? Optional.of(again(send, send.previous().get())) : firedAgain())
          .ifPresent(causes::add);
    }
    // A repeat must not hide the mistake that made the first notification unwanted too.
    Weight weight =
        changes.isEmpty() && send.reason() == Trigger.REPEAT ? Weight.LIKELY : Weight.DECISIVE;
    if (causes.isEmpty()) {
      weight = isOffSchedule(send) ? Weight.POSSIBLE : Weight.NONE;
    }
    if (!send.step().isEmpty() && send.previous().isEmpty()) {
      causes.add("a step was due: " + send.step());
    }
    if (causes.isEmpty()) {
      causes.add(first(send));
    }
    String cause = String.join(", and ", causes);
    String again = send.previous().isPresent() ? " again" : "";
    PathLine finding =
        Stage.NOTIFICATION.triggered(
            "It went to %s%s because %s%s"
                .formatted(
                    send.event().receiverName(),
                    again,
                    cause,
                    retries(send).map(text -> "; " + text).orElse("")));
    boolean isLatestNews =
        TracedAlert.last(alert.latest(), alert::isPage).orElseThrow().equals(send.event())
            && alert.silencedBy().isEmpty()
            && alert.inhibitedBy().isEmpty();
    if (!isLatestNews) {
      return finding;
    }
    return weight == Weight.NONE
        ? retries(send).map(text -> finding.weighing(Weight.DECISIVE, text)).orElse(finding)
        : finding.weighing(
            weight, again.isEmpty() ? cause : "sent again because " + cause + total(send));
  }

  /// The number of notifications at the integration, where "again" would understate it.
  private String total(Send send) {
    long count =
        alert.latest().stream().filter(event -> alert.isPage(event) && send.isOwn(event)).count();
    return count > 2 ? " (" + count + " notifications)" : "";
  }

  /// Whether its group's timers made a first notification unusually early or late.
  private boolean isOffSchedule(Send send) {
    if (!send.step().isEmpty() || retries(send).isPresent()) {
      return false;
    }
    // A peer's later record can have the flush after this one.
    return send.reason() == Trigger.NEW_ALERTS
        || send.between().stream()
            .filter(each ->
                each.kind() == Event.Kind.GROUPED && each.group().equals(send.event().group()))
            .limit(1)
            .anyMatch(joined -> waitedUnusually(send, joined));
  }

  private boolean waitedUnusually(Send send, Event joined) {
    return joined.description() instanceof Detail.Grouped(Instant flush)
        && !flush.isAfter(send.event().at())
        && (wasOld(send, joined.at(), flush) || flush.isAfter(joined.at().plus(LONG_WAIT)));
  }

  private Stream<Route> routesOf(Send send) {
    return routes.stream()
        .map(RoutePath::route)
        .filter(each -> each.possibleKeys(alert.labels()).contains(send.event().group()))
        .sorted(Comparator.comparing(each -> !each.receiver().equals(send.event().receiverName())));
  }

  private String setting(Send send, String name, Function<Route, Duration> value) {
    return name
        + routesOf(send)
            .findFirst()
            .map(route -> " (" + format(value.apply(route)) + ")")
            .orElse("");
  }

  private String first(Send send) {
    List<Event> joins =
        send.between().stream()
            .filter(each ->
                each.kind() == Event.Kind.GROUPED && each.group().equals(send.event().group()))
            .toList();
    Optional<Event> joined =
        joins.isEmpty() || wasFlushedBefore(send, joins.getLast())
            ? Optional.empty()
            : Optional.of(joins.getFirst());
    if (send.reason() == Trigger.NEW_ALERTS) {
      return "the alert was new in a group that had been notified, so it waited for "
          + setting(send, "group_interval", Route::groupInterval);
    }
    return joined.map(Event::description).orElse(null) instanceof Detail.Grouped(Instant flush)
        ? "the alert was new" + waited(send, joined.get().at(), flush)
        : send.event().receiver() + " had not been notified of the alert yet";
  }

  private boolean wasOld(Send send, Instant joined, Instant flush) {
    Duration wait = routesOf(send).findFirst().map(Route::groupWait).orElse(Duration.ZERO);
    return wait.isPositive()
        && !flush.isAfter(joined)
        && send.last(each ->
                each.data() instanceof EventData.Lifetime times
                    && times.startsAt().plus(wait).isBefore(joined))
            .isPresent();
  }

  private String waited(Send send, Instant joined, Instant flush) {
    String wait = setting(send, "group_wait", Route::groupWait);
    if (wasOld(send, joined, flush)) {
      return ", and its startsAt was older than " + wait;
    }
    return flush.isAfter(send.event().at())
        ? ""
        : ", and with " + wait + " its group's flush was due at " + time(flush);
  }

  private String again(Send send, Event previous) {
    String since = "the notification at " + time(previous.at());
    return switch (send.reason()) {
      case REPEAT -> "the alert still fired, and " + repeatSetting(send) + " had passed";
      case NEW_ALERTS ->
          "its group grew by "
              + changed(send, previous, true)
              + ", and a notification lists the whole group";
      case RESOLVED_ALERTS ->
          changed(send, previous, false)
              + " of its group resolved, and with send_resolved a"
              + " notification lists the whole group";
      case FIRST ->
          "the sending member's log lacked "
              + since
              + ", as after a partition, a crash, or a silence that"
              + " restarted its steps";
      case UNKNOWN ->
          "a member found it due again after "
              + since
              + ", and that member's reason is not on record";
    };
  }

  private String repeatSetting(Send send) {
    Instant at = send.event().at();
    return routesOf(send)
        .flatMap(route ->
            tracer.config().reach().of(route.receiver(), alert.labels(), at).pages().stream()
                .filter(page -> page.receiver().equals(send.event().receiverName()))
                .flatMap(page -> page.every().stream())
                .filter(every -> every.compareTo(route.repeatInterval()) < 0))
        .findFirst()
        .map(every -> "without an acknowledgement its step's every (" + format(every) + ")")
        .orElseGet(() -> setting(send, "repeat_interval", Route::repeatInterval));
  }

  /// The alerts that started or ended between two notifications.
  private String changed(Send send, Event previous, boolean started) {
    Event now = tracer.whole(send.event());
    var ids = new LinkedHashSet<>(started ? now.firing() : now.alerts());
    (started ? tracer.whole(previous) : now).firing().forEach(ids::remove);
    return ids.stream().findFirst().map(tracer::name).orElse("another alert")
        + (ids.size() > 1 ? " and " + (ids.size() - 1) + " more" : "");
  }

  private static Optional<String> newIncident(Send send) {
    return send.last(each -> each.description() instanceof Detail.Refired)
        .map(event -> "the alert was " + event.description().text());
  }

  private Optional<Event> lastMuting(Send send) {
    // Routes with equal matchers share a group key, and one may be muted while the other sends.
    Optional<String> receiver = routesOf(send).findFirst().map(Route::receiver);
    return send.previous().isEmpty() || !isOfOthers(send)
        ? send.last(each ->
            each.kind().isMuting()
                && each.group().equals(send.event().group())
                && receiver.map(each.receiver()::equals).orElse(true))
        : Optional.empty();
  }

  private Optional<String> unmuted(Send send) {
    return lastMuting(send)
        .map(muted ->
            switch (muted.description()) {
                  case Detail.Silenced(var ids) ->
                      tracer.config().silences().stream()
                          .filter(each -> ids.contains(each.id()))
                          .max(Comparator.comparing(Silence::endsAt))
                          .map(each -> passed(each, send.event().at()))
                          .orElse("its silence had ended");
                  case Detail.Inhibited(var sources, _) -> inhibitionEnded(send, sources);
                  default -> "its route was no longer muted (" + muted.detail() + ")";
                }
                + (send.reason() == Trigger.REPEAT
                    ? ", and " + repeatSetting(send) + " had passed"
                    : ""));
  }

  /// Why a silence that had muted the alert did not stop its notification.
  static String passed(Silence silence, Instant sentAt) {
    String name = asClause(SilenceTrace.name(silence));
    return silence.endsAt().isAfter(sentAt.plus(Replication.CLOCKS_APART))
        ? "late samples showed that it was due before "
            + name
            + " began, or the sending member lacked that silence"
        : name + " " + SilenceTrace.end(silence);
  }

  /// Whether other alerts of the group would have caused the notification anyway.
  private boolean isOfOthers(Send send) {
    return send.reason() == Trigger.RESOLVED_ALERTS
        || (send.reason() == Trigger.NEW_ALERTS
            && !Set.copyOf(tracer.whole(send.previous().orElseThrow()).firing())
                .containsAll(tracer.whole(send.event()).firing()));
  }

  private static boolean isAcknowledgement(Event event) {
    return event.kind() == Event.Kind.ACKNOWLEDGED || event.kind() == Event.Kind.UNACKNOWLEDGED;
  }

  private Optional<String> unacknowledged(Send send) {
    if (send.previous().isEmpty() ? send.step().isEmpty() : isOfOthers(send)) {
      return Optional.empty();
    }
    return send.last(SendTrace::isAcknowledgement)
        .flatMap(last -> {
          if (last.data() instanceof EventData.Acknowledged(Instant until)) {
            return until.isAfter(send.event().at())
                ? Optional.empty()
                : Optional.of("its acknowledgement expired at " + time(until));
          }
          return last.kind() == Event.Kind.UNACKNOWLEDGED
              ? Optional.of(
                  "its acknowledgement was withdrawn " + last.detail() + " at " + time(last.at()))
              : Optional.empty();
        });
  }

  private Optional<String> handoff(Send send) {
    Instant from = send.previous().map(Event::at).orElseGet(alert::start);
    return routesOf(send)
        .flatMap(route ->
            new OnCallTrace(tracer.config(), alert)
                    .handoff(route.receiver(), send.event().receiverName(), from, send.event().at())
                    .stream())
        .findFirst();
  }

  /// Whether the alert was due for a flush before an event, and so did not merely wait for one.
  private static boolean wasFlushedBefore(Send send, Event event) {
    return send.last(each ->
            each.description() instanceof Detail.Grouped(Instant flush)
                && flush.isBefore(event.at())
                && each.at().plusSeconds(1).isBefore(event.at()))
        .isPresent();
  }

  /// Whether the notification belongs to the alert's first flush, which no later edit can have
  /// caused.
  private static boolean wasDue(Send send) {
    return send.between().stream()
        .map(Event::description)
        .filter(Detail.Grouped.class::isInstance)
        .findFirst()
        .map(
            first -> ((Detail.Grouped) first).nextFlush().plusSeconds(2).isAfter(send.event().at()))
        .orElse(true);
  }

  /// The edit that led an alert to an integration after it had fired for a while.
  private Optional<String> reconfigured(Send send) {
    return edit(send, RoutingItem.Type.RECEIVER, RoutingItem.Type.ROUTE)
        .filter(edit ->
            send.previous().isEmpty()
                && send.step().isEmpty()
                && ((wasFlushedBefore(send, edit) && !wasDue(send)) || regrouped(send).isPresent())
                && send.last(each ->
                        each.kind().isMuting() || (send.isOwn(each) && each.kind().isFailure()))
                    .isEmpty())
        .map(SendTrace::describe);
  }

  /// Of equal events of several members, the history shows the last, which can follow the
  /// notification.
  private Optional<Event> edit(Send send, RoutingItem.Type... types) {
    Instant from = send.previous().map(Event::at).orElseGet(alert::start);
    return edits.stream()
        .filter(each ->
            RoutingChanges.isOf(each, types)
                && each.at().isAfter(from)
                && each.at().isBefore(send.event().at().plus(Replication.CLOCKS_APART)))
        .findFirst();
  }

  private static String describe(Event edit) {
    return "at " + time(edit.at()) + " " + edit.detail();
  }

  private String inhibitionEnded(Send send, List<Fingerprint> sources) {
    boolean isChosen =
        tracer.episodes().stream()
                .filter(each -> sources.contains(each.labels().fingerprint()))
                .anyMatch(each -> each.firesAt(send.event().at()))
            && new InhibitionTrace(tracer.config(), alert, tracer.episodes())
                .chosen()
                .findAny()
                .isPresent();
    if (isChosen) {
      return "the cycle had inhibited it before";
    }
    return "its inhibition by "
        + sources.stream().findFirst().map(tracer::name).orElse(Detail.FOREIGN_ALERT)
        + " had ended"
        + tracer.episodes().stream()
            .filter(each -> sources.contains(each.labels().fingerprint()))
            .flatMap(each -> each.end().stream())
            .filter(end -> !end.isAfter(send.event().at()))
            .findFirst()
            .map(end -> ": that alert resolved at " + time(end))
            .or(() -> edit(send, RoutingItem.Type.INHIBITION).map(edit -> ": " + describe(edit)))
            .orElse("");
  }

  /// Finds a change that is not on record, such as one by a restart.
  private Optional<String> regrouped(Send send) {
    List<Event> joins =
        alert.latest().stream().filter(each -> each.kind() == Event.Kind.GROUPED).toList();
    if (send.previous().isPresent()) {
      return Optional.empty();
    }
    return routesOf(send)
        .findFirst()
        .flatMap(route -> joins.stream().filter(each -> alert.isOn(route, each)).findFirst())
        .filter(joined ->
            joins.stream()
                .anyMatch(former ->
                    routes.stream().noneMatch(path -> alert.isOn(path.route(), former))
                        && wasPaged(send, former.group(), joined.at())))
        .map(joined ->
            "a change of the routing put the alert in a new group at " + time(joined.at()));
  }

  private boolean wasPaged(Send send, String group, Instant before) {
    return send.last(
            each -> alert.isPage(each) && each.group().equals(group) && each.at().isBefore(before))
        .isPresent();
  }

  private Optional<String> fallback(Send send) {
    String receiver = send.event().receiverName();
    return routesOf(send)
        .findFirst()
        .filter(route ->
            send.step().isEmpty()
                && send.previous().isEmpty()
                && !route.receiver().equals(receiver))
        .flatMap(route ->
            tracer
                .config()
                .reach()
                .fallback(route.receiver())
                .filter(to -> to.receiver().equals(receiver))
                .map(to ->
                    "it is the fallback of %s, which could not be notified for %s"
                        .formatted(route.receiver(), format(to.after()))));
  }

  private Optional<String> firedAgain() {
    Instant since = alert.start().minus(RECENT);
    List<Event> ends =
        alert.earlier().stream()
            .filter(each -> TracedAlert.isEnd(each) && each.at().isAfter(since))
            .toList();
    return TracedAlert.last(ends, _ -> true)
        .map(end ->
            "the alert fired again after it had %s at %s%s%s"
                .formatted(
                    end.kind().word(),
                    time(TracedAlert.expiry(end).orElse(end.at())),
                    end.kind() == Event.Kind.EXPIRED
                        ? ", when its sender did not refresh it before its"
                            + " endsAt or resolve_timeout"
                        : "",
                    ends.size() > 1
                        ? " (it is flapping: "
                            + (ends.size() + 1)
                            + " starts within "
                            + format(RECENT)
                            + ")"
                        : ""));
  }

  /// An attempt that may have arrived need not have delayed anything; [SequenceTrace] has those.
  private static Optional<String> retries(Send send) {
    return send.between().stream()
        .filter(each ->
            send.isOwn(each)
                && each.description() instanceof Detail.Failed failed
                && !failed.mayHaveArrived())
        .findFirst()
        .map(first ->
            "failed attempts had delayed it since %s (%s)"
                .formatted(
                    time(first.at()), ShortForms.cut(DeliveryStats.Failure.of(first).cause())));
  }

  /// An acknowledgement that did not stop the last notification.
  Stream<PathLine> acknowledgement() {
    Optional<Event> page = TracedAlert.last(alert.latest(), alert::isPage);
    return page.stream()
        .flatMap(sent ->
            TracedAlert.last(
                alert.events(), each -> isAcknowledgement(each) && each.at().isBefore(sent.at()))
                .filter(ack ->
                    ack.data() instanceof EventData.Acknowledged(Instant until)
                        && until.isAfter(sent.at()))
                .map(this::ineffective)
                .stream());
  }

  private PathLine ineffective(Event ack) {
    String name = "The acknowledgement (" + ShortForms.cut(ack.detail()) + ") ";
    boolean isFormer = ack.at().isBefore(alert.start());
    boolean wasPaged =
        alert.latest().stream()
            .anyMatch(each -> alert.isPage(each) && each.at().isBefore(ack.at()));
    String limit =
        isFormer
            ? "ended when the alert did"
            : wasPaged
                ? "stops repeats only once the whole group is acknowledged"
                : "does not stop a first notification";
    return Stage.NOTIFICATION
        .missed(name + limit)
        .weighing(
            isFormer || wasPaged ? Weight.LIKELY : Weight.ORDINARY, "the acknowledgement " + limit);
  }
}
