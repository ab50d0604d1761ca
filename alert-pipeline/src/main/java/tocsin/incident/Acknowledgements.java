package tocsin.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.history.Recorder;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.NotificationLog;
import tocsin.replica.ReplicatedMap;

/// The acknowledgements of all members. One stops repeats and escalations until it expires or the
/// alert resolves. Changes to the group still notify. Confined to the loop of its map.
public final class Acknowledgements {
  /// The default duration.
  public static final Duration STANDARD = Duration.ofDays(1);

  /// The maximum duration, which is how long the notification log keeps an unresolved alert.
  public static final Duration LONGEST = NotificationLog.REMEMBERED;

  private final ReplicatedMap<Fingerprint, Acknowledgement> map;
  private final EventLoop loop;
  private final Function<Fingerprint, @Nullable Alert> alerts;

  /// A write to the map shows only once it is durable, but the flush that covers an alert must see
  /// that at once.
  private final Map<Fingerprint, Acknowledgement> joining = new HashMap<>();

  private final List<BiConsumer<Fingerprint, Acknowledgement>> listeners = new ArrayList<>();

  /// Acknowledgements over the map of this member.
  ///
  /// @param alerts finds an alert that is known
  public Acknowledgements(
      ReplicatedMap<Fingerprint, Acknowledgement> map,
      EventLoop loop,
      Function<Fingerprint, @Nullable Alert> alerts,
      Recorder history) {
    this.map = map;
    this.loop = loop;
    this.alerts = alerts;
    map.watch((alert, _, after) ->
        after.ifPresent(ack -> {
          history.add(ack.event(alert, ack.at()));
          listeners.forEach(listener -> listener.accept(alert, ack));
        }));
  }

  /// Adds a listener for local and replicated changes.
  public void listen(BiConsumer<Fingerprint, Acknowledgement> listener) {
    listeners.add(listener);
  }

  private Optional<Acknowledgement> known(Fingerprint id) {
    return joining.containsKey(id) ? Optional.of(joining.get(id)) : map.get(id);
  }

  /// The one in force for an alert.
  public Optional<Acknowledgement> of(Alert alert) {
    return known(alert.fingerprint()).filter(found -> found.holds(alert, loop.now()));
  }

  /// The oldest acknowledgement of these alerts, if each has one.
  public Optional<Acknowledgement> ofAll(Collection<Alert> alerts) {
    Optional<Acknowledgement> oldest = Optional.empty();
    for (Alert alert : alerts) {
      Optional<Acknowledgement> found = of(alert);
      if (found.isEmpty()) {
        return Optional.empty();
      }
      if (oldest.isEmpty() || found.get().at().isBefore(oldest.get().at())) {
        oldest = found;
      }
    }
    return oldest;
  }

  /// The active acknowledgements of firing alerts.
  public Map<Alert, Acknowledgement> all() {
    Instant now = loop.now();
    Map<Alert, Acknowledgement> found = new HashMap<>();
    map.forEach((id, ack) -> {
      Alert alert = alerts.apply(id);
      if (alert != null && !alert.isResolved(now) && ack.holds(alert, now)) {
        found.put(alert, ack);
      }
    });
    return found;
  }

  /// Acknowledges an alert. Completes when the write is durable.
  ///
  /// @param length the duration, limited to [#LONGEST]
  public CompletionStage<Acknowledgement> put(
      Alert alert, String by, String comment, Duration length) {
    Instant now = loop.now();
    Duration held = length.compareTo(LONGEST) < 0 ? length : LONGEST;
    Optional<Acknowledgement> known =
        known(alert.fingerprint()).filter(found -> found.isFor(alert));
    Instant episode = known.map(Acknowledgement::episode).orElse(alert.startsAt());
    int turn = known.map(found -> found.turn() + 1).orElse(0);
    var made = new Acknowledgement(episode, turn, by, comment, now, now.plus(held), false);
    return map.put(alert.fingerprint(), made).thenApply(_ -> made);
  }

  /// Acknowledges an alert for the person who has taken its group.
  void join(Alert alert, String by, String comment, Instant until) {
    Fingerprint id = alert.fingerprint();
    Instant episode = of(alert).map(Acknowledgement::episode).orElse(alert.startsAt());
    var made =
        new Acknowledgement(episode, Acknowledgement.JOINED, by, comment, loop.now(), until, false);
    joining.put(id, made);
    var _ =
        map.put(id, made)
            .whenComplete((_, _) -> {
              joining.remove(id, made);
              // If the disk has refused it, the alert's steps must go on.
              listeners.forEach(listener -> listener.accept(id, made));
            });
  }

  /// Whether an alert's acknowledgement, in force or not, is for joining a taken group.
  boolean hasJoined(Fingerprint id) {
    return known(id).filter(Acknowledgement::isJoined).isPresent();
  }

  /// Ends such an acknowledgement at a time, unless it ends sooner.
  void limitJoined(Fingerprint id, Instant latest) {
    alert(id)
        .ifPresent(alert ->
            of(alert)
                .filter(ack -> ack.isJoined() && ack.until().isAfter(latest))
                .ifPresent(ack -> join(alert, ack.by(), ack.comment(), latest)));
  }

  /// Whether this incident of an alert has or has had an acknowledgement.
  boolean wasAnswered(Alert alert) {
    return known(alert.fingerprint()).filter(found -> found.isFor(alert)).isPresent();
  }

  /// Withdraws an acknowledgement. Completes with whether there was one.
  public CompletionStage<Boolean> withdraw(Alert alert, String by) {
    Optional<Acknowledgement> known = of(alert);
    return known.isEmpty()
        ? CompletableFuture.completedFuture(false)
        : map.put(alert.fingerprint(), known.get().withdraw(by, loop.now())).thenApply(_ -> true);
  }

  /// The firing or resolved alert with this fingerprint, if it is known.
  Optional<Alert> alert(Fingerprint id) {
    return Optional.ofNullable(alerts.apply(id));
  }

  /// When an alert's acknowledgement will end, or has ended.
  Optional<Instant> end(Fingerprint id) {
    return known(id)
        .filter(ack -> !Instants.isFromFuture(ack.at(), loop.now()))
        .filter(ack ->
            ack.withdrawn()
                || !ack.until().isAfter(loop.now())
                || alert(id).map(ack::isFor).orElse(true))
        .map(ack -> ack.withdrawn() ? ack.at() : ack.until());
  }

  /// The acknowledgement that would be in force, had the alert not fired again.
  Optional<Acknowledgement> ofEarlierIncident(Alert alert) {
    return map.size() == 0
        ? Optional.empty()
        : unended(alert.fingerprint()).filter(ack -> !ack.isFor(alert));
  }

  /// Withdraws the acknowledgement of an earlier incident, so that a further flap begins no other.
  void endIfGivenBy(Fingerprint id, Instant boundary, Instant at) {
    unended(id)
        .filter(ack -> !ack.at().isAfter(boundary))
        .ifPresent(ack -> map.put(id, ack.withdraw("Tocsin, because the alert fired again", at)));
  }

  private Optional<Acknowledgement> unended(Fingerprint id) {
    return known(id).filter(ack -> !ack.withdrawn() && ack.until().isAfter(loop.now()));
  }
}
