package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint.SslSessionData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.http.Destinations;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
import tocsin.http.Secret;
import tocsin.http.TestCertificate;
import tocsin.http.Tls;

/// The notification client against a server that requires a client certificate.
class SenderOverTlsTest {
  private static TestCertificate host;
  private static TestCertificate old;
  private static TestCertificate replaced;

  private final Network network =
      new Network(
          new Network.Rules(
              Destinations.DEFAULT,
              Network.Limits.DEFAULT,
              "test",
              Map.of(),
              InstantSource.system()));
  private final Server server = new Server();

  @TempDir private Path folder;
  private ServerConnector connector;

  /// Responds with the protocol, the client's subject and the request body.
  private static final class Echo extends Handler.Abstract {
    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
      var session = (SslSessionData) request.getAttribute(SslSessionData.ATTRIBUTE);
      X509Certificate certificate = session.peerCertificates()[0];
      String text =
          request.getConnectionMetaData().getHttpVersion().asString()
              + " "
              + certificate.getSubjectX500Principal().getName()
              + " "
              + Content.Source.asString(request);
      Content.Sink.write(response, true, text, callback);
      return true;
    }
  }

  private static KeyStore store(TestCertificate... trusted) throws Exception {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (TestCertificate each : trusted) {
      store.setCertificateEntry("c" + store.size(), each.certificate());
    }
    return store;
  }

  @BeforeAll
  static void createCertificates() throws Exception {
    host = TestCertificate.named("host");
    old = TestCertificate.named("old");
    replaced = TestCertificate.named("replaced");
  }

  @BeforeEach
  void start() throws Exception {
    host.write(folder, "host");
    old.write(folder, "client");
    KeyStore own = store();
    own.setKeyEntry("host", host.key(), new char[0], new X509Certificate[] {host.certificate()});
    var tls = new SslContextFactory.Server();
    tls.setKeyStore(own);
    tls.setKeyStorePassword("");
    tls.setTrustStore(store(old, replaced));
    tls.setNeedClientAuth(true);
    var config = new HttpConfiguration();
    config.addCustomizer(new SecureRequestCustomizer(false));
    var alpn = new ALPNServerConnectionFactory();
    alpn.setDefaultProtocol("http/1.1");
    connector =
        new ServerConnector(
            server,
            new SslConnectionFactory(tls, alpn.getProtocol()),
            alpn,
            new HTTP2ServerConnectionFactory(config),
            new HttpConnectionFactory(config));
    connector.setHost("127.0.0.1");
    server.addConnector(connector);
    server.setHandler(new Echo());
    server.start();
  }

  @AfterEach
  void stop() throws Exception {
    network.close();
    server.stop();
  }

  private HttpSender sender(boolean http2, boolean certified) {
    Optional<Secret> none = Optional.empty();
    var tls =
        new Tls(
            Optional.of(Secret.in(folder.resolve("host.crt"))),
            certified ? Optional.of(Secret.in(folder.resolve("client.crt"))) : none,
            certified ? Optional.of(Secret.in(folder.resolve("client.key"))) : none,
            Optional.empty(),
            false,
            List.of());
    return new HttpSender(
        new HttpSettings(
            new HttpSettings.Authorization.None(),
            tls,
            true,
            http2,
            HttpSettings.Proxy.NONE,
            Map.of()),
        network);
  }

  private String send(HttpSender sender) throws IOException, InterruptedException {
    URI url = URI.create("https://127.0.0.1:" + connector.getLocalPort() + "/hook");
    return sender
        .send(HttpSender.Request.json(url, "{}".getBytes(StandardCharsets.UTF_8), Duration.ZERO))
        .body();
  }

  @Test
  void usesHttp2UnlessDisabled() throws Exception {
    assertThat(send(sender(true, true))).isEqualTo("HTTP/2.0 CN=old {}");
    assertThat(send(sender(false, true))).isEqualTo("HTTP/1.1 CN=old {}");
  }

  @Test
  void aReplacedCertificateIsUsedWithoutAReload() throws Exception {
    HttpSender sender = sender(true, true);
    assertThat(send(sender)).contains("CN=old");
    replaced.write(folder, "client");
    assertThat(send(sender)).contains("CN=replaced");
  }

  @Test
  void sendingFailsWithoutACertificate() {
    assertThatThrownBy(() -> send(sender(true, false))).isInstanceOf(IOException.class);
  }
}
