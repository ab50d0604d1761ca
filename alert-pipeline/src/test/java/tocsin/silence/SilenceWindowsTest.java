package tocsin.silence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Matcher;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

class SilenceWindowsTest {
  private static TimeInterval daily(int from, int to, String zone) {
    return new TimeInterval(
        Optional.of(List.of(new Range(from, to))),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        ZoneId.of(zone));
  }

  private static List<Long> minutesInBerlin(int from, int to, String evening) {
    return new SilenceWindows(List.of(daily(from, to, "Europe/Berlin")))
        .windows(Instant.parse(evening + "T20:00:00Z"), Duration.ofHours(12))
        .map(window -> window.length().toMinutes())
        .toList();
  }

  @Test
  void clockChangesShortenSkipLengthenAndRepeatWindows() {
    assertThat(minutesInBerlin(60, 240, "2026-03-28")).containsExactly(120L);
    assertThat(minutesInBerlin(135, 165, "2026-03-28")).isEmpty();
    assertThat(minutesInBerlin(60, 240, "2026-10-24")).containsExactly(240L);
    assertThat(minutesInBerlin(135, 165, "2026-10-24")).containsExactly(30L, 30L);
  }

  @Test
  void windowsCoverExactlyTheMinutesOfTheirIntervalsAroundClockChanges() {
    var random = new Random(1);
    var zones =
        List.of("Europe/Berlin", "America/Santiago", "Australia/Lord_Howe", "America/Havana");
    for (int round = 0; round < 60; round++) {
      String zone = zones.get(round % zones.size());
      int begin = random.nextInt(180);
      var intervals =
          List.of(
              daily(begin, begin + 1 + random.nextInt(180), zone),
              daily(1260 + random.nextInt(180), 1440, zones.get(random.nextInt(4))));
      Instant day =
          Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(random.nextInt(365)));
      Instant from =
          ZoneId.of(zone).getRules().nextTransition(day).getInstant().minusSeconds(43_200);
      var windows = new SilenceWindows(intervals).windows(from, Duration.ofDays(1)).toList();
      assertThat(Stream.iterate(from, at -> at.plusSeconds(60)).limit(1440))
          .as("%s", intervals)
          .allMatch(at ->
              intervals.stream().anyMatch(each -> each.contains(at))
                  == windows.stream()
                      .anyMatch(each -> !at.isBefore(each.start()) && at.isBefore(each.end())));
    }
  }

  @Test
  void entriesSurviveEncodingAndMergeInAnyOrder() {
    var schema = RecurringSchema.MAP;
    var random = new Random(2);
    for (int round = 0; round < 300; round++) {
      var a = entry(random);
      var b = entry(random);
      var c = entry(random);
      assertThat(schema.values().decode(schema.values().encode(a.value()))).isEqualTo(a.value());
      assertThat(schema.merge(a, a)).isEqualTo(a);
      assertThat(schema.merge(a, b)).isEqualTo(schema.merge(b, a));
      assertThat(schema.merge(schema.merge(a, b), c))
          .isEqualTo(schema.merge(a, schema.merge(b, c)));
    }
  }

  private static Versioned<RecurringEntry> entry(Random random) {
    var silence =
        new RecurringSilence(
            "n",
            List.of(Matcher.equal("a", "b")),
            new SilenceWindows(List.of(daily(random.nextInt(2), 9, "Asia/Tokyo"))),
            "ops",
            "c");
    return new Versioned<>(
        new RecurringEntry(
            silence,
            List.of(RecurringEntry.Status.values()).get(random.nextInt(3)),
            random.nextInt(2),
            Instant.ofEpochSecond(random.nextInt(2)),
            Instant.ofEpochSecond(random.nextInt(2))),
        Stamp.of(random.nextInt(3), 0, "a"));
  }
}
