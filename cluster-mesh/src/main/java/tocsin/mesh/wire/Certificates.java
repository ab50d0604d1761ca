package tocsin.mesh.wire;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.net.ClientIdentity;
import tocsin.net.ServerTrust;

/// TLS 1.3 with certificates, which are reloaded for each connection. If they are invalid, for
/// example halfway through a rotation, the previous ones are used.
public final class Certificates implements Trust {
  private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
  static final String PROTOCOL = "TLSv1.3";

  private static final long RECHECK_SECONDS = 5;

  /// A certificate with such a URI is valid only for the member that it names.
  private static final String MEMBER = "tocsin:member:";

  private final Source source;
  private final AtomicReference<@Nullable Contexts> last = new AtomicReference<>();

  /// Provides the current certificates.
  @FunctionalInterface
  public interface Source {
    /// Reads the material; returns the same instance if it is unchanged.
    ///
    /// @throws GeneralSecurityException if it cannot be read
    Material read() throws GeneralSecurityException;
  }

  /// A certificate chain and its key.
  public record Identity(List<X509Certificate> chain, PrivateKey key) {
    /// Copies the chain.
    public Identity {
      chain = List.copyOf(chain);
    }
  }

  /// The TLS configuration.
  ///
  /// @param server the identity for incoming connections
  /// @param client the identity for outgoing connections
  /// @param clientAuthorities the CAs for clients; empty for those for servers
  /// @param serverAuthorities the CAs for servers; empty for the JDK's
  /// @param asked whether a client certificate is requested or required
  /// @param verified whether a client certificate is verified
  /// @param allowedNames if not empty, a client needs one of these SANs
  /// @param serverName the name to verify instead of the dialled host
  /// @param insecureSkipVerify whether to skip verifying servers
  public record Material(
      Identity server,
      Optional<Identity> client,
      List<X509Certificate> clientAuthorities,
      List<X509Certificate> serverAuthorities,
      ClientAuth asked,
      boolean verified,
      Set<String> allowedNames,
      Optional<String> serverName,
      boolean insecureSkipVerify) {
    /// The CAs of callers: those for clients, or else those for servers.
    List<X509Certificate> callerAuthorities() {
      return clientAuthorities.isEmpty() ? serverAuthorities : clientAuthorities;
    }

    /// With a CA, a certificate is always requested. It is not required, because a member without
    /// one can still be verified by dialling it.
    ClientAuth requested() {
      return asked == ClientAuth.NONE && !callerAuthorities().isEmpty()
          ? ClientAuth.OPTIONAL
          : asked;
    }
  }

  private record Contexts(Material material, SslContext client, SslContext server) {}

  /// Loads the initial material.
  ///
  /// @throws GeneralSecurityException if it is invalid
  public Certificates(Source source) throws GeneralSecurityException {
    this.source = source;
    last.set(build(source.read()));
  }

  private Contexts contexts() throws GeneralSecurityException {
    Contexts known = last.get();
    try {
      Material now = source.read();
      if (known != null && known.material().equals(now)) {
        return known;
      }
      Contexts made = build(now);
      last.set(made);
      LOG.info("Cluster TLS certificates reloaded");
      return made;
    } catch (GeneralSecurityException e) {
      if (known == null) {
        throw e;
      }
      LOG.atWarn()
          .addKeyValue("err", e.getMessage())
          .log("Reloading the cluster TLS certificates failed; the previous ones stay" + " in use");
      return known;
    }
  }

  private static Contexts build(Material material) throws GeneralSecurityException {
    try {
      Identity shown = material.server();
      var server =
          SslContextBuilder.forServer(shown.key(), shown.chain()).clientAuth(material.requested());
      if (!material.verified()) {
        server.trustManager(InsecureTrustManagerFactory.INSTANCE);
      } else if (!material.callerAuthorities().isEmpty()) {
        server.trustManager(material.callerAuthorities());
      }
      var client = SslContextBuilder.forClient();
      if (material.client().isPresent()) {
        Identity own = material.client().get();
        client.keyManager(new ClientIdentity(own.key(), own.chain()));
      }
      if (material.insecureSkipVerify()) {
        client.trustManager(InsecureTrustManagerFactory.INSTANCE);
        client.endpointIdentificationAlgorithm(null);
      } else if (material.serverAuthorities().isEmpty()) {
        client.trustManager(ServerTrust.ofJava());
      } else {
        client.trustManager(ServerTrust.of(material.serverAuthorities()));
      }
      return new Contexts(material, finish(client), finish(server));
    } catch (IOException e) {
      throw new GeneralSecurityException(e.getMessage(), e);
    }
  }

