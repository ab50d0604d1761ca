package tocsin.server.http.security;

import com.codahale.metrics.health.HealthCheck;
import com.codahale.metrics.health.HealthCheckRegistry;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

import java.io.IOException;
import java.net.InetSocketAddress;

/// Serves liveness and readiness over plain HTTP, for probes that cannot authenticate. It is a
/// separate server, so no other route can be reached through it.
public final class ProbeServer implements AutoCloseable {
    private static final int MAX_THREADS = 6;
    private static final int MAX_CONNECTIONS = 256;
    private static final long IDLE_TIMEOUT_MILLIS = 5_000;

    private final ServerConnector connector;

    private ProbeServer(ServerConnector connector) {
        this.connector = connector;
    }

    /// Starts listening.
    ///
    /// @throws IOException if the address cannot be bound
    public static ProbeServer start(InetSocketAddress address, HealthCheckRegistry readiness)
            throws IOException {
        var threads = new QueuedThreadPool(MAX_THREADS, 2);
        threads.setName("probes");
        var server = new Server(threads);
        var http = new HttpConfiguration();
        http.setSendServerVersion(false);
        var connector = new ServerConnector(server, 0, 1, new HttpConnectionFactory(http));
        connector.setHost(address.getHostString());
        connector.setPort(address.getPort());
        connector.setIdleTimeout(IDLE_TIMEOUT_MILLIS);
        connector.open();
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
        server.setHandler(new Probes(readiness));
        LifeCycle.start(server);
        return new ProbeServer(connector);
    }

    /// The bound port.
    public int port() {
        return connector.getLocalPort();
    }

    @Override
    public void close() {
        LifeCycle.stop(connector.getServer());
    }

    private static final class Probes extends Handler.Abstract {
        private final HealthCheckRegistry readiness;

        Probes(HealthCheckRegistry readiness) {
            this.readiness = readiness;
        }

        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            int status =
                    switch (request.getMethod() + " " + Request.getPathInContext(request)) {
                        case "GET /-/healthy", "HEAD /-/healthy" -> 200;
                        case "GET /-/ready", "HEAD /-/ready" -> isReady() ? 200 : 503;
                        default -> 404;
                    };
            response.setStatus(status);
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
            Content.Sink.write(response, true, HttpStatus.getMessage(status), callback);
            return true;
        }

        private boolean isReady() {
            return readiness.runHealthChecks().values().stream()
                    .allMatch(HealthCheck.Result::isHealthy);
        }
    }
}
