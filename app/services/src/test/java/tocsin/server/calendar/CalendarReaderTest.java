package tocsin.server.calendar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.oncall.CalendarSchema;
import tocsin.oncall.CalendarSchema.Content;
import tocsin.oncall.Person;
import tocsin.oncall.Roster;
import tocsin.oncall.Rotation;
import tocsin.oncall.Schedule;
import tocsin.oncall.ScheduleProblem;

/// Lines are separated by `|`. Berlin's clocks change on 28 March 2027, and New York's on the 14th.
final class CalendarReaderTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final Instant FROM = Instant.parse("2027-03-01T00:00:00Z");
  private static final String GOOD = event("SUMMARY:ana|DTSTART;VALUE=DATE:20270328");
  private static final Map<String, Person> PEOPLE =
      Map.of(
          "ana", new Person("ana", List.of("Ana Ärden", "ana@example.org"), List.of()),
          "ben", new Person("ben", List.of("Brook, Ben"), List.of()));

  private static String event(String lines) {
    return "BEGIN:VEVENT|" + lines + "|END:VEVENT|";
  }

  private static Content read(String body) throws IOException {
    return readFile("BEGIN:VCALENDAR|" + body + "END:VCALENDAR");
  }

  private static Content readFile(String file) throws IOException {
    return CalendarReader.read(
        file.replace('|', '\n').getBytes(StandardCharsets.UTF_8),
        BERLIN,
        FROM,
        FROM.plus(Duration.ofDays(60)));
  }

  private static Roster roster(Content content, Rotation... rotations) {
    return new Roster(
        new Schedule(
            "db",
            Optional.empty(),
            BERLIN,
            "lead",
            List.of(rotations),
            PEOPLE,
            Schedule.Reporting.DEFAULT,
            Optional.of(new Schedule.Calendar(() -> 0, Duration.ZERO, content.events())),
            Optional.empty()),
        List.of());
  }

  /// Each as its start in UTC, its hours and its title.
  private static String text(Content content) {
    return content.events().stream()
        .map(each ->
            "%s %dh %s"
                .formatted(
                    each.startsAt().toString().substring(5, 13),
                    Duration.between(each.startsAt(), each.endsAt()).toHours(),
                    each.title())
                .strip())
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      textBlock =
          """
          DTSTART;VALUE=DATE:20270328 > 03-27T23 23h
          DTSTART:20270302T090000|DURATION:P1DT2H > 03-02T08 26h
          DTSTART;TZID=Europe/Berlin:20270315T090000|DTEND;TZID=Europe/Berlin:20270322T090000|RRULE:FREQ=WEEKLY;UNTIL=20270329 > 03-15T08 168h, 03-22T08 167h, 03-29T07 168h
          DTSTART:20260105T090000Z|DURATION:P1W|RRULE:FREQ=WEEKLY;UNTIL=20270301T085959Z > 02-22T09 168h
          DTSTART:20270301T090000Z|DURATION:PT1H|RRULE:FREQ=DAILY;COUNT=4|EXDATE:20270301T090000Z,20270303T090000Z|EXDATE;VALUE=DATE:20270304|RDATE:20270310T090000Z > 03-02T09 1h, 03-10T09 1h
          DTSTART;VALUE=DATE:20270302|RRULE:FREQ=DAILY;UNTIL=20270304T225959Z|EXDATE:20270302T230000Z > 03-01T23 24h, 03-03T23 24h
          DTSTART;TZID=Tokyo Standard Time:20270302T090000|DURATION:PT1H > 03-02T00 1h
          DTSTART;TZID="(UTC-05:00) Eastern Time (US & Canada)":20270302T090000|DURATION:PT1H > 03-02T14 1h
          """)
  void expandsAnEvent(String lines, String expected) throws IOException {
    Content content = read(event(lines));
    assertThat(text(content)).isEqualTo(expected);
    assertThat(content.warnings()).isEmpty();
    assertThat(CalendarSchema.MAP.values().decode(CalendarSchema.MAP.values().encode(content)))
        .isEqualTo(content);
  }

  @ParameterizedTest
  @CsvSource({
    "Europe/Berlin, 20270303T230000Z",
    "Europe/London, 20270303T230000Z",
    "Asia/Kolkata, 20270303T183000Z",
    "Pacific/Auckland, 20270303T110000Z",
    "America/New_York, 20270304T050000Z",
    "America/New_York, 20270304T000000Z",
    "Europe/Berlin, 20270304T120000Z",
    "Europe/Berlin, 20270304T225959Z",
    "Europe/Berlin, 20270304T235959Z",
    "Pacific/Auckland, 20270304T235959Z",
    "Asia/Tokyo, 20270304"
  })
  void anAllDaySeriesEndsWithItsLastDay(ZoneId zone, String until) throws IOException {
    String series = event("DTSTART;VALUE=DATE:20270302|RRULE:FREQ=DAILY;UNTIL=" + until);
    byte[] file =
        ("BEGIN:VCALENDAR|" + series + "END:VCALENDAR")
            .replace('|', '\n')
            .getBytes(StandardCharsets.UTF_8);
    assertThat(CalendarReader.read(file, zone, FROM, FROM.plus(Duration.ofDays(60))).events())
        .map(each -> each.startsAt().atZone(zone).getDayOfMonth())
        .containsExactly(2, 3, 4);
  }

  @Test
  void changedOccurrencesCountBeforeTheirSeriesAndWithoutOne() throws IOException {
    String file =
        event(
                "UID:1|SUMMARY:ben|RECURRENCE-ID:20270302T090000Z|DTSTART:20270302T120000Z|DURATION:PT1H")
            + event(
                "UID:1|SUMMARY:ana|DTSTART:20270301T090000Z|DURATION:PT1H|RRULE:FREQ=DAILY;COUNT=3|BEGIN:VALARM|SUMMARY:x|END:VALARM")
            + event("UID:1|RECURRENCE-ID:20270303T090000Z|STATUS:CANCELLED")
            + event(
                "UID:2|SUMMARY:old|RECURRENCE-ID:20270305T090000Z|DTSTART:20270305T090000Z|DURATION:PT1H")
            + event(
                "UID:2|SEQUENCE:1|SUMMARY:ben|RECURRENCE-ID:20270305T090000Z|DTSTART:20270305T090000Z|DURATION:PT1H");
    assertThat(text(read(file))).isEqualTo("03-01T09 1h ana, 03-02T12 1h ben, 03-05T09 1h ben");
  }

  /// The changes apply to Ana's five Mondays from 15 March, and `+` separates them.
  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      textBlock =
          """
          FROM:20270322T080000Z|SUMMARY:ben|DTSTART;TZID=Europe/Berlin:20270323T100000|DURATION:PT2H > 03-15T08 1h ana, 03-23T09 2h ben, 03-30T08 2h ben, 04-06T08 2h ben, 04-13T08 2h ben
          FROM:20270329T070000Z|STATUS:CANCELLED > 03-15T08 1h ana, 03-22T08 1h ana
          FROM;VALUE=DATE:20270405|SUMMARY:ben|DTSTART;VALUE=DATE:20270405 > 03-15T08 1h ana, 03-22T08 1h ana, 03-29T07 1h ana, 04-04T22 24h ben, 04-11T22 24h ben
          FROM:20270329T070000Z|SUMMARY:cy|DTSTART:20270329T070000Z|DURATION:PT1H+FROM:20270315T080000Z|SUMMARY:ben|DTSTART:20270315T080000Z|DURATION:PT1H+RECURRENCE-ID:20270405T070000Z|STATUS:CANCELLED > 03-15T08 1h ben, 03-22T08 1h ben, 03-29T07 1h cy, 04-12T07 1h cy
          """)
  void aChangeCanApplyToAllFollowingOccurrences(String changes, String expected)
      throws IOException {
    String series =
        event(
            "UID:1|SUMMARY:ana|DTSTART;TZID=Europe/Berlin:20270315T090000|DURATION:PT1H|RRULE:FREQ=WEEKLY;COUNT=5");
    String events =
        changes
            .replace("FROM", "RECURRENCE-ID;RANGE=THISANDFUTURE")
            .replace("+", "|END:VEVENT|BEGIN:VEVENT|UID:1|");
    Content content = read(series + event("UID:1|" + events));
    assertThat(text(content)).isEqualTo(expected);
    assertThat(content.warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"202701", "202707"})
  void aChangeCanMoveOccurrencesIntoThePeriod(String month) throws IOException {
    String series =
        "UID:1|DTSTART:%1$s01T090000Z|DURATION:PT1H|RRULE:FREQ=DAILY;UNTIL=%1$s02T090000Z";
    String change =
        "UID:1|RECURRENCE-ID;RANGE=THISANDFUTURE:%1$s01T090000Z|DTSTART:20270310T090000Z|DURATION:PT1H";
    assertThat(text(read((event(series) + event(change)).formatted(month))))
        .isEqualTo("03-10T09 1h, 03-11T09 1h");
  }

  @Test
  void usesTheZonesOfTheFileAndWarnsOfAnUndefinedOne() throws IOException {
    String zone =
        "BEGIN:VTIMEZONE|TZID:Own|BEGIN:STANDARD|DTSTART:16010101T020000|TZOFFSETFROM:-0400|TZOFFSETTO:-0500|RRULE:FREQ=YEARLY;BYDAY=1SU;BYMONTH=11|END:STANDARD|"
            + "BEGIN:DAYLIGHT|DTSTART:16010101T020000|TZOFFSETFROM:-0500|TZOFFSETTO:-0400|RRULE:FREQ=YEARLY;BYDAY=2SU;BYMONTH=3|END:DAYLIGHT|END:VTIMEZONE|";
    Content content =
        read(
            event("DTSTART;TZID=Own:20270313T090000|DURATION:PT1H|RRULE:FREQ=DAILY;COUNT=2")
                + zone
                + event("DTSTART;TZID=Lost:20270320T090000|DURATION:PT1H"));
    assertThat(text(content)).isEqualTo("03-13T14 1h, 03-14T13 1h, 03-20T08 1h");
    assertThat(content.warnings()).singleElement().asString().contains("Lost");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UID:1",
        "DTSTART:soon",
        "DTSTART:20271301",
        "DTSTART:20270302|DTEND:20270301",
        "DTSTART:20270302|RRULE:FREQ=OFTEN",
        "DTSTART:20270302T090000Z|RRULE:FREQ=SECONDLY"
      })
  void skipsAndReportsABadEvent(String lines) throws IOException {
    Content content = read(event("SUMMARY:ben|" + lines) + GOOD);
    assertThat(text(content)).isEqualTo("03-27T23 23h ana");
    assertThat(content.warnings()).singleElement().asString().contains("ben", "skipped");
  }

  @Test
  void refusesAFileThatIsNotAWholeCalendar() {
    assertThatThrownBy(() -> readFile("<html>Log in</html>")).hasMessageContaining("login page");
    assertThatThrownBy(() -> readFile("BEGIN:VCALENDAR|" + GOOD))
        .hasMessageContaining("incomplete");
    assertThatThrownBy(() -> read("VERSION:2.0|")).hasMessageContaining("no events");
    assertThatThrownBy(() -> read(event("UID:1"))).hasMessageContaining("no valid events");
    assertThatThrownBy(() -> read("BEGIN:VEVENT|".repeat(100_000))).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> read(event("DTSTART:19000101T000000Z|RRULE:FREQ=HOURLY")))
        .hasMessageContaining("too large");
    assertThatThrownBy(
            () -> read(event("DTSTART:20270301T000000Z|DURATION:PT1H|RRULE:FREQ=HOURLY").repeat(8)))
        .hasMessageContaining("too large");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      textBlock =
          """
          SUMMARY:ANA är| den|ATTENDEE;CN="Brook, Ben":mailto:x > [ana]
          SUMMARY:[L1] Brook\\, Ben > [ben]
          SUMMARY:On Call - Ana Ärden - Database - Primary > [ana]
          SUMMARY:Ana Ärden (user) is on call for schedule: db. > [ana]
          SUMMARY:Duty||ATTENDEE:MAILTO:ana@example.org|ATTENDEE;CN="Brook, Ben":mailto:x|ATTENDEE:cy > [ana, ben]
          SUMMARY:Anna > []
          """)
  void findsThePeopleOfAnEvent(String lines, String expected) throws IOException {
    assertThat(roster(read(event("DTSTART:20270301|" + lines))).at(FROM).keySet())
        .hasToString(expected);
  }

  @Test
  void theHighestLevelOfEventsAndRotationsIsOnCall() throws IOException {
    var rotation =
        new Rotation(
            List.of("ben"),
            BERLIN,
            LocalDateTime.of(2027, 1, 1, 0, 0),
            Duration.ofDays(7),
            Optional.empty(),
            1,
            List.of());
    Roster roster =
        roster(
            read(
                event("SUMMARY:ana|DTSTART:20270301")
                    + event("SUMMARY:[L1] ana|DTSTART:20270302")
                    + event("SUMMARY:[L2] ana|DTSTART:20270303")
                    + event("SUMMARY:[L3] Anna|DTSTART:20270304")),
            rotation);
    assertThat(
            IntStream.range(0, 4)
                .mapToObj(day -> roster.at(FROM.plus(Duration.ofDays(day))).keySet())
                .toList())
        .hasToString("[[ben], [ben, ana], [ana], [ben]]");
    assertThat(ScheduleProblem.of(roster, FROM))
        .singleElement()
        .asString()
        .contains("UNKNOWN_PERSON", "Anna");
  }

  @Test
  void anExportCanBeReadAgainAndKeepsItsIdentifiers() throws IOException {
    Roster roster = roster(read(GOOD + event("SUMMARY:ben|DTSTART:20270329")));
    String export = CalendarExport.of(roster, Optional.empty(), FROM);
    Instant until = FROM.plus(Duration.ofDays(60));
    assertThat(roster(readFile(export)).shifts(FROM, until))
        .hasSize(2)
        .isEqualTo(roster.shifts(FROM, until));
    String later = CalendarExport.of(roster, Optional.of("ben"), FROM.plus(Duration.ofDays(3)));
    assertThat(later.lines().filter(line -> line.startsWith("UID")))
        .singleElement()
        .isIn(export.lines().toList());
  }

  @Test
  void anAttendeeWhoDeclinedIsNotOnCall() throws IOException {
    Content content =
        read(
            event(
                "SUMMARY:Duty|DTSTART;VALUE=DATE:20270302|ATTENDEE;PARTSTAT=DECLINED;CN=ana:mailto:ana@example.org|ATTENDEE;PARTSTAT=TENTATIVE;CN=ben:mailto:b@example.org"));

    assertThat(roster(content).at(Instant.parse("2027-03-02T12:00:00Z"))).containsOnlyKeys("ben");
  }
}
