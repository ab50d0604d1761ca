package tocsin.mesh.wire;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.NamedParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// TLS 1.3 with a shared secret instead of a CA. All members derive the same key pair from it, and
/// accept only that key. Any holder of the secret can join under any name.
public final class SharedSecret implements Trust {
  /// The minimum length, against guessing.
  public static final int SHORTEST = 16;

  private static final int ROUNDS = 210_000;
  private static final byte[] SALT = "tocsin mesh, 1".getBytes(StandardCharsets.UTF_8);
  private static final int SEED_BYTES = 32;

  private final SecretKeyring keyring;
  private final SSLContext context;

  /// Derives the key from a secret.
  ///
  /// @throws GeneralSecurityException if it is too short
  public SharedSecret(String secret) throws GeneralSecurityException {
    this(List.of(secret));
  }

  private SharedSecret(List<String> secrets) throws GeneralSecurityException {
    if (secrets.isEmpty() || secrets.stream().anyMatch(secret -> secret.length() < SHORTEST)) {
      throw new GeneralSecurityException(
          "a shared secret needs at least " + SHORTEST + " characters");
    }
    var pairs = new ArrayList<KeyPair>();
    for (String secret : secrets) {
      pairs.add(pair(secret));
    }
    keyring = new SecretKeyring(pairs);
    context = SSLContext.getInstance(Certificates.PROTOCOL);
    context.init(new KeyManager[] {keyring}, new TrustManager[] {new KeyringTrust(keyring)}, null);
  }

  /// Connects to every peer that has at least one of these secrets.
  ///
  /// @throws GeneralSecurityException if there is none, or one is too short
  public static SharedSecret anyOf(List<String> secrets) throws GeneralSecurityException {
    return new SharedSecret(secrets.stream().distinct().toList());
  }

  /// Any 32 bytes are an Ed25519 private key, from which the public key follows.
  private static KeyPair pair(String secret) throws GeneralSecurityException {
    var spec = new PBEKeySpec(secret.toCharArray(), SALT, ROUNDS, SEED_BYTES * 8);
    byte[] seed =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec).getEncoded();
    var generator = KeyPairGenerator.getInstance("Ed25519");
    generator.initialize(NamedParameterSpec.ED25519, new Fixed(seed));
    return generator.generateKeyPair();
  }

  /// Supplies the seed in place of random bytes.
  private static final class Fixed extends SecureRandom {
    private static final long serialVersionUID = 1L;

    private final byte[] seed;

    private Fixed(byte[] seed) {
      this.seed = seed;
    }

    @Override
    public void nextBytes(byte[] bytes) {
      if (bytes.length != seed.length) {
        throw new IllegalStateException("an Ed25519 key of " + bytes.length + " bytes");
      }
      System.arraycopy(seed, 0, bytes, 0, seed.length);
    }
  }

  /// Trusts only the holders of the keyring's keys.
  private static final class KeyringTrust extends X509ExtendedTrustManager {
    private final SecretKeyring keyring;

    private KeyringTrust(SecretKeyring keyring) {
      this.keyring = keyring;
    }

    private void check(X509Certificate[] chain) throws CertificateException {
      if (chain.length == 0 || keyring.idOf(chain[0]).isEmpty()) {
        throw new CertificateException("the peer does not have the shared secret");
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  @Override
  public Optional<SslHandler> client(Channel channel, String host, int port) {
    return Optional.of(handler(context.createSSLEngine(host, port), true));
  }

  @Override
  public Proof proofOf(SSLEngine connection) {
    return Proof.VERIFIED;
  }

  @Override
  public Optional<SslHandler> server(Channel channel) {
    return Optional.of(handler(context.createSSLEngine(), false));
  }

  private SslHandler handler(SSLEngine engine, boolean client) {
    engine.setUseClientMode(client);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(new String[] {Certificates.PROTOCOL});
    parameters.setApplicationProtocols(keyring.ids());
    parameters.setNeedClientAuth(!client);
    engine.setSSLParameters(parameters);
    return new SslHandler(engine, HANDSHAKES);
  }
}
