package tocsin.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import org.junit.jupiter.api.Test;

class FreePortTest {
  @Test
  void portsAreBelowThoseOfOutgoingConnectionsAndAreNotGivenTwice() {
    var given = new HashSet<Integer>();
    for (int i = 0; i < 200; i++) {
      int port = FreePort.find();
      assertThat(port).isBetween(1024, 32_767);
      assertThat(given.add(port)).as("port %d, once", port).isTrue();
    }
  }

  @Test
  void aPortInUseOnOneAddressIsSkipped() throws IOException {
    int port = FreePort.find();
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      int next = FreePort.find();
      // Cycle through all ports.
      while (next > port) {
        next = FreePort.find();
      }
      while (next < port) {
        next = FreePort.find();
      }
      assertThat(next).isGreaterThan(port);
    }
  }
}
