package tocsin.mesh.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.ClientAuth;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.mesh.wire.Certificates.Identity;
import tocsin.mesh.wire.Certificates.Material;
import tocsin.net.FreePort;
import tocsin.testkit.Await;
import tocsin.testkit.SelfSignedKey;

final class GateTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final List<Wire> open = new ArrayList<>();
  private volatile Instant now = Instant.now();
  private volatile boolean hasLogin = true;

  private record Node(Wire wire, String address, KnownMembers known) {
    CompletableFuture<byte[]> call(Node other) {
      return wire.ask(other.address, "echo", new byte[0], TIMEOUT);
    }

    void dial(Node other) {
      wire.identify(other.address, _ -> {}, (_, _) -> {});
    }
  }

  @AfterEach
  void close() {
    open.forEach(Wire::close);
  }

  @Test
  void aCallerWaitsUntilItIsDialledAndLosesNothing() throws Exception {
    Node a = start("a", known(), Trust.CLEAR_TEXT);
    Node b = start("b", known(), Trust.CLEAR_TEXT);
    CompletableFuture<byte[]> call = b.call(a);

    Await.until("b is reported", TIMEOUT, () -> !a.wire().shutOut().isEmpty());
    assertThat(call).isNotDone();
    assertThat(a.wire().isConnected("b")).isFalse();
    assertThat(a.wire().shutOut().getFirst().cause())
        .contains(b.address(), "--cluster.peer", "--cluster.secret-file");

    a.dial(b);
    assertThat(call).succeedsWithin(TIMEOUT);
    Await.until("b is no longer reported", TIMEOUT, () -> a.wire().shutOut().isEmpty());
  }

  @Test
  void aKnownKeyIsAdmittedAtAnyAddressAndAKnownNameAndAddressAreNotEnough() throws Exception {
    Node a = start("a", known(), Trust.CLEAR_TEXT);
    Node b = start("b", known(), Trust.CLEAR_TEXT);
    a.dial(b);
    assertThat(b.call(a)).succeedsWithin(TIMEOUT);

    assertThat(start("b", b.known(), Trust.CLEAR_TEXT).call(a)).succeedsWithin(TIMEOUT);
    assertHeld(start("b", Optional.of(b.address()), known(), Trust.CLEAR_TEXT).call(a));
  }

  @Test
  void aMemberWithoutAStoredKeyIsAdmittedByNameForAnHour() throws Exception {
    var former = new KnownMembers.Member("b", "", Optional.empty(), now);
    Node a = start("a", known(former), Trust.CLEAR_TEXT);

    assertThat(start("b", known(), Trust.CLEAR_TEXT).call(a)).succeedsWithin(TIMEOUT);
    now = now.plus(Duration.ofMinutes(61));
    assertHeld(start("b", known(), Trust.CLEAR_TEXT).call(a));
  }

  @Test
  void theLoginCountsAsItIsNow() throws Exception {
    hasLogin = false;
    Node a = start("a", known(), Trust.CLEAR_TEXT);
    assertThat(start("b", known(), Trust.CLEAR_TEXT).call(a)).succeedsWithin(TIMEOUT);

    hasLogin = true;
    CompletableFuture<byte[]> call = start("c", known(), Trust.CLEAR_TEXT).call(a);
    assertHeld(call);
    hasLogin = false;
    assertThat(call).succeedsWithin(TIMEOUT);
  }

  @ParameterizedTest
  @CsvSource({"NONE,false", "OPTIONAL,false", "OPTIONAL,true", "REQUIRE,false"})
  void withACaEveryPeerShowsACertificateOfIt(ClientAuth asked, boolean verified) throws Exception {
    hasLogin = false;
    Identity ours = identity();
    Identity theirs = identity();
    Node a = start("a", known(), trust(ours, Optional.of(ours), ours, asked, verified));

    assertThat(start("b", known(), trust(ours, Optional.of(ours), ours, asked, verified)).call(a))
        .succeedsWithin(TIMEOUT);
    // A member that has only a server's certificate shows it when it is dialled.
    Optional<Identity> unverifiable =
        asked == ClientAuth.REQUIRE ? Optional.of(theirs) : Optional.empty();
    assertThat(start("c", known(), trust(ours, unverifiable, ours, asked, verified)).call(a))
        .succeedsWithin(TIMEOUT);
    assertHeld(start("d", known(), trust(theirs, unverifiable, ours, asked, verified)).call(a));
  }

  private static void assertHeld(CompletableFuture<byte[]> call) {
    assertThat(call.copy()).failsWithin(Gate.CHECK_INTERVAL.multipliedBy(3));
    assertThat(call).isNotDone();
  }

  private static Identity identity() {
    var generated = SelfSignedKey.generate("member", "dns:localhost");
    return new Identity(List.of(generated.certificate()), generated.key());
  }

  private static Trust trust(
      Identity server, Optional<Identity> client, Identity ca, ClientAuth asked, boolean verified)
      throws Exception {
    var material =
        new Material(
            server,
            client,
            List.of(),
            ca.chain(),
            asked,
            verified,
            Set.of(),
            Optional.of("localhost"),
            false);
    return new Certificates(() -> material);
  }

  private KnownMembers known(KnownMembers.Member... stored) {
    return new KnownMembers(KnownMembers.newKey(new SecureRandom()), List.of(stored), () -> now);
  }

  private Node start(String name, KnownMembers known, Trust trust) throws Exception {
    return start(name, Optional.empty(), known, trust);
  }

  private Node start(String name, Optional<String> advertised, KnownMembers known, Trust trust)
      throws Exception {
    int port = FreePort.find();
    String address = advertised.orElse("127.0.0.1:" + port);
    var settings =
        new Wire.Settings(
            name,
            "",
            new InetSocketAddress("127.0.0.1", port),
            address,
            trust,
            TIMEOUT,
            new Admission(() -> hasLogin, known));
    var echo =
        new Wire.Listener() {
          @Override
          public CompletableFuture<byte[]> received(String from, String subject, byte[] content) {
            return CompletableFuture.completedFuture(content);
          }

          @Override
          public void refused(String reason) {}
        };
    open.add(Wire.open(settings, echo));
    return new Node(open.getLast(), address, known);
  }
}
