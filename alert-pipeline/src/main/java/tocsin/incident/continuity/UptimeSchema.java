package tocsin.incident.continuity;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import tocsin.nflog.NotificationLog;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `uptime`: the periods in which any member ran, by their start. The later end
/// wins.
public final class UptimeSchema {
  private static final Comparator<Period> ORDER =
      Comparator.comparing((Period period) -> period.backup().orElse(Instant.MIN))
          .thenComparing(Period::end);

  private static final Codec<Period> VALUES =
      Codec.of(
          1,
          (out, period) -> out.instant(period.end()).optional(period.backup(), out::instant),
          in -> new Period(in.instant(), in.optional(in::instant)));

  /// A period outlasts the log entries that were written in it.
  public static final MapSchema<Instant, Period> MAP =
      MapSchema.of(
              "uptime",
              Sync.BACKGROUND,
              Codec.of(1, FieldWriter::instant, FieldReader::instant),
              VALUES)
          .expiring((_, period) -> period.end().plus(NotificationLog.REMEMBERED.multipliedBy(2)))
          .greatestBy(ORDER);

  /// A time without a long gap.
  ///
  /// @param backup when the backup was taken, if the period began with a restore
  public record Period(Instant end, Optional<Instant> backup) {}

  private UptimeSchema() {}
}
