package tocsin.mesh.wire;

import com.google.common.hash.Hashing;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// The keys of the shared secrets, and the choice of one for each connection.
///
/// The client offers the ids of its keys by ALPN, the server presents one that both have, and the
/// client responds with the same key. Without a common key, the server presents its first, and the
/// client rejects it.
final class SecretKeyring extends X509ExtendedKeyManager {
  private static final int ID_BYTES = 4;

  private final Map<String, Entry> entries = new LinkedHashMap<>();

  private record Entry(PrivateKey key, X509Certificate certificate) {}

  SecretKeyring(List<KeyPair> pairs) throws GeneralSecurityException {
    for (KeyPair pair : pairs) {
      byte[] hash = Hashing.sha256().hashBytes(pair.getPublic().getEncoded()).asBytes();
      entries.put(
          "tocsin-" + HexFormat.of().formatHex(hash, 0, ID_BYTES),
          new Entry(pair.getPrivate(), SelfSigned.by(pair)));
    }
  }

  String[] ids() {
    return entries.keySet().toArray(String[]::new);
  }

  /// The id of a certificate's key, if it is one of these.
  Optional<String> idOf(Certificate certificate) {
    byte[] key = certificate.getPublicKey().getEncoded();
    return entries.entrySet().stream()
        .filter(
            entry -> Arrays.equals(key, entry.getValue().certificate().getPublicKey().getEncoded()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  @Override
  public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
    String agreed = engine.getHandshakeApplicationProtocol();
    return entries.containsKey(agreed) ? agreed : ids()[0];
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] types, Principal[] issuers, SSLEngine engine) {
    try {
      return idOf(engine.getHandshakeSession().getPeerCertificates()[0]).orElse(null);
    } catch (SSLPeerUnverifiedException _) {
      return null;
    }
  }

  @Override
  public X509Certificate[] getCertificateChain(String id) {
    return new X509Certificate[] {Objects.requireNonNull(entries.get(id)).certificate()};
  }

  @Override
  public PrivateKey getPrivateKey(String id) {
    return Objects.requireNonNull(entries.get(id)).key();
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return ids();
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    return ids();
  }

  @Override
  public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    throw new UnsupportedOperationException("the mesh uses SSLEngine");
  }

  @Override
  public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    throw new UnsupportedOperationException("the mesh uses SSLEngine");
  }
}
