package tocsin.server.adapters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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
import tocsin.server.api.tocsin.AckService;
import tocsin.server.http.RequestScope;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.environment.LoopCalls;

/// Implements the acknowledgement API on the pipeline's loop. An alert outside the scope of the
/// request looks as if it were not firing.
public final class PipelineAckService implements AckService {
  private final PipelinePart part;

  /// Wraps a pipeline.
  public PipelineAckService(PipelinePart part) {
    this.part = part;
  }

  @Override
  public List<Acknowledged> acknowledged() throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    return LoopCalls.await(part.loop().ask(() -> sorted(part.pipeline().acks().all()))).stream()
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

  @Override
  public Optional<Acknowledged> acknowledge(Fingerprint id, Word word) throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    return order(pipeline ->
        firing(pipeline, id, scope)
            .map(alert ->
                pipeline
                    .acks()
                    .put(alert, word.by(), word.comment(), word.length())
                    .thenApply(ack -> acknowledged(alert, ack)))
            .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
  }

  private static Optional<Acknowledged> acknowledged(Alert alert, Acknowledgement ack) {
    return Optional.of(new Acknowledged(alert, ack));
  }

  @Override
  public Optional<Alert> firing(Fingerprint id) throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    return LoopCalls.await(part.loop().ask(() -> firing(part.pipeline(), id, scope)));
  }

  private static Optional<Alert> firing(
      AlertPipeline pipeline, Fingerprint id, Optional<Scope> scope) {
    return pipeline.responders().firing(List.of(id), scope).stream().findFirst();
  }

  @Override
  public List<Fingerprint> withGroups(List<Fingerprint> ids) throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    Responders responders = part.pipeline().responders();
    return LoopCalls.await(
            part.loop()
                .ask(() ->
                    responders.withGroups(responders.firing(ids, scope), scope, part.reach())))
        .stream()
        .map(Alert::fingerprint)
        .toList();
  }

  @Override
  public Taken take(List<Fingerprint> ids, Word word) throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    Responders responders = part.pipeline().responders();
    TakenGroups.Taken taken =
        order(_ ->
            responders
                .takenGroups()
                .take(
                    responders.firing(ids, scope),
                    word.by(),
                    word.comment(),
                    word.length(),
                    scope));
    return new Taken(sorted(taken.added()), sorted(taken.kept()));
  }

  @Override
  public Optional<Note> note(List<Fingerprint> ids, String by, String text)
      throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    return order(pipeline -> {
      List<Alert> alerts = pipeline.responders().firing(ids, scope);
      return alerts.isEmpty()
          ? CompletableFuture.completedFuture(Optional.empty())
          : pipeline.responders().note(alerts, by, text).thenApply(Optional::of);
    });
  }

  @Override
  public List<Note> notes() throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    Responders responders = part.pipeline().responders();
    return LoopCalls.await(
            part.loop()
                .ask(() ->
                    responders
                        .notes()
                        .ofAll(id -> responders.firing(List.of(id), scope).stream().findFirst())))
        .stream()
        .filter(note -> note.isVisibleTo(scope))
        .toList();
  }

  @Override
  public List<Alert> resolve(Predicate<Labels> selected, String by) throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    List<Fingerprint> ids =
        LoopCalls.await(part.loop().ask(part.pipeline().views()::all)).stream()
            .filter(alert -> EventLabels.isEvent(alert.labels()) && selected.test(alert.labels()))
            .map(Alert::fingerprint)
            .toList();
    return order(pipeline -> {
      List<Alert> firing = pipeline.responders().firing(ids, scope);
      return pipeline.events().resolveByHand(firing, by).thenApply(_ -> firing);
    });
  }

  @Override
  public boolean unacknowledge(Fingerprint id, String by) throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    return order(pipeline ->
        firing(pipeline, id, scope)
            .map(alert -> pipeline.responders().takenGroups().withdraw(alert, by))
            .orElseGet(() -> CompletableFuture.completedFuture(false)));
  }

  /// Acknowledges the alerts of the call or message that a reply names.
  public Replies.Result reply(Set<IntegrationId> places, String replyKey, String comment)
      throws InterruptedException {
    return order(_ -> part.replies().acknowledge(places, replyKey, comment));
  }

  private <T> T order(Function<AlertPipeline, CompletionStage<T>> order)
      throws InterruptedException {
    return LoopCalls.await(part.loop(), () -> order.apply(part.pipeline()));
  }
}
