package tocsin.nflog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tocsin.labels.Fingerprint;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

class SharedEntryTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Fingerprint X = new Fingerprint(1);
  private static final Fingerprint Y = new Fingerprint(2);
  private static final MapSchema<LogKey, SharedEntry> SCHEMA = LogSchema.MAP;

  private static LogEntry version(long second, Set<Fingerprint> firing, Set<Fingerprint> resolved) {
    Instant at = START.plusSeconds(second);
    return new LogEntry(at, firing, resolved, Set.of(), Map.of(), at.plusSeconds(3600));
  }

  /// The entry after all its alerts resolved while muted.
  private static LogEntry resolvedWhileMuted(LogEntry version) {
    return version.with(version.firing(), version.firing());
  }

  private static Versioned<SharedEntry> written(SharedEntry entry, String member) {
    long millis = entry.latest().at().toEpochMilli();
    return new Versioned<>(entry, Stamp.of(millis, 0, member));
  }

  /// A member's value after it has replaced the previous one.
  private static Versioned<SharedEntry> next(
      Versioned<SharedEntry> held, LogEntry version, String member) {
    return SCHEMA.merge(held, written(SharedEntry.after(held, version), member));
  }

  @Test
  void aWriteReplacesTheVersionsItsWriterKnew() {
    var first = written(SharedEntry.first(version(1, Set.of(X), Set.of())), "a");
    var second = next(first, version(2, Set.of(Y), Set.of()), "b");
    assertThat(second.value().together().firing()).containsExactly(Y);
    assertThat(SCHEMA.merge(second, first)).isEqualTo(second);
  }

  @Test
  void firingAlertsOfBothSidesOfAPartitionAreKept() {
    var common = written(SharedEntry.first(version(1, Set.of(), Set.of(X))), "a");
    var left = next(common, version(10, Set.of(X), Set.of()), "a");
    var right = next(common, version(20, Set.of(Y), Set.of()), "b");
    var together = SCHEMA.merge(left, right);
    assertThat(together.value().together().awaited()).containsExactlyInAnyOrder(X, Y);
    var after = next(together, version(30, Set.of(), Set.of(X, Y)), "b");
    assertThat(after.value().beside()).isEmpty();
    assertThat(SCHEMA.merge(after, left)).isEqualTo(after);
  }

  @Test
  void anAlertThatOneSideHasResolvedIsInDoubtUnlessTheOrderIsClear() {
    var common = written(SharedEntry.first(version(1, Set.of(X), Set.of())), "a");
    var ended = next(common, version(20, Set.of(), Set.of(X)), "a");
    var before = next(common, version(10, Set.of(X), Set.of()), "b");
    var after = next(common, version(30, Set.of(X), Set.of()), "b");
    assertThat(SCHEMA.merge(ended, before).value().together().open()).isEmpty();
    assertThat(SCHEMA.merge(ended, after).value().together().notified()).containsExactly(X);
    for (long second : List.of(19L, 21L)) {
      var about = next(common, version(second, Set.of(X), Set.of()), "b");
      LogEntry both = SCHEMA.merge(ended, about).value().together();
      assertThat(both.awaited()).containsExactly(X);
      assertThat(both.notified()).isEmpty();
    }
  }

  @Test
  void soIsOneThatASideMayHaveResolvedBeforeItsLastNotification() {
    var common = written(SharedEntry.first(version(1, Set.of(Y), Set.of())), "a");
    var cutOff = next(common, version(10, Set.of(X, Y), Set.of()), "b");
    var ended = next(common, version(20, Set.of(Y), Set.of(X)), "a");
    var since = next(ended, version(30, Set.of(Y), Set.of()), "a");

    LogEntry both = SCHEMA.merge(cutOff, since).value().together();

    assertThat(both.notified()).containsExactly(Y);
    assertThat(both.awaited()).containsExactlyInAnyOrder(X, Y);
  }

  @Test
  void aMutedResolutionIsOutstandingOnlyIfAConcurrentVersionNeedsIt() {
    LogEntry sent = version(1, Set.of(X), Set.of());
    var common = written(SharedEntry.first(sent), "a");
    var left = next(common, resolvedWhileMuted(version(2, Set.of(X), Set.of())), "a");
    var right = next(common, resolvedWhileMuted(version(2, Set.of(X), Set.of())), "b");
    LogEntry both = SCHEMA.merge(left, right).value().together();
    assertThat(both.firing()).containsExactly(X);
    assertThat(both.notified()).isEmpty();
    assertThat(both.awaited()).isEmpty();
    var refired = next(common, version(3, Set.of(X), Set.of()), "b");
    assertThat(SCHEMA.merge(left, refired).value().together().notified()).containsExactly(X);
  }

  @Test
  void membersConvergeInAnyMergeOrder() {
    for (long seed = 0; seed < 500; seed++) {
      var random = new SplittableRandom(seed);
      List<Versioned<SharedEntry>> seen = history(random);
      Versioned<SharedEntry> all = seen.stream().reduce(SCHEMA::merge).orElseThrow();
      for (int i = 0; i < 5; i++) {
        var a = seen.get(random.nextInt(seen.size()));
        var b = seen.get(random.nextInt(seen.size()));
        var c = seen.get(random.nextInt(seen.size()));
        assertThat(SCHEMA.merge(a, b)).as("seed %d", seed).isEqualTo(SCHEMA.merge(b, a));
        assertThat(SCHEMA.merge(a, SCHEMA.merge(b, c)))
            .as("seed %d", seed)
            .isEqualTo(SCHEMA.merge(SCHEMA.merge(a, b), c));
        assertThat(SCHEMA.merge(all, a)).as("seed %d", seed).isEqualTo(all);
      }
    }
  }

  /// Every value held by three members that write and merge at random.
  private static List<Versioned<SharedEntry>> history(SplittableRandom random) {
    var begin = written(SharedEntry.first(version(0, Set.of(X), Set.of())), "a");
    var held = new ArrayList<>(List.of(begin, begin, begin));
    var seen = new ArrayList<>(held);
    for (int second = 1; second < 30; second++) {
      int who = random.nextInt(3);
      if (random.nextBoolean()) {
        held.set(who, SCHEMA.merge(held.get(who), held.get(random.nextInt(3))));
      } else {
        Set<Fingerprint> ids = Set.of(new Fingerprint(random.nextInt(5)));
        boolean fires = random.nextBoolean();
        LogEntry version = version(second, fires ? ids : Set.of(), fires ? Set.of() : ids);
        if (random.nextInt(4) == 0) {
          version = resolvedWhileMuted(version);
        }
        held.set(who, next(held.get(who), version, "abc".substring(who, who + 1)));
      }
      seen.add(held.get(who));
    }
    return seen;
  }

  @Test
  void encodingRoundTrips() {
    var random = new SplittableRandom(1);
    for (Versioned<SharedEntry> each : history(random)) {
      byte[] bytes = SCHEMA.values().encode(each.value());
      assertThat(SCHEMA.values().decode(bytes)).isEqualTo(each.value());
    }
  }

  @Test
  void entriesOfTheFirstVersionAreUnderstood() {
    byte[] old =
        new FieldWriter(1)
            .instant(START)
            .number(1)
            .fixed(X.bits())
            .number(0)
            .texts(Map.of("ts", "1"))
            .instant(START.plusSeconds(60))
            .bytes();
    LogEntry read = SCHEMA.values().decode(old).together();
    assertThat(read.firing()).containsExactly(X);
    assertThat(read.receiverData()).containsEntry("ts", "1");
  }
}
