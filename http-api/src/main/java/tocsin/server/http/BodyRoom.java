package tocsin.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;

import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;

/// What all requests together may have sent and not been answered yet: an eighth of the heap, for a
/// client may send most of a form and keep silent. Beyond it a request is told to come again.
final class BodyRoom {
    private static final long LEAST = 32L << 20;

    private final SharedRoom room = SharedRoom.ofHeap(LEAST);

    BodyRoom(PrometheusRegistry metrics) {
        room.register(
                metrics,
                "tocsin_http_body_bytes",
                "Bytes that unanswered requests have sent; at the limit, an eighth of the heap,"
                        + " others are told to come again.");
    }

    Metered metered(HttpServletRequest request) {
        return new Metered(request);
    }

    /// A request whose body takes room as it is read, until the request is over.
    final class Metered extends HttpServletRequestWrapper implements AutoCloseable {
        private int taken;
        private long read;

        private Metered(HttpServletRequest request) {
            super(request);
        }

        private int count(int length) {
            read += Math.max(0, length);
            int wanted = (int) (read / SharedRoom.PIECE);
            if (wanted > taken) {
                if (!room.take(wanted - taken)) {
                    throw new RejectedExecutionException("too much is being received at once");
                }
                taken = wanted;
            }
            return length;
        }

        @Override
        public ServletInputStream getInputStream() throws IOException {
            ServletInputStream body = super.getInputStream();
            return new ServletInputStream() {
                @Override
                public boolean isFinished() {
                    return body.isFinished();
                }

                @Override
                public boolean isReady() {
                    return body.isReady();
                }

                @Override
                public void setReadListener(ReadListener listener) {
                    body.setReadListener(listener);
                }

                @Override
                public int read() throws IOException {
                    int octet = body.read();
                    count(octet < 0 ? 0 : 1);
                    return octet;
                }

                @Override
                public int read(byte[] into, int from, int length) throws IOException {
                    return count(body.read(into, from, length));
                }
            };
        }

        @Override
        public void close() {
            room.giveBack(taken);
        }
    }
}
