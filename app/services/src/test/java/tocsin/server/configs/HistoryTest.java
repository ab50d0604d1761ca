package tocsin.server.configs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tocsin.replica.Codec;

class HistoryTest {
  private static final Content LARGE = Content.of("x".repeat(700_000));

  /// Some of 40 versions, which differ in size and may have been written again.
  private static History random(Random random) {
    History empty = new History(List.of(), random.nextInt(4) == 0 ? random.nextInt(30) : 0);
    var changes = new ArrayList<Change>();
    for (int i = random.nextInt(30); i > 0; i--) {
      int id = random.nextInt(40);
      Optional<Content> content =
          id % 13 == 0
              ? Optional.of(LARGE)
              : id % 3 == 0
                  ? Optional.empty()
                  : Optional.of(new Content("ü" + id, Map.of("t", "")));
      changes.add(
          new Change(
              "v" + id,
              id / 2 + 10L * random.nextInt(2),
              "",
              "ann",
              Instant.ofEpochMilli(id),
              content));
    }
    return empty.merge(new History(changes, 0));
  }

  @Test
  void theMergeIsCommutativeAssociativeAndIdempotent() {
    var random = new Random(1);
    Codec<History> codec = HistorySchema.MAP.values();
    for (int i = 0; i < 200; i++) {
      History a = random(random);
      History b = random(random);
      History c = random(random);
      assertThat(a.merge(b)).isEqualTo(b.merge(a));
      assertThat(a.merge(b).merge(c)).isEqualTo(a.merge(b.merge(c)));
      assertThat(a.merge(a)).isEqualTo(a);
      assertThat(codec.decode(codec.encode(a))).isEqualTo(a);
      assertThat(a.merge(b).versions()).hasSizeLessThanOrEqualTo(History.MAX_VERSIONS);
    }
  }

  @Test
  void concurrentWritesBothRemainAndTheLaterIsMarked() {
    var first = new Change("a", 1, "", "", Instant.EPOCH, Optional.empty());
    var ann = new Change("b", 2, "a", "", Instant.EPOCH, Optional.empty());
    var bob = new Change("c", 3, "a", "", Instant.EPOCH, Optional.empty());

    History merged = new History(List.of(ann, first), 0).merge(new History(List.of(bob, first), 0));

    assertThat(merged.versions())
        .containsExactly(bob, ann, first)
        .map(merged::isConcurrent)
        .containsExactly(true, false, false);
  }
}
