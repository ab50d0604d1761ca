package tocsin.server.member.services;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.loop.EventLoop;
import tocsin.loop.Slices;
import tocsin.server.member.environment.LoopCalls;

/// Reads a long list from a loop in batches, so that other tasks run in between. It prefetches one
/// batch, so a slow client holds little memory.
///
/// @param <Q> a key
/// @param <A> its state on the loop
final class BatchedReader<Q, A> implements BatchedList<A> {
  private final EventLoop loop;
  private final Iterator<List<Q>> questions;
  private final Function<List<Q>, List<A>> onLoop;

  private @Nullable CompletableFuture<List<A>> ahead;

  /// Starts fetching the first batch.
  ///
  /// @param onLoop runs on the loop, and may omit items
  BatchedReader(EventLoop loop, List<List<Q>> questions, Function<List<Q>, List<A>> onLoop) {
    this.loop = loop;
    this.questions = questions.iterator();
    this.onLoop = onLoop;

    askAhead();
  }

  private void askAhead() {
    if (questions.hasNext()) {
      List<Q> question = questions.next();
      // `ask` could run it on this thread.
      ahead = CompletableFuture.completedFuture(question).thenComposeAsync(this::answer, loop);
    } else {
      ahead = null;
    }
  }

  private CompletableFuture<List<A>> answer(List<Q> question) {
    var found = new ArrayList<A>(question.size());
    return Slices.inParts(loop, question, some -> found.addAll(onLoop.apply(some)))
        .thenApply(_ -> found);
  }

  @Override
  public List<A> next() throws InterruptedException {
    while (ahead != null) {
      List<A> found = LoopCalls.await(ahead);
      askAhead();
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }
}
