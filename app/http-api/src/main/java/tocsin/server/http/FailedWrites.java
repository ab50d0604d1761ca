package tocsin.server.http;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/// Closes the connection on which this member has failed a write. A Kubernetes Service picks a
/// member for each connection, so a sender would otherwise retry here for as long as a disk is
/// full.
final class FailedWrites extends Handler.Wrapper {
  FailedWrites(Handler inner) {
    super(inner);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    boolean isRead = HttpMethod.GET.is(request.getMethod());
    return super.handle(
        request, isRead ? response : new ClosingResponse(request, response), callback);
  }

  private static final class ClosingResponse extends Response.Wrapper {
    ClosingResponse(Request request, Response response) {
      super(request, response);
    }

    @Override
    public void write(boolean last, @Nullable ByteBuffer content, Callback callback) {
      if (!isCommitted() && HttpStatus.isServerError(getStatus())) {
        Connections.closeAfter(this);
      }
      super.write(last, content, callback);
    }
  }
}
