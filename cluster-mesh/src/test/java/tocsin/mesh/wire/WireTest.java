package tocsin.mesh.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tocsin.mesh.Links;
import tocsin.mesh.UnreachablePeer.Cause;
import tocsin.mesh.wire.Certificates.Identity;
import tocsin.mesh.wire.Certificates.Material;
import tocsin.net.FreePort;
import tocsin.testkit.SelfSignedKey;

final class WireTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final List<Wire> open = new ArrayList<>();
  private final BlockingQueue<String> refusals = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> unreachable = new LinkedBlockingQueue<>();

  @AfterEach
  void close() {
    open.forEach(Wire::close);
  }

  @Test
  void aRequestSucceedsOnlyIfItsSubjectHasAHandler() throws Exception {
    String b = member("b", "x", Trust.CLEAR_TEXT);
    Wire a = wire("a", "x", Trust.CLEAR_TEXT);
    assertThat(ask(a, b, "echo", "hello")).isEqualTo("b heard hello");
    assertThat(failure(a, b, "nobody")).isInstanceOf(Wire.NoListenerException.class);
    assertThat(failure(a, b, "never")).isInstanceOf(TimeoutException.class);
  }

  @Test
  void onlyAConnectionThatThePeerClosesShowsThatItIsGone() throws Exception {
    String b = member("b", "x", Trust.CLEAR_TEXT);
    String c = member("c", "x", Trust.CLEAR_TEXT);
    Wire a = wire("a", "x", Trust.CLEAR_TEXT);
    for (String peer : List.of(b, c)) {
      a.ask(peer, Lane.MEMBERS, "echo", new byte[0], TIMEOUT).get();
    }
    assertThat(a.connected()).containsExactlyInAnyOrder(b, c);

    a.hangUp(c);
    open.removeFirst().close();

    assertThat(unreachable.poll(10, TimeUnit.SECONDS)).isEqualTo(b);
    assertThat(unreachable).isEmpty();
    assertThat(a.connected()).isEmpty();
  }

  @Test
  void aConnectionThatAnswersAPingKeepsItsPendingRequests() throws Exception {
    String b = member("b", "x", Trust.CLEAR_TEXT);
    Wire a = wire("a", "x", Trust.CLEAR_TEXT);
    a.ask(b, Lane.MEMBERS, "echo", new byte[0], TIMEOUT).get();
    CompletableFuture<byte[]> pending = a.ask(b, Lane.MEMBERS, "never", new byte[0], TIMEOUT);

    a.renewIfSilent(b, Lane.MEMBERS, TIMEOUT);
    a.ask(b, Lane.MEMBERS, "echo", new byte[0], TIMEOUT).get();

    assertThat(pending).isNotDone();
    assertThat(a.connected()).containsExactly(b);
  }

  @Test
  void anotherClusterLabelIsRejected() throws Exception {
    String b = member("b", "production", Trust.CLEAR_TEXT);
    Wire a = wire("a", "staging", Trust.CLEAR_TEXT);
    assertThat(failure(a, b, "echo")).isNotNull();
    assertThat(refusals.poll(10, TimeUnit.SECONDS)).isEqualTo("label");
  }

  @Test
  void anOversizedGreetingIsRejectedUnread() throws Exception {
    String b = member("b", "x", Trust.CLEAR_TEXT);
    int port = Integer.parseInt(b.substring(b.indexOf(':') + 1));
    assertThat(hungUpAfter(port, ByteBuffer.allocate(4).putInt(1 << 30).array())).isTrue();
    assertThat(refusals.poll(10, TimeUnit.SECONDS)).isEqualTo("size");
    byte[] early = ByteBuffer.allocate(16).putInt(12).put((byte) 2).array();
    assertThat(hungUpAfter(port, early)).isTrue();
    byte[] noise = ByteBuffer.allocate(9).putInt(5).putInt(0x7f7f7f7f).array();
    assertThat(hungUpAfter(port, noise)).isTrue();
  }

  @Test
  void onlyCertificatesOfTheConfiguredCaAreAccepted() throws Exception {
    Material ours = material("ours");
    String b = member("b", "x", new Certificates(() -> ours));
    Wire a = wire("a", "x", new Certificates(() -> ours));
    assertThat(ask(a, b, "echo", "hello")).isEqualTo("b heard hello");
    Material theirs = material("theirs");
    Wire stranger = wire("c", "x", new Certificates(() -> trusting(theirs)));
    assertThat(failure(stranger, b, "echo")).isNotNull();
    Wire clear = wire("d", "x", Trust.CLEAR_TEXT);
    assertThat(failure(clear, b, "echo")).isNotNull();
  }

  @Test
  void certificatesThatWereReplacedAreUsedFromTheNextConnectionOn() throws Exception {
    Material before = material("before");
    Material after = material("after");
    var now = new AtomicReference<>(before);
    String b = member("b", "x", new Certificates(now::get));
    assertThat(ask(wire("a", "x", new Certificates(() -> before)), b, "echo", "1"))
        .isEqualTo("b heard 1");
    now.set(after);
    assertThat(ask(wire("c", "x", new Certificates(() -> after)), b, "echo", "2"))
        .isEqualTo("b heard 2");
    assertThat(failure(wire("d", "x", new Certificates(() -> before)), b, "echo")).isNotNull();
  }

  @Test
  void onlyTheSharedSecretIsAccepted() throws Exception {
    String b = member("b", "x", new SharedSecret("correct horse battery staple"));
    Wire a = wire("a", "x", new SharedSecret("correct horse battery staple"));
    assertThat(ask(a, b, "echo", "hello")).isEqualTo("b heard hello");
    Wire stranger = wire("c", "x", new SharedSecret("incorrect horse battery staple"));
    assertThat(failure(stranger, b, "echo")).isNotNull();
    assertThat(failure(wire("d", "x", Trust.CLEAR_TEXT), b, "echo")).isNotNull();
    assertThatThrownBy(() -> new SharedSecret("short"))
        .hasMessageContaining("at least 16 characters");
  }

  @Test
  void anotherSecretAndClearTextAreReportedAsMismatches() throws Exception {
    var trust = new SharedSecret("correct horse battery staple");
    Trust other = new SharedSecret("incorrect horse battery staple");
    assertThat(failure(wire("a", "x", other), member("b", "x", trust), "echo")).isNotNull();
    for (String side : List.of("client", "server")) {
      assertThat(refusals.poll(10, TimeUnit.SECONDS)).as(side).isEqualTo("tls");
    }

    String c = member("c", "x", trust);
    hungUpAfter(Integer.parseInt(c.substring(c.indexOf(':') + 1)), new byte[16]);
    assertThat(refusals.poll(10, TimeUnit.SECONDS)).isEqualTo("tls");
  }

  /// A busy member gives up on handshakes and closes connections, with the right secret.
  @Test
  void aPeerThatGivesUpIsNotReportedAsAMismatch() throws Exception {
    var trust = new SharedSecret("correct horse battery staple");
    String b = member("b", "x", trust);
    int port = Integer.parseInt(b.substring(b.indexOf(':') + 1));
    for (int replies = 0; replies < 3; replies++) {
      var client = new EmbeddedChannel();
      SSLEngine engine = trust.client(client, "localhost", port).orElseThrow().engine();
      client.pipeline().addLast(new SslHandler(engine));
      try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        socket.setSoTimeout(10_000);
        for (int i = 0; i < replies; i++) {
          forward(client, socket);
          var reply = new byte[1 << 16];
          int length = socket.getInputStream().read(reply);
          if (i < replies - 1) {
            client.writeInbound(Unpooled.wrappedBuffer(reply, 0, length));
          }
        }
        var _ = client.close();
        forward(client, socket);
        socket.shutdownOutput();
        socket.getInputStream().readAllBytes();
      }
    }

    assertThat(ask(wire("a", "x", trust), b, "echo", "1")).isEqualTo("b heard 1");
    assertThat(refusals).isEmpty();
  }

  private static void forward(EmbeddedChannel from, Socket to) throws IOException {
    ByteBuf records = Unpooled.wrappedBuffer(from.outboundMessages().toArray(ByteBuf[]::new));
    from.outboundMessages().clear();
    to.getOutputStream().write(ByteBufUtil.getBytes(records));
    records.release();
  }

  @Test
  void membersConnectInBothDirectionsIfTheyHaveAnySecretInCommon() throws Exception {
    List<String> secrets = List.of("the old shared secret", "the new shared secret");
    Trust both = SharedSecret.anyOf(secrets);
    String b = member("b", "x", both);
    for (String secret : secrets) {
      Trust one = new SharedSecret(secret);
      assertThat(ask(wire("a", "x", one), b, "echo", "1")).isEqualTo("b heard 1");
      assertThat(ask(wire("c", "x", both), member("d", "x", one), "echo", "2"))
          .isEqualTo("d heard 2");
    }
    assertThat(refusals).isEmpty();
    assertThat(failure(wire("e", "x", new Unproven()), b, "echo")).isNotNull();
  }

  @Test
  void unauthenticatedConnectionsAreStillEncrypted() throws Exception {
    String b = member("b", "x", new Unproven());
    Wire a = wire("a", "x", new Unproven());
    assertThat(ask(a, b, "echo", "hello")).isEqualTo("b heard hello");
    assertThat(failure(wire("c", "x", Trust.CLEAR_TEXT), b, "echo")).isNotNull();
    String clear = member("d", "x", Trust.CLEAR_TEXT);
    assertThat(failure(a, clear, "echo")).isNotNull();
    Wire stranger = wire("e", "x", new SharedSecret("correct horse battery staple"));
    assertThat(failure(stranger, b, "echo")).isNotNull();
  }

  @Test
  void aMemberCertificateIsValidOnlyForItsName() throws Exception {
    Material ofAlice = material("alice", "dns:localhost", "uri:tocsin:member:alice");
    Material trusting = trusting(ofAlice);
    String b = member("b", "x", new Certificates(() -> trusting(ofAlice)));
    assertThat(failure(wire("alice", "x", new Certificates(() -> trusting)), b, "echo"))
        .as("b itself shows alice's certificate")
        .isNotNull();
    assertThat(refusals.poll(10, TimeUnit.SECONDS)).isEqualTo("identity");
    String alice = member("alice", "x", new Certificates(() -> ofAlice));
    Wire other = wire("alice", "x", new Certificates(() -> ofAlice));
    assertThat(ask(other, alice, "echo", "1")).isEqualTo("alice heard 1");
  }

  /// Includes messages sent together with the end of the handshake.
  @Test
  void aCertificateWithoutAnAllowedSanIsRejected() throws Exception {
    Material printer = material("printer", "dns:printer.example");
    String b = member("b", "x", new Certificates(() -> trusting(printer)));
    assertThat(failure(wire("c", "x", new Certificates(() -> trusting(printer))), b, "echo"))
        .isNotNull();
    assertThat(refusals.poll(10, TimeUnit.SECONDS)).isEqualTo("identity");
  }

  private static Material trusting(Material of) {
    return new Material(
        of.server(),
        of.client(),
        of.clientAuthorities(),
        List.of(),
        of.asked(),
        of.verified(),
        of.allowedNames(),
        of.serverName(),
        true);
  }

  private static Material material(String name) {
    return material(name, "dns:localhost");
  }

  private static Material material(String name, String... alternativeNames) {
    var generated = SelfSignedKey.generate(name, alternativeNames);
    var identity = new Identity(List.of(generated.certificate()), generated.key());
    return new Material(
        identity,
        Optional.of(identity),
        identity.chain(),
        identity.chain(),
        ClientAuth.REQUIRE,
        true,
        Set.of("localhost"),
        Optional.of("localhost"),
        false);
  }

  private static String ask(Wire from, String to, String subject, String text)
      throws InterruptedException, ExecutionException {
    return new String(
        from.ask(to, subject, text.getBytes(StandardCharsets.UTF_8), TIMEOUT).get(),
        StandardCharsets.UTF_8);
  }

  private static Throwable failure(Wire from, String to, String subject)
      throws InterruptedException {
    try {
      from.ask(to, subject, new byte[0], Duration.ofMillis(1_500)).get();
      throw new AssertionError("was answered");
    } catch (ExecutionException e) {
      return e.getCause();
    }
  }

  private static boolean hungUpAfter(int port, byte[] bytes) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(10_000);
      OutputStream out = socket.getOutputStream();
      out.write(bytes);
      out.flush();
      InputStream in = socket.getInputStream();
      byte[] greeting = new byte[512];
      while (in.read(greeting) >= 0) {
        assertThat(greeting).isNotNull();
      }
      return true;
    }
  }

  private String member(String name, String label, Trust trust) throws Exception {
    int port = FreePort.find();
    open(name, label, port, trust);
    return "127.0.0.1:" + port;
  }

  private Wire wire(String name, String label, Trust trust) throws Exception {
    return open(name, label, FreePort.find(), trust);
  }

  private Wire open(String name, String label, int port, Trust trust) throws Exception {
    var listen = new InetSocketAddress("127.0.0.1", port);
    Wire wire =
        Wire.open(
            new Wire.Settings(
                name, label, listen, "127.0.0.1:" + port, trust, TIMEOUT, Admission.open()),
            new Echo(name));
    open.add(wire);
    return wire;
  }

  private final class Echo implements Wire.Listener {
    private final String name;

    private Echo(String name) {
      this.name = name;
    }

    @Override
    public CompletableFuture<byte[]> received(String from, String subject, byte[] content) {
      return Map.<String, CompletableFuture<byte[]>>of(
              "echo",
              CompletableFuture.completedFuture(
                  (name + " heard " + new String(content, StandardCharsets.UTF_8))
                      .getBytes(StandardCharsets.UTF_8)),
              "never",
              new CompletableFuture<>())
          .getOrDefault(
              subject, CompletableFuture.failedFuture(new Wire.NoListenerException(subject)));
    }

    @Override
    public void refused(String reason) {
      refusals.add(reason);
    }

    @Override
    public void unreachable(String to) {
      unreachable.add(to);
    }
  }

  @Test
  void aConnectionIsClosedOnceItsCaIsRemoved() throws Exception {
    Material before = material("before");
    var now = new AtomicReference<>(before);
    var trust = new Certificates(now::get);
    var incoming = new EmbeddedChannel();
    var outgoing = new EmbeddedChannel();
    trust.server(incoming);
    trust.client(outgoing, "localhost", 1);

    assertThat(List.of(incoming, outgoing)).allMatch(WireTest::isOpenLater);
    now.set(material("after"));
    assertThat(List.of(incoming, outgoing)).noneMatch(WireTest::isOpenLater);
  }

  private static boolean isOpenLater(EmbeddedChannel channel) {
    channel.advanceTimeBy(6, TimeUnit.SECONDS);
    channel.runScheduledPendingTasks();
    return channel.isOpen();
  }

  @Test
  void aServerNameMayHaveAnUnderscore() throws Exception {
    Material own = material("member", "dns:localhost", "dns:my_member");
    String b = member("b", "x", new Certificates(() -> own));
    assertThat(
            ask(
                wire("a", "x", new Certificates(() -> expecting("my_member", own))),
                b,
                "echo",
                "1"))
        .isEqualTo("b heard 1");
    assertThat(
            failure(wire("c", "x", new Certificates(() -> expecting("my_other", own))), b, "echo"))
        .hasStackTraceContaining("my_other");
  }

  @Test
  void aHandshakeTellsWhoAnswersOrWhyNobodyDoes() throws Exception {
    Material own = material("member");
    Material foreign = material("foreign");
    Trust trust = new Certificates(() -> own);
    String b = member("b", "x", trust);
    assertThat(identify("x", trust, b)).isEqualTo(new Links.Peer("b", b));
    for (String name : List.of("127.0.0.1", "other.example", "my_other")) {
      assertThat(cause("x", new Certificates(() -> expecting(name, own)), b))
          .as(name)
          .isEqualTo(Cause.CERTIFICATE_NAME);
    }
    assertThat(cause("x", new Certificates(() -> foreign), b)).isEqualTo(Cause.TLS);
    assertThat(cause("x", new SharedSecret("correct horse battery staple"), b))
        .isEqualTo(Cause.TLS);
    assertThat(cause("y", trust, b)).isEqualTo(Cause.LABEL);
    assertThat(cause("x", trust, "127.0.0.1:" + FreePort.find())).isEqualTo(Cause.NO_CONNECTION);
  }

  /// The peer that answers, or why none does.
  private Object identify(String label, Trust trust, String address) throws Exception {
    var result = new CompletableFuture<Object>();
    wire("a", label, trust)
        .identify(address, result::complete, (cause, _) -> result.complete(cause));
    return result.get();
  }

  private Cause cause(String label, Trust trust, String address) throws Exception {
    return (Cause) identify(label, trust, address);
  }

  private static Material expecting(String serverName, Material of) {
    return new Material(
        of.server(),
        of.client(),
        of.clientAuthorities(),
        of.serverAuthorities(),
        of.asked(),
        of.verified(),
        of.allowedNames(),
        Optional.of(serverName),
        false);
  }
}
