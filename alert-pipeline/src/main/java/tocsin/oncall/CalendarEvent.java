package tocsin.oncall;

import java.time.Instant;
import java.util.List;

/// One occurrence in a calendar. It keeps the calendar's words, so that a new alias applies without
/// a fetch.
///
/// @param attendees their addresses and names
public record CalendarEvent(
    Instant startsAt, Instant endsAt, String title, List<String> attendees) {
  public CalendarEvent {
    attendees = List.copyOf(attendees);
  }
}
