package tocsin.storage.remote;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tocsin.rules.SampleSink.Receipt;
import tocsin.rules.SampleSink.Refused;

/// Follows queued messages for the rules that wrote them. Confined to the queue's loop, but any
/// thread may read a receipt.
final class Receipts {
  private final Map<Long, Result> byMessage = new HashMap<>();

  /// Why the last request is being retried.
  private volatile Optional<String> delay = Optional.empty();

  private final class Result {
    private final CompletableFuture<Void> settled = new CompletableFuture<>();
    private volatile Optional<String> rejection = Optional.empty();
    private int queued;

    Optional<String> problem() {
      return settled.isDone() ? rejection : rejection.or(() -> delay);
    }
  }

  Receipt issue(List<Refused> refused, List<Queued> messages) {
    if (messages.isEmpty()) {
      return Receipt.of(refused);
    }
    var result = new Result();
    result.queued = messages.size();
    messages.forEach(each -> byMessage.put(each.number(), result));
    return new Receipt(refused, result.settled, result::problem);
  }

  /// Records the response to a request.
  void answered(RemoteWriteResult delivery) {
    delay =
        delivery instanceof RemoteWriteResult.Retryable later
            ? Optional.of("the results are queued, because writing them failed: " + later.cause())
            : Optional.empty();
  }

  void rejected(Queued message, String cause) {
    Result result = byMessage.get(message.number());
    if (result != null) {
      result.rejection = Optional.of("the storage rejected the results: " + cause);
    }
  }

  /// Records that a message has left the queue.
  void done(Queued message) {
    Result result = byMessage.remove(message.number());
    if (result != null && --result.queued == 0) {
      result.settled.complete(null);
    }
  }
}
