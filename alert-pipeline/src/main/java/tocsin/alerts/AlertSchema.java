package tocsin.alerts;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `alerts`. Each key has one writer, so the newest write wins. Resolved alerts
/// are kept so that they can still be notified after a full outage. Retention starts no earlier
/// than their arrival, because clients send end times far in the past.
public final class AlertSchema {
  /// For the alerts in the values of other maps.
  public static final Codec<Alert> EMBEDDED = of(Duration.ZERO).values();

  private AlertSchema() {}

  /// Keeps alerts for `keepResolved` after they resolve.
  public static MapSchema<AlertKey, Alert> of(Duration keepResolved) {
    return of(keepResolved, AlertPool.small());
  }

  /// The same with a pool that interns decoded labels and annotations.
  public static MapSchema<AlertKey, Alert> of(Duration keepResolved, AlertPool pool) {
    Codec<AlertKey> keys =
        Codec.of(
            1,
            (out, key) -> out.fixed(key.bits()).text(key.source()),
            in -> new AlertKey(in.fixed(), in.text(pool.texts())));
    Codec<Alert> values = Codec.of(1, AlertSchema::write, reader(pool));
    return MapSchema.of("alerts", Sync.AWAITED, keys, values)
        .expiring(
            (_, alert) -> Instants.later(alert.endsAt(), alert.updatedAt()).plus(keepResolved))
        .survivingAbsenceOf(Duration.ofHours(1));
  }

  private static void write(FieldWriter out, Alert alert) {
    out.labels(alert.labels()).labels(alert.annotations());
    new StoredTime(alert.startsAt(), alert.offsets().start()).write(out);
    new StoredTime(alert.endsAt(), alert.offsets().end()).write(out);
    out.instant(alert.updatedAt()).text(alert.generatorUrl()).flag(alert.timedOut());
  }

  private static Function<FieldReader, Alert> reader(AlertPool pool) {
    return in -> {
      Labels labels = in.labels(pool.texts());
      var annotations = new String[2 * in.count(2)];
      Arrays.setAll(annotations, _ -> in.text(pool.texts()));
      StoredTime start = StoredTime.read(in);
      StoredTime end = StoredTime.read(in);
      Instant updatedAt = in.instant();
      var kept = pool.keep(labels, Labels.annotations(annotations), in.text(pool.texts()));
      return new Alert(kept, start.instant(), end.instant(), updatedAt, in.flag())
          .withOffsets(start.offset(), end.offset());
    };
  }
}
