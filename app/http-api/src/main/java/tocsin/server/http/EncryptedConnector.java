package tocsin.server.http;

import com.codahale.metrics.MetricRegistry;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.jspecify.annotations.Nullable;
import tocsin.memory.MemoryBudget;

/// A TLS connector with optional HTTP/2. Dropwizard's own requires key store files.
final class EncryptedConnector extends MeteredConnector {
  private static final String HTTP2 = "h2";
  private static final int MAX_STREAMS = 250;

  private final SslContextFactory.Server tls;
  private final boolean http2;

  /// HTTP/2 headers are not metered, so their limit follows from the budget.
  private final int http2HeaderBytes;

  EncryptedConnector(SslContextFactory.Server tls, boolean http2, MemoryBudget budget) {
    super(budget);
    this.http2HeaderBytes = Math.clamp(budget.total() / (8 * MAX_STREAMS), 64 << 10, 1 << 20);
    this.tls = tls;
    this.http2 = http2;
  }

  @Override
  public Connector build(
      Server server, MetricRegistry metrics, String name, @Nullable ThreadPool threadPool) {
    HttpConfiguration config = buildHttpConfiguration();
    // No SNI host check, because clients also connect by IP address.
    config.addCustomizer(new SecureRequestCustomizer(false));
    HttpConnectionFactory http1 = buildHttpConnectionFactory(config);
    List<ConnectionFactory> factories = new ArrayList<>();
    if (http2) {
      // Without arguments, it offers the connector's protocols.
      var alpn = new ALPNServerConnectionFactory();
      alpn.setDefaultProtocol(HttpVersion.HTTP_1_1.asString());
      factories.add(new WatchedTls.Factory(tls, alpn.getProtocol()));
      factories.add(alpn);
      var http2Config = new HttpConfiguration(config);
      http2Config.setRequestHeaderSize(http2HeaderBytes);
      var second = new HTTP2ServerConnectionFactory(http2Config, HTTP2);
      second.setMaxConcurrentStreams(MAX_STREAMS);
      factories.add(second);
    } else {
      factories.add(new WatchedTls.Factory(tls, http1.getProtocol()));
    }
    factories.add(http1);
    return buildConnector(
        server,
        new ScheduledExecutorScheduler(),
        new ArrayByteBufferPool(),
        name,
        threadPool,
        factories.toArray(ConnectionFactory[]::new));
  }
}
