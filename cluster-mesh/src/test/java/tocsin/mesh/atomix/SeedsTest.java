package tocsin.mesh.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.cluster.BootstrapService;
import io.atomix.cluster.Node;
import io.atomix.utils.net.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import tocsin.mesh.atomix.Handshake.Identity;

final class SeedsTest {
  private static final Node SELF =
      Node.builder().withId("self").withAddress(Address.from("127.0.0.1", 9_094)).build();

  @Test
  void theMemberItselfIsNotCountedAndNotDialled() {
    var seeds = joined("127.0.0.1:9094", "127.0.0.1:9095", "127.0.0.2:9094");
    assertThat(count(seeds, _ -> false)).isEqualTo(2);
    assertThat(seeds.getNodes())
        .extracting(node -> node.id().id())
        .containsExactlyInAnyOrder("127.0.0.1:9095", "127.0.0.2:9094");
  }

  @Test
  void aMemberAdvertisedByNameDoesNotCountItself() {
    Node named =
        Node.builder().withId("self").withAddress(Address.from("localhost", 9_094)).build();
    var seeds = joined(named, "127.0.0.1:9094", "127.0.0.1:9095");
    assertThat(count(seeds, _ -> false)).isEqualTo(1);
    assertThat(seeds.getNodes())
        .extracting(node -> node.id().id())
        .containsExactly("127.0.0.1:9095");
  }

  @Test
  void anUnresolvableNameCountsAsOneMember() {
    var seeds = joined("nobody.invalid:9094", "127.0.0.1:9095");
    assertThat(count(seeds, _ -> false)).isEqualTo(2);
    assertThat(seeds.getNodes()).hasSize(1);
  }

  @Test
  void anAddressNamedTwiceIsOneMemberAndOneOfTheOtherKindCounts() {
    assertThat(count(joined("127.0.0.1:9095", "127.0.0.1:9095", "[::1]:9095"), _ -> false))
        .isEqualTo(2);
  }

  /// Kubernetes DNS returns old addresses for half a minute after a pod has moved.
  @Test
  void aVacatedAddressIsNotAMissingMember() {
    var seeds = joined("127.0.0.1:9095", "127.0.0.1:9096", "127.0.0.1:9097", "127.0.0.1:9098");
    var formerAddresses = new FormerAddresses("127.0.0.1:9098");
    formerAddresses.seen(List.of("127.0.0.1:9095", "127.0.0.1:9096"));
    Set<String> expected = Set.of("127.0.0.1:9096");
    assertThat(count(seeds, address -> formerAddresses.isLeft(address, () -> expected)))
        .isEqualTo(2);
  }

  @Test
  void aMemberThatJoinsAsTheMembersAreReadHasNotLeft() {
    var formerAddresses = new FormerAddresses("");

    boolean left =
        formerAddresses.isLeft(
            "127.0.0.1:9095",
            () -> {
              formerAddresses.seen(List.of("127.0.0.1:9095"));
              return Set.of();
            });

    assertThat(left).isFalse();
  }

  @Test
  void itsOwnNameOnLoopbackIsNoPeerEvenIfNobodyAnswersThere() {
    for (String host : List.of("0.0.0.0", "10.1.0.5")) {
      var seeds =
          joined(new InetSocketAddress(host, 9_094), SELF, "127.0.1.1:9094", "127.0.1.1:9095");
      assertThat(count(seeds, _ -> false)).as(host).isEqualTo(1);
    }
  }

  /// The number of peers before any seed has answered.
  private static int count(Seeds seeds, Predicate<String> isLeft) {
    return new AddressBook(new Identity("self", "127.0.0.1:9094"), Duration.ZERO)
        .snapshot(seeds.named(), 0)
        .peersAt(seeds.named(), isLeft);
  }

  private static Seeds joined(String... addresses) {
    return joined(SELF, addresses);
  }

  private static Seeds joined(Node self, String... addresses) {
    return joined(new InetSocketAddress("127.0.0.1", 9_094), self, addresses);
  }

  private static Seeds joined(InetSocketAddress listen, Node self, String... addresses) {
    var seeds = new Seeds(List.of(addresses), listen, Duration.ofHours(1), Duration.ofHours(1));
    seeds.join(NoBootstrap.service(), self).join();
    seeds.leave(self).join();
    return seeds;
  }

  /// Seed discovery sends no messages.
  private static final class NoBootstrap {
    private static BootstrapService service() {
      return (BootstrapService)
          java.lang.reflect.Proxy.newProxyInstance(
              SeedsTest.class.getClassLoader(),
              new Class<?>[] {BootstrapService.class},
              (_, method, _) -> {
                throw new AssertionError(method.getName());
              });
    }
  }
}
