package tocsin.mesh.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tocsin.mesh.Links;
import tocsin.mesh.UnreachablePeer;
import tocsin.mesh.UnreachablePeer.Cause;
import tocsin.mesh.swim.SwimTiming;
import tocsin.mesh.wire.Admission;
import tocsin.mesh.wire.Trust;
import tocsin.net.FreePort;
import tocsin.testkit.Await;

final class AtomixLinksTest {
  private final List<AtomixLinks> open = new ArrayList<>();

  @AfterEach
  void close() throws InterruptedException {
    for (AtomixLinks links : open) {
      links.close();
    }
  }

  @Test
  void threeMembersJoinExchangeMessagesAndLeave() throws Exception {
    List<Integer> ports = ports(3);
    AtomixLinks a = join("a", ports, 0);
    AtomixLinks b = join("b", ports, 1);
    AtomixLinks c = join("c", ports, 2);
    assertThat(a.named()).as("itself left out").isEqualTo(2);
    await(() -> List.of(a, b, c).stream().allMatch(links -> links.peers().size() == 2));

    BlockingQueue<String> received = new LinkedBlockingQueue<>();
    b.receive((from, frame) -> received.add(from + new String(frame, StandardCharsets.UTF_8)));
    byte[] large = "x".repeat(1 << 20).getBytes(StandardCharsets.UTF_8);
    a.send("b", " says hello".getBytes(StandardCharsets.UTF_8));
    assertThat(received.poll(5, TimeUnit.SECONDS)).isEqualTo("a says hello");
    a.send("b", large);
    assertThat(received.poll(5, TimeUnit.SECONDS)).hasSize(1 + (1 << 20));

    open.remove(c);
    c.close();
    await(() -> a.peers().size() == 1 && b.peers().size() == 1);
    assertThat(a.peers().getFirst().address()).isEqualTo("127.0.0.1:" + ports.get(1));
  }

  @Test
  void capabilitiesFollowTheLiveMembers() throws Exception {
    List<Integer> ports = ports(3);
    AtomixLinks a = join("a", ports, 0, "leases", "samples");
    AtomixLinks b = join("b", ports, 1, "leases", "samples");
    AtomixLinks c = join("c", ports, 2, "leases");
    await(() -> a.peers().size() == 2 && a.allSupport("leases") && b.supports("a", "samples"));
    assertThat(a.allSupport("samples")).isFalse();

    open.remove(c);
    c.close();
    await(() -> a.allSupport("samples") && !a.supports("c", "leases"));
  }

  @Test
  void aMemberThatHearsNothingCountsItsPeerAsFailed() throws Exception {
    try (var toA = new DroppingRelay();
        var toB = new DroppingRelay()) {
      List<Integer> ports = List.of(toA.port(), toB.port());
      AtomixLinks a = join("a", toA.target(), ports, 0);
      join("b", toB.target(), ports, 1);
      await(() -> a.peers().size() == 1);
      var failedWhenAlone = new CompletableFuture<Integer>();
      a.watch(() -> {
        if (a.peers().isEmpty()) {
          failedWhenAlone.complete(a.failed());
        }
      });

      toA.drop();
      toB.drop();

      assertThat(failedWhenAlone.get(60, TimeUnit.SECONDS)).isEqualTo(1);
    }
  }

  @Test
  void addressesAtWhichOneMemberAnswersCountOnce() throws Exception {
    try (var toA = new DroppingRelay();
        var toB = new DroppingRelay()) {
      List<Integer> ports = List.of(toA.target(), toB.target(), toA.port(), toB.port());
      AtomixLinks a = join("a", ports, 0);
      join("b", ports, 1);

      await(() -> a.peers().size() == 1 && a.named() == 1);
      assertThat(causes(a)).isEmpty();
    }
  }

  @Test
  void aPeerThatAdvertisesThisMembersAddressGetsNothingAndStaysFailed() throws Exception {
    List<Integer> ports = ports(2);
    AtomixLinks a = join("a", ports, 0);
    BlockingQueue<String> received = new LinkedBlockingQueue<>();
    a.receive((from, _) -> received.add(from));
    var joins = new AtomicInteger();
    a.watch(() -> {
      if (!a.peers().isEmpty()) {
        joins.incrementAndGet();
        a.send("b", new byte[1]);
      }
    });
    join("b", ports.get(1), ports, 0);

    await(() -> a.peers().isEmpty() && causes(a).equals(List.of(Cause.LEADS_TO_SELF)));
    Duration reported = unreachable(a).getFirst().duration();
    // Seeds are dialled every five seconds.
    await(() -> unreachable(a).getFirst().duration().minus(reported).toSeconds() >= 6);

    assertThat(joins).hasValue(1);
    assertThat(a.failed()).isEqualTo(1);
    assertThat(received).isEmpty();
  }

  @Test
  void anIpv6PeerHasOneSpelling() {
    var address = MessageDispatcher.address("fd00:0:0:0:0:0:0:5:9094");
    assertThat(AtomixLinks.dialledAt(new Links.Peer("b", address.toString())))
        .isEqualTo(WireMessaging.text(address));
  }

  private static List<UnreachablePeer> unreachable(AtomixLinks links) {
    return links.unreachable();
  }

  private static List<Cause> causes(AtomixLinks links) {
    return unreachable(links).stream().map(UnreachablePeer::cause).toList();
  }

  private AtomixLinks join(String name, List<Integer> ports, int index, String... capabilities)
      throws Exception {
    return join(name, ports.get(index), ports, index, capabilities);
  }

  private AtomixLinks join(
      String name, int listenPort, List<Integer> ports, int index, String... capabilities)
      throws Exception {
    var address = new InetSocketAddress("127.0.0.1", ports.get(index));
    AtomixLinks links =
        AtomixLinks.join(
            _ -> {},
            new AtomixSettings(
                name,
                "test",
                new InetSocketAddress("127.0.0.1", listenPort),
                address,
                "",
                ports.stream().map(port -> "127.0.0.1:" + port).toList(),
                SwimTiming.defaults(),
                Duration.ofSeconds(5),
                Duration.ofSeconds(15),
                Duration.ofSeconds(5),
                Trust.CLEAR_TEXT,
                Admission.open()),
            Set.of(capabilities));
    open.add(links);
    return links;
  }

  private static List<Integer> ports(int count) {
    return IntStream.range(0, count).mapToObj(_ -> FreePort.find()).toList();
  }

  private static void await(BooleanSupplier condition) {
    Await.until("the links see their peers", Duration.ofSeconds(30), condition::getAsBoolean);
  }
}
