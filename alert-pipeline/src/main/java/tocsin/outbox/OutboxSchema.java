package tocsin.outbox;

import java.time.Duration;
import tocsin.alerts.AlertSchema;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.outbox.OutboxEntry.State;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `outbox`. The newest write wins. Settled entries are kept for an hour, so
/// that a returning member does not restore them.
public final class OutboxSchema {
  /// The retention of open entries, which exceeds any deadline.
  public static final Duration KEEP_OPEN = Duration.ofDays(14);

  private static final Duration KEEP_SETTLED = Duration.ofHours(1);

  public static final MapSchema<LogKey, OutboxEntry> MAP =
      MapSchema.of(
              "outbox",
              Sync.AWAITED,
              LogSchema.KEYS,
              Codec.of(1, OutboxSchema::write, OutboxSchema::read))
          .expiring((_, entry) -> entry.lastAt().plus(retention(entry)))
          .survivingAbsenceOf(KEEP_SETTLED);

  private OutboxSchema() {}

  private static Duration retention(OutboxEntry entry) {
    return entry.state() == State.SETTLED && entry.ends().isEmpty() ? KEEP_SETTLED : KEEP_OPEN;
  }

  private static void write(FieldWriter out, OutboxEntry entry) {
    out.text(entry.state().name()).instant(entry.since()).instant(entry.lastAt());
    out.number(entry.attempts()).fingerprints(entry.firing()).fingerprints(entry.resolved());
    out.text(entry.reason()).text(entry.cause());
    out.list(entry.ends(), alert -> AlertSchema.EMBEDDED.write(alert, out));
  }

  private static OutboxEntry read(FieldReader in) {
    return new OutboxEntry(
        State.valueOf(in.text()),
        in.instant(),
        in.instant(),
        (int) in.number(),
        in.fingerprints(),
        in.fingerprints(),
        in.text(),
        in.text(),
        in.list(() -> AlertSchema.EMBEDDED.decode(in.block())));
  }
}
