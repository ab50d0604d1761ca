package tocsin.jepsen.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// Only the sender's death between a delivery and its log entry explains a duplicate. Times are in
/// milliseconds.
final class CrashDuplicatesTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final History history = new History();

  @BeforeEach
  void fire() {
    add(0, "pages", "fire", Outcome.OK, "a", "");
  }

  private void add(
      long at, String workload, String kind, Outcome outcome, String member, String detail) {
    history.add(new Event(START.plusMillis(at), workload, kind, outcome, member, "alert", detail));
  }

  private void deliver(long at, String sender) {
    add(at, "pages", "notified-firing", Outcome.OK, sender, "PT0S group");
  }

  private void kill(long at, long restartedAt, String... members) {
    add(at, "faults", "kill", Outcome.INVOKED, "", "");
    add(restartedAt, "faults", "kill", Outcome.OK, "", String.join(",", members));
    for (String member : members) {
      add(at, "crashes", "down", Outcome.INVOKED, member, "");
      add(restartedAt, "crashes", "down", Outcome.OK, member, "");
    }
  }

  private void assertExplained() {
    assertThat(PageChecker.check(history).findings()).isEmpty();
  }

  private void assertNotExplained() {
    assertThat(PageChecker.check(history).measures()).containsEntry("duplicates not explained", 1L);
  }

  @Test
  void theSendersDeathJustAfterItsDeliveryExplainsOneDuplicate() {
    deliver(2_000, "a");
    kill(2_100, 9_000, "a");
    deliver(5_000, "b");
    assertExplained();
    deliver(6_000, "c");
    assertNotExplained();
  }

  @Test
  void anotherMembersDeathExplainsNothing() {
    deliver(2_000, "a");
    kill(2_100, 9_000, "c");
    deliver(5_000, "b");
    assertNotExplained();
  }

  @Test
  void aDeliveryFromAnUnknownSenderIsNotExplained() {
    deliver(2_000, "");
    kill(2_100, 9_000, "a");
    deliver(5_000, "b");
    assertNotExplained();
  }

  @Test
  void aDeathBeforeTheDeliveryExplainsNothing() {
    kill(1_200, 1_500, "a");
    deliver(2_000, "a");
    deliver(5_000, "b");
    assertNotExplained();
  }

  @Test
  void aDeathAfterTheDuplicateExplainsNothing() {
    deliver(2_000, "a");
    deliver(2_200, "b");
    kill(2_400, 9_000, "a");
    assertNotExplained();
  }

  @Test
  void aDeathAfterTheLogEntryReachedAPeerExplainsNothing() {
    deliver(2_000, "a");
    kill(2_100, 9_000, "a");
    deliver(5_000, "b");
    add(2_200, "pages", "logged", Outcome.FAILED, "b", "");
    assertExplained();
    add(2_200, "pages", "logged", Outcome.OK, "c", "");
    assertNotExplained();
  }

  @Test
  void theLogEntryOfTheDuplicateIsNoEvidence() {
    deliver(2_000, "a");
    kill(2_100, 9_000, "a");
    deliver(5_000, "b");
    add(5_100, "pages", "logged", Outcome.OK, "c", "");
    assertExplained();
  }

  @Test
  void aDeathASecondAfterTheResponseExplainsNothing() {
    deliver(2_000, "a");
    kill(3_000, 9_000, "a");
    deliver(5_000, "b");
    assertNotExplained();
  }

  @Test
  void aDeathWhileASlowReceiverRespondsExplainsADuplicate() {
    add(2_000, "pages", "notified-firing", Outcome.OK, "a", "PT3S group");
    kill(4_000, 9_000, "a");
    deliver(7_000, "b");
    assertExplained();
  }

  @Test
  void aRequestMayArriveAfterItsSendersDeath() {
    kill(1_990, 9_000, "a");
    deliver(2_000, "a");
    deliver(5_000, "b");
    assertExplained();
  }

  @Test
  void aCrashOfAllMembersExplainsOnlyTheDuplicateThatFollowsIt() {
    deliver(2_000, "a");
    deliver(2_050, "b");
    kill(2_100, 9_000, "a", "b", "c");
    deliver(12_000, "c");
    assertNotExplained();
  }
}
