package tocsin.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alert.DirectAlerts;
import tocsin.alert.EventLabels;
import tocsin.duration.Instants;
import tocsin.incident.JoiningAlerts.Joining;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.oncall.Chain;
import tocsin.oncall.Heartbeat;
import tocsin.oncall.Page;
import tocsin.oncall.ReceiverGraph;
import tocsin.oncall.Rosters;
import tocsin.problem.AlarmLabels;
import tocsin.replica.ReplicatedMap;
import tocsin.routing.Route;

/// Acknowledges the alerts that join a group which somebody has taken. Confined to the loop of its
/// map.
///
/// A joining alert is sent like any other, and also to the taker if a later step names her. Once it
/// has been delivered to her, or else to the first step, it gets an ordinary, short
/// [Acknowledgement]. Whatever is in doubt is not covered, and pages.
public final class TakenGroups {
  /// How long a handoff that no override announces can go unnoticed.
  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  private final ReplicatedMap<IncidentKey, TakingSchema.Entry> map;
  private final Escalations escalations;
  private final Acknowledgements acks;
  private final JoiningAlerts joining;
  private final EventLoop loop;
  private final Function<Alert, List<Group>> groups;
  private List<String> teamLabels = List.of("team");
  private EventLoop.@Nullable Timer review;
  private boolean isOpen;
  private boolean isSweepDue;

  /// A group that an alert is in.
  public record Group(String key, Route route) {
    IncidentKey id() {
      return new IncidentKey(key, route.receiver());
    }

    /// What the group's key does not say of its route.
    String settings() {
      return List.of(
              route.groupBy().names(),
              route.groupWait(),
              route.groupInterval(),
              route.repeatInterval(),
              route.muteTimeIntervals(),
              route.activeTimeIntervals())
          .toString();
    }
  }

  /// The acknowledgements of some alerts: those that a taking made, and those that were there.
  public record Taken(Map<Alert, Acknowledgement> added, Map<Alert, Acknowledgement> kept) {}

  public TakenGroups(
      ReplicatedMap<IncidentKey, TakingSchema.Entry> map,
      Escalations escalations,
      Rosters rosters,
      EventLoop loop,
      Function<Alert, List<Group>> groups) {
    this.map = map;
    this.escalations = escalations;
    this.acks = escalations.acks();
    this.joining = escalations.joining();
    this.loop = loop;
    this.groups = groups;
    rosters.listen(_ -> reviewAfter(Duration.ZERO));
    map.watch((_, _, _) -> reviewAfter(Duration.ZERO));
  }

  /// Begins to watch for handoffs, once the state of peers has arrived.
  public void open() {
    isOpen = true;
    reviewAfter(Duration.ZERO);
  }

  /// Sets the label that names a team, besides `team`.
  public void useTeamLabel(Optional<String> label) {
    teamLabels = Stream.concat(Stream.of("team"), label.stream()).toList();
  }

  /// The labels that can name a team, with the configured one last.
  public List<String> teamLabels() {
    return teamLabels;
  }

  /// Acknowledges those of some firing alerts that nobody has, and takes their groups. Completes
  /// when the writes are durable.
  ///
  /// @param scope that of the person, outside which nothing is covered
  public CompletionStage<Taken> take(
      List<Alert> alerts, String by, String comment, Duration length, Optional<Scope> scope) {
    var taken = new Taken(new LinkedHashMap<>(), new LinkedHashMap<>());
    var writes = new ArrayList<CompletionStage<?>>();
    var own = new LinkedHashMap<Group, List<Alert>>();
    for (Alert alert : alerts) {
      Optional<Acknowledgement> held =
          acks.of(alert).filter(ack -> !(ack.isJoined() && ack.by().equals(by)));
      if (held.isPresent()) {
        taken.kept().put(alert, held.get());
      } else {
        writes.add(
            acks.put(alert, by, comment, length).thenAccept(ack -> taken.added().put(alert, ack)));
      }
      if (held.map(ack -> ack.by().equals(by)).orElse(true) && mayJoin(alert)) {
        groups
            .apply(alert)
            .forEach(group -> own.computeIfAbsent(group, _ -> new ArrayList<>()).add(alert));
      }
    }
    List<String> names =
        Stream.concat(teamLabels.stream(), scope.map(Scope::label).stream()).toList();
    Instant now = loop.now();
    own.forEach((group, hers) -> {
      List<Labels> kinds =
          hers.stream().map(alert -> Taking.kind(alert.labels(), names)).distinct().toList();
      String onCall = onCall(group.route().receiver());
      var taking =
          new Taking(
              by, comment, now, now, now.plus(length), onCall, group.settings(), names, kinds);
      writes.add(write(group.id(), Stream.concat(others(group.id(), by), Stream.of(taking))));
    });
    return CompletableFuture.allOf(
            writes.stream()
                .map(CompletionStage::toCompletableFuture)
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> taken);
  }

