package tocsin.http;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.security.GeneralSecurityException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.client.HttpClient;
import org.jspecify.annotations.Nullable;

/// A sender's lease on a shared client. It is acquired on the first request, replaced when the TLS
/// files or the destination rules change, and released when the sender is garbage collected after a
/// reload.
final class LiveClient {
  private static final Cleaner CLEANER = Cleaner.create();
  private static final Executor STOPS =
      task -> Thread.ofVirtual().name("http-out-stop").start(task);

  private final HttpSettings settings;
  private final Network network;
  private final AtomicReference<@Nullable Lease> current = new AtomicReference<>();

  /// A client that runs until the sender and each of its requests have closed the lease.
  static final class Lease implements AutoCloseable {
    private final Network network;
    private final Network.ClientKey key;
    private final HttpClient client;
    private final AtomicInteger users = new AtomicInteger(1);

    private Lease(Network network, Network.ClientKey key, HttpSettings settings)
        throws IOException {
      this.network = network;
      this.key = key;
      this.client = network.lease(key, settings);
    }

    HttpClient client() {
      return client;
    }

    /// Adds a user, unless the last one has left.
    private boolean retain() {
      return users.updateAndGet(count -> count == 0 ? 0 : count + 1) > 0;
    }

    @Override
    public void close() {
      if (users.decrementAndGet() == 0) {
        STOPS.execute(() -> network.release(key));
      }
    }
  }

  LiveClient(HttpSettings settings, Network network) {
    this.settings = settings;
    this.network = network;
    AtomicReference<@Nullable Lease> held = current;
    CLEANER.register(
        this,
        () -> {
          Lease last = held.get();
          if (last != null) {
            last.close();
          }
        });
  }

  void checkTls() {
    if (settings.tls().equals(Tls.DEFAULT) || !network.isUsed()) {
      return;
    }
    try {
      TlsContexts.of(settings.tls());
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException("tls_config: " + e.getMessage(), e);
    }
  }

  /// Leases the client for the current TLS files and destination rules, for one request.
  Lease acquire() throws IOException {
    Network.ClientKey key = network.key(settings);
    Lease seen = current.get();
    if (seen != null && seen.key.equals(key) && seen.retain()) {
      return seen;
    }
    var fresh = new Lease(network, key, settings);
    var _ = fresh.retain();
    if (current.compareAndSet(seen, fresh)) {
      if (seen != null) {
        seen.close();
      }
    } else {
      fresh.close(); // Another thread replaced it first, so only the request holds it.
    }
    return fresh;
  }
}
