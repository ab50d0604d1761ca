package tocsin.receipt;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.incident.Acknowledgements;
import tocsin.incident.TakenGroups;
import tocsin.incident.continuity.Continuity;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.labels.Fingerprint;
import tocsin.outbox.IntegrationId;

/// Acknowledges the alerts of a request for its recipient. Confined to the pipeline's loop.
///
/// @param alerts the newest known version of an alert
/// @param author the name under which a receiver acknowledges
public record Replies(
    Receipts receipts,
    Acknowledgements acks,
    TakenGroups groups,
    Function<Fingerprint, @Nullable Alert> alerts,
    UnaryOperator<String> author,
    InstantSource clock) {

  /// What a reply did.
  public enum Result {
    /// The request's firing alerts are acknowledged.
    ACKNOWLEDGED,
    /// None of them fires any more.
    NOT_FIRING,
    /// An earlier reply acknowledged them. Signatures have no time, so a reply works once.
    REPEATED,
    /// No such request is known.
    UNKNOWN
  }

  /// Acknowledges the newest request to one of these places that has a reply key. Completes when
  /// the change is durable.
  public CompletionStage<Result> acknowledge(
      Set<IntegrationId> places, String replyKey, String comment) {
    return receipts
        .withReplyKey(places, replyKey)
        .map(receipt -> acknowledge(receipt, comment))
        .orElseGet(() -> CompletableFuture.completedFuture(Result.UNKNOWN));
  }

  /// Takes the occurrences that a request had, with their groups, and keeps the acknowledgements of
  /// others.
  public CompletionStage<Result> acknowledge(Receipt receipt, String comment) {
    if (receipt.state() == Receipt.State.ACKNOWLEDGED) {
      return CompletableFuture.completedFuture(Result.REPEATED);
    }
    List<Alert> firing =
        receipt.alerts().stream()
            .flatMap(id -> Stream.ofNullable(alerts.apply(id)))
            .filter(alert -> !alert.isResolved(clock.instant()))
            .filter(alert -> !Continuity.isNew(alert, receipt.newestStart(), Evidence.ACKNOWLEDGED))
            .toList();
    String by = author.apply(receipt.place().receiver());
    return groups
        .take(firing, by, comment, Acknowledgements.STANDARD, Optional.empty())
        .thenApply(_ -> {
          receipts.end(
              receipt.key(),
              new FollowUp.Ended(Receipt.State.ACKNOWLEDGED, "the recipient responded"));
          return firing.isEmpty() ? Result.NOT_FIRING : Result.ACKNOWLEDGED;
        });
  }
}
