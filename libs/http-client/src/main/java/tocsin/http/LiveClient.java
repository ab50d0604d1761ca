package tocsin.http;

import org.eclipse.jetty.client.HttpClient;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.security.GeneralSecurityException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// A sender's lease on a shared client. It is acquired on the first request, replaced when the TLS
/// files or the destination rules change, and released when the sender is garbage collected after a
/// reload.
final class LiveClient {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final Executor STOPS =
            task -> Thread.ofVirtual().name("http-out-stop").start(task);
    private static final long GRACE_SECONDS = 120;

    private final HttpSettings settings;
    private final Network network;
    private final AtomicReference<@Nullable Started> current = new AtomicReference<>();

    private record Started(HttpClient client, Network.ClientKey key) {}

    LiveClient(HttpSettings settings, Network network) {
        this.settings = settings;
        this.network = network;
        AtomicReference<@Nullable Started> held = current;
        CLEANER.register(
                this,
                () -> {
                    Started last = held.get();
                    if (last != null) {
                        STOPS.execute(() -> network.release(last.key()));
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

    /// The client for the current TLS files and destination rules.
    HttpClient get() throws IOException {
        Network.ClientKey key = network.key(settings);
        Started seen = current.get();
        if (seen != null && seen.key().equals(key)) {
            return seen.client();
        }
        var fresh = new Started(network.lease(key, settings), key);
        if (!current.compareAndSet(seen, fresh)) {
            network.release(key); // another thread replaced it first
            return get();
        }
        if (seen != null) {
            retire(seen);
        }
        return fresh.client();
    }

    /// Releases the old client after its requests have had time to finish.
    private void retire(Started old) {
        old.client()
                .getScheduler()
                .schedule(
                        () -> STOPS.execute(() -> network.release(old.key())),
                        GRACE_SECONDS,
                        TimeUnit.SECONDS);
    }
}
