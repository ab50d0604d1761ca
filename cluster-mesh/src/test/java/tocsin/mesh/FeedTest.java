package tocsin.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

final class FeedTest {
    private static final long SECOND = 1_000_000_000;

    private static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    private final Feed<String> feed = new Feed<>(100);

    private static List<String> texts(List<byte[]> delta) {
        return delta.stream().map(each -> new String(each, StandardCharsets.UTF_8)).toList();
    }

    @Test
    void aKeyThatChangesOftenIsToldOnce() {
        feed.add("a", 0);
        feed.add("b", 0);
        feed.add("a", 0);
        assertThat(texts(feed.next(0, FeedTest::bytes))).containsExactly("a", "b");
    }

    @Test
    void oneDeltaIsUnderWayAtATime() {
        feed.add("a", 0);
        feed.next(0, FeedTest::bytes);
        feed.add("b", 0);
        assertThat(feed.next(0, FeedTest::bytes)).isEmpty();
        feed.acknowledged(feed.number(), true, false, 0);
        assertThat(texts(feed.next(0, FeedTest::bytes))).containsExactly("b");
    }

    @Test
    void whatIsNotAcknowledgedIsSentAgainLessAndLessOften() {
        feed.add("a", 0);
        feed.next(0, FeedTest::bytes);
        assertThat(feed.again(SECOND - 1, SECOND)).isEmpty();
        assertThat(texts(feed.again(SECOND, SECOND))).containsExactly("a");
        assertThat(feed.again(2 * SECOND, SECOND)).isEmpty();
        assertThat(feed.isStuck()).isFalse();
        assertThat(texts(feed.again(3 * SECOND, SECOND))).containsExactly("a");
        assertThat(feed.isStuck()).isTrue();
    }

    @Test
    void anOldAcknowledgementChangesNothing() {
        feed.add("a", 0);
        feed.next(0, FeedTest::bytes);
        feed.acknowledged(feed.number() - 1, true, false, 0);
        assertThat(feed.isIdle()).isFalse();
        assertThat(feed.behindNanos(SECOND)).isEqualTo(SECOND);
        feed.acknowledged(feed.number(), true, false, SECOND);
        assertThat(feed.isIdle()).isTrue();
        assertThat(feed.behindNanos(SECOND)).isZero();
    }

    @Test
    void whatWasForgottenMeanwhileNeedsNoDelta() {
        feed.add("a", 0);
        assertThat(feed.next(0, _ -> new byte[0])).isEmpty();
        assertThat(feed.isIdle()).isTrue();
    }

    @Test
    void aWriteIsHeardWhenThePeerHasItAndNotWhenItCouldNotReadIt() {
        var heard = new Confirmation(SECOND, false);
        feed.add("a", heard.asked(1), 0);
        heard.durable();
        feed.next(0, FeedTest::bytes);
        assertThat(heard.stage()).isNotDone();
        feed.acknowledged(feed.number(), true, false, 0);
        assertThat(heard.stage()).isCompleted();
    }

    @Test
    void writesThatAreAnsweredTogetherAreHeardWhenThePeerHasAllOfThem() {
        var all = new Confirmation(SECOND, false);
        Confirmation.Asked asked = all.asked(2);
        all.durable();
        feed.add("a", asked, 0);
        feed.next(0, FeedTest::bytes);
        feed.add("b", asked, 0);
        feed.acknowledged(feed.number(), true, false, 0);
        assertThat(all.stage()).isNotDone();
        feed.next(0, FeedTest::bytes);
        feed.acknowledged(feed.number(), true, false, 0);
        assertThat(all.stage()).isCompleted();
    }

    @Test
    void aPeerThatCouldNotReadOneOfThemHasNotHeardThem() {
        var all = new Confirmation(SECOND, false);
        Confirmation.Asked here = all.asked(2);
        Confirmation.Asked elsewhere = all.asked(2);
        all.durable();
        here.lost();
        here.acknowledged(true, false);
        elsewhere.acknowledged(true, false);
        assertThat(all.stage()).isNotDone();
        elsewhere.acknowledged(true, false);
        assertThat(all.stage()).isCompleted();
    }

    @Test
    void whoIsGoneIsNotWaitedForAndToldLater() {
        var confirmation = new Confirmation(SECOND, false);
        feed.add("a", confirmation.asked(1), 0);
        confirmation.durable();
        feed.next(0, FeedTest::bytes);
        feed.add("b", 0);
        feed.pause();
        assertThat(confirmation.stage()).isCompleted();
        assertThat(texts(feed.next(0, FeedTest::bytes))).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void atTheLimitTheOldestIsDroppedAndAComparisonIsDue() {
        feed.inStep();
        for (int i = 0; i < Feed.LIMIT; i++) {
            assertThat(feed.add("k" + i, 0)).isFalse();
        }
        assertThat(feed.add("one more", 0)).isTrue();
        assertThat(feed.isInStep()).isFalse();
        assertThat(feed.waiting()).isEqualTo(Feed.LIMIT);
    }

    @Test
    void aRepairHasNoLimitAndGivesWayToWhatIsWritten() {
        feed.repair(IntStream.range(0, Feed.LIMIT + 1_000).mapToObj(i -> "k" + i).toList(), 0);
        assertThat(feed.waiting()).isEqualTo(Feed.LIMIT + 1_000);
        feed.next(0, FeedTest::bytes);
        feed.add("written", 0);
        feed.add("k2000", 0);
        feed.acknowledged(feed.number(), true, false, 0);
        assertThat(texts(feed.next(0, FeedTest::bytes)))
                .startsWith("written", "k2000", "k2001")
                .doesNotHaveDuplicates();
    }

    @Test
    void aDeltaIsBoundedInEntriesAndBytes() {
        for (int i = 0; i < 5_000; i++) {
            feed.add("k" + i, 0);
        }
        assertThat(feed.next(0, FeedTest::bytes)).hasSizeLessThanOrEqualTo(2_000);
        feed.acknowledged(feed.number(), true, false, 0);
        List<byte[]> large = feed.next(0, _ -> new byte[200_000]);
        assertThat(large).hasSizeLessThanOrEqualTo(3);
    }
}
