package tocsin.mesh.wire;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// TLS 1.3 without authentication, with a key generated for each process. It prevents
/// eavesdropping, but anyone who reaches the port can join or intercept.
public final class Unproven implements Trust {
  private final AtomicReference<@Nullable Contexts> made = new AtomicReference<>();

  private record Contexts(SslContext client, SslContext server) {}

  private Contexts contexts() throws GeneralSecurityException {
    Contexts before = made.get();
    if (before != null) {
      return before;
    }
    Contexts fresh = make();
    made.set(fresh); // a race creates two keys, and either works
    return fresh;
  }

  private static Contexts make() throws GeneralSecurityException {
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    try {
      return new Contexts(
          SslContextBuilder.forClient()
              .trustManager(InsecureTrustManagerFactory.INSTANCE)
              .endpointIdentificationAlgorithm(null)
              .sslProvider(SslProvider.JDK)
              .protocols(Certificates.PROTOCOL)
              .build(),
          SslContextBuilder.forServer(pair.getPrivate(), SelfSigned.by(pair))
              .sslProvider(SslProvider.JDK)
              .protocols(Certificates.PROTOCOL)
              .build());
    } catch (SSLException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }

  @Override
  public Optional<SslHandler> client(Channel channel, String host, int port)
      throws GeneralSecurityException {
    return Optional.of(contexts().client().newHandler(channel.alloc(), host, port, HANDSHAKES));
  }

  @Override
  public Optional<SslHandler> server(Channel channel) throws GeneralSecurityException {
    return Optional.of(contexts().server().newHandler(channel.alloc(), HANDSHAKES));
  }
}
