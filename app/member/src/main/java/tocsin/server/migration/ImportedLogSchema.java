package tocsin.server.migration;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `imported-nflog`. The later notification wins, whichever member imports last.
public final class ImportedLogSchema implements MapSchema<LogKey, ImportedEntry> {
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "imported-nflog";
  }

  @Override
  public Codec<LogKey> keys() {
    return new LogSchema().keys();
  }

  @Override
  public Codec<ImportedEntry> values() {
    return new Values();
  }

  @Override
  public Versioned<ImportedEntry> merge(Versioned<ImportedEntry> a, Versioned<ImportedEntry> b) {
    int order = a.value().at().compareTo(b.value().at());
    if (order == 0) {
      return MapSchema.super.merge(a, b);
    }
    return order > 0 ? a : b;
  }

  @Override
  public Instant expiresAt(LogKey key, ImportedEntry entry) {
    return entry.expiresAt();
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  private static final class Values implements Codec<ImportedEntry> {
    @Override
    public byte[] encode(ImportedEntry entry) {
      FieldWriter out = new FieldWriter(VERSION).instant(entry.at());
      for (Set<Long> hashes : List.of(entry.firing(), entry.resolved())) {
        out.number(hashes.size());
        hashes.stream().sorted().forEach(out::fixed);
      }
      return out.texts(entry.receiverData()).instant(entry.expiresAt()).bytes();
    }

    @Override
    public ImportedEntry decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      var entry = new ImportedEntry(in.instant(), hashes(in), hashes(in), in.texts(), in.instant());
      in.end();
      return entry;
    }

    private static Set<Long> hashes(FieldReader in) {
      return Stream.generate(in::fixed)
          .limit(in.count(Long.BYTES))
          .collect(Collectors.toUnmodifiableSet());
    }
  }
}
