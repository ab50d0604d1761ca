package tocsin.config.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import tocsin.config.web.WebConfig.Tls;

/// The server's TLS context.
///
/// @param fileVersions the versions of the files that it was loaded from
/// @param validUntil when the server certificate expires
public record ServerTls(
    Tls settings, List<String> fileVersions, SSLContext context, Instant validUntil) {
  private static final char[] NO_PASSWORD = {};

  /// Copies the versions.
  public ServerTls {
    fileVersions = List.copyOf(fileVersions);
  }

  /// Loads the certificates and the key.
  ///
  /// @throws GeneralSecurityException if one is unreadable or invalid
  public static ServerTls of(Tls settings) throws GeneralSecurityException {
    List<String> fileVersions = fileVersions(settings);
    try {
      List<X509Certificate> chain = settings.certificate().certificates();
      PrivateKey key = settings.key().privateKey();
      requirePair(chain.getFirst().getPublicKey(), key);
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, NO_PASSWORD);
      store.setKeyEntry("server", key, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, NO_PASSWORD);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), new TrustManager[] {ClientTrust.of(settings)}, null);
      Instant until = chain.getFirst().getNotAfter().toInstant();
      return new ServerTls(settings, fileVersions, context, until);
    } catch (IOException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }

  /// Without this check, a mismatched key would fail only at the first handshake.
  private static void requirePair(PublicKey certified, PrivateKey key)
      throws GeneralSecurityException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    byte[] message = "key pair check".getBytes(StandardCharsets.US_ASCII);
    boolean pair;
    try {
      Signature signing = Signature.getInstance(algorithm);
      signing.initSign(key);
      signing.update(message);
      byte[] signed = signing.sign();
      signing.initVerify(certified);
      signing.update(message);
      pair = signing.verify(signed);
    } catch (InvalidKeyException | SignatureException _) {
      pair = false;
    }
    if (!pair) {
      throw new GeneralSecurityException(
          "the private key does not match the public key of the certificate");
    }
  }

  private static List<String> fileVersions(Tls settings) {
    return List.of(
        settings.certificate().version(),
        settings.key().version(),
        settings.clientAuthorities().version());
  }

  /// Whether this context has these settings and their files are unchanged.
  public boolean isCurrent(Tls other) {
    return settings.equals(other) && fileVersions.equals(fileVersions(other));
  }

  /// Returns a test of whether these settings would accept the handshake of an open connection.
  ///
  /// @throws GeneralSecurityException if the client CAs are unreadable
  public Predicate<SSLSession> sessionCheck() throws GeneralSecurityException {
    try {
      X509TrustManager clients = ClientTrust.of(settings);
      return session ->
          settings.protocols().contains(session.getProtocol())
              && (settings.ciphers().isEmpty()
                  || settings.ciphers().contains(session.getCipherSuite()))
              && acceptsClient(clients, session);
    } catch (IOException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }

  private boolean acceptsClient(X509TrustManager clients, SSLSession session) {
    try {
      X509Certificate[] chain =
          Arrays.stream(session.getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toArray(X509Certificate[]::new);
      clients.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      return true;
    } catch (SSLPeerUnverifiedException _) {
      return !settings.clientAuth().isRequired();
    } catch (CertificateException _) {
      return false;
    }
  }

  /// An engine for one connection.
  public SSLEngine engine() {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(settings.protocols().toArray(String[]::new));
    if (!settings.ciphers().isEmpty()) {
      parameters.setCipherSuites(settings.ciphers().toArray(String[]::new));
    }
    if (!settings.groups().isEmpty()) {
      parameters.setNamedGroups(settings.groups().toArray(String[]::new));
    }
    parameters.setUseCipherSuitesOrder(settings.preferServerCiphers());
    if (settings.clientAuth().isRequired()) {
      parameters.setNeedClientAuth(true);
    } else {
      parameters.setWantClientAuth(settings.clientAuth().isRequested());
    }
    engine.setSSLParameters(parameters);
    return engine;
  }
}
