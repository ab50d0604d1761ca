package tocsin.mesh.wire;

import io.netty.handler.ssl.NotSslRecordException;

import tocsin.mesh.internal.Handshakes;
import tocsin.mesh.internal.UnreachablePeer.Cause;

import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Reports the handshakes of a [Wire], and classifies those that fail.
final class PoolHandshakes implements Handshakes {
    private final ConnectionPool pool;
    private final Trust trust;
    private volatile Consumer<Identity> listener = _ -> {};

    PoolHandshakes(ConnectionPool pool, Trust trust) {
        this.pool = pool;
        this.trust = trust;
    }

    @Override
    public CompletableFuture<Result> identify(String address) {
        return pool.to(address, Lane.MEMBERS)
                .handle((stream, failure) -> failure == null ? stream.peer() : classify(failure));
    }

    @Override
    public void whenGreeted(Consumer<Identity> newListener) {
        listener = newListener;
    }

    void greeted(Stream stream) {
        listener.accept(stream.peer());
    }

    private Failure classify(Throwable failure) {
        Throwable cause = Stream.unwrapped(failure);
        String detail = Objects.requireNonNullElse(cause.getMessage(), "");
        if (cause instanceof RejectedPeerException rejected) {
            return new Failure(rejected.reason(), detail);
        }
        if (cause instanceof NotSslRecordException) {
            return new Failure(Cause.TLS, "it does not use TLS");
        }
        if (!Stream.isTlsMismatch(cause)) {
            return new Failure(Cause.NO_CONNECTION, detail);
        }
        // Java reports a faulty chain with a subclass, and a wrong name with the class itself.
        Throwable check = cause.getCause();
        return trust instanceof Certificates
                        && check != null
                        && check.getClass() == CertificateException.class
                ? new Failure(Cause.CERTIFICATE_NAME, String.valueOf(check.getMessage()))
                : new Failure(Cause.TLS, detail);
    }
}