  /// Notes the alerts that have joined a taken group. Call it before their steps start.
  ///
  /// @param scheduled the time of the flush, on which members agree
  /// @param alerts those of a flush, including the resolved ones
  /// @param unmuted the firing ones among them that nothing mutes
  public void flushed(
      Group group, Instant scheduled, List<Alert> alerts, Supplier<Set<Fingerprint>> unmuted) {
    Instant now = loop.now();
    for (Taking taking : takings(group.id())) {
      if (!now.isBefore(taking.coversUntil())
          || Instants.isFromFuture(taking.actedAt(), now)
          || !taking.route().equals(group.settings())
          || !taking.onCall().equals(onCall(group.route().receiver()))) {
        continue;
      }
      // An alert that starts after all of hers have ended is another incident.
      Instant lastFiring =
          alerts.stream()
              .filter(alert -> acks.of(alert).filter(taking::gave).isPresent())
              .map(alert -> alert.isResolved(now) ? alert.endsAt() : Instant.MAX)
              .reduce(Instant.MIN, Instants::later);
      Set<Fingerprint> firing = unmuted.get();
      for (Alert alert : alerts) {
        if (firing.contains(alert.fingerprint())
            && !alert.startsAt().isAfter(lastFiring)
            && isNew(alert, group, taking)
            && mayJoin(alert)
            && taking.covers(alert.labels())
            && !escalatesElsewhere(alert, group)) {
          joining.put(
              alert.fingerprint(),
              new Joining(group.id(), taking.by(), scheduled, Optional.empty()));
        }
      }
    }
  }

  /// Covers the joining alerts of a notification that any member has delivered.
  public void delivered(LogKey key, LogEntry entry) {
    Map<Fingerprint, Joining> joined = joining.in(key.group());
    if (joined.isEmpty()) {
      return;
    }
    for (Fingerprint id : entry.notified()) {
      Joining each = joined.get(id);
      if (each != null && each.deliveredTo().isEmpty()) {
        acks.alert(id)
            .filter(alert -> !entry.at().isBefore(alert.startsAt()))
            .filter(alert -> mustReach(each, alert).contains(key.receiver()))
            .ifPresent(alert -> cover(alert, each.deliveredTo(key.receiver())));
      }
    }
  }

  /// The taker's receivers if the chain names her, and otherwise those of its first step.
  private List<String> mustReach(Joining joined, Alert alert) {
    ReceiverGraph reach = escalations.reach();
    String receiver = joined.group().receiver();
    Chain chain = reach.of(receiver, alert.labels(), joined.at());
    List<Page> takersPages =
        chain.pages().stream().filter(page -> reach.isFor(page, joined.by())).toList();
    return takersPages.isEmpty() && reach.isFirstStep(receiver)
        ? List.of(receiver)
        : (takersPages.isEmpty() ? chain.firstStep() : takersPages)
            .stream().map(Page::receiver).toList();
  }

  private void cover(Alert alert, Joining joined) {
    joining.put(alert.fingerprint(), joined);
    if (acks.wasAnswered(alert)) {
      return;
    }
    taking(joined)
        .ifPresent(taking -> {
          Instant since =
              escalations.since(joined.group()).getOrDefault(alert.fingerprint(), joined.at());
          acks.join(
              alert,
              taking.by(),
              taking.comment(),
              Instants.earlier(taking.coversUntil(), since.plus(Taking.WINDOW)));
        });
  }

  private Optional<Taking> taking(Joining joined) {
    return takings(joined.group()).stream()
        .filter(
            taking -> taking.by().equals(joined.by()) && loop.now().isBefore(taking.coversUntil()))
        .findFirst();
  }

  /// Steps that started before she last acted go on, because they would start again from the first.
  private boolean isNew(Alert alert, Group group, Taking taking) {
    return !acks.wasAnswered(alert)
        && joining.awaited(group.id(), alert.fingerprint()).isEmpty()
        && (escalations.escalates(group.route().receiver())
            ? escalations.start(group.id(), alert.fingerprint()).isEmpty()
                || alert.startsAt().isAfter(taking.actedAt())
            : alert.startsAt().isAfter(taking.at()));
  }

