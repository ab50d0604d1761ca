package tocsin.net;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Verifies servers as Java does, and also those with an underscore in their host name, which Java
/// refuses to compare with a certificate. Java still verifies their certificate chain.
public final class ServerTrust extends X509ExtendedTrustManager {
  private static final Integer DNS_NAME = 2;

  private final X509ExtendedTrustManager java;

  private ServerTrust(@Nullable KeyStore store) throws GeneralSecurityException {
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    java = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  /// Trusts the authorities of Java's trust store.
  public static ServerTrust ofJava() throws GeneralSecurityException {
    return new ServerTrust(null);
  }

  /// Trusts exactly these authorities.
  public static ServerTrust of(Collection<X509Certificate> authorities)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    int index = 0;
    for (X509Certificate each : authorities) {
      store.setCertificateEntry("ca" + index++, each);
    }
    return new ServerTrust(store);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    Optional<String> host =
        socket instanceof SSLSocket tls
            ? hostWithUnderscore(tls.getHandshakeSession())
            : Optional.empty();
    if (host.isPresent()) {
      verify(chain, type, host.get());
    } else {
      java.checkServerTrusted(chain, type, socket);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    Optional<String> host = hostWithUnderscore(engine.getHandshakeSession());
    if (host.isPresent()) {
      verify(chain, type, host.get());
    } else {
      java.checkServerTrusted(chain, type, engine);
    }
  }

  private static Optional<String> hostWithUnderscore(@Nullable SSLSession session) {
    return Optional.ofNullable(session)
        .map(SSLSession::getPeerHost)
        .filter(host -> host.contains("_"));
  }

  private void verify(X509Certificate[] chain, String type, String host)
      throws CertificateException {
    java.checkServerTrusted(chain, type);
    String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    int dot = name.indexOf('.');
    List<String> accepted = dot > 0 ? List.of(name, "*" + name.substring(dot)) : List.of(name);
    Collection<List<?>> alternatives =
        Objects.requireNonNullElse(chain[0].getSubjectAlternativeNames(), List.of());
    for (List<?> each : alternatives) {
      if (DNS_NAME.equals(each.get(0))
          && each.get(1) instanceof String certified
          && accepted.contains(certified.toLowerCase(Locale.ROOT))) {
        return;
      }
    }
    throw new CertificateException("the certificate has no DNS name that matches " + host);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    java.checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    java.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    java.checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    java.checkClientTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return java.getAcceptedIssuers();
  }
}
