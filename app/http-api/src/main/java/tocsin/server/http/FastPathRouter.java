package tocsin.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/// Runs the [FastPathHandler]s, and passes all other requests to Jersey.
final class FastPathRouter extends Handler.Wrapper {
  private final Map<String, FastPathHandler> handlers = new HashMap<>();
  private final Roles roles;
  private final Deadlines deadlines;
  private final BodyMemoryBudget bodies;

  FastPathRouter(
      String prefix,
      List<FastPathHandler> endpoints,
      Roles roles,
      Deadlines deadlines,
      BodyMemoryBudget bodies) {
    for (FastPathHandler endpoint : endpoints) {
      handlers.put(prefix + endpoint.route().path(), endpoint);
      handlers.put(prefix + endpoint.route().path() + "/", endpoint);
    }
    this.roles = roles;
    this.deadlines = deadlines;
    this.bodies = bodies;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    return RequestScope.serve(request, () -> route(request, response, callback));
  }

  private boolean route(Request request, Response response, Callback callback) throws Exception {
    FastPathHandler handler = handlers.get(Request.getPathInContext(request));
    if (handler == null || !handler.route().methods().contains(request.getMethod())) {
      return super.handle(request, response, callback);
    }
    FastPathHandler.Route route = handler.route();
    Deadlines.Deadline deadline = deadlines.start();
    try (deadline;
        var account = route.priority() ? bodies.priorityAccount() : bodies.account()) {
      handler.checkHeaders(request.getHeaders());
      roles.require(route.role(), route.scoping());
      send(handler, account.call(() -> invoke(handler, request, account)), request, response);
    } catch (Exception | StackOverflowError e) {
      if (response.isCommitted()) {
        callback.failed(e);
        return true;
      }
      String type = request.getHeaders().get(HttpHeader.CONTENT_TYPE);
      var failed =
          new Errors.FailedRequest(route.errors(), route.path(), request.getMethod(), type);
      var error =
          deadline.isExceeded()
              ? ErrorShape.plain(503, deadlines.message(), List.of())
              : Errors.toResponse(e, failed);
      response.reset();
      send(handler, error, request, response);
    }
    callback.succeeded();
    return true;
  }

  private static jakarta.ws.rs.core.Response invoke(
      FastPathHandler handler, Request request, BodyMemoryBudget.Account account)
      throws IOException, InterruptedException {
    try (InputStream body =
        request.getMethod().equals("POST")
            ? Content.Source.asInputStream(request)
            : InputStream.nullInputStream()) {
      try {
        return handler.handle(request, account.metered(body));
      } catch (IOException | RuntimeException e) {
        account.discardRest();
        throw e;
      }
    }
  }

  private static void send(
      FastPathHandler handler,
      jakarta.ws.rs.core.Response result,
      Request request,
      Response response)
      throws IOException {
    response.setStatus(result.getStatus());
    result
        .getMetadata()
        .forEach((name, values) ->
            values.forEach(value -> response.getHeaders().add(name, value.toString())));
    handler.addHeaders(request.getHeaders(), response.getHeaders());
    if (!result.hasEntity()) {
      return;
    }
    // Closed only on success: a truncated response must not look complete.
    OutputStream out =
        handler.encode(request.getHeaders(), response.getHeaders(), new ResponseBody(response));
    switch (result.getEntity()) {
      case StreamingOutput stream -> stream.write(out);
      case byte[] bytes -> out.write(bytes);
      case Object text -> out.write(text.toString().getBytes(UTF_8));
    }
    out.close();
  }

  /// Buffers output, so that a small response is sent in one write and with its length.
  private static final class ResponseBody extends OutputStream {
    private static final int MAX_BUFFERED = 32 << 10;

    private final Content.Sink sink;
    private byte[] buffer = {};
    private int used;

    ResponseBody(Content.Sink sink) {
      this.sink = sink;
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      if (used + length > MAX_BUFFERED) {
        send(false);
      }
      if (length > MAX_BUFFERED) {
        Content.Sink.write(sink, false, ByteBuffer.wrap(bytes, from, length));
        return;
      }
      if (used + length > buffer.length) {
        buffer = Arrays.copyOf(buffer, Math.min(MAX_BUFFERED, 2 * (used + length)));
      }
      System.arraycopy(bytes, from, buffer, used, length);
      used += length;
    }

    @Override
    public void close() throws IOException {
      send(true);
    }

    private void send(boolean last) throws IOException {
      Content.Sink.write(sink, last, ByteBuffer.wrap(buffer, 0, used));
      used = 0;
    }
  }
}
