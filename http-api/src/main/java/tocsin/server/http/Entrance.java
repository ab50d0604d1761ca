package tocsin.server.http;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.util.ssl.SslContextFactory;

import java.util.Optional;

/// What stands before everything that the server answers: encryption, and who may come in.
public interface Entrance {
    /// No encryption, and everybody may come in.
    Entrance OPEN =
            new Entrance() {
                @Override
                public Optional<SslContextFactory.Server> tls() {
                    return Optional.empty();
                }

                @Override
                public boolean http2() {
                    return false;
                }

                @Override
                public boolean isOpen() {
                    return true;
                }

                @Override
                public Handler guard(Handler inner) {
                    return inner;
                }
            };

    /// What connections are encrypted with, if they are.
    Optional<SslContextFactory.Server> tls();

    /// Whether clients that can may talk HTTP/2; over encrypted connections only.
    boolean http2();

    /// Whether everybody may come in and nothing is encrypted, for as long as the server runs.
    default boolean isOpen() {
        return false;
    }

    /// Puts a guard before the handler of every request.
    Handler guard(Handler inner);
}
