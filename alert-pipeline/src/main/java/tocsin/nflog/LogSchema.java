package tocsin.nflog;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

/// The replicated map `nflog`: the last notification of each key, with concurrent ones.
public final class LogSchema {
  /// Version 1 had no concurrent entries.
  private static final int VERSION = 2;

  public static final Codec<LogKey> KEYS =
      Codec.of(
          VERSION,
          (out, key) ->
              out.text(key.group())
                  .text(key.receiver())
                  .text(key.integration())
                  .number(key.index()),
          in -> new LogKey(in.text(), in.text(), in.text(), (int) in.number()));

  private static final Codec<LogEntry> ONE =
      Codec.of(VERSION, LogSchema::writeOne, LogSchema::readOne);

  public static final MapSchema<LogKey, SharedEntry> MAP =
      MapSchema.of(
              "nflog", Sync.AWAITED, KEYS, Codec.of(VERSION, LogSchema::write, LogSchema::read))
          .expiring((_, value) -> value.together().expiresAt())
          .merging((a, b) -> SharedEntry.joined(a, b, LogSchema::greater))
          .survivingAbsenceOf(Duration.ofHours(1));

  private LogSchema() {}

  private static LogEntry greater(LogEntry a, LogEntry b) {
    return Arrays.compareUnsigned(ONE.encode(a), ONE.encode(b)) >= 0 ? a : b;
  }

  private static void write(FieldWriter out, SharedEntry entry) {
    writeOne(out, entry.latest());
    out.list(
        entry.beside(),
        each -> writeOne(out.fixed(each.stamp().hlc()).text(each.stamp().member()), each.value()));
    out.map(entry.known(), (member, hlc) -> out.text(member).fixed(hlc));
  }

  private static void writeOne(FieldWriter out, LogEntry entry) {
    out.instant(entry.at()).fingerprints(entry.firing()).fingerprints(entry.resolved());
    out.fingerprints(entry.needsResolution())
        .texts(entry.receiverData())
        .instant(entry.expiresAt());
  }

  private static SharedEntry read(FieldReader in) {
    LogEntry latest = readOne(in);
    if (in.version() == 1) {
      return SharedEntry.first(latest);
    }
    List<Versioned<LogEntry>> beside =
        in.list(() -> {
          var stamp = new Stamp(in.fixed(), in.text());
          return new Versioned<>(readOne(in), stamp);
        });
    return new SharedEntry(latest, beside, in.map(in::text, in::fixed));
  }

  private static LogEntry readOne(FieldReader in) {
    return new LogEntry(
        in.instant(),
        in.fingerprints(),
        in.fingerprints(),
        in.version() == 1 ? Set.of() : in.fingerprints(),
        in.texts(),
        in.instant());
  }
}
