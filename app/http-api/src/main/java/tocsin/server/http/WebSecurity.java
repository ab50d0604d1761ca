package tocsin.server.http;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.util.ssl.SslContextFactory;

import java.util.Optional;

/// TLS and authentication for every route.
public interface WebSecurity {
    /// No TLS and no authentication.
    WebSecurity OPEN =
            new WebSecurity() {
                @Override
                public Optional<SslContextFactory.Server> tls() {
                    return Optional.empty();
                }

                @Override
                public boolean http2() {
                    return false;
                }

                @Override
                public Handler guard(Handler inner) {
                    return inner;
                }
            };

    /// The TLS context, or empty for plain HTTP.
    Optional<SslContextFactory.Server> tls();

    /// Whether HTTP/2 is offered. It requires TLS.
    boolean http2();

    /// Wraps a handler with authentication, rate limiting and the configured headers.
    Handler guard(Handler inner);
}
