package tocsin.late.missed;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.TreeMap;
import tocsin.alert.Alert;
import tocsin.alerts.AlertSchema;
import tocsin.labels.Fingerprint;
import tocsin.late.missed.BacklogEntry.Phase;
import tocsin.late.missed.BacklogEntry.Skip;
import tocsin.notify.Muting;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `missed-incidents`. The later phase wins, and then the newest write.
public final class BacklogSchema implements MapSchema<BacklogEntry.Key, BacklogEntry> {
  private static final int VERSION = 1;
  private static final Codec<Alert> ALERTS = new AlertSchema(Duration.ZERO).values();

  private final Duration retention;

  /// A schema that keeps an entry for `retention` after its last change of phase.
  public BacklogSchema(Duration retention) {
    this.retention = retention;
  }

  @Override
  public String name() {
    return "missed-incidents";
  }

  @Override
  public Codec<BacklogEntry.Key> keys() {
    return new Keys();
  }

  @Override
  public Codec<BacklogEntry> values() {
    return new Values();
  }

  @Override
  public Versioned<BacklogEntry> merge(Versioned<BacklogEntry> a, Versioned<BacklogEntry> b) {
    int order = a.value().phase().compareTo(b.value().phase());
    if (order == 0) {
      return MapSchema.super.merge(a, b);
    }
    return order > 0 ? a : b;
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
  public Instant expiresAt(BacklogEntry.Key key, BacklogEntry entry) {
    return entry.since().plus(retention);
  }

  private static final class Keys implements Codec<BacklogEntry.Key> {
    @Override
    public byte[] encode(BacklogEntry.Key key) {
      return new FieldWriter(VERSION).fixed(key.alert().bits()).instant(key.startsAt()).bytes();
    }

    @Override
    public BacklogEntry.Key decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      var key = new BacklogEntry.Key(new Fingerprint(fields.fixed()), fields.instant());
      fields.end();
      return key;
    }
  }

  private static final class Values implements Codec<BacklogEntry> {
    @Override
    public byte[] encode(BacklogEntry entry) {
      var fields =
          new FieldWriter(VERSION)
              .block(ALERTS.encode(entry.alert()))
              .text(entry.phase().name())
              .instant(entry.since())
              .text(entry.owner())
              .number(entry.skips().size());
      new TreeMap<>(entry.skips())
          .forEach((route, skip) -> {
            fields.text(route).text(skip.cause().name()).number(skip.by().size());
            skip.by().forEach(fields::text);
            fields.text(skip.text());
          });
      return fields.bytes();
    }

    @Override
    public BacklogEntry decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      Alert alert = ALERTS.decode(fields.block());
      Phase phase = Phase.valueOf(fields.text());
      Instant since = fields.instant();
      String owner = fields.text();
      var skips = new HashMap<String, Skip>();
      for (int left = fields.count(1); left > 0; left--) {
        skips.put(fields.text(), skip(fields));
      }
      fields.end();
      return new BacklogEntry(alert, phase, since, owner, skips);
    }

    private static Skip skip(FieldReader fields) {
      Muting.Cause cause = Muting.Cause.valueOf(fields.text());
      var by = new ArrayList<String>();
      for (int left = fields.count(1); left > 0; left--) {
        by.add(fields.text());
      }
      return new Skip(cause, by, fields.text());
    }
  }
}
