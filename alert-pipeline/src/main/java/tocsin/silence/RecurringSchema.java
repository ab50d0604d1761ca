package tocsin.silence;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.function.BinaryOperator;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `recurring-silences`. The highest version wins, so a member that schedules an
/// occurrence cannot undo a concurrent edit or deletion.
public final class RecurringSchema {
  /// Outlasts every occurrence, so that a reused name cannot reuse the ID of an expired one.
  private static final Duration TOMBSTONE_RETENTION = SilenceWindows.MAX_WINDOW.multipliedBy(2);

  private static final Comparator<RecurringEntry> ORDER =
      Comparator.comparing(RecurringEntry::version)
          .thenComparing(RecurringEntry::scheduledUntil)
          .thenComparing(RecurringEntry::updatedAt);

  private static final Codec<RecurringEntry> VALUES =
      Codec.of(
          1,
          (out, entry) -> {
            out.block(RecurringCodec.encode(entry.definition())).text(entry.status().name());
            out.number(entry.revision()).instant(entry.updatedAt()).instant(entry.scheduledUntil());
          },
          in ->
              new RecurringEntry(
                  RecurringCodec.decode(in.block()),
                  RecurringEntry.Status.valueOf(in.text()),
                  in.number(),
                  in.instant(),
                  in.instant()));

  public static final MapSchema<String, RecurringEntry> MAP =
      MapSchema.of("recurring-silences", Sync.AWAITED, Codec.TEXT, VALUES)
          .expiring((_, entry) ->
              entry.status() == RecurringEntry.Status.DELETED
                  ? entry.updatedAt().plus(TOMBSTONE_RETENTION)
                  : Instant.MAX)
          .joinedBy(BinaryOperator.maxBy(ORDER))
          .with(Trait.REFUSED_WITHOUT_DISK);

  private RecurringSchema() {}
}
