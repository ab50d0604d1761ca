package tocsin.server.adapters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;
import tocsin.outbox.IntegrationId;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.receipt.Replies;
import tocsin.server.api.tocsin.AckService;
import tocsin.server.api.tocsin.LoopCalls;
import tocsin.server.member.alerts.PipelinePart;

/// Implements the acknowledgement API on the pipeline's loop.
public final class PipelineAckService implements AckService {
  private final PipelinePart part;

  /// Wraps a pipeline.
  public PipelineAckService(PipelinePart part) {
    this.part = part;
  }

  @Override
  public List<Acknowledged> acknowledged() throws InterruptedException {
    return LoopCalls.await(part.loop().ask(() -> acknowledged(part.pipeline())));
  }

  private static List<Acknowledged> acknowledged(AlertPipeline pipeline) {
    var found = new ArrayList<Acknowledged>();
    pipeline.acks().all().forEach((alert, ack) -> found.add(new Acknowledged(alert, ack)));
    found.sort(
        Comparator.comparing((Acknowledged each) -> each.by().at())
            .thenComparing(each -> each.alert().fingerprint()));
    return found;
  }

  @Override
  public Optional<Acknowledged> acknowledge(Fingerprint id, Word word) throws InterruptedException {
    return order(pipeline ->
        firing(pipeline, id)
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
    return LoopCalls.await(part.loop().ask(() -> firing(part.pipeline(), id)));
  }

  private Optional<Alert> firing(AlertPipeline pipeline, Fingerprint id) {
    return pipeline
        .views()
        .alert(id)
        .map(AlertView::alert)
        .filter(alert -> !alert.isResolved(part.loop().now()));
  }

  @Override
  public boolean unacknowledge(Fingerprint id, String by) throws InterruptedException {
    return order(pipeline ->
        firing(pipeline, id)
            .map(alert -> pipeline.acks().withdraw(alert, by))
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
