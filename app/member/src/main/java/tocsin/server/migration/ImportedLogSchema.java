package tocsin.server.migration;

import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `imported-nflog`. The later notification wins, whichever member imports last.
public final class ImportedLogSchema {
  private static final Codec<ImportedEntry> VALUES =
      Codec.of(
          1,
          (out, entry) -> {
            out.instant(entry.at()).list(new TreeSet<>(entry.firing()), out::fixed);
            out.list(new TreeSet<>(entry.resolved()), out::fixed);
            out.texts(entry.receiverData()).instant(entry.expiresAt());
          },
          in ->
              new ImportedEntry(
                  in.instant(),
                  Set.copyOf(in.list(in::fixed)),
                  Set.copyOf(in.list(in::fixed)),
                  in.texts(),
                  in.instant()));

  public static final MapSchema<LogKey, ImportedEntry> MAP =
      MapSchema.of("imported-nflog", Sync.BACKGROUND, LogSchema.KEYS, VALUES)
          .expiring((_, entry) -> entry.expiresAt())
          .greatestBy(Comparator.comparing(ImportedEntry::at));

  private ImportedLogSchema() {}
}
