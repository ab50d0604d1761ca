package tocsin.mesh.atomix;

import io.atomix.utils.net.Address;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import tocsin.mesh.wire.Wire;

/// Dispatches incoming messages to handlers by subject.
final class MessageDispatcher implements Wire.Listener {
  private final Map<String, BiFunction<Address, byte[], CompletableFuture<byte[]>>> handlers =
      new ConcurrentHashMap<>();
  private final Map<String, List<Subscription>> subscriptions = new ConcurrentHashMap<>();
  private final Consumer<String> refusals;
  private volatile Consumer<String> unreachable = _ -> {};

  private record Subscription(BiConsumer<Address, byte[]> listener, Executor executor) {}

  MessageDispatcher(Consumer<String> refusals) {
    this.refusals = refusals;
  }

  void handle(String subject, BiFunction<Address, byte[], CompletableFuture<byte[]>> handler) {
    handlers.put(subject, handler);
  }

  void forget(String subject) {
    handlers.remove(subject);
  }

  void hear(String subject, BiConsumer<Address, byte[]> listener, Executor executor) {
    subscriptions
        .computeIfAbsent(subject, _ -> new CopyOnWriteArrayList<>())
        .add(new Subscription(listener, executor));
  }

  void forget(String subject, BiConsumer<Address, byte[]> listener) {
    subscriptions
        .getOrDefault(subject, new CopyOnWriteArrayList<>())
        .removeIf(subscription -> subscription.listener().equals(listener));
  }

  @Override
  public CompletableFuture<byte[]> received(String from, String subject, byte[] content) {
    Address sender = address(from);
    if (subject.startsWith(WireUnicast.PREFIX)) {
      String heard = subject.substring(WireUnicast.PREFIX.length());
      for (Subscription subscription : subscriptions.getOrDefault(heard, List.of())) {
        run(subscription.executor(), () -> subscription.listener().accept(sender, content));
      }
      return CompletableFuture.completedFuture(new byte[0]);
    }
    var handler = handlers.get(subject);
    return handler == null
        ? CompletableFuture.failedFuture(new Wire.NoListenerException(subject))
        : handler.apply(sender, content);
  }

  private void run(Executor executor, Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      refusals.accept("loop");
    }
  }

  /// Parses a peer's advertised address. An invalid one maps to an unresolvable host.
  static Address address(String text) {
    int colon = text.lastIndexOf(':');
    try {
      return new Address(
          text.substring(0, Math.max(0, colon)), Integer.parseInt(text.substring(colon + 1)));
    } catch (IllegalArgumentException e) {
      return new Address("nowhere.invalid", 0);
    }
  }

  /// Sets the listener for addresses that refuse connections.
  void whenUnreachable(Consumer<String> listener) {
    unreachable = listener;
  }

  @Override
  public void unreachable(String to) {
    unreachable.accept(to);
  }

  @Override
  public void refused(String reason) {
    refusals.accept(reason);
  }
}
