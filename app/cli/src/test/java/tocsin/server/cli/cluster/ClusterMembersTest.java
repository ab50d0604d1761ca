package tocsin.server.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.mesh.MeshView;
import tocsin.mesh.UnreachablePeer;
import tocsin.server.api.tocsin.ClusterResource;
import tocsin.server.cli.CliRun;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;
import tocsin.server.http.WebSecurity;

class ClusterMembersTest {
  private static final MeshView MESH =
      new MeshView(
          "a",
          List.of(
              new MeshView.Member("b", "10.0.0.2:9094", Duration.ofMillis(12)),
              new MeshView.Member("c", "10.0.0.3:9094", Duration.ofHours(-1))),
          List.of(
              map("nflog", "", Duration.ZERO, true),
              map("silences", "no space left", Duration.ofMillis(2_500), false)));

  private static MeshView.MapView map(String name, String error, Duration lag, boolean inSync) {
    return new MeshView.MapView(
        name,
        7,
        "0f",
        error,
        List.of(
            new MeshView.Peer("b", Duration.ZERO, 0, true),
            new MeshView.Peer("c", lag, inSync ? 0 : 3, inSync)));
  }

  @Test
  void showsLagAndSyncState() throws Exception {
    var settings =
        new HttpSettings(List.of(new InetSocketAddress("127.0.0.1", 0)), "", 8, Duration.ZERO);
    var unreachable =
        new UnreachablePeer(
            Optional.of("d"),
            "10.0.0.4:9094",
            UnreachablePeer.Cause.LABEL,
            "",
            Duration.ofMinutes(1));
    var cluster =
        new ClusterResource(() -> MESH, () -> List.of(unreachable), () -> "ready", List::of, "1");
    try (HttpServer server =
        HttpServer.start(settings, WebSecurity.OPEN, List.of(cluster), new PrometheusRegistry())) {
      String url = "http://127.0.0.1:" + server.addresses().getFirst().getPort();
      assertThat(CliRun.of("cluster", "members", "--alertmanager.url=" + url))
          .isEqualTo(
              new CliRun(
                  0,
                  """
                  Name  Address        Clock       Behind  Waiting  Differs  \s
                  a     (asked)                                              \s
                  b     10.0.0.2:9094  +0.012s     0.0s    0        -        \s
                  c     10.0.0.3:9094  -3600.000s  2.5s    3        silences \s

                  Unreachable: d at 10.0.0.4:9094 has another --cluster.label

                  silences cannot be written to disk: no space left
                  """,
                  ""));
    }
  }
}
