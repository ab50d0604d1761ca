package tocsin.server.http;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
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

/// Limits the requests that are blocked on their client, either reading the body or writing the
/// response. One HTTP/2 connection can hold hundreds of them. Over the limit, the request that has
/// been blocked longest fails with 503, so responsive clients are not affected.
public final class SlowClientLimiter extends Handler.Wrapper {
  private static final Logger LOG = LoggerFactory.getLogger(SlowClientLimiter.class);

  private final int limit;
  private final ReentrantLock lock = new ReentrantLock();

  /// Longest blocked first.
  private final SequencedSet<Request> waiting = new LinkedHashSet<>();

  SlowClientLimiter(int limit, PrometheusRegistry metrics, Handler inner) {
    super(inner);
    this.limit = limit;
    GaugeWithCallback.builder()
        .name("tocsin_http_slow_clients")
        .help(
            "Requests blocked on their client. Over the limit (one per MiB of heap, at"
                + " most 512) the longest blocked is aborted.")
        .callback(callback -> callback.call(count()))
        .register(metrics);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    return super.handle(
        new TrackedRequest(request),
        new TrackedResponse(request, response),
        Callback.from(() -> unblocked(request), callback));
  }

  private int count() {
    lock.lock();
    try {
      return waiting.size();
    } finally {
      lock.unlock();
    }
  }

  private void blocked(Request request) {
    Request longest = null;
    lock.lock();
    try {
      waiting.addLast(request);
      if (waiting.size() > limit) {
        longest = waiting.removeFirst();
      }
    } finally {
      lock.unlock();
    }
    if (longest != null) {
      abort(longest);
    }
  }

  private void unblocked(Request request) {
    lock.lock();
    try {
      waiting.remove(request);
    } finally {
      lock.unlock();
    }
  }

  /// Fails a request. Uses another thread, because this one may hold locks of its own request.
  public static void abort(Request request) {
    request
        .getConnectionMetaData()
        .getConnector()
        .getExecutor()
        .execute(() -> {
          try {
            request.fail(new SlowClientException());
          } catch (RuntimeException e) {
            LOG.debug("a request ended just before it was aborted", e);
          }
        });
  }

  /// Jetty and [Errors] both map this to 503. Its cause keeps it out of the error log.
  private static final class SlowClientException extends RejectedExecutionException
      implements HttpException {
    private static final long serialVersionUID = 1;

    SlowClientException() {
      super("too many requests are blocked on slow clients", new EofException());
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

  private final class TrackedRequest extends Request.Wrapper {
    TrackedRequest(Request request) {
      super(request);
    }

    @Override
    public void demand(Runnable whenAvailable) {
      blocked(getWrapped());
      super.demand(
          Invocable.from(
              Invocable.getInvocationType(whenAvailable),
              () -> {
                unblocked(getWrapped());
                whenAvailable.run();
              }));
    }
  }

  private final class TrackedResponse extends Response.Wrapper {
    private final Request client;

    TrackedResponse(Request request, Response response) {
      super(request, response);
      client = request;
    }

    @Override
    public void write(boolean last, @Nullable ByteBuffer content, Callback callback) {
      blocked(client);
      super.write(last, content, Callback.from(() -> unblocked(client), callback));
    }
  }
}