  private static SslContext finish(SslContextBuilder builder) throws SSLException {
    return builder.sslProvider(SslProvider.JDK).protocols(PROTOCOL).build();
  }

  @Override
  public Optional<SslHandler> client(Channel channel, String host, int port)
      throws GeneralSecurityException {
    Contexts contexts = contexts();
    closeIfDistrusted(channel, contexts.material(), Material::serverAuthorities);
    String expected = contexts.material().serverName().orElse(host);
    return Optional.of(contexts.client().newHandler(channel.alloc(), expected, port, HANDSHAKES));
  }

  @Override
  public Optional<SslHandler> server(Channel channel) throws GeneralSecurityException {
    Contexts contexts = contexts();
    closeIfDistrusted(channel, contexts.material(), Material::callerAuthorities);
    return Optional.of(contexts.server().newHandler(channel.alloc(), HANDSHAKES));
  }

  /// Closes a connection once a CA that its handshake trusted is removed. A peer that is still
  /// trusted connects again.
  private void closeIfDistrusted(
      Channel channel, Material used, Function<Material, List<X509Certificate>> authorities) {
    Future<?> checks =
        channel
            .eventLoop()
            .scheduleWithFixedDelay(
                () -> {
                  if (!authorities.apply(latest(used)).containsAll(authorities.apply(used))) {
                    LOG.atInfo()
                        .addKeyValue("peer", channel.remoteAddress())
                        .log("Closing a cluster connection, because a CA" + " was removed");
                    var _ = channel.close();
                  }
                },
                RECHECK_SECONDS,
                RECHECK_SECONDS,
                TimeUnit.SECONDS);
    var _ = channel.closeFuture().addListener(_ -> checks.cancel(false));
  }

  private Material latest(Material otherwise) {
    try {
      return source.read();
    } catch (GeneralSecurityException e) {
      // The next new connection logs a warning.
      LOG.debug("Reading the cluster TLS certificates failed", e);
      return otherwise;
    }
  }

  @Override
  public Proof proofOf(SSLEngine connection) {
    List<X509Certificate> authorities = current().callerAuthorities();
    if (authorities.isEmpty()) {
      return Proof.NOT_ASKED;
    }
    try {
      Certificate[] chain = connection.getSession().getPeerCertificates();
      ServerTrust.of(authorities)
          .checkClientTrusted(
              Arrays.copyOf(chain, chain.length, X509Certificate[].class),
              chain[0].getPublicKey().getAlgorithm());
      return Proof.VERIFIED;
    } catch (IOException | GeneralSecurityException e) {
      LOG.debug("A caller has shown no certificate of the CA", e);
      return Proof.MISSING;
    }
  }

  @Override
  public boolean verifiesDialledPeers() {
    Material material = current();
    return !material.insecureSkipVerify() && !material.serverAuthorities().isEmpty();
  }

  private Material current() {
    return Objects.requireNonNull(last.get()).material();
  }

  @Override
  public boolean mayGoBy(String name, SSLEngine connection) {
    try {
      Set<String> allowed =
          connection.getUseClientMode() ? Set.of() : contexts().material().allowedNames();
      Set<String> shown = shown(connection);
      if (!allowed.isEmpty() && Collections.disjoint(shown, allowed)) {
        return false;
      }
      List<String> members = shown.stream().filter(each -> each.startsWith(MEMBER)).toList();
      return members.isEmpty() || members.contains(MEMBER + name);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /// The SANs of the peer's certificate; empty if it sent none.
  private static Set<String> shown(SSLEngine connection) throws GeneralSecurityException {
    try {
      Certificate shown = connection.getSession().getPeerCertificates()[0];
      return shown instanceof X509Certificate certificate ? names(certificate) : Set.of();
    } catch (SSLPeerUnverifiedException e) {
      return Set.of();
    }
  }

  private static Set<String> names(X509Certificate certificate) throws GeneralSecurityException {
    Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
    Set<String> names = new HashSet<>();
    if (alternatives != null) {
      alternatives.forEach(each -> names.add(String.valueOf(each.get(1))));
    }
    return names;
  }
}
