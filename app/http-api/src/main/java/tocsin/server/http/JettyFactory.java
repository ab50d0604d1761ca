package tocsin.server.http;

import com.codahale.metrics.MetricRegistry;
import io.dropwizard.core.server.AbstractServerFactory;
import io.dropwizard.core.setup.Environment;
import io.dropwizard.jersey.setup.JerseyEnvironment;
import io.dropwizard.jetty.GzipHandlerFactory;
import io.dropwizard.jetty.HttpConnectorFactory;
import io.dropwizard.request.logging.LogbackAccessRequestLogFactory;
import io.dropwizard.util.DataSize;
import io.dropwizard.util.Duration;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.Set;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.VirtualThreads;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.eclipse.jetty.util.thread.VirtualThreadPool;

/// Builds Dropwizard's server with virtual threads, and without an admin port, access log or
/// automatic compression.
final class JettyFactory extends AbstractServerFactory {
  /// Holds a typical batch of alerts, which then takes one read instead of several.
  private static final DataSize INPUT_BUFFER = DataSize.kibibytes(32);

  private static final DataSize HEADERS = DataSize.mebibytes(1);

  /// Prometheus reuses a connection for up to five idle minutes, and does not repeat a post that
  /// fails because this side has just closed it.
  private static final Duration IDLE = Duration.minutes(6);

  private static final Duration IDLE_AT_LIMIT = Duration.seconds(5);
  private static final int MIN_CONNECTIONS = 256;
  private static final Duration DRAIN = Duration.seconds(5);

  private final HttpSettings settings;
  private final WebSecurity security;
  private final FastPathRouter router;
  private final PrometheusRegistry registry;

  JettyFactory(
      HttpSettings settings,
      WebSecurity security,
      FastPathRouter router,
      PrometheusRegistry registry) {
    this.settings = settings;
    this.security = security;
    this.router = router;
    this.registry = registry;
    var log = new LogbackAccessRequestLogFactory();
    log.setAppenders(new ArrayList<>());
    setRequestLogFactory(log);
    var gzip = new GzipHandlerFactory();
    gzip.setEnabled(false);
    setGzipFilterFactory(gzip);
    setRegisterDefaultExceptionMappers(false);
    setEnableThreadNameFilter(false);
    setEnableVirtualThreads(true);
    setShutdownGracePeriod(DRAIN);
    setAllowedMethods(Set.of("GET", "POST", "PUT", "DELETE", "HEAD", "OPTIONS", "PATCH", "TRACE"));
  }

  @Override
  public void configure(Environment environment) {
    environment
        .getApplicationContext()
        .setContextPath(settings.prefix().isEmpty() ? "/" : settings.prefix());
    JerseyEnvironment jersey = environment.jersey();
    jersey.setUrlPattern("/*");
  }

  @Override
  public Server build(Environment environment) {
    configure(environment);
    ThreadPool threads = createThreadPool(environment.metrics());
    Server server = buildServer(environment.lifecycle(), threads);
    server.setStopAtShutdown(false);
    Handler application =
        createAppServlet(
            server,
            environment.jersey(),
            environment.getObjectMapper(),
            environment.getValidator(),
            environment.getApplicationContext(),
            environment.getJerseyServletContainer(),
            environment.metrics());

    router.setHandler(application);
    var paths = new PathNormalizer(settings.prefix(), router);
    var sameSite = new CrossSiteFilter(settings, security, security.guard(paths));
    var guarded = new RebindingFilter(settings, security, sameSite);
    var clients = new SlowClientLimiter(maxSlowClients(), registry, guarded);
    server.setHandler(addGracefulHandler(new UnreadBodies(new FailedWrites(clients))));
    return server;
  }

  /// Opens the ports of a started server. Jetty would bind them first, and leave connections
  /// unanswered while the application starts.
  void listen(Server server, MetricRegistry metrics) throws Exception {
    for (InetSocketAddress address : settings.listen()) {
      // A connector that is given the thread pool stops it while the others still use it.
      server.addConnector(connector(address).build(server, metrics, address.toString(), null));
    }
    server.addManaged(connections(server));
    for (Connector connector : server.getConnectors()) {
      server.manage(connector);
      connector.start();
    }
  }

  /// Removes Dropwizard's limit on virtual threads. With it, I/O callbacks would queue behind the
  /// requests that wait for them. [SlowClientLimiter] limits those requests instead.
  @Override
  protected ThreadPool createThreadPool(MetricRegistry metrics) {
    ThreadPool threads = super.createThreadPool(metrics);
    var unlimited = new VirtualThreadPool(0);
    ((VirtualThreads.Configurable) threads).setVirtualThreadsExecutor(unlimited);
    return threads;
  }

  /// One for each MiB of heap, because each has buffers outside the memory budget.
  private static int maxConnections() {
    long count = Math.max(MIN_CONNECTIONS, Runtime.getRuntime().maxMemory() >> 20);
    return (int) Math.min(Integer.MAX_VALUE, count);
  }

  /// Some blocked requests hold one of Jetty's 1,024 platform threads.
  private static int maxSlowClients() {
    return Math.min(512, maxConnections());
  }

  /// At the limit, idle connections are closed and new ones wait.
  private static NetworkConnectionLimit connections(Server server) {
    var limit = new NetworkConnectionLimit(maxConnections(), server);
    limit.setEndPointIdleTimeout(IDLE_AT_LIMIT.toMilliseconds());
    return limit;
  }

  private HttpConnectorFactory connector(InetSocketAddress address) {
    HttpConnectorFactory factory =
        security
            .tls()
            .<HttpConnectorFactory>map(
                tls -> new EncryptedConnector(tls, security.http2(), settings.memory()))
            .orElseGet(() -> new MeteredConnector(settings.memory()));
    factory.setBindHost(address.getAddress().isAnyLocalAddress() ? null : host(address));
    factory.setPort(address.getPort());
    factory.setInheritChannel(isInherited(address));
    factory.setMaxRequestHeaderSize(HEADERS);
    factory.setInputBufferSize(INPUT_BUFFER);
    factory.setIdleTimeout(IDLE);
    factory.setUriCompliance(UriCompliance.LEGACY);
    return factory;
  }

  private static String host(InetSocketAddress address) {
    return address.getAddress().getHostAddress();
  }

  /// Whether the process was started with a socket that listens on this port.
  private static boolean isInherited(InetSocketAddress address) {
    try {
      return System.inheritedChannel() instanceof ServerSocketChannel socket
          && socket.getLocalAddress() instanceof InetSocketAddress bound
          && bound.getPort() == address.getPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
