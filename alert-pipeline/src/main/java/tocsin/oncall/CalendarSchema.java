package tocsin.oncall;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `on-call-calendars`: by schedule, the last calendar that could be read. The
/// last write wins.
public final class CalendarSchema
    implements MapSchema<String, CalendarSchema.Content>, Codec<CalendarSchema.Content> {
  private static final int VERSION = 1;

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

  @Override
  public String name() {
    return "on-call-calendars";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<Content> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(String schedule, Content value) {
    return value.until();
  }

  @Override
  public byte[] encode(Content value) {
    FieldWriter out = new FieldWriter(VERSION).instant(value.until()).number(value.events().size());
    for (CalendarEvent event : value.events()) {
      out.instant(event.startsAt()).instant(event.endsAt()).text(event.title());
      write(event.attendees(), out);
    }
    write(value.warnings(), out);
    return out.bytes();
  }

  private static void write(List<String> texts, FieldWriter out) {
    out.number(texts.size());
    texts.forEach(out::text);
  }

  @Override
  public Content decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    Instant until = in.instant();
    var events = new ArrayList<CalendarEvent>();
    for (int left = in.count(1); left > 0; left--) {
      events.add(new CalendarEvent(in.instant(), in.instant(), in.text(), texts(in)));
    }
    var value = new Content(until, events, texts(in));
    in.end();
    return value;
  }

  private static List<String> texts(FieldReader in) {
    var texts = new ArrayList<String>();
    for (int left = in.count(1); left > 0; left--) {
      texts.add(in.text());
    }
    return texts;
  }
}
