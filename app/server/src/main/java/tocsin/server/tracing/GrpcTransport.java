package tocsin.server.tracing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.http2.client.transport.HttpClientTransportOverHTTP2;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import tocsin.config.alertmanager.TracingSettings;
import tocsin.http.Destinations;
import tocsin.http.FileVersion;
import tocsin.http.Network;
import tocsin.http.Secret;
import tocsin.http.Tls;
import tocsin.http.TlsContexts;
import tocsin.net.WebUrl;

/// The unary gRPC call of OTLP: a length-prefixed message over HTTP/2, with the status in the
/// trailers. One thread sends at a time.
final class GrpcTransport implements OtlpExporter.Transport {
  private static final String METHOD =
      "/opentelemetry.proto.collector.trace.v1.TraceService/Export";

  private final TracingSettings settings;
  private final Map<String, String> headers;
  private final Network network;
  private volatile HttpClient client;

  /// The inputs of [#client]; empty after its connection has failed.
  private Optional<ClientInputs> inputs;

  /// @param tlsFiles the versions of the TLS files
  private record ClientInputs(Destinations destinations, List<String> tlsFiles) {}

  GrpcTransport(TracingSettings settings, Map<String, String> headers, Network network)
      throws IOException, GeneralSecurityException {
    this.settings = settings;
    this.headers = headers;
    this.network = network;
    this.inputs = Optional.of(currentInputs());
    this.client = start(settings, network);
  }

  private ClientInputs currentInputs() {
    Tls tls = settings.tls();
    return new ClientInputs(
        network.destinations(),
        Stream.of(tls.ca(), tls.certificate(), tls.key())
            .flatMap(pem -> pem.flatMap(Secret::file).stream())
            .map(FileVersion::of)
            .toList());
  }

  /// Replaces the client if its connection has failed, or was opened with other rules or files.
  private void refreshClient() throws IOException {
    Optional<ClientInputs> current = Optional.of(currentInputs());
    if (current.equals(inputs)) {
      return;
    }
    LifeCycle.stop(client);
    inputs = Optional.empty();
    try {
      client = start(settings, network);
    } catch (GeneralSecurityException e) {
      throw new IOException("tls_config: " + e.getMessage(), e);
    }
    inputs = current;
  }

  private static HttpClient start(TracingSettings settings, Network network)
      throws IOException, GeneralSecurityException {
    var connector = new ClientConnector();
    connector.setSelectors(1);
    // Jetty's defaults would end a call before its configured timeout.
    if (settings.timeout().compareTo(connector.getIdleTimeout()) > 0) {
      connector.setIdleTimeout(settings.timeout());
    }
    connector.setConnectTimeout(settings.timeout());
    connector.setSslContextFactory(tls(settings.tls()));
    var client = new HttpClient(new HttpClientTransportOverHTTP2(new HTTP2Client(connector)));
    client.setFollowRedirects(false);
    client.setSocketAddressResolver((host, port, _, promise) -> {
      try {
        promise.succeeded(resolve(host, port, network));
      } catch (IOException e) {
        promise.failed(e);
      }
    });
    LifeCycle.start(client);
    return client;
  }

  private static List<InetSocketAddress> resolve(String host, int port, Network network)
      throws IOException {
    var addresses = new ArrayList<InetSocketAddress>();
    for (InetAddress address : InetAddress.getAllByName(host)) {
      network.destinations().check(address);
      addresses.add(new InetSocketAddress(address, port));
    }
    return addresses;
  }

  private static SslContextFactory.Client tls(Tls tls)
      throws IOException, GeneralSecurityException {
    var factory =
        new SslContextFactory.Client() {
          @Override
          public SSLEngine newSSLEngine(String host, int port) {
            return super.newSSLEngine(tls.serverName().orElse(host), port);
          }
        };
    factory.setSslContext(TlsContexts.of(tls));
    factory.setIncludeProtocols(tls.versions().toArray(String[]::new));
    return factory;
  }

  @Override
  public void send(byte[] message) throws IOException, InterruptedException {
    refreshClient();
    byte[] frame =
        ByteBuffer.allocate(5 + message.length)
            .put((byte) (settings.gzip() ? 1 : 0))
            .putInt(message.length)
            .put(message)
            .array();
    URI collector = settings.collector();
    int port = WebUrl.port(collector);
    // Set apart from the URL, because java.net.URI has no host names with underscores.
    var request =
        client
            .newRequest(collector.getScheme() + "://localhost" + METHOD)
            .host(WebUrl.host(collector).orElseThrow())
            .port(port < 0 ? 443 : port);
    try {
      var response =
          request
              .method("POST")
              .headers(fields -> headers.forEach(fields.put("te", "trailers")::put))
              .body(new BytesRequestContent(frame))
              .timeout(settings.timeout().toMillis(), TimeUnit.MILLISECONDS)
              .send();
      String status =
          Objects.requireNonNullElse(response.getTrailers(), response.getHeaders())
              .get("grpc-status");
      if (!"0".equals(status)) {
        throw new IOException("HTTP status " + response.getStatus() + ", gRPC status " + status);
      }
    } catch (ExecutionException | TimeoutException e) {
      inputs = Optional.empty();
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    LifeCycle.stop(client);
  }
}
