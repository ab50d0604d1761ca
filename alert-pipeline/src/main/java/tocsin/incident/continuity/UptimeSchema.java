package tocsin.incident.continuity;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import tocsin.nflog.NotificationLog;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `uptime`: the periods in which any member ran, by their start. The later end
/// wins.
public final class UptimeSchema implements MapSchema<Instant, UptimeSchema.Period> {
  private static final int VERSION = 1;

  private static final Comparator<Period> ORDER =
      Comparator.comparing((Period period) -> period.backup().orElse(Instant.MIN))
          .thenComparing(Period::end);

  /// A time without a long gap.
  ///
  /// @param backup when the backup was taken, if the period began with a restore
  public record Period(Instant end, Optional<Instant> backup) {}

  @Override
  public String name() {
    return "uptime";
  }

  @Override
  public Codec<Instant> keys() {
    return new Codec<>() {
      @Override
      public byte[] encode(Instant start) {
        return new FieldWriter(VERSION).instant(start).bytes();
      }

      @Override
      public Instant decode(byte[] bytes) {
        var in = new FieldReader(bytes, VERSION);
        Instant start = in.instant();
        in.end();
        return start;
      }
    };
  }

  @Override
  public Codec<Period> values() {
    return new Codec<>() {
      @Override
      public byte[] encode(Period period) {
        var out = new FieldWriter(VERSION).instant(period.end()).flag(period.backup().isPresent());
        period.backup().ifPresent(out::instant);
        return out.bytes();
      }

      @Override
      public Period decode(byte[] bytes) {
        var in = new FieldReader(bytes, VERSION);
        var period =
            new Period(in.instant(), in.flag() ? Optional.of(in.instant()) : Optional.empty());
        in.end();
        return period;
      }
    };
  }

  @Override
  public Versioned<Period> merge(Versioned<Period> a, Versioned<Period> b) {
    int order = ORDER.compare(a.value(), b.value());
    if (order == 0) {
      return MapSchema.super.merge(a, b);
    }
    return order > 0 ? a : b;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  /// A period outlasts the log entries that were written in it.
  @Override
  public Instant expiresAt(Instant start, Period period) {
    return period.end().plus(NotificationLog.REMEMBERED.multipliedBy(2));
  }
}
