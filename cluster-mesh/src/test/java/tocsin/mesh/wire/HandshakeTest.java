package tocsin.mesh.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.net.FreePort;

/// The frames are a recorded exchange with release 0.1.0, as members `new` and `old` of the cluster
/// `test`. That release closes the connection if the greeting has another version or extra bytes.
final class HandshakeTest {
  private static final String NEW_GREETING =
      "010000000100047465737400036e6577000f3132372e302e302e313a3139303935";
  private static final String OLD_GREETING =
      "010000000100047465737400036f6c64000f3132372e302e302e313a3139303934";
  private static final String ANNOUNCEMENT_HEADER =
      "02ffffffffffffffff0013746f6373696e2d6361706162696c6974696573";
  private static final String NO_LISTENER = "03ffffffffffffffff01";
  private static final String ECHO_REQUEST = "02000000000000000100046563686f2a";
  private static final String ECHO_RESPONSE = "030000000000000001002a";
  private static final int TIMEOUT_MILLIS = 30_000;

  private final InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
  private final int port = FreePort.find();
  private final List<String> refusals = new CopyOnWriteArrayList<>();
  private Wire wire;

  @BeforeEach
  void open() throws Exception {
    var settings =
        new Wire.Settings(
            "new",
            "test",
            new InetSocketAddress(loopback, port),
            "127.0.0.1:19095",
            Trust.CLEAR_TEXT,
            Duration.ofMillis(TIMEOUT_MILLIS),
            Admission.open());
    var echo =
        new Wire.Listener() {
          @Override
          public CompletableFuture<byte[]> received(String from, String subject, byte[] content) {
            return CompletableFuture.completedFuture(content);
          }

          @Override
          public void refused(String reason) {
            refusals.add(reason);
          }
        };
    wire = Wire.open(settings, echo, Set.of("samples", "leases"));
  }

  @AfterEach
  void close() {
    wire.close();
  }

  @Test
  void acceptsAReleasedMember() throws IOException {
    try (var peer = new Socket(loopback, port)) {
      handshake(peer, NO_LISTENER);
      echo(peer);
      assertThat(wire.supports("old", "leases")).isFalse();
      assertThat(refusals).isEmpty();
    }
  }

  @Test
  void connectsToAReleasedMember() throws Exception {
    try (var server = new ServerSocket(0, 1, loopback)) {
      server.setSoTimeout(TIMEOUT_MILLIS);
      var response =
          wire.ask(
              "127.0.0.1:" + server.getLocalPort(),
              "echo",
              new byte[] {42},
              Duration.ofMillis(TIMEOUT_MILLIS));
      try (Socket peer = server.accept()) {
        handshake(peer, NO_LISTENER);
        assertThat(read(peer)).isEqualTo(ECHO_REQUEST);
        write(peer, ECHO_RESPONSE);
        assertThat(response.get()).containsExactly(42);
        assertThat(wire.supports("old", "leases")).isFalse();
        assertThat(refusals).isEmpty();
      }
    }
  }

  @Test
  void supportsOnlyWhatBothSidesAnnounce() throws IOException {
    try (var peer = new Socket(loopback, port)) {
      handshake(peer, announcing("future,leases"));
      echo(peer);
      assertThat(wire.supports("old", "leases")).isTrue();
      assertThat(wire.supports("old", "samples")).isFalse();
      assertThat(wire.supports("old", "future")).isFalse();
      assertThat(wire.supports("other", "leases")).isFalse();
    }
  }

  @Test
  void detectsARollbackWhileAStaleConnectionIsOpen() throws IOException {
    try (var stale = new Socket(loopback, port);
        var restarted = new Socket(loopback, port)) {
      handshake(stale, announcing("leases,samples"));
      echo(stale);
      assertThat(wire.supports("old", "leases")).isTrue();
      handshake(restarted, NO_LISTENER);
      echo(restarted);
      assertThat(wire.supports("old", "leases")).isFalse();
    }
  }

  @Test
  void rejectsAnOversizedAnnouncement() throws IOException {
    try (var peer = new Socket(loopback, port)) {
      handshake(peer, announcing("leases,".repeat(3_000)));
      assertThat(peer.getInputStream().read()).isEqualTo(-1);
      assertThat(refusals).containsExactly("frame");
    }
  }

  @Test
  void reportsAnotherVersionWhateverFieldsFollowIt() throws IOException {
    try (var peer = new Socket(loopback, port)) {
      assertThat(read(peer)).isEqualTo(NEW_GREETING);
      write(peer, "0100000002ff");
      assertThat(peer.getInputStream().read()).isEqualTo(-1);
      assertThat(refusals).containsExactly("version");
    }
  }

  @Test
  void rejectsACapabilityNameThatContainsTheSeparator() {
    assertThatThrownBy(() -> new Capabilities(Set.of("a,b")))
        .hasMessageContaining("\"a,b\" must match");
  }

  private static String announcing(String names) {
    return ANNOUNCEMENT_HEADER + HexFormat.of().formatHex(names.getBytes(StandardCharsets.UTF_8));
  }

  private void handshake(Socket peer, String reply) throws IOException {
    boolean isDialled = peer.getPort() != port;
    write(peer, OLD_GREETING);
    assertThat(read(peer)).isEqualTo(NEW_GREETING);
    String announcement = read(peer);
    assertThat(announcement).startsWith(ANNOUNCEMENT_HEADER);
    assertThat(HexFormat.of().parseHex(announcement.substring(ANNOUNCEMENT_HEADER.length())))
        .asString(StandardCharsets.UTF_8)
        .as("only the side that has dialled reveals its key")
        .matches((isDialled ? "key" : "fingerprint") + "\\.[0-9a-f]{64},leases,samples");
    write(peer, reply);
  }

  /// Also shows that all earlier frames were processed.
  private static void echo(Socket peer) throws IOException {
    write(peer, ECHO_REQUEST);
    assertThat(read(peer)).isEqualTo(ECHO_RESPONSE);
  }

  private static void write(Socket peer, String frame) throws IOException {
    peer.getOutputStream()
        .write(HexFormat.of().parseHex("%08x%s".formatted(frame.length() / 2, frame)));
  }

  private static String read(Socket peer) throws IOException {
    peer.setSoTimeout(TIMEOUT_MILLIS);
    var in = new DataInputStream(peer.getInputStream());
    return HexFormat.of().formatHex(in.readNBytes(in.readInt()));
  }
}
