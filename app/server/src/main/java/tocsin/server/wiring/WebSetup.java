package tocsin.server.wiring;

import com.codahale.metrics.health.HealthCheckRegistry;
import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.http.Network;
import tocsin.server.environment.HostNames;
import tocsin.server.environment.Networks;
import tocsin.server.flags.HostPort;
import tocsin.server.flags.Options;
import tocsin.server.http.ClientWatch;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;
import tocsin.server.http.OtherSites;
import tocsin.server.http.OwnNames;
import tocsin.server.http.WebSecurity;
import tocsin.server.http.security.LiveWebConfig;
import tocsin.server.http.security.NoWebConfig;
import tocsin.server.http.security.ProbeServer;
import tocsin.server.http.security.SecurityEnvironment;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.StartException;
import tocsin.server.reload.SavedSnapshot;

/// Turns the web flags into listeners and their security.
final class WebSetup {
  private static final Logger LOG = LoggerFactory.getLogger(WebSetup.class);

  private WebSetup() {}

  static WebSecurity security(Options options, Network network, PrometheusRegistry registry)
      throws StartException {
    if (options.web().configFile().isEmpty()) {
      return new NoWebConfig(settings(options.web()).prefix(), externalUrl(options, false));
    }
    SavedSnapshot.ofWebConfiguration(options).checkWebChange(options.web().configFile().get());
    try {
      var environment =
          new SecurityEnvironment(
              settings(options.web()).prefix(),
              tls -> externalUrl(options, tls),
              network,
              new SecureRandom());
      return LiveWebConfig.open(options.web().configFile().get(), environment, registry);
    } catch (IllegalArgumentException e) {
      throw new StartException(String.valueOf(e.getMessage()), e);
    }
  }

  static String externalUrl(Options options, boolean encrypted) {
    return options
        .web()
        .externalUrl()
        .map(url -> url.replaceAll("/+$", ""))
        .orElseGet(() ->
            (encrypted ? "https://" : "http://")
                + new HostPort(Networks.hostName(), options.web().listen().getFirst().port()));
  }

  static HttpSettings settings(Options.Web web) {
    return new HttpSettings(
        web.listen().stream().map(WebSetup::socketAddress).toList(),
        HttpSettings.normalizedPrefix(
            web.routePrefix()
                .or(() -> web.externalUrl().map(url -> URI.create(url).getPath()))
                .orElse("")),
        HttpSettings.getConcurrency(web.getConcurrency()),
        web.timeout());
  }

  /// The other sites that may use the member, and its own names.
  static OtherSites otherSites(Options.Web web) {
    // The full name of the host needs a DNS lookup, which must not delay the start.
    var names = new OwnNames(Suppliers.memoize(() -> hostNames(web)));
    return new OtherSites(web.corsOrigins(), names, InstantSource.system());
  }

  private static List<String> hostNames(Options.Web web) {
    var names = new ArrayList<>(HostNames.all());
    web.listen().forEach(address -> names.add(address.host()));
    return names;
  }

  static HttpServer listen(
      HttpSettings settings,
      WebSecurity security,
      List<Object> pages,
      PrometheusRegistry metrics,
      Runnable beforeListening)
      throws StartException {

    try {
      return HttpServer.start(settings, security, pages, metrics, beforeListening);
    } catch (Exception e) {
      throw new StartException(
          "cannot listen on " + settings.listen() + ": " + Throwables.getRootCause(e).getMessage(),
          e);
    }
  }

  static ProbeServer probes(HostPort address, HealthCheckRegistry readiness) throws StartException {
    try {
      var server = ProbeServer.start(socketAddress(address), readiness);
      LOG.atInfo().addKeyValue("port", server.port()).log("Serving health probes");
      return server;
    } catch (IOException e) {
      throw new StartException(
          "--web.probe-listen-address: cannot listen on %s: %s"
              .formatted(address, Throwables.getRootCause(e).getMessage()),
          e);
    }
  }

  static InetSocketAddress socketAddress(HostPort address) {
    return address.isEveryInterface()
        ? new InetSocketAddress(address.port())
        : new InetSocketAddress(address.host(), address.port());
  }

  static void announce(InetSocketAddress address, WebSecurity security) {
    String host =
        address.getAddress().isAnyLocalAddress()
            ? "[::]"
            : new HostPort(address.getAddress().getHostAddress(), 0).host();
    LOG.atInfo().addKeyValue("address", host + ":" + address.getPort()).log("Listening on");
    boolean encrypted = security.tls().isPresent();
    LOG.atInfo()
        .addKeyValue("http2", encrypted && security.http2())
        .addKeyValue("address", host + ":" + address.getPort())
        .log(encrypted ? "TLS is enabled." : "TLS is disabled.");
  }

  static ClientWatch watch(Lifecycle lifecycle) throws StartException {
    try {
      return lifecycle.opened("clients", ClientWatch.open());
    } catch (IOException e) {
      throw new StartException("connections cannot be watched: " + e.getMessage());
    }
  }
}
