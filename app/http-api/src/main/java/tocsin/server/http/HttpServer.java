package tocsin.server.http;

import com.codahale.metrics.MetricRegistry;
import com.codahale.metrics.health.HealthCheckRegistry;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.dropwizard.core.Configuration;
import io.dropwizard.core.setup.Environment;
import io.dropwizard.jersey.validation.Validators;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.servlet.DispatcherType;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.glassfish.jersey.servlet.ServletContainer;

/// The HTTP server. All resources exist before it listens.
public final class HttpServer implements AutoCloseable {
  private final Server jetty;
  private final DeferredServlet api;

  private HttpServer(Server jetty, DeferredServlet api) {
    this.jetty = jetty;
    this.api = api;
  }

  /// Starts a server.
  ///
  /// @param resources JAX-RS resources, filters and providers, [FastPathHandler]s, and Jetty
  ///   wrappers around all requests
  /// @throws Exception if an address cannot be bound
  public static HttpServer start(
      HttpSettings settings,
      WebSecurity security,
      Collection<Object> resources,
      PrometheusRegistry metrics)
      throws Exception {
    return start(settings, security, resources, metrics, () -> {});
  }

  /// Starts a server whose addresses are in use until `beforeListening` has run.
  public static HttpServer start(
      HttpSettings settings,
      WebSecurity security,
      Collection<Object> resources,
      PrometheusRegistry metrics,
      Runnable beforeListening)
      throws Exception {
    var environment =
        new Environment(
            "tocsin",
            new ObjectMapper(),
            Validators.newValidatorFactory(),
            new MetricRegistry(),
            HttpServer.class.getClassLoader(),
            new HealthCheckRegistry(),
            new Configuration());
    var roles = new Roles(metrics);
    var deadlines = new Deadlines(settings.timeout());
    var bodies = new BodyMemoryBudget(settings.memory(), metrics);
    var limits = new RequestLimits(settings.getConcurrency(), deadlines, bodies, metrics);
    environment
        .servlets()
        .addFilter("limits", limits)
        .addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, "/*");
    environment
        .servlets()
        .addFilter("listings", new ListingMemory(settings.memory()))
        .addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, "/*");
    var components = new ArrayList<Object>(List.of(roles, new BodyLimits()));
    var wrappers = new ArrayList<Handler.Wrapper>();
    var handlers = new ArrayList<FastPathHandler>();
    for (Object resource : resources) {
      if (resource instanceof FastPathHandler handler) {
        handlers.add(handler);
      } else if (resource instanceof Handler.Wrapper wrapper) {
        wrappers.add(wrapper);
      } else {
        components.add(resource);
      }
    }
    var api =
        new DeferredServlet(() ->
            new ServletContainer(JerseyApplication.of(components, environment.getObjectMapper())));
    environment.jersey().replace(_ -> api);
    var router = new FastPathRouter(settings.prefix(), handlers, roles, deadlines, bodies);
    var factory = new JettyFactory(settings, security, router, metrics);
    Server jetty = factory.build(environment);
    wrappers.forEach(jetty::insertHandler);
    jetty.insertHandler(new TeamReceiverGuard(settings.prefix()));
    jetty.start();
    try {
      beforeListening.run();
      factory.listen(jetty, environment.metrics());
    } catch (Exception e) {
      jetty.stop();
      throw e;
    }
    return new HttpServer(jetty, api);
  }

  /// Starts Jersey in the background. Otherwise the first request that needs it does.
  public void prepareApi() {
    api.prepare();
  }

  /// The bound addresses.
  public List<InetSocketAddress> addresses() {
    return Arrays.stream(jetty.getConnectors())
        .map(ServerConnector.class::cast)
        .map(HttpServer::address)
        .toList();
  }

  private static InetSocketAddress address(ServerConnector connector) {
    String host = connector.getHost();
    return host == null
        ? new InetSocketAddress(connector.getLocalPort())
        : new InetSocketAddress(host, connector.getLocalPort());
  }

  /// Stops listening, and waits up to five seconds for running requests.
  @Override
  public void close() {
    try {
      jetty.stop();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      throw new IllegalStateException("the HTTP server did not stop: " + e.getMessage(), e);
    }
  }
}
