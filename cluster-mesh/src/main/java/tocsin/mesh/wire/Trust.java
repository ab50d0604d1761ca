package tocsin.mesh.wire;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import javax.net.ssl.SSLEngine;

/// How members encrypt and authenticate connections. It is consulted for each connection, so
/// certificates can be replaced without a restart.
public interface Trust {
  /// Runs handshakes off the network threads. In a new process they take most of a second.
  Executor HANDSHAKES = ForkJoinPool.commonPool();

  /// No encryption and no authentication.
  Trust CLEAR_TEXT =
      new Trust() {
        @Override
        public Optional<SslHandler> client(Channel channel, String host, int port) {
          return Optional.empty();
        }

        @Override
        public Optional<SslHandler> server(Channel channel) {
          return Optional.empty();
        }
      };

  /// The handler that protects a connection that this member dials; none for clear text.
  ///
  /// @throws GeneralSecurityException when the material cannot be used
  Optional<SslHandler> client(Channel channel, String host, int port)
      throws GeneralSecurityException;

  /// The handler that protects a connection from another member; none for clear text.
  ///
  /// @throws GeneralSecurityException when the material cannot be used
  Optional<SslHandler> server(Channel channel) throws GeneralSecurityException;

  /// What the TLS handshake has shown of a caller.
  enum Proof {
    /// It has the secret, or a certificate of the CA.
    VERIFIED,
    /// A CA is configured, but the caller has shown no certificate of it.
    MISSING,
    /// There is nothing to verify it with.
    NOT_ASKED
  }

  /// What the handshake of an accepted connection has shown.
  default Proof proofOf(SSLEngine connection) {
    return Proof.NOT_ASKED;
  }

  /// Whether a dialled peer must show a certificate of a configured CA.
  default boolean verifiesDialledPeers() {
    return false;
  }

  /// Whether the peer of a TLS connection may join under this name. Checked before any of its
  /// messages is handled.
  default boolean mayGoBy(String name, SSLEngine connection) {
    return true;
  }
}
