package tocsin.server.member.services;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.alert.EventLabels;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Note;
import tocsin.incident.TakenGroups;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.outbox.IntegrationId;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.Responders;
import tocsin.receipt.Replies;
import tocsin.server.member.alerts.PipelinePart;

/// What responders do to alerts: acknowledgements, notes and resolutions. An alert outside the
/// scope looks as if it were not firing.
public final class AckService {
  /// The most characters of a name, a comment or a note.
  public static final int MAX_TEXT = 4_096;

  /// A firing alert and its acknowledgement.
  public record Acknowledged(Alert alert, Acknowledgement by) {}

  /// A request to acknowledge.
  ///
  /// @param length the duration, unless the alert resolves first
  public record AckRequest(String by, String comment, Duration length) {}

  /// The acknowledgements that a taking has made, and those that were there.
  public record Taken(List<Acknowledged> added, List<Acknowledged> kept) {}

  private final PipelinePart part;

  AckService(PipelinePart part) {
    this.part = part;
  }

  /// The acknowledged alerts, oldest first.
  public List<Acknowledged> acknowledged(Optional<Scope> scope) throws InterruptedException {
    return part.read(pipeline -> sorted(pipeline.acks().all())).stream()
        .filter(each -> scope.map(own -> own.contains(each.alert().labels())).orElse(true))
        .toList();
  }

  private static List<Acknowledged> sorted(Map<Alert, Acknowledgement> acks) {
    var found = new ArrayList<Acknowledged>();
    acks.forEach((alert, ack) -> found.add(new Acknowledged(alert, ack)));
    found.sort(
        Comparator.comparing((Acknowledged each) -> each.by().at())
            .thenComparing(each -> each.alert().fingerprint()));
    return found;
  }

  /// Acknowledges an alert, and waits until the write is durable. Empty if the alert is not firing.
  public Optional<Acknowledged> acknowledge(
      Optional<Scope> scope, Fingerprint id, AckRequest requested) throws InterruptedException {
    return part.write(pipeline ->
        firing(pipeline, id, scope)
            .map(alert ->
                pipeline
                    .acks()
                    .put(alert, requested.by(), requested.comment(), requested.length())
                    .thenApply(ack -> acknowledged(alert, ack)))
            .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
  }

  private static Optional<Acknowledged> acknowledged(Alert alert, Acknowledgement ack) {
    return Optional.of(new Acknowledged(alert, ack));
  }

  /// The alert with a fingerprint, if it is firing.
  public Optional<Alert> firing(Optional<Scope> scope, Fingerprint id) throws InterruptedException {
    return part.read(pipeline -> firing(pipeline, id, scope));
  }

  private static Optional<Alert> firing(
      AlertPipeline pipeline, Fingerprint id, Optional<Scope> scope) {
    return pipeline.responders().firing(List.of(id), scope).stream().findFirst();
  }

  /// Those of some alerts that fire, and the others in their groups.
  public List<Fingerprint> withGroups(Optional<Scope> scope, List<Fingerprint> ids)
      throws InterruptedException {
    Responders responders = part.pipeline().responders();
    return part
        .read(_ -> responders.withGroups(responders.firing(ids, scope), scope, part.reach()))
        .stream()
        .map(Alert::fingerprint)
        .toList();
  }

  /// Acknowledges the firing alerts that nobody has, and for a short time those like them that join
  /// their groups.
  public Taken take(Optional<Scope> scope, List<Fingerprint> ids, AckRequest requested)
      throws InterruptedException {
    Responders responders = part.pipeline().responders();
    TakenGroups.Taken taken =
        part.write(_ ->
            responders
                .takenGroups()
                .take(
                    responders.firing(ids, scope),
                    requested.by(),
                    requested.comment(),
                    requested.length(),
                    scope));
    return new Taken(sorted(taken.added()), sorted(taken.kept()));
  }

  /// Adds a note, and waits until it is durable. Empty if none of the alerts is firing.
  ///
  /// @throws IllegalArgumentException if there are too many notes
  public Optional<Note> note(Optional<Scope> scope, List<Fingerprint> ids, String by, String text)
      throws InterruptedException {
    return part.write(pipeline -> {
      List<Alert> alerts = pipeline.responders().firing(ids, scope);
      return alerts.isEmpty()
          ? CompletableFuture.completedFuture(Optional.empty())
          : pipeline.responders().note(alerts, by, text).thenApply(Optional::of);
    });
  }

  /// The notes on firing alerts, oldest first.
  public List<Note> notes(Optional<Scope> scope) throws InterruptedException {
    Responders responders = part.pipeline().responders();
    return part
        .read(pipeline -> responders.notes().ofAll(id -> firing(pipeline, id, scope)))
        .stream()
        .filter(note -> note.isVisibleTo(scope))
        .toList();
  }

  /// Ends the firing alerts of event senders that pass a test, waits until that is durable, and
  /// returns them.
  public List<Alert> resolve(Optional<Scope> scope, Predicate<Labels> selected, String by)
      throws InterruptedException {
    List<Fingerprint> ids =
        part.read(pipeline -> pipeline.views().all()).stream()
            .filter(alert -> EventLabels.isEvent(alert.labels()) && selected.test(alert.labels()))
            .map(Alert::fingerprint)
            .toList();
    return part.write(pipeline -> {
      List<Alert> firing = pipeline.responders().firing(ids, scope);
      return pipeline.events().resolveByHand(firing, by).thenApply(_ -> firing);
    });
  }

  /// Removes an acknowledgement, and returns whether there was one.
  public boolean unacknowledge(Optional<Scope> scope, Fingerprint id, String by)
      throws InterruptedException {
    return part.write(pipeline ->
        firing(pipeline, id, scope)
            .map(alert -> pipeline.responders().takenGroups().withdraw(alert, by))
            .orElseGet(() -> CompletableFuture.completedFuture(false)));
  }

  /// Acknowledges the alerts of the call or message that a reply names.
  public Replies.Result reply(Set<IntegrationId> places, String replyKey, String comment)
      throws InterruptedException {
    return part.write(_ -> part.replies().acknowledge(places, replyKey, comment));
  }
}
