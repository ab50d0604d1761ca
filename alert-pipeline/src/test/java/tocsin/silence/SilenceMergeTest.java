package tocsin.silence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

/// What members agree on after they have changed one silence concurrently.
final class SilenceMergeTest {
  private static final MapSchema<String, Silence> SCHEMA = SilenceSchema.of(Duration.ofDays(5));
  private static final List<Matcher> MATCHERS = List.of(Matcher.equal("alertname", "Down"));
  private static final Labels ALERT = Labels.of("alertname", "Down");

  private final SimLoop loop = new SimLoop();
  private final Instant start = loop.now();
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  private final Silences a = member("a");
  private final Silences b = member("b");

  private Silences member(String name) {
    return new Silences(
        network.start(name).open(SCHEMA, loop),
        loop,
        () -> "id",
        new SilenceLimits(0, 0, Duration.ofDays(5)),
        _ -> true);
  }

  private Instant minute(int minute) {
    return start.plus(Duration.ofMinutes(minute));
  }

  private Silence silence(int from, int to, int updated, String comment) {
    return new Silence(
        "id", MATCHERS, minute(from), minute(to), minute(updated), "me", comment, Map.of(), false);
  }

  /// Both members get the silence and are then partitioned. Each later step takes a minute.
  private void shareAndPartition(Silence silence) {
    a.adopt(List.of(silence));
    nextMinute();
    network.cutOff("b", true);
  }

  private void edit(Silences member, int from, int to, String comment) {
    member.put(
        new SilenceRequest(
            Optional.of("id"),
            MATCHERS,
            Optional.of(minute(from)),
            minute(to),
            "me",
            comment,
            Map.of()));
    nextMinute();
  }

  private void expire(Silences member) {
    member.expire("id");
    nextMinute();
  }

  private void nextMinute() {
    loop.advance(Duration.ofMinutes(1));
  }

  private Silence healed() {
    network.cutOff("b", false);
    nextMinute();
    assertThat(b.all()).isEqualTo(a.all()).hasSize(1);
    return a.all().getFirst();
  }

  @Test
  void theLaterOfTwoEditsWins() {
    shareAndPartition(silence(0, 60, 0, "first"));
    edit(a, 0, 120, "longer");
    edit(b, 0, 30, "shorter");
    assertThat(healed()).isEqualTo(silence(0, 30, 2, "shorter"));
  }

  @Test
  void anExpiryBeatsALaterExtensionAndKeepsItsComment() {
    shareAndPartition(silence(0, 60, 0, "first"));
    expire(a);
    edit(b, 0, 120, "longer");
    assertThat(b.muting(ALERT, loop.now())).containsExactly("id");
    assertThat(healed()).isEqualTo(silence(0, 120, 2, "longer").endedAt(minute(1)));
    assertThat(b.muting(ALERT, loop.now())).isEmpty();
  }

  @Test
  void anExpiryBeatsAnEarlierExtension() {
    shareAndPartition(silence(0, 60, 0, "first"));
    edit(a, 0, 120, "longer");
    expire(b);
    assertThat(healed()).isEqualTo(silence(0, 60, 2, "first").endedAt(minute(2)));
    assertThat(a.muting(ALERT, loop.now())).isEmpty();
  }

  @Test
  void theEarlierOfTwoExpiriesIsTheEnd() {
    shareAndPartition(silence(0, 60, 0, "first"));
    expire(b);
    expire(a);
    assertThat(healed().endsAt()).isEqualTo(minute(1));
  }

  @Test
  void aPendingSilenceThatWasExpiredNeverStartsAlthoughItWasMoved() {
    shareAndPartition(silence(30, 60, 0, "first"));
    expire(a);
    edit(b, 40, 90, "moved");
    Silence merged = healed();
    assertThat(merged.startsAt()).isEqualTo(merged.endsAt()).isEqualTo(minute(1));
    assertThat(b.muting(ALERT, minute(45))).isEmpty();
  }

  @Test
  void anExpiredSilenceMutesNothingOnAMemberWhoseClockIsBehind() {
    shareAndPartition(silence(0, 60, 0, "first"));
    expire(a);
    assertThat(healed().state(minute(1).minusSeconds(5))).isEqualTo(Silence.State.EXPIRED);
  }

  @Test
  void aLaterImportOfAnOlderVersionDoesNotWin() {
    network.cutOff("b", true);
    a.adopt(List.of(silence(0, 120, -1, "newer")));
    nextMinute();
    b.adopt(List.of(silence(0, 60, -2, "older")));
    nextMinute();
    assertThat(healed()).isEqualTo(silence(0, 120, -1, "newer"));
  }

  @Test
  void aSilenceIsKeptForItsRetentionAndForAtLeastTheLongestAbsence() {
    Silence silence = silence(0, 60, 0, "first");
    assertThat(SilenceSchema.of(Duration.ofHours(1)).expiresAt("id", silence))
        .isEqualTo(minute(60).plus(Replication.LONGEST_ABSENCE));
    assertThat(SilenceSchema.of(Duration.ofDays(30)).expiresAt("id", silence))
        .isEqualTo(minute(60).plus(Duration.ofDays(30)));
  }

  /// Each write has its own stamp. The operands are what members hold after any subset of them.
  @Test
  void theMergeIsCommutativeAssociativeAndIdempotent() {
    var random = new SplittableRandom(1);
    for (int i = 0; i < 2_000; i++) {
      List<Versioned<Silence>> writes =
          IntStream.range(0, 4).mapToObj(n -> write(random, n)).toList();
      Versioned<Silence> x = someMerged(random, writes);
      Versioned<Silence> y = someMerged(random, writes);
      Versioned<Silence> z = someMerged(random, writes);
      assertThat(SCHEMA.merge(x, y)).isEqualTo(SCHEMA.merge(y, x));
      assertThat(SCHEMA.merge(SCHEMA.merge(x, y), z))
          .isEqualTo(SCHEMA.merge(x, SCHEMA.merge(y, z)));
      assertThat(SCHEMA.merge(x, x)).isEqualTo(x);
      Silence merged = SCHEMA.merge(x, y).value();
      assertThat(merged.expired()).isEqualTo(x.value().expired() || y.value().expired());
      assertThat(SCHEMA.values().decode(SCHEMA.values().encode(merged))).isEqualTo(merged);
    }
  }

  private Versioned<Silence> write(SplittableRandom random, int number) {
    int from = random.nextInt(3);
    Silence silence = silence(from, from + random.nextInt(3), number, "write " + number);
    return new Versioned<>(
        random.nextInt(3) == 0 ? silence.endedAt(minute(random.nextInt(4))) : silence,
        new Stamp(random.nextInt(3), "member-" + number));
  }

  private static Versioned<Silence> someMerged(
      SplittableRandom random, List<Versioned<Silence>> writes) {
    return random
        .ints(1 + random.nextInt(3), 0, writes.size())
        .mapToObj(writes::get)
        .reduce(SCHEMA::merge)
        .orElseThrow();
  }
}
