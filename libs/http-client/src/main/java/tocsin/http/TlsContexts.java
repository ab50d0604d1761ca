package tocsin.http;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.IDN;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import tocsin.net.ClientIdentity;
import tocsin.net.ServerTrust;
import tocsin.net.UnreadableCertificate;

/// Builds TLS contexts from PEM.
public final class TlsContexts {

  private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
  private static final String END = "-----END CERTIFICATE-----";

  private record Version(Tls tls, TlsFiles files) {}

  /// The expiry bounds the use of an outdated trust store, and of a session without a new look at
  /// the server's certificate.
  private static final Cache<Version, SSLContext> RECENT =
      CacheBuilder.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();

  private TlsContexts() {}

  /// Like [#of(Tls)], for short connections, which share a context until one of its files changes.
  public static SSLContext shared(Tls tls) throws IOException, GeneralSecurityException {
    var version = new Version(tls, TlsFiles.of(tls));
    SSLContext context = RECENT.getIfPresent(version);
    if (context == null) {
      context = of(tls);
      RECENT.put(version, context);
    }
    return context;
  }

  /// A context with the configured client certificate, and the configured or the system's CAs.
  public static SSLContext of(Tls tls) throws IOException, GeneralSecurityException {
    return of(tls, System.getenv());
  }

  static SSLContext of(Tls tls, Map<String, String> environment)
      throws IOException, GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    try {
      context.init(keys(tls), new TrustManager[] {trust(tls, environment)}, null);
    } catch (GeneralSecurityException e) {
      // Callers distinguish a file that cannot be read from one with invalid contents.
      if (e.getCause() instanceof FileSystemException) {
        throw new RedactedException(String.valueOf(e.getMessage()), e);
      }
      throw e;
    }
    return context;
  }

  private static KeyManager @Nullable [] keys(Tls tls)
      throws IOException, GeneralSecurityException {
    if (tls.certificate().isEmpty() || tls.key().isEmpty()) {
      return null;
    }
    List<X509Certificate> chain = Pem.of(tls.certificate().get()).certificates();
    return new KeyManager[] {new ClientIdentity(Pem.of(tls.key().get()).privateKey(), chain)};
  }

  private static TrustManager trust(Tls tls, Map<String, String> environment)
      throws IOException, GeneralSecurityException {
    if (tls.insecureSkipVerify()) {
      return new TrustsAll();
    }
    if (tls.ca().isEmpty()) {
      return new SystemTrust(environment);
    }
    List<X509Certificate> authorities = authorities(Pem.of(tls.ca().get()).read());
    if (authorities.isEmpty()) {
      throw new GeneralSecurityException("no certificate in the CA's PEM");
    }
    return ServerTrust.of(authorities);
  }

  /// Reads a CA bundle. Like Go, it skips invalid certificates if there is a valid one.
  static List<X509Certificate> authorities(String pem) throws GeneralSecurityException {
    var valid = new ArrayList<X509Certificate>();
    CertificateException failure = null;
    for (String block : pem.split("(?=" + BEGIN + ")", -1)) {
      try {
        valid.addAll(certificates(block));
      } catch (CertificateException e) {
        failure = e;
      }
    }
    if (valid.isEmpty() && failure != null) {
      throw failure;
    }
    return valid;
  }

  /// The SNI names for a host; none for an IP address. Java's default omits names without a dot,
  /// such as those of Kubernetes services.
  public static List<SNIServerName> serverNames(String host) {
    if (host.contains(":") || host.matches("[0-9.]*")) {
      return List.of();
    }
    String name = IDN.toASCII(host.replaceFirst("\\.$", ""));
    try {
      return List.of(new SNIHostName(name));
    } catch (IllegalArgumentException e) {
      // Java cannot send a name that is not a valid DNS host name.
      return List.of();
    }
  }

  /// Parses the certificates in PEM text, skipping other blocks.
  ///
  /// @throws GeneralSecurityException if a certificate is invalid
  public static List<X509Certificate> certificates(String pem) throws GeneralSecurityException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    var certificates = new ArrayList<X509Certificate>();
    for (int from = pem.indexOf(BEGIN); from >= 0; from = pem.indexOf(BEGIN, from + 1)) {
      int end = pem.indexOf(END, from);
      if (end < 0) {
        throw new CertificateException("a PEM certificate has no END line");
      }
      String block = pem.substring(from, end + END.length());
      var bytes = new ByteArrayInputStream(block.getBytes(StandardCharsets.UTF_8));
      try {
        certificates.add((X509Certificate) factory.generateCertificate(bytes));
      } catch (CertificateParsingException e) {
        throw new CertificateException(UnreadableCertificate.explain(e).orElseThrow(), e);
      }
    }
    return List.copyOf(certificates);
  }

  /// Implements `insecure_skip_verify`.
  private static final class TrustsAll extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
