package tocsin.server.tracing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;
import tocsin.config.alertmanager.TracingSettings;
import tocsin.http.Cidr;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.http.Tls;

final class GrpcTransportTest {
  @Test
  void aNewDenyListAppliesToTheOpenConnection() throws Exception {
    var exports = new AtomicInteger();
    var collector = new Server();
    var connector =
        new ServerConnector(collector, new HTTP2CServerConnectionFactory(new HttpConfiguration()));
    connector.setHost("127.0.0.1");
    collector.addConnector(connector);
    collector.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            exports.incrementAndGet();
            response.getHeaders().put("grpc-status", "0");
            Content.Source.consumeAll(request, callback);
            return true;
          }
        });
    collector.start();
    var settings =
        new TracingSettings(
            URI.create("http://127.0.0.1:" + connector.getLocalPort()),
            true,
            1,
            Tls.DEFAULT,
            Map.of(),
            false,
            Duration.ofSeconds(30));
    var rules =
        new Network.Rules(
            Destinations.DEFAULT, Network.Limits.DEFAULT, "test", Map.of(), InstantSource.system());
    try (var network = new Network(rules)) {
      var transport = new GrpcTransport(settings, Map.of(), network);
      transport.send(new byte[1]);
      network.use(new Destinations(List.of(), List.of(Cidr.parse("127.0.0.0/8"))));
      assertThatThrownBy(() -> transport.send(new byte[1])).hasMessageContaining("is denied");
      network.use(Destinations.DEFAULT);
      transport.send(new byte[1]);
      transport.close();
      assertThat(exports).hasValue(2);
    } finally {
      collector.stop();
    }
  }
}
