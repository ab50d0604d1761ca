package tocsin.server.http.security;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.web.ServerTls;
import tocsin.config.web.WebConfig.Tls;

/// The server's current TLS settings and files. Each change also applies to open connections, at
/// their next request.
final class LiveTls {
  private static final Logger LOG = LoggerFactory.getLogger(LiveTls.class);

  /// The connection attribute that holds the last check that the connection passed.
  private static final String PASSED = LiveTls.class.getName();

  private final WebConfigMetrics metrics;
  private final ReentrantLock loading = new ReentrantLock();
  private volatile Loaded current;
  private volatile @Nullable Failure failure;

  private record Loaded(
      ServerTls server, Predicate<SSLSession> sessions, Set<X509Certificate> clientCas) {
    static Loaded of(ServerTls server) throws GeneralSecurityException {
      return new Loaded(
          server,
          server.sessionCheck(),
          Set.copyOf(server.settings().clientAuthorities().certificates()));
    }
  }

  /// Keeps invalid files from being parsed for every request.
  private record Failure(Tls settings, List<String> versions, GeneralSecurityException error) {}

  LiveTls(ServerTls first, WebConfigMetrics metrics) throws GeneralSecurityException {
    this.metrics = metrics;
    this.current = Loaded.of(first);
    metrics.certificate(first.validUntil());
  }

  ServerTls server() {
    return current.server();
  }

  /// Loads the settings if they or their files have changed.
  ///
  /// @throws GeneralSecurityException if they are invalid; the previous ones then stay active
  void refresh(Tls wanted) throws GeneralSecurityException {
    if (server().isCurrent(wanted)) {
      return;
    }
    loading.lock();
    try {
      if (!server().isCurrent(wanted)) {
        load(wanted);
      }
    } finally {
      loading.unlock();
    }
  }

  /// Lets the next [#refresh] read files that failed, whose permissions may have been corrected.
  void forgetFailure() {
    failure = null;
  }

  private void load(Tls wanted) throws GeneralSecurityException {
    List<String> versions =
        List.of(
            wanted.certificate().version(),
            wanted.key().version(),
            wanted.clientAuthorities().version());
    Failure known = failure;
    if (known != null && known.settings().equals(wanted) && known.versions().equals(versions)) {
      throw known.error();
    }
    Loaded before = current;
    try {
      current = Loaded.of(ServerTls.of(wanted));
    } catch (GeneralSecurityException e) {
      failure = new Failure(wanted, versions, e);
      throw e;
    }
    metrics.certificate(server().validUntil());
    LOG.atInfo()
        .addKeyValue("valid_until", server().validUntil())
        .log("Web TLS certificate reloaded");
    if (!before.clientCas().isEmpty() && !before.clientCas().containsAll(current.clientCas())) {
      LOG.warn("Access is wider than before: client certificates of another CA are accepted");
    }
  }

  /// Whether the current settings accept the connection of a request.
  boolean accepts(Request request) {
    Predicate<SSLSession> check = current.sessions();
    ConnectionMetaData connection = request.getConnectionMetaData();
    if (check.equals(connection.getAttribute(PASSED))) {
      return true;
    }
    EndPoint.SslSessionData data = connection.getConnection().getEndPoint().getSslSessionData();
    if (data == null || !check.test(data.sslSession())) {
      return false;
    }
    connection.setAttribute(PASSED, check);
    return true;
  }
}
