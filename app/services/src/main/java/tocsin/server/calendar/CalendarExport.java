package tocsin.server.calendar;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import net.fortuna.ical4j.util.Strings;
import tocsin.oncall.Roster;
import tocsin.oncall.Shift;

/// Writes the shifts of a schedule as an iCalendar file, with titles that Tocsin can read again.
public final class CalendarExport {
  private static final Duration PAST = Duration.ofDays(31);
  private static final int MAX_LINE_BYTES = 75;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final StringBuilder text = new StringBuilder();

  private CalendarExport() {}

  /// The shifts from a month ago to a year ahead.
  ///
  /// @param person whose shifts; empty for everybody's
  /// @throws IllegalArgumentException if there are too many
  public static String of(Roster roster, Optional<String> person, Instant now) {
    String name = roster.schedule().name();
    Instant today = now.truncatedTo(ChronoUnit.DAYS);
    Instant from = today.minus(PAST);
    var file = new CalendarExport();
    file.lines(
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//Tocsin//On call//EN",
        "X-WR-CALNAME:" + escaped("On call: " + name));
    for (Shift shift : roster.shifts(from, today.plus(Roster.HORIZON))) {
      if (person.map(shift.person()::equals).orElse(true)) {
        // The start of a shift that is cut off moves each day.
        String identity =
            String.join(
                "\n",
                name,
                shift.person(),
                shift.startsAt().equals(from) ? "" : shift.startsAt().toString());
        file.lines(
            "BEGIN:VEVENT",
            "UID:" + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)),
            "DTSTAMP:" + TIME.format(now),
            "DTSTART:" + TIME.format(shift.startsAt()),
            "DTEND:" + TIME.format(shift.endsAt()),
            "SUMMARY:" + escaped("On Call - " + shift.person() + " - " + name),
            "TRANSP:TRANSPARENT",
            "END:VEVENT");
      }
    }
    file.lines("END:VCALENDAR");
    return file.text.toString();
  }

  private static String escaped(String value) {
    return Strings.escape(value.replaceAll("\\p{Cntrl}", " "));
  }

  /// ical4j's `FoldingWriter` counts characters, but the limit of RFC 5545 is in bytes.
  private void lines(String... lines) {
    for (String line : lines) {
      int bytes = 0;
      for (int character : line.codePoints().toArray()) {
        int size = Character.toString(character).getBytes(StandardCharsets.UTF_8).length;
        if (bytes + size > MAX_LINE_BYTES) {
          text.append("\r\n ");
          bytes = 1;
        }
        text.appendCodePoint(character);
        bytes += size;
      }
      text.append("\r\n");
    }
  }
}
