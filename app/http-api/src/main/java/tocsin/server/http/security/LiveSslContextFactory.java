package tocsin.server.http.security;

import java.net.InetSocketAddress;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import tocsin.config.web.ServerTls;

/// Creates each connection's engine from the current certificate and settings, instead of Jetty's
/// defaults.
final class LiveSslContextFactory extends SslContextFactory.Server {
  private final Supplier<ServerTls> current;

  LiveSslContextFactory(Supplier<ServerTls> current) {
    this.current = current;
    setSslContext(current.get().context());
  }

  @Override
  public SSLEngine newSSLEngine() {
    return current.get().engine();
  }

  @Override
  public SSLEngine newSSLEngine(String host, int port) {
    return current.get().engine();
  }

  @Override
  public SSLEngine newSSLEngine(InetSocketAddress address) {
    return current.get().engine();
  }
}