  /// Each of Tocsin's own alerts is about another failure, or another question. So is each alert
  /// whose name says nothing about its failure.
  private static boolean mayJoin(Alert alert) {
    return !alert.name().equals(Heartbeat.MISSING)
        && !EventLabels.hasGenericName(alert.labels())
        && !AlarmLabels.isAlarm(alert.labels())
        && !DirectAlerts.isDirect(alert.labels());
  }

  /// An acknowledgement would stop those steps too.
  private boolean escalatesElsewhere(Alert alert, Group group) {
    return groups.apply(alert).stream()
        .anyMatch(other ->
            !other.id().equals(group.id()) && escalations.escalates(other.route().receiver()));
  }

  /// Reports that a person has added a note to a group. That keeps her taking open, but no alert
  /// stays covered for longer than [Taking#WINDOW] after its start.
  public void acted(Group group, List<Alert> members, String by) {
    Instant now = loop.now();
    for (Taking taking : takings(group.id())) {
      if (taking.by().equals(by)) {
        Taking renewed = taking.actedOn(now);
        var _ = write(group.id(), Stream.concat(others(group.id(), by), Stream.of(renewed)));
        for (Alert alert : members) {
          Instant since =
              escalations.since(group.id()).getOrDefault(alert.fingerprint(), alert.startsAt());
          Instant until = Instants.earlier(renewed.coversUntil(), since.plus(Taking.WINDOW));
          acks.of(alert)
              .filter(ack -> ack.isJoined() && taking.gave(ack) && ack.until().isBefore(until))
              .ifPresent(ack -> acks.join(alert, by, ack.comment(), until));
        }
      }
    }
  }

  /// Withdraws an acknowledgement, and with it its holder's takings of the alert's groups.
  /// Completes with whether there was one.
  public CompletionStage<Boolean> withdraw(Alert alert, String by) {
    acks.of(alert)
        .ifPresent(ack ->
            groups
                .apply(alert)
                .forEach(group -> end(group.id(), taking -> taking.by().equals(ack.by()), by)));
    return acks.withdraw(alert, by);
  }

  private void reviewAfter(Duration delay) {
    if (review != null) {
      review.cancel();
    }
    review = isOpen && map.size() > 0 ? loop.after(delay, this::endAtHandoffs) : null;
  }

  private void endAtHandoffs() {
    Instant now = loop.now();
    var byReceiver = new HashMap<String, List<IncidentKey>>();
    map.forEach((key, entry) -> {
      if (!entry.takings().isEmpty()) {
        byReceiver.computeIfAbsent(key.receiver(), _ -> new ArrayList<>()).add(key);
      }
    });
    joining.removeIf(each ->
        taking(each.getValue()).isEmpty()
            || acks.alert(each.getKey()).map(alert -> alert.isResolved(now)).orElse(true));
    Instant next = now.plus(MAX_WAIT);
    for (var keys : byReceiver.entrySet()) {
      String onCall = onCall(keys.getKey());
      keys.getValue()
          .forEach(key ->
              end(key, taking -> !taking.onCall().equals(onCall), "Tocsin, because of a handoff"));
      next =
          Instants.earlier(
              next, escalations.reach().of(keys.getKey(), now).changesAt().orElse(next));
    }
    if (!byReceiver.isEmpty()) {
      reviewAfter(Duration.between(now, next));
    }
  }

  private String onCall(String receiver) {
    return escalations.reach().onCall(receiver, loop.now()).toString();
  }

  private void end(IncidentKey key, Predicate<Taking> ended, String by) {
    if (takings(key).stream().anyMatch(ended)) {
      var _ = write(key, takings(key).stream().filter(ended.negate()));
      if (!isSweepDue) {
        isSweepDue = true;
        loop.after(Duration.ZERO, () -> withdrawJoined(by));
      }
    }
  }

  /// One pass for any number of takings that have ended.
  private void withdrawJoined(String by) {
    isSweepDue = false;
    acks.all()
        .forEach((alert, ack) -> {
          if (ack.isJoined()
              && groups.apply(alert).stream()
                  .flatMap(group -> takings(group.id()).stream())
                  .noneMatch(taking -> taking.gave(ack))) {
            var _ = acks.withdraw(alert, by);
          }
        });
  }

  private List<Taking> takings(IncidentKey key) {
    return map.size() == 0
        ? List.of()
        : map.get(key).map(TakingSchema.Entry::takings).orElse(List.of());
  }

  private Stream<Taking> others(IncidentKey key, String by) {
    return takings(key).stream().filter(taking -> !taking.by().equals(by));
  }

  private CompletionStage<Void> write(IncidentKey key, Stream<Taking> takings) {
    return map.put(key, new TakingSchema.Entry(takings.toList(), loop.now()));
  }
}
