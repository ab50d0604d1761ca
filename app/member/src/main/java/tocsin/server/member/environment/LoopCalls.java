package tocsin.server.member.environment;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import tocsin.loop.EventLoop;

/// Lets a request wait for work on an event loop.

public final class LoopCalls {
  private LoopCalls() {}

  /// Computes a value on a loop, and waits for it.
  public static <T> T read(EventLoop loop, Supplier<T> question) throws InterruptedException {
    return await(loop.ask(question));
  }

  /// Starts work on a loop, and waits for its result.
  public static <T> T await(EventLoop loop, Supplier<CompletionStage<T>> work)
      throws InterruptedException {
    return await(start(loop, work));
  }

  /// Starts work on a loop, and returns its future result.
  public static <T> CompletableFuture<T> start(EventLoop loop, Supplier<CompletionStage<T>> work) {
    return loop.ask(work).thenCompose(result -> result);
  }

  /// Rethrows the cause, so that a disk error or a full loop gets its usual response.
  public static <T> T await(CompletableFuture<T> future) throws InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(String.valueOf(e.getMessage()), e);
    }
  }
}
