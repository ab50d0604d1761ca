package tocsin.server.wiring;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.server.flags.Options;
import tocsin.server.http.HttpSettings;
import tocsin.server.http.WebSecurity;
import tocsin.server.http.security.ProbeServer;

/// Answers liveness probes on the member's ports during a slow start, so that it is not restarted.
final class SlowStart implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SlowStart.class);

  /// An ordinary start keeps its ports closed, because scripts and load balancers take an open port
  /// for a started member. A probe with Kubernetes's defaults restarts a pod after 20 to 30
  /// seconds.
  private static final Duration AFTER = Duration.ofSeconds(15);

  private final List<ProbeServer> servers = new ArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private boolean closed;

  private SlowStart() {}

  static SlowStart watch(Options options, WebSecurity security, Instant began) {
    var start = new SlowStart();
    if (isFromChart(options.cluster())) {
      return start;
    }
    Options.Web web = options.web();
    long wait = Duration.between(Instant.now(), began.plus(AFTER)).toMillis();
    if (wait > 0) {
      CompletableFuture.delayedExecutor(wait, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
          .execute(() -> start.open(web, security));
    } else {
      // CPU is short, so the rest of the start must not compete for it.
      start.open(web, security);
    }
    return start;
  }

  /// Whether the flags are those of the Helm chart or its manifest, in any release: the label
  /// `NAMESPACE/NAME` and the peer `NAME:9094`. Such a pod has a startup probe, so it needs no
  /// early response. Its readiness probe is `/-/healthy` too, and would take one for a started
  /// member.
  private static boolean isFromChart(Options.Cluster cluster) {
    int slash = cluster.label().indexOf('/');
    return slash >= 0 && cluster.peers().contains(cluster.label().substring(slash + 1) + ":9094");
  }

  private void open(Options.Web web, WebSecurity security) {
    lock.lock();
    try {
      if (closed) {
        return;
      }
      HttpSettings settings = WebSetup.settings(web);
      settings.listen().forEach(address -> listen(address, settings.prefix(), security));
      web.probeListen()
          .ifPresent(address -> listen(WebSetup.socketAddress(address), "", WebSecurity.OPEN));
    } finally {
      lock.unlock();
    }
  }

  private void listen(InetSocketAddress address, String prefix, WebSecurity security) {
    try {
      servers.add(ProbeServer.whileStarting(address, prefix, security));
      LOG.atInfo()
          .addKeyValue("port", servers.getLast().port())
          .log("Still starting; answering liveness probes meanwhile");
    } catch (IOException e) {
      // Either systemd holds the socket, or the start will fail with the same error.
      LOG.atInfo()
          .addKeyValue("err", e.getMessage())
          .log("Still starting, and cannot answer liveness probes meanwhile");
    }
  }

  /// Frees the ports.
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      servers.forEach(ProbeServer::close);
      servers.clear();
    } finally {
      lock.unlock();
    }
  }
}
