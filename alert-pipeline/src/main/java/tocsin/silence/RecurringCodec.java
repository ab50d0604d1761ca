package tocsin.silence;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

/// The stored form of a [RecurringSilence].
final class RecurringCodec {
  private static final int VERSION = 1;

  private RecurringCodec() {}

  static byte[] encode(RecurringSilence silence) {
    var out = new FieldWriter(VERSION).text(silence.name());
    MatcherCodec.write(out, silence.matchers());
    out.number(silence.schedule().intervals().size());
    for (TimeInterval each : silence.schedule().intervals()) {
      List.of(each.times(), each.weekdays(), each.daysOfMonth(), each.months(), each.years())
          .forEach(field -> write(out, field));
      out.text(each.location().getId());
    }
    return out.text(silence.createdBy()).text(silence.comment()).bytes();
  }

  private static void write(FieldWriter out, Optional<List<Range>> field) {
    out.flag(field.isPresent());
    field.ifPresent(ranges -> {
      out.number(ranges.size());
      ranges.forEach(range -> out.signed(range.begin()).signed(range.end()));
    });
  }

  static RecurringSilence decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var silence =
        new RecurringSilence(in.text(), MatcherCodec.read(in), schedule(in), in.text(), in.text());
    in.end();
    return silence;
  }

  private static SilenceWindows schedule(FieldReader in) {
    var intervals = new ArrayList<TimeInterval>();
    for (int left = in.count(6); left > 0; left--) {
      intervals.add(
          new TimeInterval(
              ranges(in), ranges(in), ranges(in), ranges(in), ranges(in), zone(in.text())));
    }
    return new SilenceWindows(intervals);
  }

  private static Optional<List<Range>> ranges(FieldReader in) {
    if (!in.flag()) {
      return Optional.empty();
    }
    var ranges = new ArrayList<Range>();
    for (int left = in.count(2); left > 0; left--) {
      ranges.add(new Range((int) in.signed(), (int) in.signed()));
    }
    return Optional.of(ranges);
  }

  private static ZoneId zone(String id) {
    try {
      return ZoneId.of(id);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("unknown time zone " + id, e);
    }
  }
}
