package tocsin.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

/// Uses integer keys. Each value is its expiry minute, or 0 for never.
final class ContentsTest {
  private static final Codec<Integer> NUMBERS =
      new Codec<>() {
        @Override
        public byte[] encode(Integer value) {
          return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
        }

        @Override
        public Integer decode(byte[] bytes) {
          return ByteBuffer.wrap(bytes).getInt();
        }
      };

  private static final MapSchema<Integer, Integer> SCHEMA =
      MapSchema.of("numbers", MapSchema.Sync.AWAITED, NUMBERS, NUMBERS)
          .expiring((_, value) -> value == 0 ? Instant.MAX : Instant.ofEpochSecond(60L * value));

  private final EntryEncoder<Integer, Integer> encoder = new EntryEncoder<>(SCHEMA);
  private final Map<Integer, StoredEntry<Integer, Integer>> expected = new HashMap<>();
  private long horizon;

  @Test
  void behavesLikeAMapUnderRandomChanges() {
    for (int seed = 0; seed < 30; seed++) {
      var random = new Random(seed);
      expected.clear();
      horizon = 0;
      var contents = new Contents<>(SCHEMA, 0);
      int distinct = 1 + random.nextInt(3_000);
      for (int step = 0; step < 6_000; step++) {
        change(contents, random.nextInt(distinct), random, step < 3_000 ? 7 : 2);
      }
      assertThat(new HashSet<>(contents.all())).isEqualTo(new HashSet<>(expected.values()));
      assertThat(contents.size()).isEqualTo(expected.size());
      check(contents);
    }
  }

  private void change(Contents<Integer, Integer> contents, int key, Random random, int addsOfTen) {
    long place = encoder.begin(key);
    StoredEntry<Integer, Integer> before = contents.get(place, key);
    assertThat(before).isSameAs(expected.get(key));
    if (random.nextInt(200) == 0) {
      horizon = random.nextInt(20);
      contents.digestAt(horizon);
    } else if (random.nextInt(10) < addsOfTen) {
      var entry = new Versioned<>(random.nextInt(20), new Stamp(random.nextLong(), "m"));
      var stored = new StoredEntry<>(key, entry, place, encoder.finish(entry));
      if (before == null) {
        contents.add(stored);
      } else {
        contents.replace(before, stored);
      }
      expected.put(key, stored);
    } else if (before != null) {
      contents.remove(before);
      expected.remove(key);
    }
  }

  /// The digest must equal that of a fresh copy, and list each entry below its node.
  private void check(Contents<Integer, Integer> contents) {
    Set<StoredEntry<Integer, Integer>> over = new HashSet<>();
    Set<StoredEntry<Integer, Integer>> counted = new HashSet<>();
    expected
        .values()
        .forEach(stored -> {
          boolean isOver = stored.value() != 0 && stored.value() <= horizon;
          (isOver ? over : counted).add(stored);
        });
    assertThat(new HashSet<>(contents.over(horizon))).isEqualTo(over);
    DigestTree<StoredEntry<Integer, Integer>> digest = contents.digestAt(horizon);
    assertThat(digest.root()).isEqualTo(counted.stream().mapToLong(StoredEntry::hash).sum());
    assertThat(digest.count()).isEqualTo(counted.size());
    for (int level = 0; level <= DigestTree.LEAVES; level++) {
      List<StoredEntry<Integer, Integer>> found = new ArrayList<>();
      for (int index = 0; index < 1 << (6 * level); index++) {
        digest.forEach(new DigestTree.Node(level, index), found::add);
      }
      assertThat(found).hasSize(counted.size());
      assertThat(new HashSet<>(found)).isEqualTo(counted);
    }
    counted.forEach(stored -> assertThat(digest.at(stored.place())).containsExactly(stored));
  }
}
