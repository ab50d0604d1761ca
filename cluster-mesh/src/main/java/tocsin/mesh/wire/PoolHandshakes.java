package tocsin.mesh.wire;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tocsin.mesh.Links.Peer;
import tocsin.mesh.UnreachablePeer.Cause;

/// Reports the handshakes of a [Wire], and classifies those that fail.
final class PoolHandshakes {
  private final ConnectionPool pool;
  private final Trust trust;
  private volatile Consumer<Peer> listener = _ -> {};

  PoolHandshakes(ConnectionPool pool, Trust trust) {
    this.pool = pool;
    this.trust = trust;
  }

  void identify(String address, Consumer<Peer> answered, BiConsumer<Cause, String> failed) {
    var _ =
        pool.to(address, Lane.MEMBERS)
            .whenComplete((stream, failure) -> {
              if (failure == null) {
                answered.accept(stream.peer());
              } else {
                Failure why = classify(failure);
                failed.accept(why.cause(), why.detail());
              }
            });
  }

  void whenGreeted(Consumer<Peer> newListener) {
    listener = newListener;
  }

  void greeted(Stream stream) {
    listener.accept(stream.peer());
  }

  private record Failure(Cause cause, String detail) {}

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
