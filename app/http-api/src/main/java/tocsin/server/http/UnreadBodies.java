package tocsin.server.http;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/// Adds `Connection: close` to an HTTP/1 response that is sent before its request's body has
/// arrived. Jetty closes such a connection anyway, and a proxy that did not know would lose the
/// next request that it sends on it.
final class UnreadBodies extends Handler.Wrapper {
  UnreadBodies(Handler inner) {
    super(inner);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    boolean multiplexed = request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2;
    return super.handle(
        request, multiplexed ? response : new AnnouncingResponse(request, response), callback);
  }

  private static final class AnnouncingResponse extends Response.Wrapper {
    AnnouncingResponse(Request request, Response response) {
      super(request, response);
    }

    @Override
    public void write(boolean last, @Nullable ByteBuffer content, Callback callback) {
      // A handler that streams a successful response may still read the body.
      if (!isCommitted()
          && (last || !HttpStatus.isSuccess(getStatus()))
          && !getRequest().consumeAvailable()) {
        getHeaders().put(HttpHeader.CONNECTION, "close");
      }
      super.write(last, content, callback);
    }
  }
}
