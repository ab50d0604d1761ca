package tocsin.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tocsin.testkit.SelfSignedKey;

/// A self-signed certificate and its key, for a name and two addresses.
public record TestCertificate(X509Certificate certificate, PrivateKey key) {
  public static TestCertificate named(String name) {
    var generated = SelfSignedKey.generate(name, "dns:" + name, "ip:127.0.0.1", "ip:2001:db8::1");
    return new TestCertificate(generated.certificate(), generated.key());
  }

  /// Writes `NAME.crt` and `NAME.key`.
  public void write(Path folder, String name) throws IOException, GeneralSecurityException {
    Files.writeString(folder.resolve(name + ".crt"), pem("CERTIFICATE", certificate.getEncoded()));
    Files.writeString(folder.resolve(name + ".key"), pem("PRIVATE KEY", key.getEncoded()));
  }

  private static String pem(String what, byte[] bytes) {
    String body =
        Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII)).encodeToString(bytes);
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(what, body);
  }

  /// A server context that presents this certificate.
  public SSLContext server() throws GeneralSecurityException, IOException {
    return trustedBy(this);
  }

  /// A client context that trusts only this certificate, with optional client certificates.
  public SSLContext trustedBy(TestCertificate... clients)
      throws GeneralSecurityException, IOException {
    KeyStore trusted = empty();
    trusted.setCertificateEntry("server", certificate);
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    KeyStore own = empty();
    for (TestCertificate each : clients) {
      own.setKeyEntry("client", each.key, new char[0], new X509Certificate[] {each.certificate});
    }
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(own, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    return store;
  }
}
