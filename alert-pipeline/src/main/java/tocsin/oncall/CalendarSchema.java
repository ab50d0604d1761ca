package tocsin.oncall;

import java.time.Instant;
import java.util.List;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `on-call-calendars`: by schedule, the last calendar that could be read. The
/// last write wins.
public final class CalendarSchema {
  public static final MapSchema<String, Content> MAP =
      MapSchema.of(
              "on-call-calendars",
              Sync.AWAITED,
              Codec.TEXT,
              Codec.of(1, CalendarSchema::write, CalendarSchema::read))
          .expiring((_, value) -> value.until());

  /// The occurrences of a period.
  ///
  /// @param until the end of that period
  /// @param warnings about events that were skipped, or whose zone was guessed
  public record Content(Instant until, List<CalendarEvent> events, List<String> warnings) {
    public Content {
      events = List.copyOf(events);
      warnings = List.copyOf(warnings);
    }
  }

  private CalendarSchema() {}

  private static void write(FieldWriter out, Content value) {
    out.instant(value.until());
    out.list(
        value.events(),
        each ->
            out.instant(each.startsAt())
                .instant(each.endsAt())
                .text(each.title())
                .list(each.attendees(), out::text));
    out.list(value.warnings(), out::text);
  }

  private static Content read(FieldReader in) {
    return new Content(
        in.instant(),
        in.list(() -> new CalendarEvent(in.instant(), in.instant(), in.text(), in.list(in::text))),
        in.list(in::text));
  }
}
