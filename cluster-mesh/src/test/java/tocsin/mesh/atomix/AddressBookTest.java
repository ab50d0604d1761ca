package tocsin.mesh.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.mesh.Links;
import tocsin.mesh.Reachability;
import tocsin.mesh.UnreachablePeer;
import tocsin.mesh.UnreachablePeer.Cause;
import tocsin.mesh.atomix.Handshake.Failure;
import tocsin.mesh.atomix.Handshake.Identity;

final class AddressBookTest {
  private static final Identity SELF = new Identity("a", "a:1");
  private static final Identity B = new Identity("b", "b:1");
  private static final Identity C = new Identity("c", "c:1");
  private static final Failure REFUSED = new Failure(Cause.NO_CONNECTION, "refused");
  private static final Failure WRONG_NAME = new Failure(Cause.CERTIFICATE_NAME, "");
  private static final Seeds.Named SEEDS =
      new Seeds.Named(Set.of("own:1", "b:1", "alias:1"), Set.of("own:1"));

  private final AddressBook book = new AddressBook(SELF, Duration.ofSeconds(30));
  private long now;

  @Test
  void aConfiguredPeerThatIsNotLiveIsNamed() {
    book.dialled("b:1", B, now);
    book.dialled("alias:1", B, now);
    assertThat(snapshot().absent(SEEDS, List.of(), Set.of("b:1"), _ -> false)).isEmpty();
    assertThat(snapshot().absent(SEEDS, List.of(), Set.of(), _ -> true))
        .containsExactly(new Links.Absent(B.name(), "b:1", true));
    assertThat(snapshot().absent(SEEDS, List.of("c:1"), Set.of("b:1"), _ -> false))
        .containsExactly(new Links.Absent("", "c:1", false));
  }

  @Test
  void theCauseIsWhatAnswersAtTheAdvertisedAddress() {
    Map.<Handshake, Cause>of(
            SELF,
            Cause.LEADS_TO_SELF,
            C,
            Cause.LEADS_TO_OTHER_MEMBER,
            B,
            Cause.NO_REPLY,
            REFUSED,
            Cause.NO_CONNECTION,
            WRONG_NAME,
            Cause.CERTIFICATE_NAME)
        .forEach((result, cause) -> {
          greet(B, result, 3);
          assertThat(causes()).containsExactly(cause);
          assertThat(snapshot().failed()).isEqualTo(1);
          pass(31);
          assertThat(causes()).as("once it has stopped").isEmpty();
        });
  }

  @Test
  void aPeerCountsOnceWhetherItIsLiveOrDeadUntilItAnswers() {
    Reachability reachability = () -> snapshot().unreachable();
    greet(B, REFUSED, 3);
    book.members(Set.of(), List.of("b:1"));
    assertThat(snapshot().failed()).isEqualTo(1);

    book.members(Set.of(B), List.of());
    greet(B, REFUSED, 30);
    assertThat(snapshot().failed()).isZero();
    assertThat(reachability.among(List.of("b"))).isEqualTo(1);

    book.dialled("b:1", B, now);
    assertThat(causes()).isEmpty();
  }

  @Test
  void aPeerThatCrashesAsItJoinsAndReturnsIsNotReported() {
    for (int lane = 0; lane < 5; lane++) {
      book.greeted(B, now);
    }
    pass(20);
    book.dialled("b:1", REFUSED, now);
    greet(B, B, 1);
    assertThat(causes()).isEmpty();
  }

  @Test
  void aRejectedSeedIsReportedUntilItAnswersUnlessItIsThisMember() {
    book.dialled("own:1", WRONG_NAME, now);
    book.dialled("b:1", WRONG_NAME, now);
    book.dialled("b:1", REFUSED, now);
    assertThat(snapshot().unreachable())
        .extracting(UnreachablePeer::address)
        .containsExactly("b:1");

    book.dialled("b:1", B, now);
    assertThat(causes()).isEmpty();
  }

  @Test
  void aCrashedPeerWithTwoNamesCountsOnceEvenAfterMembershipForgetsIt() {
    book.members(Set.of(B), List.of());
    book.dialled("b:1", B, now);
    book.dialled("alias:1", B, now);
    book.members(Set.of(), List.of("b:1"));
    book.dialled("alias:1", REFUSED, now);
    book.members(Set.of(), List.of());
    pass(60);
    assertThat(snapshot().peersAt(SEEDS, "b:1"::equals)).isEqualTo(1);
  }

  @Test
  void aPeerThatLeftCountsUnderNoNameUntilItReturnsWithAWrongCertificate() {
    book.members(Set.of(B), List.of());
    book.dialled("alias:1", B, now);
    book.members(Set.of(), List.of());
    assertThat(snapshot().peersAt(SEEDS, "b:1"::equals)).isZero();

    book.dialled("b:1", WRONG_NAME, now);
    assertThat(snapshot().peersAt(SEEDS, "b:1"::equals)).isEqualTo(1);
  }

  @Test
  void theCauseChangesOnlyIfTheNewOneLasts() {
    greet(B, SELF, 3);
    greet(B, REFUSED, 1);
    assertThat(causes()).containsExactly(Cause.LEADS_TO_SELF);

    greet(B, REFUSED, 2);
    assertThat(causes()).containsExactly(Cause.NO_CONNECTION);
  }

  @Test
  void anotherMemberCountsEvenAtALocalAddressOrWithThisMembersName() {
    book.dialled("own:1", C, now);
    book.dialled("alias:1", new Identity("a", "alias:1"), now);
    assertThat(snapshot().peersAt(SEEDS, _ -> false)).isEqualTo(3);
  }

  @Test
  void aDeadMemberIsReplacedByTheOneAtItsAddressUnlessItStillRuns() {
    var successor = new Identity("new", "b:1");
    book.members(Set.of(successor), List.of("b:1"));
    book.dialled("b:1", successor, now);
    book.greeted(successor, now);
    assertThat(snapshot().failed()).isZero();
    assertThat(snapshot().leadsElsewhere("b", "b:1")).isTrue();
    assertThat(snapshot().leadsElsewhere("new", "b:1")).isFalse();

    book.greeted(B, now);
    assertThat(snapshot().failed()).isEqualTo(1);
  }

  private void greet(Identity peer, Handshake atItsAddress, int times) {
    for (int i = 0; i < times; i++) {
      pass(3);
      book.greeted(peer, now);
      book.dialled(peer.address(), atItsAddress, now);
    }
  }

  private void pass(int seconds) {
    now += Duration.ofSeconds(seconds).toNanos();
    book.expire(SEEDS, now);
  }

  private AddressBook.Snapshot snapshot() {
    return book.snapshot(SEEDS, now);
  }

  private List<Cause> causes() {
    return snapshot().unreachable().stream().map(UnreachablePeer::cause).toList();
  }
}
