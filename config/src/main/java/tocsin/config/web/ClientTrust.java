package tocsin.config.web;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.WebConfig.Tls;

/// Verifies client certificates and their subject alternative names.
final class ClientTrust extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager authorities;
  private final boolean verified;
  private final Set<String> allowedSans;

  private ClientTrust(
      X509ExtendedTrustManager authorities, boolean verified, Set<String> allowedSans) {
    this.authorities = authorities;
    this.verified = verified;
    this.allowedSans =
        allowedSans.stream().map(ClientTrust::normalize).collect(Collectors.toUnmodifiableSet());
  }

  /// Uses the JDK's CAs if none is configured.
  static ClientTrust of(Tls tls) throws GeneralSecurityException, IOException {
    @Nullable KeyStore store = null;
    if (tls.clientAuthorities().isPresent()) {
      store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      int index = 0;
      for (X509Certificate each : tls.clientAuthorities().certificates()) {
        store.setCertificateEntry("ca" + index++, each);
      }
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    for (TrustManager each : factory.getTrustManagers()) {
      if (each instanceof X509ExtendedTrustManager authorities) {
        return new ClientTrust(authorities, tls.clientAuth().isVerified(), tls.allowedSans());
      }
    }
    throw new GeneralSecurityException("this JDK has no X.509 trust manager");
  }

  /// Normalizes IPv6 addresses, which have several notations.
  private static String normalize(String name) {
    try {
      return name.contains(":") ? InetAddress.ofLiteral(name).getHostAddress() : name;
    } catch (IllegalArgumentException _) {
      return name; // a URI
    }
  }

  private void checkNames(X509Certificate certificate) throws CertificateException {
    if (allowedSans.isEmpty()) {
      return;
    }
    var names = certificate.getSubjectAlternativeNames();
    if (names != null) {
      for (List<?> name : names) {
        if (name.get(1) instanceof String text && allowedSans.contains(normalize(text))) {
          return;
        }
      }
    }
    throw new CertificateException("the client certificate has no name from client_allowed_sans");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (verified) {
      authorities.checkClientTrusted(chain, type, engine);
      checkNames(chain[0]);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    if (verified) {
      authorities.checkClientTrusted(chain, type, socket);
      checkNames(chain[0]);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    if (verified) {
      authorities.checkClientTrusted(chain, type);
      checkNames(chain[0]);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw new CertificateException("only clients are verified");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw new CertificateException("only clients are verified");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("only clients are verified");
  }

  /// Clients use these to choose a certificate.
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return verified ? authorities.getAcceptedIssuers() : new X509Certificate[0];
  }
}
