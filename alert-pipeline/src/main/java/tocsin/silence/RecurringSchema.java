package tocsin.silence;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `recurring-silences`. The highest version wins, so a member that schedules an
/// occurrence cannot undo a concurrent edit or deletion.
public final class RecurringSchema implements MapSchema<String, RecurringEntry> {
  private static final int VERSION = 1;

  /// Outlasts every occurrence, so that a reused name cannot reuse the ID of an expired one.
  private static final Duration TOMBSTONE_RETENTION = SilenceWindows.MAX_WINDOW.multipliedBy(2);

  private static final Comparator<RecurringEntry> ORDER =
      Comparator.comparing(RecurringEntry::version)
          .thenComparing(RecurringEntry::scheduledUntil)
          .thenComparing(RecurringEntry::updatedAt);

  @Override
  public String name() {
    return "recurring-silences";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<RecurringEntry> values() {
    return new Values();
  }

  @Override
  public Versioned<RecurringEntry> merge(Versioned<RecurringEntry> a, Versioned<RecurringEntry> b) {
    return new Versioned<>(
        Collections.max(List.of(a.value(), b.value()), ORDER),
        Collections.max(List.of(a.stamp(), b.stamp())));
  }

  @Override
  public Instant expiresAt(String name, RecurringEntry entry) {
    return entry.status() == RecurringEntry.Status.DELETED
        ? entry.updatedAt().plus(TOMBSTONE_RETENTION)
        : Instant.MAX;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public boolean isRefusedWithoutDisk() {
    return true;
  }

  private static final class Values implements Codec<RecurringEntry> {
    @Override
    public byte[] encode(RecurringEntry entry) {
      return new FieldWriter(VERSION)
          .block(RecurringCodec.encode(entry.definition()))
          .text(entry.status().name())
          .number(entry.revision())
          .instant(entry.updatedAt())
          .instant(entry.scheduledUntil())
          .bytes();
    }

    @Override
    public RecurringEntry decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      var entry =
          new RecurringEntry(
              RecurringCodec.decode(in.block()),
              RecurringEntry.Status.valueOf(in.text()),
              in.number(),
              in.instant(),
              in.instant());
      in.end();
      return entry;
    }
  }
}
