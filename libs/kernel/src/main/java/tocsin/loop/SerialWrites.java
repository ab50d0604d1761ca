package tocsin.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Runs each write after the previous one has succeeded or failed. A write that first checks the
/// stored value needs this, because the previous write is visible only once it is durable. Confined
/// to one loop.
public final class SerialWrites {
  private CompletionStage<?> last = CompletableFuture.completedFuture(true);

  /// Starts the write when its turn comes, and returns its result.
  public <T> CompletionStage<T> run(Supplier<CompletionStage<T>> write) {
    CompletionStage<T> result = last.thenCompose(_ -> write.get());
    last = result.handle((_, _) -> true);
    return result;
  }
}
