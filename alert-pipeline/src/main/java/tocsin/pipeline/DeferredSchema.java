package tocsin.pipeline;

import java.time.Duration;
import tocsin.alerts.AlertSchema;
import tocsin.labels.Labels;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.notify.Notification;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `deferred-recipients`: the last notification of a key, addressed to the
/// recipients that still lack it. The last write wins, and its member retries.
public final class DeferredSchema {
  /// Outlasts the longest deadline that the outbox can have.
  private static final Duration RETENTION = Duration.ofDays(7).plusHours(1);

  public static final MapSchema<LogKey, Notification> MAP =
      MapSchema.of(
              "deferred-recipients",
              Sync.BACKGROUND,
              LogSchema.KEYS,
              Codec.of(1, DeferredSchema::write, DeferredSchema::read))
          .expiring((_, value) -> value.now().plus(RETENTION));

  private DeferredSchema() {}

  private static void write(FieldWriter out, Notification value) {
    out.text(value.groupKey()).text(value.receiver());
    out.texts(value.groupLabels().toMap()).texts(value.routeLabels().toMap());
    out.list(value.alerts(), alert -> AlertSchema.EMBEDDED.write(alert, out));
    out.text(value.reason()).instant(value.now());
    out.texts(value.receiverData()).text(value.idempotencyKey());
  }

  private static Notification read(FieldReader in) {
    return new Notification(
        in.text(),
        in.text(),
        Labels.of(in.texts()),
        Labels.of(in.texts()),
        in.list(() -> AlertSchema.EMBEDDED.decode(in.block())),
        in.text(),
        in.instant(),
        in.texts(),
        in.text());
  }
}
