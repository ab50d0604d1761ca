package tocsin.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.alerts.AlertSchema;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.outbox.OutboxEntry.State;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `outbox`. The newest write wins. Settled entries are kept for an hour, so
/// that a returning member does not restore them.
public final class OutboxSchema implements MapSchema<LogKey, OutboxEntry> {
  /// The retention of open entries, which exceeds any deadline.
  public static final Duration KEEP_OPEN = Duration.ofDays(14);

  private static final int VERSION = 1;
  private static final Duration KEEP_SETTLED = Duration.ofHours(1);
  private static final Codec<Alert> ALERTS = new AlertSchema(Duration.ZERO).values();

  @Override
  public String name() {
    return "outbox";
  }

  @Override
  public Codec<LogKey> keys() {
    return new LogSchema().keys();
  }

  @Override
  public Codec<OutboxEntry> values() {
    return new Values();
  }

  @Override
  public Duration longestAbsence() {
    return KEEP_SETTLED;
  }

  @Override
  public Instant expiresAt(LogKey key, OutboxEntry entry) {
    boolean settled = entry.state() == State.SETTLED && entry.ends().isEmpty();
    return entry.lastAt().plus(settled ? KEEP_SETTLED : KEEP_OPEN);
  }

  private static final class Values implements Codec<OutboxEntry> {
    @Override
    public byte[] encode(OutboxEntry entry) {
      var fields =
          new FieldWriter(VERSION)
              .text(entry.state().name())
              .instant(entry.since())
              .instant(entry.lastAt())
              .number(entry.attempts());
      write(fields, entry.firing());
      write(fields, entry.resolved());
      fields.text(entry.reason()).text(entry.cause()).number(entry.ends().size());
      entry.ends().forEach(alert -> fields.block(ALERTS.encode(alert)));
      return fields.bytes();
    }

    private static void write(FieldWriter fields, Set<Fingerprint> ids) {
      fields.number(ids.size());
      ids.stream().sorted().forEach(id -> fields.fixed(id.bits()));
    }

    @Override
    public OutboxEntry decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      var entry =
          new OutboxEntry(
              State.valueOf(fields.text()),
              fields.instant(),
              fields.instant(),
              (int) fields.number(),
              ids(fields),
              ids(fields),
              fields.text(),
              fields.text(),
              alerts(fields));
      fields.end();
      return entry;
    }

    private static Set<Fingerprint> ids(FieldReader fields) {
      int count = fields.count(Long.BYTES);
      Set<Fingerprint> ids = HashSet.newHashSet(count);
      for (int i = 0; i < count; i++) {
        ids.add(new Fingerprint(fields.fixed()));
      }
      return ids;
    }

    private static List<Alert> alerts(FieldReader fields) {
      int count = fields.count(1);
      var alerts = new ArrayList<Alert>();
      for (int i = 0; i < count; i++) {
        alerts.add(ALERTS.decode(fields.block()));
      }
      return alerts;
    }
  }
}
