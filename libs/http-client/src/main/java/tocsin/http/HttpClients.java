package tocsin.http;

import java.io.IOException;
import java.net.IDN;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;
import org.eclipse.jetty.client.BasicAuthentication;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.HttpClientTransport;
import org.eclipse.jetty.client.HttpProxy;
import org.eclipse.jetty.client.Origin;
import org.eclipse.jetty.client.ProxyConfiguration;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Socks5;
import org.eclipse.jetty.client.Socks5Proxy;
import org.eclipse.jetty.client.transport.HttpClientConnectionFactory;
import org.eclipse.jetty.client.transport.HttpClientTransportDynamic;
import org.eclipse.jetty.client.transport.HttpClientTransportOverHTTP;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpCookieStore;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.http2.client.transport.ClientConnectionFactoryOverHTTP2;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.SocketAddressResolver;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;
import tocsin.net.WebUrl;

/// Builds Jetty clients that check each resolved address against [Destinations].
final class HttpClients {
  /// Closes a connection that carries no request. See [ExclusiveConnections#allowSilence].
  private static final Duration IDLE = Duration.ofSeconds(60);

  private static final int CONNECTIONS_PER_DESTINATION = 512;
  private static final int QUEUED_PER_DESTINATION = 50_000;
  private static final int SOCKS_PORT = 1080;

  /// The limit of a Go server. It includes the URL, which can hold a long PromQL query.
  private static final int MAX_HEADER_BYTES = 1 << 20;

  /// Accepts the malformed headers that Go accepts. Rejecting such a response would repeat a
  /// notification that was delivered.
  private static final HttpCompliance LENIENT_RESPONSES =
      HttpCompliance.RFC9110.with(
          "ANSWERS",
          HttpCompliance.Violation.MULTIPLE_CONTENT_LENGTHS,
          HttpCompliance.Violation.TRANSFER_ENCODING_WITH_CONTENT_LENGTH,
          HttpCompliance.Violation.WHITESPACE_AFTER_FIELD_NAME,
          HttpCompliance.Violation.MULTILINE_FIELD_VALUE,
          HttpCompliance.Violation.LF_HEADER_TERMINATION,
          HttpCompliance.Violation.LF_CHUNK_TERMINATION,
          HttpCompliance.Violation.BAD_QUOTES_IN_TOKEN);

  private final HttpSettings settings;
  private final Network network;

  HttpClients(HttpSettings settings, Network network) {
    this.settings = settings;
    this.network = network;
  }

