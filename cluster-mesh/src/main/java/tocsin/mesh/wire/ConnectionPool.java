package tocsin.mesh.wire;

import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// The outgoing connections, one for each address and lane.
final class ConnectionPool {
    /// Younger connections are not replaced.
    private static final long YOUNG_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// A handshake gets longer, because under load it takes seconds and restarting it adds load.
    private static final long GREETING_NANOS = TimeUnit.SECONDS.toNanos(8);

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
        private volatile @Nullable Channel channel;

        private boolean isYoung() {
            Channel dialled = channel;
            boolean greeting = !stream.isDone() && dialled != null && dialled.isActive();
            return System.nanoTime() - begunNanos <= (greeting ? GREETING_NANOS : YOUNG_NANOS);
        }

        private boolean isOver() {
            return stream.isCompletedExceptionally()
                    || (stream.isDone() && !stream.join().isOpen());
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

    /// Removes closed connections.
    void sweep() {
        lines.values().removeIf(Connection::isOver);
    }
}
