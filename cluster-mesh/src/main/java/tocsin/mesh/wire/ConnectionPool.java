package tocsin.mesh.wire;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The outgoing connections, one for each address and lane.
final class ConnectionPool {
  /// Younger connections are not replaced.
  private static final long YOUNG_NANOS = TimeUnit.SECONDS.toNanos(2);

  /// A handshake gets longer. A member that starts with a tenth of a core needs many seconds for
  /// its first, and restarting it adds load.
  static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(30);

  private final ConcurrentHashMap<Key, Connection> lines = new ConcurrentHashMap<>();
  private final Dialler dialler;

  private record Key(String address, Lane lane) {}

  /// Opens connections.
  interface Dialler {
    /// Starts to connect, and completes or fails `stream`.
    ///
    /// @return the channel, which can be closed to cancel
    Channel dial(String address, CompletableFuture<Stream> stream);
  }

  /// An established or pending connection.
  private static final class Connection {
    private final CompletableFuture<Stream> stream = new CompletableFuture<>();
    private final long begunNanos = System.nanoTime();
    private final AtomicBoolean pinged = new AtomicBoolean();
    private volatile @Nullable Channel channel;

    private boolean isAccepted() {
      Channel dialled = channel;
      return dialled != null && dialled.isActive();
    }

    private boolean isEstablished() {
      return stream.state() == Future.State.SUCCESS;
    }

    private boolean isYoung() {
      boolean greeting = !stream.isDone() && isAccepted();
      return System.nanoTime() - begunNanos
          <= (greeting ? HANDSHAKE_TIMEOUT.toNanos() : YOUNG_NANOS);
    }

    private boolean isOver() {
      return stream.isCompletedExceptionally() || (stream.isDone() && !stream.join().isOpen());
    }
  }

  ConnectionPool(Dialler dialler) {
    this.dialler = dialler;
  }

  /// Returns the connection to an address, dialling if necessary. Does not block.
  CompletableFuture<Stream> to(String address, Lane lane) {
    var key = new Key(address, lane);
    Connection known = lines.get(key);
    if (known != null && !known.isOver()) {
      return known.stream;
    }
    var fresh = new Connection();
    Connection kept = lines.compute(key, (_, now) -> now == null || now.isOver() ? fresh : now);
    if (kept == fresh) {
      fresh.channel = dialler.dial(address, fresh.stream);
    }
    return kept.stream;
  }

  /// Closes the connection of a lane, unless it is new.
  void renew(String address, Lane lane) {
    var key = new Key(address, lane);
    Connection line = lines.get(key);
    if (line != null && !line.isYoung() && lines.remove(key, line)) {
      close(line);
    }
  }

  /// Like [#renew], but an established connection is closed only if a ping times out.
  void renewIfSilent(String address, Lane lane, Supplier<CompletableFuture<?>> ping) {
    var key = new Key(address, lane);
    Connection line = lines.get(key);
    if (line == null || !line.isEstablished()) {
      renew(address, lane);
    } else if (line.pinged.compareAndSet(false, true)) {
      var _ =
          ping.get()
              .whenComplete((_, failure) -> {
                line.pinged.set(false);
                boolean timedOut =
                    failure != null && failure.getCause() instanceof TimeoutException;
                if (timedOut && lines.remove(key, line)) {
                  close(line);
                }
              });
    }
  }

  /// The addresses that have accepted the connection of a lane.
  Set<String> connected(Lane lane) {
    var addresses = new HashSet<String>();
    lines.forEach((key, line) -> {
      if (key.lane() == lane && line.isAccepted()) {
        addresses.add(key.address());
      }
    });
    return addresses;
  }

  /// Closes all connections to an address.
  void hangUp(String address) {
    for (Lane lane : Lane.values()) {
      Connection line = lines.remove(new Key(address, lane));
      if (line != null) {
        close(line);
      }
    }
  }

  private static void close(Connection line) {
    Channel channel = line.channel;
    if (channel != null) {
      var _ = channel.close();
    }
  }

  /// Removes closed connections, and returns the addresses that have closed an established one of a
  /// lane. Those that this member closes have left the pool before.
  List<String> sweep(Lane lane) {
    var closedByPeer = new ArrayList<String>();
    lines.forEach((key, line) -> {
      if (line.isOver() && lines.remove(key, line) && key.lane() == lane && line.isEstablished()) {
        closedByPeer.add(key.address());
      }
    });
    return closedByPeer;
  }
}
