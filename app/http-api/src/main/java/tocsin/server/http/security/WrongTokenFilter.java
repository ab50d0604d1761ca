package tocsin.server.http.security;

import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.URIUtil;
import tocsin.server.http.Caller;
import tocsin.server.http.RoutePrefix;
import tocsin.server.http.RouteTokens;

/// Refuses a wrong [route token][RouteTokens] in a request that no login has authenticated.
final class WrongTokenFilter extends Handler.Wrapper {
  private final String prefix;
  private final Supplier<RouteTokens> tokens;

  WrongTokenFilter(String prefix, Supplier<RouteTokens> tokens, Handler inner) {
    super(inner);
    this.prefix = prefix;
    this.tokens = tokens;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String path = RoutePrefix.pathBelow(prefix, request);
    Object caller = request.getAttribute(Caller.ATTRIBUTE);
    if ((caller == null || caller.equals(Caller.STRANGER))
        && !path.isEmpty()
        && tokens
            .get()
            .refuses(
                request.getMethod(), URIUtil.decodePath(path), () -> PresentedTokens.of(request))) {
      response.getHeaders().put(HttpHeader.WWW_AUTHENTICATE, "Bearer realm=\"Tocsin\"");
      new Reply.Text(
              HttpStatus.UNAUTHORIZED_401,
              "the token is not the one that on_call in tocsin.yml has for this path")
          .send(response, callback);
      return true;
    }
    return super.handle(request, response, callback);
  }
}
