package tocsin.server.http;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.util.concurrent.Semaphore;

/// Memory that requests share, in pieces: whoever finds none is told to come again.
public final class SharedRoom {
    /// Bytes in a piece.
    public static final int PIECE = 16 << 10;

    private static final int OF_HEAP = 8;

    private final int pieces;
    private final Semaphore free;

    /// Room for so many bytes.
    public SharedRoom(long bytes) {
        pieces = (int) Math.min(Integer.MAX_VALUE, bytes / PIECE);
        free = new Semaphore(pieces);
    }

    /// An eighth of the heap, for alerts need it too.
    ///
    /// @param least bytes, however small the heap is
    public static SharedRoom ofHeap(long least) {
        return new SharedRoom(Math.max(least, Runtime.getRuntime().maxMemory() / OF_HEAP));
    }

    /// Shows how many bytes are taken.
    public void register(PrometheusRegistry metrics, String name, String help) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(callback ->
                        callback.call((double) (pieces - free.availablePermits()) * PIECE))
                .register(metrics);
    }

    /// Takes pieces, if there are so many.
    public boolean take(int wanted) {
        return free.tryAcquire(wanted);
    }

    /// Gives pieces back.
    public void giveBack(int taken) {
        free.release(taken);
    }
}
