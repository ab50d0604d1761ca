package tocsin.server.http;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.RejectedExecutionException;

/// Limits the body bytes of all requests in progress to an eighth of the heap. Bytes are charged as
/// they are read; a request that exceeds the budget gets 503.
///
/// Posted alerts draw on a reserve first, so that a flood of samples or queries cannot block them.
final class BodyMemoryBudget {
    private static final long MIN_SHARED_BYTES = 32L << 20;
    private static final long RESERVE_BYTES = 64L << 20;
    private static final long MAX_RESERVE_BYTES_PER_REQUEST = 8L << 20;

    private final SharedRoom shared;
    private final SharedRoom reserve;
    private final Gauge incomplete;

    BodyMemoryBudget(PrometheusRegistry metrics) {
        this(SharedRoom.ofHeap(MIN_SHARED_BYTES), new SharedRoom(RESERVE_BYTES), metrics);
    }

    BodyMemoryBudget(SharedRoom shared, SharedRoom reserve, PrometheusRegistry metrics) {
        this.shared = shared;
        this.reserve = reserve;
        shared.register(
                metrics,
                "tocsin_http_body_bytes",
                "Body bytes of requests in progress. At the limit, an eighth of the heap, requests"
                        + " get 503.");
        reserve.register(
                metrics,
                "tocsin_http_shortcut_body_bytes",
                "Body bytes of alert posts in progress. Beyond their reserve of 64 MiB they count"
                        + " in tocsin_http_body_bytes.");
        incomplete =
                Gauge.builder()
                        .name("tocsin_http_unread_post_bytes")
                        .help(
                                "Bytes received of request bodies that have not been read to the"
                                        + " end.")
                        .withoutExemplars()
                        .register(metrics);
    }

    /// An account that draws on the shared budget only.
    Account account() {
        return new Account(0);
    }

    /// An account that draws on the reserve first.
    Account priorityAccount() {
        return new Account(MAX_RESERVE_BYTES_PER_REQUEST);
    }

    /// The bytes charged for one request. Closing it releases them.
    final class Account implements AutoCloseable {
        private final long maxReserveBytes;
        private int sharedPieces;
        private int reservePieces;
        private long read;
        private long incompleteBytes;

        private Account(long maxReserveBytes) {
            this.maxReserveBytes = maxReserveBytes;
        }

        /// Accounts for the result of a read, and returns it.
        private int count(int length) {
            if (length < 0) {
                endOfBody();
                return length;
            }
            read += length;
            incompleteBytes += length;
            incomplete.inc(length);
            int needed = (int) (read / SharedRoom.PIECE) - sharedPieces - reservePieces;
            if (needed > 0) {
                charge(needed);
            }
            return length;
        }

        private void charge(int pieces) {
            if (read <= maxReserveBytes && reserve.take(pieces)) {
                reservePieces += pieces;
            } else if (shared.take(pieces)) {
                sharedPieces += pieces;
            } else {
                throw new RejectedExecutionException("too much is being received at once");
            }
        }

        private void endOfBody() {
            incomplete.dec((double) incompleteBytes);
            incompleteBytes = 0;
        }

        HttpServletRequest metered(HttpServletRequest request) {
            return new HttpServletRequestWrapper(request) {
                @Override
                public ServletInputStream getInputStream() throws IOException {
                    return servletStream(super.getInputStream());
                }
            };
        }

        InputStream metered(InputStream body) {
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    int octet = body.read();
                    count(octet < 0 ? -1 : 1);
                    return octet;
                }

                @Override
                public int read(byte[] into, int from, int length) throws IOException {
                    return count(body.read(into, from, length));
                }
            };
        }

        private ServletInputStream servletStream(ServletInputStream body) {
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
                    count(octet < 0 ? -1 : 1);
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
            endOfBody();
            shared.giveBack(sharedPieces);
            reserve.giveBack(reservePieces);
        }
    }
}
