package tocsin.pipeline;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import tocsin.alert.Alert;
import tocsin.alerts.AlertSchema;
import tocsin.labels.Labels;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.notify.Notification;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `deferred-recipients`: the last notification of a key, addressed to the
/// recipients that still lack it. The last write wins, and its member retries.
public final class DeferredSchema implements MapSchema<LogKey, Notification>, Codec<Notification> {

  /// Outlasts the longest deadline that the outbox can have.
  private static final Duration RETENTION = Duration.ofDays(7).plusHours(1);

  private static final int VERSION = 1;
  private static final Codec<Alert> ALERTS = new AlertSchema(Duration.ZERO).values();

  @Override
  public String name() {
    return "deferred-recipients";
  }

  @Override
  public Codec<LogKey> keys() {
    return new LogSchema().keys();
  }

  @Override
  public Codec<Notification> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(LogKey key, Notification value) {
    return value.now().plus(RETENTION);
  }

  @Override
  public byte[] encode(Notification value) {
    FieldWriter out =
        new FieldWriter(VERSION)
            .text(value.groupKey())
            .text(value.receiver())
            .texts(value.groupLabels().toMap())
            .texts(value.routeLabels().toMap())
            .number(value.alerts().size());
    value.alerts().forEach(alert -> out.block(ALERTS.encode(alert)));
    return out.text(value.reason())
        .instant(value.now())
        .texts(value.receiverData())
        .text(value.idempotencyKey())
        .bytes();
  }

  @Override
  public Notification decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value =
        new Notification(
            in.text(),
            in.text(),
            Labels.of(in.texts()),
            Labels.of(in.texts()),
            alerts(in),
            in.text(),
            in.instant(),
            in.texts(),
            in.text());
    in.end();
    return value;
  }

  private static List<Alert> alerts(FieldReader in) {
    var alerts = new ArrayList<Alert>();
    for (int left = in.count(1); left > 0; left--) {
      alerts.add(ALERTS.decode(in.block()));
    }
    return alerts;
  }
}
