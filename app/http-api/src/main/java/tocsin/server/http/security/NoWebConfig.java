package tocsin.server.http.security;

import java.util.Optional;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import tocsin.server.http.RouteTokens;
import tocsin.server.http.WebSecurity;

/// A member without `--web.config.file`: no TLS and no login.
public final class NoWebConfig implements WebSecurity {
  private final String prefix;
  private final String externalUrl;
  private volatile RouteTokens routeTokens = RouteTokens.NONE;

  /// @param prefix the route prefix: empty, or `/x/y`
  public NoWebConfig(String prefix, String externalUrl) {
    this.prefix = prefix;
    this.externalUrl = externalUrl;
  }

  @Override
  public Optional<SslContextFactory.Server> tls() {
    return Optional.empty();
  }

  @Override
  public boolean http2() {
    return false;
  }

  @Override
  public String externalUrl() {
    return externalUrl;
  }

  @Override
  public boolean requiresAuthentication() {
    return false;
  }

  @Override
  public void admit(RouteTokens tokens) {
    routeTokens = tokens;
  }

  @Override
  public Handler guard(Handler inner) {
    return new WrongTokenFilter(prefix, () -> routeTokens, inner);
  }
}
