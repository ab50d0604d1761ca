package tocsin.rules.time;

import io.airlift.compress.v3.xxhash.XxHash64JavaHasher;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;

/// A group's evaluation times. A hash of its file and name sets the offset within the interval,
/// exactly as in Prometheus.
public record Slots(long offsetNanos, Duration interval) {
  private static final BigInteger BILLION = BigInteger.valueOf(1_000_000_000L);

  public static Slots of(String file, String group, Duration interval) {
    long hash = hash(Labels.of("file", file, "name", group));
    return new Slots(Long.remainderUnsigned(hash, interval.toNanos()), interval);
  }

  /// The times of a group whose `phase`, if present, replaces the hash.
  public static Slots of(String file, String group, Optional<Duration> phase, Duration interval) {
    return phase
        .map(offset -> new Slots(Math.floorMod(offset.toNanos(), interval.toNanos()), interval))
        .orElseGet(() -> of(file, group, interval));
  }

  /// The last evaluation time at or before `at`.
  public Instant atOrBefore(Instant at) {
    BigInteger nanos =
        BigInteger.valueOf(at.getEpochSecond())
            .multiply(BILLION)
            .add(BigInteger.valueOf(at.getNano()));
    BigInteger shifted = nanos.subtract(BigInteger.valueOf(offsetNanos));
    BigInteger slot =
        shifted
            .subtract(shifted.mod(BigInteger.valueOf(interval.toNanos())))
            .add(BigInteger.valueOf(offsetNanos));
    BigInteger[] parts = slot.divideAndRemainder(BILLION);
    return Instant.ofEpochSecond(parts[0].longValueExact(), parts[1].longValueExact());
  }

  /// The first evaluation time, in whole milliseconds, that is not before `at`.
  public Instant atOrAfter(Instant at) {
    return millis(atOrBefore(millis(at).minusNanos(1)).plus(interval));
  }

  /// The evaluation times strictly between two instants, going back at most `most` intervals.
  public List<Instant> between(Instant after, Instant end, int most) {
    Instant reach = end.minus(interval.multipliedBy(most));
    Instant oldest = after.isBefore(reach) ? reach : after;
    var slots = new ArrayList<Instant>();
    for (Instant at = atOrBefore(oldest).plus(interval); at.isBefore(end); at = at.plus(interval)) {
      if (millis(at).isAfter(after)) {
        slots.add(millis(at));
      }
    }
    return slots;
  }

  /// Truncates to the precision of samples and stored alert state.
  public static Instant millis(Instant slot) {
    return slot.truncatedTo(ChronoUnit.MILLIS);
  }

  /// Prometheus's label set hash: xxHash64 over length-prefixed names and values.
  public static long hash(Labels labels) {
    var bytes = new ByteArrayOutputStream();
    labels.forEachLabel((name, value) -> {
      append(bytes, name);
      append(bytes, value);
    });
    byte[] encoded = bytes.toByteArray();
    return XxHash64JavaHasher.hash(encoded, 0, encoded.length, 0);
  }

  private static void append(ByteArrayOutputStream out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length < 255) {
      out.write(bytes.length);
    } else {
      out.write(255);
      out.write(bytes.length);
      out.write(bytes.length >>> 8);
      out.write(bytes.length >>> 16);
    }
    out.writeBytes(bytes);
  }
}
