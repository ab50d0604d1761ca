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

    /// Whether the peer of a TLS connection may join under this name. Checked before any of its
    /// messages is handled.
    default boolean mayGoBy(String name, SSLEngine connection) {
        return true;
    }
}
