package tocsin.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PeerDeltaQueueTest {
  private static final long SECOND = 1_000_000_000;

  private static byte[] bytes(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }

  private final PeerDeltaQueue<String> queue = new PeerDeltaQueue<>(100);

  private static List<String> texts(List<byte[]> delta) {
    return delta.stream().map(each -> new String(each, StandardCharsets.UTF_8)).toList();
  }

  @Test
  void aFrequentlyChangedKeyIsSentOnce() {
    queue.add("a", 0);
    queue.add("b", 0);
    queue.add("a", 0);
    assertThat(texts(queue.next(0, PeerDeltaQueueTest::bytes))).containsExactly("a", "b");
  }

  @Test
  void oneDeltaIsInFlightAtATime() {
    queue.add("a", 0);
    queue.next(0, PeerDeltaQueueTest::bytes);
    queue.add("b", 0);
    assertThat(queue.next(0, PeerDeltaQueueTest::bytes)).isEmpty();
    queue.acknowledged(queue.number(), true, 0);
    assertThat(texts(queue.next(0, PeerDeltaQueueTest::bytes))).containsExactly("b");
  }

  @Test
  void unacknowledgedDeltasAreRetriedWithBackoff() {
    queue.add("a", 0);
    queue.next(0, PeerDeltaQueueTest::bytes);
    assertThat(queue.again(SECOND - 1, SECOND, Long.MAX_VALUE)).isEmpty();
    assertThat(texts(queue.again(SECOND, SECOND, Long.MAX_VALUE))).containsExactly("a");
    assertThat(queue.again(2 * SECOND, SECOND, Long.MAX_VALUE)).isEmpty();
    assertThat(queue.isStuck()).isFalse();
    assertThat(texts(queue.again(3 * SECOND, SECOND, Long.MAX_VALUE))).containsExactly("a");
    assertThat(queue.isStuck()).isTrue();
  }

  @Test
  void anOldAcknowledgementChangesNothing() {
    queue.add("a", 0);
    queue.next(0, PeerDeltaQueueTest::bytes);
    queue.acknowledged(queue.number() - 1, true, 0);
    assertThat(queue.isIdle()).isFalse();
    assertThat(queue.behindNanos(SECOND)).isEqualTo(SECOND);
    queue.acknowledged(queue.number(), true, SECOND);
    assertThat(queue.isIdle()).isTrue();
    assertThat(queue.behindNanos(SECOND)).isZero();
  }

  @Test
  void anExpiredKeyNeedsNoDelta() {
    queue.add("a", 0);
    assertThat(queue.next(0, _ -> new byte[0])).isEmpty();
    assertThat(queue.isIdle()).isTrue();
  }

  @Test
  void aWriteIsConfirmedOnlyIfThePeerDecodedIt() {
    var received = new Confirmation(SECOND, false);
    queue.add("a", received.asked("b", 1), 0);
    received.durable();
    queue.next(0, PeerDeltaQueueTest::bytes);
    assertThat(received.stage()).isNotDone();
    queue.acknowledged(queue.number(), true, 0);
    assertThat(received.stage()).isCompleted();
  }

  @Test
  void aBatchIsConfirmedWhenThePeerHasAllOfIt() {
    var all = new Confirmation(SECOND, false);
    Confirmation.Asked asked = all.asked("b", 2);
    all.durable();
    queue.add("a", asked, 0);
    queue.next(0, PeerDeltaQueueTest::bytes);
    queue.add("b", asked, 0);
    queue.acknowledged(queue.number(), true, 0);
    assertThat(all.stage()).isNotDone();
    queue.next(0, PeerDeltaQueueTest::bytes);
    queue.acknowledged(queue.number(), true, 0);
    assertThat(all.stage()).isCompleted();
  }

  @Test
  void aPartlyDecodedBatchIsNotConfirmed() {
    var all = new Confirmation(SECOND, false);
    Confirmation.Asked here = all.asked("b", 2);
    Confirmation.Asked elsewhere = all.asked("b", 2);
    all.durable();
    here.lost();
    here.acknowledged(true);
    elsewhere.acknowledged(true);
    assertThat(all.stage()).isNotDone();
    elsewhere.acknowledged(true);
    assertThat(all.stage()).isCompleted();
  }

  @Test
  void aLostPeerIsNotAwaitedAndKeepsItsQueue() {
    var confirmation = new Confirmation(SECOND, false);
    queue.add("a", confirmation.asked("b", 1), 0);
    confirmation.durable();
    queue.next(0, PeerDeltaQueueTest::bytes);
    queue.add("b", 0);
    queue.pause(0);
    assertThat(confirmation.stage()).isCompleted();
    assertThat(texts(queue.next(0, PeerDeltaQueueTest::bytes))).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void atTheLimitTheOldestIsDroppedAndAComparisonIsDue() {
    queue.inSync();
    for (int i = 0; i < PeerDeltaQueue.LIMIT; i++) {
      assertThat(queue.add("k" + i, 0)).isFalse();
    }
    assertThat(queue.add("one more", 0)).isTrue();
    assertThat(queue.isInSync()).isFalse();
    assertThat(queue.waiting()).isEqualTo(PeerDeltaQueue.LIMIT);
  }

  @Test
  void repairsAreUnlimitedAndYieldToWrites() {
    queue.repair(
        IntStream.range(0, PeerDeltaQueue.LIMIT + 1_000).mapToObj(i -> "k" + i).toList(), 0);
    assertThat(queue.waiting()).isEqualTo(PeerDeltaQueue.LIMIT + 1_000);
    queue.next(0, PeerDeltaQueueTest::bytes);
    queue.add("written", 0);
    queue.add("k2000", 0);
    queue.acknowledged(queue.number(), true, 0);
    assertThat(texts(queue.next(0, PeerDeltaQueueTest::bytes)))
        .startsWith("written", "k2000", "k2001")
        .doesNotHaveDuplicates();
  }

  @Test
  void aDeltaIsBoundedInEntriesAndBytes() {
    for (int i = 0; i < 5_000; i++) {
      queue.add("k" + i, 0);
    }
    assertThat(queue.next(0, PeerDeltaQueueTest::bytes)).hasSizeLessThanOrEqualTo(2_000);
    queue.acknowledged(queue.number(), true, 0);
    List<byte[]> large = queue.next(0, _ -> new byte[200_000]);
    assertThat(large).hasSizeLessThanOrEqualTo(3);
  }
}
