package tocsin.server.http;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import tocsin.labels.TenantHeader;

/// Refuses the requests of teams' receivers, except to the inbox. They come from a member's
/// address, which a network policy or `trusted_proxy` may trust. A header identifies them, because
/// a member can be reached under any address, through a Service or a proxy.
final class TeamReceiverGuard extends Handler.Wrapper {
  private final String inbox;

  TeamReceiverGuard(String prefix) {
    this.inbox = prefix + "/api/tocsin/v1/inbox";
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    if (!request.getHeaders().contains(TenantHeader.TEAM_RECEIVER)
        || (request.getMethod().equals("POST") && inbox.equals(request.getHttpURI().getPath()))) {
      return super.handle(request, response, callback);
    }
    response.setStatus(403);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
    Content.Sink.write(
        response, true, "a team's receiver can only post to " + inbox + "\n", callback);
    return true;
  }
}