  /// Creates and starts a client.
  HttpClient start() throws IOException {
    try {
      var connector = new EarlyResponseConnector();
      connector.setSelectors(1);
      connector.setSslContextFactory(tls());
      connector.setConnectTimeout(network.rules().limits().connect());
      connector.setIdleTimeout(IDLE);
      connector.setExecutor(network.threads());
      connector.setScheduler(network.scheduler());
      connector.setByteBufferPool(network.buffers());
      HttpClientTransport transport = transport(connector);
      transport.setConnectionPoolFactory(ExclusiveConnections::new);
      var client = new HttpClient(transport);
      client.setFollowRedirects(false);
      client.setUserAgentField(null);
      client.setMaxRequestHeadersSize(MAX_HEADER_BYTES);
      client.setMaxResponseHeadersSize(MAX_HEADER_BYTES);
      client.setHttpCompliance(LENIENT_RESPONSES);
      client.setHttpCookieStore(new HttpCookieStore.Empty());
      client.setMaxConnectionsPerDestination(CONNECTIONS_PER_DESTINATION);
      client.setMaxRequestsQueuedPerDestination(QUEUED_PER_DESTINATION);
      client.setSocketAddressResolver(new Resolver(network));
      client.setDestinationIdleTimeout(IDLE.toMillis() * 2);
      proxies(client);
      client.start();
      client.getContentDecoderFactories().clear();
      client.getProtocolHandlers().remove("www-authenticate");
      client.getProtocolHandlers().remove("proxy-authenticate");
      return client;
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (GeneralSecurityException e) {
      throw new IOException("tls_config: " + e.getMessage(), e);
    } catch (Exception e) {
      throw new IOException("cannot start an HTTP client: " + e, e);
    }
  }

  private HttpClientTransport transport(ClientConnector connector) {
    if (!settings.http2()) {
      return new HttpClientTransportOverHTTP(connector);
    }
    var transport =
        new HttpClientTransportDynamic(
            connector,
            HttpClientConnectionFactory.HTTP11,
            new ClientConnectionFactoryOverHTTP2.HTTP2(new HTTP2Client(connector)));
    // Handles each frame before the next is read. Otherwise the end of a connection can
    // overtake its last response, which is then lost. No listener waits for the network.
    transport.setInvocationType(InvocationType.NON_BLOCKING);
    return transport;
  }

  private SslContextFactory.Client tls() throws Exception {
    Tls tls = settings.tls();
    var factory = new NamedTls(tls, network.rules().environment());
    factory.setSNIProvider(
        (engine, _) -> serverNames(Objects.requireNonNullElse(engine.getPeerHost(), ""), tls));
    // Jetty would also exclude the CBC suites, which Java and Go offer last.
    factory.setExcludeCipherSuites();
    if (tls.insecureSkipVerify()) {
      factory.setEndpointIdentificationAlgorithm(null);
    }
    if (!tls.versions().isEmpty()) {
      factory.setExcludeProtocols();
      factory.setIncludeProtocols(tls.versions().toArray(String[]::new));
    }
    if (!tls.equals(Tls.DEFAULT)) {
      // A mistake in tls_config shows at once.
      factory.loadOnce();
    }
    return factory;
  }

  /// A name with an underscore is sent only if the certificate must match it, because servers that
  /// are written in Java end a handshake that has one.
  private static List<SNIServerName> serverNames(String host, Tls tls) {
    if (!host.contains("_") || tls.insecureSkipVerify()) {
      return TlsContexts.serverNames(host);
    }
    byte[] name = IDN.toASCII(host.replaceFirst("\\.$", "")).getBytes(StandardCharsets.US_ASCII);
    return List.of(new SNIServerName(StandardConstants.SNI_HOST_NAME, name) {});
  }

  /// Verifies `server_name`, if set, instead of the URL's host. It reads the system's CAs at the
  /// first handshake, which a client of `http://` never makes.
  private static final class NamedTls extends SslContextFactory.Client {
    private final Tls tls;
    private final Map<String, String> environment;
    private final ReentrantLock loading = new ReentrantLock();
    private boolean loaded;

    private NamedTls(Tls tls, Map<String, String> environment) {
      this.tls = tls;
      this.environment = environment;
    }

    @Override
    protected void doStart() {}

    void loadOnce() throws Exception {
      loading.lock();
      try {
        if (!loaded) {
          setSslContext(TlsContexts.of(tls, environment));
          super.doStart();
          loaded = true;
        }
      } finally {
        loading.unlock();
      }
    }

    /// Verification is off only with `insecure_skip_verify`. Jetty's warning about it would appear
    /// on the standard error of every command.
    @Override
    protected void checkEndPointIdentificationAlgorithm() {}

    /// Likewise for Jetty's warnings about the CBC suites.
    @Override
    protected void checkCiphers(SSLParameters supported) {}

    @Override
    public SSLEngine newSSLEngine(String host, int port) {
      try {
        loadOnce();
      } catch (Exception e) {
        throw new IllegalStateException("cannot set up TLS: " + e.getMessage(), e);
      }
      return super.newSSLEngine(tls.serverName().orElse(host), port);
    }
  }

  private void proxies(HttpClient client) throws IOException {
    ProxyRules rules = ProxyRules.of(settings.proxy(), network.rules().environment());
    for (URI url : rules.all()) {
      var address = new Origin.Address(WebUrl.host(url).orElseThrow(), port(url));
      ProxyConfiguration.Proxy proxy =
          switch (url.getScheme()) {
            case "socks5", "socks5h" -> socks(url, address, rules);
            case "http", "https" -> http(client, url, address, rules);
            default ->
                throw new UnsendableException(
                    "the proxy scheme must be http, https or socks5, found " + url.getScheme());
          };
      client.getProxyConfiguration().addProxy(proxy);
    }
    Map<String, List<Secret>> headers = settings.proxy().connectHeaders();
    if (!rules.all().isEmpty()) {
      client.getRequestListeners().addBeginListener(request -> prepareConnect(request, headers));
    }
  }

  private static int port(URI url) {
    int port = WebUrl.port(url);
    if (port >= 0) {
      return port;
    }
    return switch (url.getScheme()) {
      case "https" -> 443;
      case "http" -> 80;
      default -> SOCKS_PORT;
    };
  }

  private ProxyConfiguration.Proxy http(
      HttpClient client, URI url, Origin.Address address, ProxyRules rules) {
    var proxy =
        new HttpProxy(address, url.getScheme().equals("https")) {
          @Override
          public boolean matches(Origin origin) {
            return usesProxy(url, origin, rules);
          }
        };
    String[] login = login(url);
    if (login.length == 2) {
      client
          .getAuthenticationStore()
          .addAuthenticationResult(
              new BasicAuthentication.BasicResult(
                  proxy.getURI(), HttpHeader.PROXY_AUTHORIZATION, login[0], login[1]));
    }
    return proxy;
  }

  private ProxyConfiguration.Proxy socks(URI url, Origin.Address address, ProxyRules rules) {
    var proxy =
        new Socks5Proxy(address, false) {
          @Override
          public boolean matches(Origin origin) {
            return usesProxy(url, origin, rules);
          }
        };
    String[] login = login(url);
    if (login.length == 2) {
      proxy.putAuthenticationFactory(
          new Socks5.UsernamePasswordAuthenticationFactory(login[0], login[1]));
    }
    return proxy;
  }

  private static boolean usesProxy(URI proxy, Origin origin, ProxyRules rules) {
    return rules
        .proxyFor(origin.getScheme(), origin.getAddress().getHost(), origin.getAddress().getPort())
        .filter(proxy::equals)
        .isPresent();
  }

  private static String[] login(URI url) {
    String login = WebUrl.login(url).orElse("");
    if (login.isEmpty()) {
      return new String[0];
    }
    int colon = login.indexOf(':');
    String user = colon < 0 ? login : login.substring(0, colon);
    String password = colon < 0 ? "" : login.substring(colon + 1);
    return new String[] {decoded(user), decoded(password)};
  }

  static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  private static void prepareConnect(Request request, Map<String, List<Secret>> headers) {
    if (!"CONNECT".equals(request.getMethod())) {
      return;
    }
    // Jetty 12.1 puts the proxy in the CONNECT line. The real target is in the Host header.
    request.path(request.getHeaders().get(HttpHeader.HOST));
    headers.forEach((name, values) -> {
      for (Secret value : values) {
        try {
          HttpField header = HttpSender.header(name, value.reveal());
          request.headers(fields -> fields.add(header));
        } catch (IOException e) {
          var _ = request.abort(e);
        }
      }
    });
  }

  /// Resolves names outside Jetty's threads and removes denied addresses.
  private record Resolver(Network network) implements SocketAddressResolver {
    @Override
    public void resolve(
        String host,
        int port,
        Map<String, Object> context,
        Promise<List<InetSocketAddress>> promise) {
      Thread.ofVirtual()
          .name("resolve")
          .start(() -> {
            try {
              promise.succeeded(allowed(host, port));
            } catch (IOException | RuntimeException e) {
              promise.failed(e);
            }
          });
    }

    private List<InetSocketAddress> allowed(String host, int port) throws IOException {
      var allowed = new ArrayList<InetSocketAddress>();
      Destinations destinations = network.destinations();
      InetAddress[] all = InetAddress.getAllByName(host);
      for (InetAddress each : all) {
        if (destinations.forbids(each).isEmpty()) {
          allowed.add(new InetSocketAddress(each, port));
        }
      }
      if (allowed.isEmpty()) {
        destinations.check(all[0]);
      }
      return allowed;
    }
  }
}
