package tocsin.http;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import tocsin.net.ServerTrust;

/// Trusts a server if Java's trust store or the [SystemCertificates] do. Those are read only when
/// Java's store does not know the server.
final class SystemTrust extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager java;
  private final Map<String, String> environment;

  private interface Check {
    void with(X509ExtendedTrustManager trust) throws CertificateException;
  }

  SystemTrust(Map<String, String> environment) throws GeneralSecurityException {
    this.java = ServerTrust.ofJava();
    this.environment = environment;
  }

  private void check(Check check) throws CertificateException {
    CertificateException rejected;
    if (java.getAcceptedIssuers().length == 0) {
      // An empty store would throw an unchecked exception.
      rejected = new CertificateException("no CA certificates are installed");
    } else {
      try {
        check.with(java);
        return;
      } catch (CertificateException e) {
        rejected = e;
      }
    }
    Set<X509Certificate> authorities = SystemCertificates.of(environment);
    if (authorities.isEmpty()) {
      throw rejected;
    }
    X509ExtendedTrustManager system;
    try {
      system = ServerTrust.of(authorities);
    } catch (IOException | GeneralSecurityException e) {
      throw new CertificateException("cannot use the system's CA certificates", e);
    }
    check.with(system);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(trust -> trust.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(trust -> trust.checkServerTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(trust -> trust.checkServerTrusted(chain, type));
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
