package tocsin.server.api.prometheus;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.server.http.BoundedInput;
import tocsin.server.http.SharedRoom;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/// Memory for posted messages while they are unpacked and read. All senders together have a part of
/// the heap, for alerts need it too; beyond it they are told to come again, which they do.
public final class MessageRoom {
    /// The largest message, in bytes, packed or not.
    static final int MAX_BYTES = 32 * 1024 * 1024;

    /// Who sends more slowly takes the room of others.
    private static final Duration RECEIVED_WITHIN = Duration.ofMinutes(1);

    private final SharedRoom room;

    private MessageRoom(SharedRoom room) {
        this.room = room;
    }

    /// Room for one message of the largest size, which is there twice while it grows.
    static MessageRoom ofOne() {
        return new MessageRoom(new SharedRoom(3L * MAX_BYTES));
    }

    /// An eighth of the heap, and never less than for one message.
    public static MessageRoom ofHeap(PrometheusRegistry metrics) {
        SharedRoom room = SharedRoom.ofHeap(3L * MAX_BYTES);
        room.register(
                metrics,
                "tocsin_http_message_bytes",
                "Bytes of samples that are being received; at the limit, an eighth of the heap,"
                        + " senders are told to come again.");
        return new MessageRoom(room);
    }

    /// Too many messages are being read.
    static final class FullException extends IOException {
        private static final long serialVersionUID = 1L;

        FullException() {
            super("too much is being received at once; try again later");
        }
    }

    Lease lease() {
        return new Lease();
    }

    /// What one message has; until it is closed.
    final class Lease implements AutoCloseable {
        private int taken;

        private Lease() {}

        /// Takes room for so many bytes.
        void take(long bytes) throws FullException {
            int more = (int) (bytes / SharedRoom.PIECE) + 1;
            if (!room.take(more)) {
                throw new FullException();
            }
            taken += more;
        }

        /// All of a body. While it grows it is there twice.
        ///
        /// @throws BoundedInput.TooLong when it is larger than a message may be
        byte[] read(InputStream sent) throws IOException {
            var body = new BoundedInput(sent, MAX_BYTES);
            var all = new ByteArrayOutputStream(SharedRoom.PIECE);
            byte[] part = new byte[SharedRoom.PIECE];
            long begun = System.nanoTime();
            for (int length = body.read(part); length >= 0; length = body.read(part)) {
                if (System.nanoTime() - begun > RECEIVED_WITHIN.toNanos()) {
                    throw new FullException();
                }
                if (all.size() / SharedRoom.PIECE != (all.size() + length) / SharedRoom.PIECE) {
                    take(2L * SharedRoom.PIECE - 1);
                }
                all.write(part, 0, length);
            }
            return all.toByteArray();
        }

        @Override
        public void close() {
            room.giveBack(taken);
        }
    }
}
