package tocsin.server.http;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.server.http.WatchedTls.Client;

/// Detects clients that disconnect while their request is running. Jetty does not read an HTTP/1
/// connection until it has responded, so a separate selector watches the socket, through
/// [WatchedTls] if it is encrypted. For HTTP/2, Jetty reports the failure itself.
public final class ClientWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClientWatch.class);

  /// The polling interval, and the age from which a request is watched.
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final Watching NOTHING = () -> {};

  private final Selector selector;
  private final Set<Watched> watched = ConcurrentHashMap.newKeySet();
  private final Thread thread;
  private volatile boolean closed;

  /// A request that is watched until this is closed.
  @FunctionalInterface
  public interface Watching extends AutoCloseable {
    @Override
    void close();
  }

  /// Examines a readable socket.
  private interface Probe {
    Client now() throws IOException;
  }

  private static final class Watched {
    final SocketChannel channel;
    final Probe probe;
    final Runnable gone;
    final long since = System.nanoTime();

    /// Held during a probe, so that none runs after the watch has ended.
    final ReentrantLock lock = new ReentrantLock();

    boolean isRegistered;
    boolean isFinished;

    Watched(SocketChannel channel, Probe probe, Runnable gone) {
      this.channel = channel;
      this.probe = probe;
      this.gone = gone;
    }
  }

  private ClientWatch(Selector selector) {
    this.selector = selector;
    thread = Thread.ofPlatform().daemon().name("client-watch").unstarted(this::run);
  }

  /// Starts the watcher thread.
  ///
  /// @throws IOException if no selector can be opened
  public static ClientWatch open() throws IOException {
    var watch = new ClientWatch(Selector.open());
    watch.thread.start();
    return watch;
  }

  /// Watches the client of a request whose body has been read.
  ///
  /// @param gone called at most once; must not block
  public Watching watch(Request jetty, Runnable gone) {
    if (jetty.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2) {
      return watchHttp2(jetty, gone);
    }
    return switch (jetty.getConnectionMetaData().getConnection().getEndPoint()) {
      case SocketChannelEndPoint plain ->
          watch(new Watched(plain.getChannel(), () -> plain(plain.getChannel()), gone));
      case SslConnection.SslEndPoint encrypted
          when encrypted.getSslConnection() instanceof WatchedTls tls
              && tls.getEndPoint() instanceof SocketChannelEndPoint socket ->
          watch(new Watched(socket.getChannel(), tls::probe, gone));
      default -> NOTHING;
    };
  }

  private static Watching watchHttp2(Request request, Runnable gone) {
    var watches = new AtomicBoolean(true);
    request.addFailureListener(_ -> {
      if (watches.getAndSet(false)) {
        gone.run();
      }
    });
    return () -> watches.set(false);
  }

  private Watching watch(Watched one) {
    watched.add(one);
    LockSupport.unpark(thread);
    return () -> {
      watched.remove(one);
      one.lock.lock();
      try {
        one.isFinished = true;
      } finally {
        one.lock.unlock();
      }
    };
  }

  /// Available bytes are a pipelined request, so the client is still connected.
  private static Client plain(SocketChannel channel) throws IOException {
    return channel.socket().getInputStream().available() > 0 ? Client.PIPELINING : Client.GONE;
  }

  private void run() {
    try (selector) {
      while (!closed) {
        pollOnce();
      }
    } catch (IOException e) {
      LOG.debug("Closing the client selector failed", e);
    }
  }

  private void pollOnce() {
    try {
      probe();
    } catch (IOException | RuntimeException e) {
      LOG.atWarn()
          .addKeyValue("err", e)
          .log(
              "Watching connections failed; queries of disconnected clients may keep" + " running");
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private void probe() throws IOException {
    if (watched.isEmpty()) {
      cancelFinished();
      LockSupport.park(this);
      return;
    }
    long now = System.nanoTime();
    for (Watched one : watched) {
      if (!one.isRegistered && now - one.since >= POLL_NANOS) {
        register(one);
      }
    }
    selector.select(this::readable, TimeUnit.NANOSECONDS.toMillis(POLL_NANOS));
    cancelFinished();
  }

  /// Cancels the keys of finished requests, because a registered channel cannot close completely.
  private void cancelFinished() throws IOException {
    for (SelectionKey key : selector.keys()) {
      if (!(key.attachment() instanceof Watched one) || !watched.contains(one)) {
        key.cancel();
      }
    }
    selector.selectNow(_ -> {});
  }

  private void register(Watched one) {
    try {
      one.channel.register(selector, SelectionKey.OP_READ, one);
      one.isRegistered = true;
    } catch (ClosedChannelException e) {
      gone(one);
    } catch (CancelledKeyException e) {
      LOG.trace("The key of the previous request is not yet deregistered", e);
    }
  }

  private void readable(SelectionKey key) {
    if (!(key.attachment() instanceof Watched one)) {
      return;
    }
    switch (probe(one)) {
      case CONNECTED -> LOG.trace("The client is still connected");
      case PIPELINING -> {
        key.cancel();
        watched.remove(one);
      }
      case GONE -> {
        key.cancel();
        gone(one);
      }
    }
  }

  private static Client probe(Watched one) {
    one.lock.lock();
    try {
      return one.isFinished ? Client.PIPELINING : one.probe.now();
    } catch (IOException e) {
      LOG.trace("Probing the connection failed", e);
      return Client.GONE;
    } finally {
      one.lock.unlock();
    }
  }

  private void gone(Watched one) {
    if (watched.remove(one)) {
      one.gone.run();
    }
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    selector.wakeup();
  }
}
