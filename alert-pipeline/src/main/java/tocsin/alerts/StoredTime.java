package tocsin.alerts;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// An instant with its UTC offset, in the two fields that release 0.1.0 uses for the instant alone.
/// The offset is moved from the seconds into the nanoseconds. That release adds both fields, and so
/// reads the same instant.
record StoredTime(Instant instant, ZoneOffset offset) {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  void write(FieldWriter into) {
    int shift = offset.getTotalSeconds();
    into.signed(instant.getEpochSecond() - shift)
        .number(instant.getNano() + shift * NANOS_PER_SECOND);
  }

  static StoredTime read(FieldReader fields) {
    long seconds = fields.signed();
    long nanos = fields.number();
    try {
      int shift = Math.toIntExact(Math.floorDiv(nanos, NANOS_PER_SECOND));
      return new StoredTime(
          Instant.ofEpochSecond(seconds, nanos),
          shift == 0 ? ZoneOffset.UTC : ZoneOffset.ofTotalSeconds(shift));
    } catch (DateTimeException | ArithmeticException e) {
      throw new IllegalArgumentException("invalid time: " + seconds + " s " + nanos + " ns", e);
    }
  }
}
