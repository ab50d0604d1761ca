package tocsin.late.hidden;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import tocsin.alerts.AlertKey;
import tocsin.alerts.AlertSchema;
import tocsin.labels.Labels;
import tocsin.late.hold.Period;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `rechecks`, by alert and the member that asks for one. The last write wins.
public final class RecheckSchema implements MapSchema<AlertKey, Recheck>, Codec<Recheck> {
  private static final int VERSION = 1;

  /// A member that is away for longer may repeat a search, which finds nothing new.
  private static final Duration DONE_RETENTION = Duration.ofMinutes(5);

  private final Duration retention;
  private final Codec<AlertKey> keys = new AlertSchema(Duration.ZERO).keys();

  /// A schema that keeps a pending entry for `retention` after its last change.
  public RecheckSchema(Duration retention) {
    this.retention = retention;
  }

  @Override
  public String name() {
    return "rechecks";
  }

  @Override
  public Codec<AlertKey> keys() {
    return keys;
  }

  @Override
  public Codec<Recheck> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public boolean outlastsAbsence() {
    return false;
  }

  @Override
  public Instant expiresAt(AlertKey key, Recheck value) {
    return value.writtenAt().plus(value.isPending() ? retention : DONE_RETENTION);
  }

  @Override
  public byte[] encode(Recheck value) {
    var out = new FieldWriter(VERSION).labels(value.labels()).number(value.doubted().size());
    value.doubted().forEach(each -> out.instant(each.start()).instant(each.end()));
    return out.instant(value.from()).instant(value.writtenAt()).bytes();
  }

  @Override
  public Recheck decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    Labels labels = Labels.of(in.texts());
    var doubted = new ArrayList<Period>();
    for (int left = in.count(2); left > 0; left--) {
      doubted.add(new Period(in.instant(), in.instant()));
    }
    var value = new Recheck(labels, doubted, in.instant(), in.instant());
    in.end();
    return value;
  }
}
