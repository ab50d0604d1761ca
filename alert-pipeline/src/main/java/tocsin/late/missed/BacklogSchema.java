package tocsin.late.missed;

import com.google.common.collect.ImmutableBiMap;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import tocsin.alerts.AlertSchema;
import tocsin.late.missed.BacklogEntry.Phase;
import tocsin.late.missed.BacklogEntry.Skip;
import tocsin.notify.Muting;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `missed-incidents`. The later phase wins, and then the newest write.
public final class BacklogSchema {
  /// The format has only mutes, so these two stand for the other skips. Their words must not
  /// change.
  private static final ImmutableBiMap<Skip, Skip> STORED_AS =
      ImmutableBiMap.of(
          Skip.TOO_SHORT,
              Skip.muted(
                  Muting.Cause.MUTE_TIME, List.of("group_wait"), "it ended within group_wait"),
          Skip.NOTIFIED,
              Skip.muted(
                  Muting.Cause.MUTE_TIME, List.of("notified"), "it was notified as it began"));

  private static final Codec<BacklogEntry.Key> KEYS =
      Codec.of(
          1,
          (out, key) -> out.fingerprint(key.alert()).instant(key.startsAt()),
          in -> new BacklogEntry.Key(in.fingerprint(), in.instant()));

  private BacklogSchema() {}

  /// Keeps an entry for `retention` after its last change of phase.
  public static MapSchema<BacklogEntry.Key, BacklogEntry> of(Duration retention) {
    return MapSchema.of(
            "missed-incidents",
            Sync.BACKGROUND,
            KEYS,
            Codec.of(1, BacklogSchema::write, BacklogSchema::read))
        .expiring((_, entry) -> entry.since().plus(retention))
        .greatestBy(Comparator.comparing(BacklogEntry::phase))
        .with(Trait.PERISHABLE);
  }

  private static void write(FieldWriter out, BacklogEntry entry) {
    AlertSchema.EMBEDDED.write(entry.alert(), out);
    out.text(entry.phase().name()).instant(entry.since()).text(entry.owner());
    out.map(
        entry.skips(),
        (route, skip) -> {
          Skip stored = STORED_AS.getOrDefault(skip, skip);
          out.text(route)
              .text(stored.mute().orElseThrow().name())
              .list(stored.by(), out::text)
              .text(stored.text());
        });
  }

  private static BacklogEntry read(FieldReader in) {
    return new BacklogEntry(
        AlertSchema.EMBEDDED.decode(in.block()),
        Phase.valueOf(in.text()),
        in.instant(),
        in.text(),
        in.map(in::text, () -> skip(in)));
  }

  private static Skip skip(FieldReader in) {
    Skip stored = Skip.muted(Muting.Cause.valueOf(in.text()), in.list(in::text), in.text());
    return STORED_AS.inverse().getOrDefault(stored, stored);
  }
}
