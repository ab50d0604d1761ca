package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import tocsin.mesh.wire.Wire;

@Tag("long")
final class IncompatiblePeerTest {
  private static final String METRIC = "tocsin_mesh_wire_refused_total{reason=\"version\"} ";
  private static final String VERSION_2_GREETING = "000000050100000002";

  @Test
  void isCountedEachTimeAndLoggedOnce(@TempDir Path folder) throws Exception {
    var logger = (Logger) LoggerFactory.getLogger(Wire.class);
    var log = new ListAppender<ILoggingEvent>();
    log.start();
    try (var member = new InProcessMember()) {
      member.start(folder.resolve("data"));
      logger.setLevel(Level.WARN);
      logger.addAppender(log);
      assertThat(member.get("/metrics")).contains(METRIC + "0");
      for (int i = 0; i < 3; i++) {
        try (var peer = new Socket(InetAddress.ofLiteral("127.0.0.1"), member.clusterPort())) {
          peer.setSoTimeout(30_000);
          peer.getOutputStream().write(HexFormat.of().parseHex(VERSION_2_GREETING));
          peer.getInputStream().readAllBytes();
        }
      }
      assertThat(member.get("/metrics")).contains(METRIC + "3");
    } finally {
      logger.detachAppender(log);
      logger.setLevel(null);
    }
    assertThat(log.list).extracting(ILoggingEvent::getLevel).containsExactly(Level.WARN);
    assertThat(log.list.getFirst().getKeyValuePairs())
        .extracting(field -> field.key + "=" + field.value)
        .containsExactly("peer=127.0.0.1", "peer_version=2", "supported_version=1");
  }
}
