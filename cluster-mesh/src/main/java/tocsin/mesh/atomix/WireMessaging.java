package tocsin.mesh.atomix;

import io.atomix.cluster.messaging.ManagedMessagingService;
import io.atomix.cluster.messaging.MessagingException;
import io.atomix.cluster.messaging.MessagingService;
import io.atomix.utils.net.Address;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tocsin.mesh.atomix.Handshake.Failure;
import tocsin.mesh.atomix.Handshake.Identity;
import tocsin.mesh.wire.Lane;
import tocsin.mesh.wire.ShutOutPeer;
import tocsin.mesh.wire.Wire;

/// Carries Atomix's messages over Tocsin's transport. Atomix's own has no client authentication,
/// and gossips over unencrypted UDP.
@SuppressWarnings("try") // Atomix closes by stop()
final class WireMessaging implements ManagedMessagingService {
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

  private final Wire.Settings settings;
  private final Address self;
  private final MessageDispatcher dispatcher;
  private final Set<String> capabilities;
  private volatile @Nullable Wire wire;

  WireMessaging(
      Wire.Settings settings,
      Address self,
      MessageDispatcher dispatcher,
      Set<String> capabilities) {
    this.capabilities = capabilities;
    this.settings = settings;
    this.self = self;
    this.dispatcher = dispatcher;
  }

  MessageDispatcher dispatcher() {
    return dispatcher;
  }

  void send(Address to, Lane lane, String subject, byte[] content) {
    Wire open = wire;
    if (to.equals(self)) {
      var _ = dispatcher.received(text(self), subject, content);
    } else if (open != null) {
      open.send(text(to), lane, subject, content);
    }
  }

  /// Sends a membership packet.
  void gossip(String to, String subject, byte[] content) {
    Wire open = wire;
    if (open != null) {
      open.send(to, Lane.MEMBERS, subject, content);
    }
  }

  /// Replaces the connection of a lane if it is stuck.
  void renew(String to, Lane lane) {
    Wire open = wire;
    if (open != null) {
      open.renewIfSilent(to, lane, ANSWER_WITHIN);
    }
  }

  Set<String> connected() {
    Wire open = wire;
    return open == null ? Set.of() : open.connected();
  }

  void identify(String address, Consumer<Handshake> result) {
    Wire open = wire;
    if (open != null) {
      open.identify(
          address,
          peer -> result.accept(new Identity(peer.name(), peer.address())),
          (cause, detail) -> result.accept(new Failure(cause, detail)));
    }
  }

  void whenGreeted(Consumer<Identity> listener) {
    Wire open = wire;
    if (open != null) {
      open.whenGreeted(peer -> listener.accept(new Identity(peer.name(), peer.address())));
    }
  }

  void whenHeld(Consumer<String> listener) {
    Wire open = wire;
    if (open != null) {
      open.whenHeld(listener);
    }
  }

  List<ShutOutPeer> shutOut() {
    Wire open = wire;
    return open == null ? List.of() : open.shutOut();
  }

  boolean supports(String peer, String capability) {
    Wire open = wire;
    return open != null && open.supports(peer, capability);
  }

  boolean isConnected(String peer) {
    Wire open = wire;
    return open != null && open.isConnected(peer);
  }

  CompletableFuture<byte[]> request(
      String to, Lane lane, String subject, byte[] content, Duration timeout) {
    Wire open = wire;
    return open == null
        ? CompletableFuture.failedFuture(new ConnectException("not started"))
        : open.ask(to, lane, subject, content, timeout);
  }

  void hangUp(String to) {
    Wire open = wire;
    if (open != null) {
      open.hangUp(to);
    }
  }

  static String text(Address address) {
    return address.host() + ":" + address.port();
  }

  @Override
  public Address address() {
    return self;
  }

  @Override
  public Collection<Address> bindingAddresses() {
    return List.of(new Address(settings.listen()));
  }

  @Override
  public CompletableFuture<Void> sendAsync(
      Address to, String subject, byte[] content, boolean keepAlive) {
    send(to, Lane.STATE, subject, content);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<byte[]> sendAndReceive(
      Address to, String subject, byte[] content, boolean keepAlive) {
    return sendAndReceive(to, subject, content, keepAlive, ANSWER_WITHIN, Runnable::run);
  }

  @Override
  public CompletableFuture<byte[]> sendAndReceive(
      Address to, String subject, byte[] content, boolean keepAlive, Executor executor) {
    return sendAndReceive(to, subject, content, keepAlive, ANSWER_WITHIN, executor);
  }

  @Override
  public CompletableFuture<byte[]> sendAndReceive(
      Address to, String subject, byte[] content, boolean keepAlive, Duration within) {
    return sendAndReceive(to, subject, content, keepAlive, within, Runnable::run);
  }

  @Override
  public CompletableFuture<byte[]> sendAndReceive(
      Address to,
      String subject,
      byte[] content,
      boolean keepAlive,
      Duration within,
      Executor executor) {
    Wire open = wire;
    CompletableFuture<byte[]> answer;
    if (to.equals(self)) {
      answer = dispatcher.received(text(self), subject, content);
    } else if (open == null) {
      answer = CompletableFuture.failedFuture(new ConnectException("not started"));
    } else {
      answer = open.ask(text(to), subject, content, within);
    }
    var handed = new CompletableFuture<byte[]>();
    var _ =
        answer.whenCompleteAsync(
            (content2, failure) -> {
              if (failure == null) {
                handed.complete(content2);
              } else {
                handed.completeExceptionally(toAtomixException(failure));
              }
            },
            executor);
    return handed;
  }

  private static Throwable toAtomixException(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause instanceof Wire.NoListenerException
        ? new MessagingException.NoRemoteHandler(cause.getMessage())
        : cause;
  }

  @Override
  public void registerHandler(
      String subject, BiConsumer<Address, byte[]> handler, Executor executor) {
    dispatcher.handle(
        subject,
        (from, content) ->
            CompletableFuture.supplyAsync(
                () -> {
                  handler.accept(from, content);
                  return new byte[0];
                },
                executor));
  }

  @Override
  public void registerHandler(
      String subject, BiFunction<Address, byte[], byte[]> handler, Executor executor) {
    dispatcher.handle(
        subject,
        (from, content) ->
            CompletableFuture.supplyAsync(() -> handler.apply(from, content), executor));
  }

  @Override
  public void registerHandler(
      String subject, BiFunction<Address, byte[], CompletableFuture<byte[]>> handler) {
    dispatcher.handle(subject, handler);
  }

  @Override
  public void unregisterHandler(String subject) {
    dispatcher.forget(subject);
  }

  @Override
  public CompletableFuture<MessagingService> start() {
    try {
      wire = Wire.open(settings, dispatcher, capabilities);
      return CompletableFuture.completedFuture(this);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public boolean isRunning() {
    return wire != null;
  }

  @Override
  public CompletableFuture<Void> stop() {
    Wire open = wire;
    wire = null;
    if (open != null) {
      open.close();
    }
    return CompletableFuture.completedFuture(null);
  }
}
