package tocsin.server.http;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;

/// Bounds how many requests may wait for their client at once, to send on or to take more of the
/// answer: a connection with HTTP/2 has room for hundreds that do neither. Beyond the limit, the
/// one whose client has kept still longest is given up, and told to come again. So a client that
/// keeps requests open on purpose takes room from itself, and others, who send and take at once,
/// notice nothing.
final class AwaitedClients extends Handler.Wrapper {
    private static final Logger LOG = LoggerFactory.getLogger(AwaitedClients.class);

    private final int most;
    private final ReentrantLock lock = new ReentrantLock();

    /// Whose client has kept still longest is the first.
    private final SequencedSet<Request> waiting = new LinkedHashSet<>();

    AwaitedClients(int most, PrometheusRegistry metrics, Handler inner) {
        super(inner);
        this.most = most;
        GaugeWithCallback.builder()
                .name("tocsin_http_awaited_clients")
                .help(
                        "Requests that wait for their client to send or to take more; beyond the"
                                + " limit, one for each MiB of heap and 512 at the most, the"
                                + " longest are given up.")
                .callback(callback -> callback.call(count()))
                .register(metrics);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        return super.handle(
                new Sending(request),
                new Taking(request, response),
                Callback.from(() -> goesOn(request), callback));
    }

    private int count() {
        lock.lock();
        try {
            return waiting.size();
        } finally {
            lock.unlock();
        }
    }

    private void waits(Request request) {
        Request longest = null;
        lock.lock();
        try {
            waiting.addLast(request);
            if (waiting.size() > most) {
                longest = waiting.removeFirst();
            }
        } finally {
            lock.unlock();
        }
        if (longest != null) {
            giveUp(longest);
        }
    }

    private void goesOn(Request request) {
        lock.lock();
        try {
            waiting.remove(request);
        } finally {
            lock.unlock();
        }
    }

    /// Not on this thread, which may hold locks of its own request.
    private void giveUp(Request request) {
        getServer()
                .getThreadPool()
                .execute(() -> {
                    try {
                        request.fail(new KeptStill());
                    } catch (RuntimeException e) {
                        LOG.debug("a request ended just before it was given up", e);
                    }
                });
    }

    /// The server and the application both understand it as a 503, and the log as a client that has
    /// gone.
    private static final class KeptStill extends RejectedExecutionException
            implements HttpException {
        private static final long serialVersionUID = 1;

        KeptStill() {
            super("too many requests wait for their clients", new EofException());
        }

        @Override
        public int getCode() {
            return HttpStatus.SERVICE_UNAVAILABLE_503;
        }

        @Override
        public @Nullable String getReason() {
            return getMessage();
        }
    }

    private final class Sending extends Request.Wrapper {
        Sending(Request request) {
            super(request);
        }

        @Override
        public void demand(Runnable whenAvailable) {
            waits(getWrapped());
            super.demand(
                    Invocable.from(
                            Invocable.getInvocationType(whenAvailable),
                            () -> {
                                goesOn(getWrapped());
                                whenAvailable.run();
                            }));
        }
    }

    private final class Taking extends Response.Wrapper {
        private final Request client;

        Taking(Request request, Response response) {
            super(request, response);
            client = request;
        }

        @Override
        public void write(boolean last, @Nullable ByteBuffer content, Callback callback) {
            waits(client);
            super.write(last, content, Callback.from(() -> goesOn(client), callback));
        }
    }
}
