package tocsin.server.http.security;

import com.codahale.metrics.health.HealthCheck;
import com.codahale.metrics.health.HealthCheckRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import tocsin.server.http.WebSecurity;

/// Serves liveness and readiness over plain HTTP, for probes that cannot authenticate. It is a
/// separate server, so no other route can be reached through it.
public final class ProbeServer implements AutoCloseable {
  private static final int MAX_THREADS = 6;
  private static final int MAX_CONNECTIONS = 256;
  private static final long IDLE_TIMEOUT_MILLIS = 5_000;

  private final ServerConnector connector;

  private ProbeServer(ServerConnector connector) {
    this.connector = connector;
  }

  /// Starts listening.
  ///
  /// @throws IOException if the address cannot be bound
  public static ProbeServer start(InetSocketAddress address, HealthCheckRegistry readiness)
      throws IOException {
    return listen(address, Optional.empty(), new Probes(readiness));
  }

  /// Stands in for a server that is starting. It is alive, and all other requests get 503.
  ///
  /// @throws IOException if the address cannot be bound
  public static ProbeServer whileStarting(
      InetSocketAddress address, String prefix, WebSecurity security) throws IOException {
    return listen(address, security.tls(), new Starting(prefix, security.guard(new Alive())));
  }

  private static ProbeServer listen(
      InetSocketAddress address, Optional<SslContextFactory.Server> tls, Handler handler)
      throws IOException {
    var threads = new QueuedThreadPool(MAX_THREADS, 2);
    threads.setName("probes");
    var server = new Server(threads);
    var http = new HttpConfiguration();
    http.setSendServerVersion(false);
    // No SNI host check, because probes connect by IP address.
    http.addCustomizer(new SecureRequestCustomizer(false));
    var connector =
        new ServerConnector(
            server,
            0,
            1,
            AbstractConnectionFactory.getFactories(
                tls.orElse(null), new HttpConnectionFactory(http)));
    connector.setHost(address.getHostString());
    connector.setPort(address.getPort());
    connector.setIdleTimeout(IDLE_TIMEOUT_MILLIS);
    connector.open();
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
    server.setHandler(handler);
    LifeCycle.start(server);
    return new ProbeServer(connector);
  }

  /// The bound port.
  public int port() {
    return connector.getLocalPort();
  }

  @Override
  public void close() {
    LifeCycle.stop(connector.getServer());
  }

  private static boolean respond(int status, Response response, Callback callback) {
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
    Content.Sink.write(response, true, HttpStatus.getMessage(status), callback);
    return true;
  }

  private static final class Starting extends Handler.Wrapper {
    private final String prefix;

    Starting(String prefix, Handler alive) {
      super(alive);
      this.prefix = prefix;
    }

    /// Releases of the community's Alertmanager chart probe the console's first page. A browser
    /// that asks for it must see that the member has not started.
    private boolean hasLivenessPath(Request request) {
      String path = Request.getPathInContext(request);
      if (List.of("/", prefix, prefix + "/").contains(path)) {
        return !request.getHeaders().contains(HttpHeader.ACCEPT, "text/html");
      }
      return path.equals(prefix + "/-/healthy");
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
      // With the header, a probe waits for the start, but unlike /-/ready accepts a full
      // disk.
      boolean isLiveness =
          Set.of("GET", "HEAD").contains(request.getMethod())
              && hasLivenessPath(request)
              && !request.getHeaders().contains("X-Tocsin-Probe", "started");
      return isLiveness
          ? super.handle(request, response, callback)
          : respond(503, response, callback);
    }
  }

  private static final class Alive extends Handler.Abstract {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
      return respond(200, response, callback);
    }
  }

  private static final class Probes extends Handler.Abstract {
    private final HealthCheckRegistry readiness;

    Probes(HealthCheckRegistry readiness) {
      this.readiness = readiness;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
      int status =
          switch (request.getMethod() + " " + Request.getPathInContext(request)) {
            case "GET /-/healthy", "HEAD /-/healthy" -> 200;
            case "GET /-/ready", "HEAD /-/ready" -> isReady() ? 200 : 503;
            default -> 404;
          };
      return respond(status, response, callback);
    }

    private boolean isReady() {
      return readiness.runHealthChecks().values().stream().allMatch(HealthCheck.Result::isHealthy);
    }
  }
}
