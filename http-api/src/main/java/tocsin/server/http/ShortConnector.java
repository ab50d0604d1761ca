package tocsin.server.http;

import com.codahale.metrics.MetricRegistry;

import io.dropwizard.jetty.HttpConnectorFactory;

import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Dropwizard's connector without encryption, whose connections begin as [ShortConnection]s and
/// become Jetty's own with the first request that no shortcut takes.
final class ShortConnector extends HttpConnectorFactory {
    private final List<ShortRequest.Line> lines = new ArrayList<>();
    private final LargeBuffers large;

    /// @param large what all connections read larger requests into
    ShortConnector(String prefix, List<Shortcut> shortcuts, LargeBuffers large) {
        this.large = large;
        shortcuts.forEach(way -> lines.add(new ShortRequest.Line(prefix + way.path(), way)));
    }

    @Override
    public Connector build(
            Server server, MetricRegistry metrics, String name, @Nullable ThreadPool threadPool) {
        HttpConnectionFactory http = buildHttpConnectionFactory(buildHttpConfiguration());
        return buildConnector(
                server,
                new ScheduledExecutorScheduler(),
                new ArrayByteBufferPool(),
                name,
                threadPool,
                new Beginning(http, new ShortAnswers(server)),
                http);
    }

    private final class Beginning extends AbstractConnectionFactory {
        private final HttpConnectionFactory http;
        private final ShortAnswers answers;

        private Beginning(HttpConnectionFactory http, ShortAnswers answers) {
            super("shortcut");
            this.http = http;
            this.answers = answers;
        }

        @Override
        public Connection newConnection(Connector connector, EndPoint endPoint) {
            var connection =
                    new ShortConnection(
                            endPoint,
                            connector.getExecutor(),
                            lines,
                            answers,
                            large,
                            () -> (AbstractConnection) http.newConnection(connector, endPoint));
            return configure(connection, connector, endPoint);
        }
    }
}
