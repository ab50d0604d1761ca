package tocsin.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

final class RosterTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration WEEK = Duration.ofDays(7);

  private static Rotation rotation(String start, Duration length, String... people) {
    return new Rotation(
        List.of(people),
        BERLIN,
        LocalDateTime.parse(start),
        length,
        Optional.empty(),
        0,
        List.of());
  }

  /// On level 1, between two minutes of each day.
  private static Rotation daily(int from, int until, String person) {
    var hours =
        new TimeInterval(
            Optional.of(List.of(new Range(from, until))),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            BERLIN);
    return new Rotation(
        List.of(person),
        BERLIN,
        LocalDateTime.parse("2027-01-01T00:00"),
        WEEK,
        Optional.empty(),
        1,
        List.of(hours));
  }

  private static Roster roster(List<Rotation> rotations, ShiftOverride... overrides) {
    return new Roster(
        new Schedule(
            "db",
            Optional.empty(),
            BERLIN,
            "lead",
            rotations,
            Map.of(),
            Schedule.Reporting.DEFAULT,
            Optional.empty(),
            Optional.empty()),
        List.of(overrides));
  }

  private static ShiftOverride override(
      int order, String add, String remove, String from, String until) {
    return new ShiftOverride(
        "id" + order,
        "db",
        Optional.of(add).filter(name -> !name.isEmpty()),
        Optional.of(remove).filter(name -> !name.isEmpty()),
        utc(from),
        utc(until),
        "",
        "",
        Instant.ofEpochSecond(order),
        Optional.empty());
  }

  private static Instant utc(String monthToMinute) {
    return Instant.parse("2027-" + monthToMinute + ":00Z");
  }

  private static List<String> shifts(Roster roster, String from, String until) {
    return roster.shifts(utc(from), utc(until)).stream()
        .map(each ->
            each.person()
                + " "
                + each.startsAt().toString().substring(5, 16)
                + " "
                + each.endsAt().toString().substring(5, 16))
        .toList();
  }

  @Test
  void handoffsKeepTheirLocalTime() {
    Roster roster = roster(List.of(rotation("2027-03-22T09:00", WEEK, "ana", "ben")));
    assertThat(shifts(roster, "03-01T00:00", "04-05T07:00"))
        .containsExactly("ana 03-22T08:00 03-29T07:00", "ben 03-29T07:00 04-05T07:00");
    assertThat(shifts(roster, "10-25T07:00", "11-01T08:00"))
        .containsExactly("ben 10-25T07:00 11-01T08:00");
  }

  @Test
  void aSkippedTimeMovesForwardAndARepeatedOneIsItsFirstOccurrence() {
    Roster roster = roster(List.of(rotation("2027-03-27T02:30", DAY, "ana", "ben")));
    assertThat(roster.until(utc("03-27T12:00"))).contains(utc("03-28T01:30"));
    assertThat(roster.until(utc("03-28T12:00"))).contains(utc("03-29T00:30"));
    assertThat(roster.until(utc("10-30T12:00"))).contains(utc("10-31T00:30"));
    assertThat(roster.until(utc("10-31T01:15"))).contains(utc("11-01T01:30"));
  }

  @Test
  void theHighestLevelWithAnybodyWins() {
    Roster roster =
        roster(
            List.of(
                daily(9 * 60, 17 * 60, "day"),
                rotation("2027-01-01T00:00", WEEK, "ana"),
                rotation("2027-01-01T00:00", WEEK, "ben")));
    assertThat(roster.at(utc("02-01T12:00"))).containsOnlyKeys("day");
    assertThat(roster.at(utc("02-01T16:00"))).containsOnlyKeys("ana", "ben");
  }

  @Test
  void aRotationEnds() {
    var ended =
        new Rotation(
            List.of("ana"),
            BERLIN,
            LocalDateTime.parse("2027-01-01T01:00"),
            WEEK,
            Optional.of(LocalDateTime.parse("2027-01-10T01:00")),
            0,
            List.of());
    assertThat(shifts(roster(List.of(ended)), "01-01T00:00", "02-01T00:00"))
        .containsExactly("ana 01-01T00:00 01-10T00:00");
  }

  @Test
  void overridesApplyOldestFirstAndReplaceOnlyWhoIsOnCall() {
    Roster roster =
        roster(
            List.of(rotation("2027-01-01T01:00", DAY, "ana", "ben")),
            override(2, "", "cy", "01-01T18:00", "01-01T20:00"),
            override(1, "cy", "ana", "01-01T12:00", "01-02T12:00"),
            override(3, "dee", "", "01-02T06:00", "01-02T07:00"));
    assertThat(shifts(roster, "01-01T00:00", "01-03T00:00"))
        .containsExactly(
            "ana 01-01T00:00 01-01T12:00",
            "cy 01-01T12:00 01-01T18:00",
            "cy 01-01T20:00 01-02T00:00",
            "ben 01-02T00:00 01-03T00:00",
            "dee 01-02T06:00 01-02T07:00");
  }

  @Test
  void aDeletedOverrideStillExplainsThePast() {
    Roster roster =
        roster(
            List.of(),
            override(1, "cy", "", "01-01T12:00", "01-02T12:00").deleted(utc("01-01T13:00")));
    assertThat(shifts(roster, "01-01T00:00", "01-03T00:00"))
        .containsExactly("cy 01-01T12:00 01-01T13:00");
  }

  @Test
  void nextIsADifferentPerson() {
    assertThat(
            roster(List.of(rotation("2027-01-01T01:00", DAY, "ana", "ana", "ben")))
                .next(utc("01-01T12:00")))
        .containsExactly("ben");
    assertThat(roster(List.of(rotation("2027-01-01T01:00", DAY, "ana"))).next(utc("01-01T12:00")))
        .isEmpty();
  }

  @Test
  void anOverrideSurvivesItsEncoding() {
    var schema = OverrideSchema.MAP;
    ShiftOverride value = override(1, "", "ana", "01-01T12:00", "01-02T12:00");
    assertThat(List.of(value, value.deleted(utc("01-01T13:00"))))
        .allMatch(each -> schema.values().decode(schema.values().encode(each)).equals(each));
  }

  /// Shifts and their starts come from the boundaries alone, so a missing one would show here.
  @Test
  void boundariesAgreeWithEveryMinuteAroundBothClockChanges() {
    var random = new Random(1);
    for (int run = 0; run < 40; run++) {
      int opens = random.nextInt(240);
      Roster roster =
          roster(
              List.of(
                  rotation(
                      "2027-03-01T02:30",
                      Duration.ofMinutes(10 + random.nextInt(300)),
                      "ana",
                      "ben",
                      "cy"),
                  daily(opens, opens + 1 + random.nextInt(120), "night")));
      Instant from = utc(run % 2 == 0 ? "03-27T18:00" : "10-30T18:00");
      Instant until = from.plus(Duration.ofHours(12));
      List<Shift> shifts = roster.shifts(from, until);
      for (int minute = 0; minute < 12 * 60; minute++) {
        Instant at = from.plusSeconds(60L * minute);
        List<Shift> running =
            shifts.stream()
                .filter(each -> !each.startsAt().isAfter(at) && each.endsAt().isAfter(at))
                .toList();
        Set<String> people = running.stream().map(Shift::person).collect(Collectors.toSet());
        assertThat(people).as("run %d at %s", run, at).isEqualTo(roster.at(at).keySet());
        assertThat(roster.since(from, at, people::equals)).isEqualTo(running.getFirst().startsAt());
      }
    }
  }
}
