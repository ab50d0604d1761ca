package tocsin.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// One page of events, newest first.
///
/// @param next the cursor of the next older page, valid on every member; empty on the last page
public record EventPage(List<StoredEvent> events, String next) {
  /// A page of very large groups ends early.
  private static final int MAX_LISTED_ALERTS = 200_000;

  /// @param rescanFrom where the scan resumes, so that it recognizes duplicates of the previous
  ///   page's events
  private record Cursor(Instant rescanFrom, StoredEvent.Position last) {
    static final Cursor FIRST =
        new Cursor(Instant.MAX, new StoredEvent.Position(Instant.MAX, 0, 0, 0));

    static Cursor after(List<StoredEvent> page) {
      StoredEvent.Position last = page.getLast().position();
      return new Cursor(
          Collections.min(
                  List.of(page.getFirst().event().at(), last.at().plus(DuplicateFilter.WINDOW)))
              .plusNanos(1),
          last);
    }

    static Cursor parse(String text) {
      try {
        var fields = new FieldReader(Base64.getUrlDecoder().decode(text), 1);
        return new Cursor(
            fields.instant(),
            new StoredEvent.Position(
                fields.instant(), (int) fields.signed(), fields.number(), (int) fields.number()));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "cursor: expected the value of \"next\" from the previous page", e);
      }
    }

    String text() {
      var fields =
          new FieldWriter(1)
              .instant(rescanFrom)
              .instant(last.at())
              .signed(last.member())
              .number(last.segment())
              .number(last.offset());
      return Base64.getUrlEncoder().withoutPadding().encodeToString(fields.bytes());
    }
  }

  /// Reads up to `limit` events.
  ///
  /// @param cursor empty for the first page
  /// @throws IllegalArgumentException if the cursor is invalid
  public static EventPage read(EventStore store, EventQuery query, String cursor, int limit) {
    Cursor from = cursor.isEmpty() ? Cursor.FIRST : Cursor.parse(cursor);
    Iterator<StoredEvent> older =
        store
            .newest(query.before(from.rescanFrom()))
            .filter(stored -> stored.position().compareTo(from.last()) < 0)
            .iterator();
    var events = new ArrayList<StoredEvent>();
    int alerts = 0;
    while (events.size() < limit && alerts < MAX_LISTED_ALERTS && older.hasNext()) {
      events.add(older.next());
      alerts += events.getLast().event().alerts().size();
    }
    return new EventPage(events, older.hasNext() ? Cursor.after(events).text() : "");
  }
}
