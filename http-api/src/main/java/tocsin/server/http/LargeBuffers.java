package tocsin.server.http;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/// Memory for the larger requests of all [ShortConnection]s: each needs some for a moment only.
/// Pieces come in a few sizes, and of each size as many are kept as a megabyte holds; beyond those
/// one is made, and left to the collector of garbage. What all connections hold together is
/// bounded, for a client may send half a request and keep silent.
final class LargeBuffers {
    private static final int KEPT_BYTES = 1 << 20;

    private final long most;
    private final AtomicLong lent = new AtomicLong();
    private final List<Pieces> sizes;

    private record Pieces(int size, BlockingQueue<byte[]> free) {}

    /// Pieces of these sizes in bytes, ascending.
    ///
    /// @param most how many bytes may be lent at a time
    LargeBuffers(long most, int... sizes) {
        this.most = most;
        this.sizes =
                Arrays.stream(sizes)
                        .mapToObj(size ->
                                new Pieces(size, new ArrayBlockingQueue<>(KEPT_BYTES / size)))
                        .toList();
    }

    void register(PrometheusRegistry metrics) {
        GaugeWithCallback.builder()
                .name("tocsin_http_unread_post_bytes")
                .help(
                        "Bytes held for posts that came in part; at the limit the next are read the"
                                + " slower way, as they come.")
                .callback(callback -> callback.call((double) lent.get()))
                .register(metrics);
    }

    /// A piece of at least so many bytes; null when too many are lent.
    ///
    /// @param wanted not more than the largest size
    byte @Nullable [] take(int wanted) {
        Pieces fitting =
                sizes.stream().filter(each -> each.size() >= wanted).findFirst().orElseThrow();
        if (lent.addAndGet(fitting.size()) > most) {
            lent.addAndGet(-fitting.size());
            return null;
        }
        byte[] kept = fitting.free().poll();
        return kept == null ? new byte[fitting.size()] : kept;
    }

    /// Who had a piece of so many bytes has it no more.
    void returned(int bytes) {
        lent.addAndGet(-bytes);
    }

    /// Keeps a returned piece that nobody looks at any more for the next who needs one. What is
    /// none of these pieces is left alone.
    void reuse(byte[] piece) {
        for (Pieces each : sizes) {
            if (each.size() == piece.length) {
                var _ = each.free().offer(piece);
            }
        }
    }
}
