package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleStateSchema;

/// The replicated map `rule-ledger`. A closed entry wins against an open one, and otherwise the
/// last write does. If both sides of a partition have resolved an entry, the first resolution wins:
/// it has ended the incident for the receivers, so the second covers no later one.
public final class LedgerSchema {
  /// An open entry is written again when it is this old, long before it expires.
  public static final Duration RENEWAL = Duration.ofDays(1);

  private static final Duration OPEN_RETENTION = Duration.ofDays(5);

  /// Longer than a rewind reaches, so that it finds no incident that the ledger has forgotten.
  private static final Duration CLOSED_RETENTION = Duration.ofHours(6);

  private static final Comparator<LedgerEntry> PRECEDENCE =
      Comparator.comparing((LedgerEntry entry) -> !entry.isOpen())
          .thenComparing(
              entry -> entry.wasResolved() ? entry.updatedAt() : Instant.MAX,
              Comparator.reverseOrder());

  private static final Codec<Key> KEYS =
      Codec.of(
          1,
          (out, key) -> out.block(RuleStateSchema.MAP.keys().encode(key.alert())).instant(key.id()),
          in -> new Key(RuleStateSchema.MAP.keys().decode(in.block()), in.instant()));

  private static final Codec<LedgerEntry> VALUES =
      Codec.of(
          1,
          LedgerSchema::write,
          in ->
              new LedgerEntry(
                  in.instant(), in.instant(), in.instant(), in.flag(), status(in), in.instant()));

  public static final MapSchema<Key, LedgerEntry> MAP =
      MapSchema.of("rule-ledger", Sync.BACKGROUND, KEYS, VALUES)
          .expiring((_, value) ->
              value.updatedAt().plus(value.isOpen() ? OPEN_RETENTION : CLOSED_RETENTION))
          .greatestBy(PRECEDENCE);

  public record Key(RuleAlertKey alert, Instant id) {}

  private LedgerSchema() {}

  private static void write(FieldWriter out, LedgerEntry value) {
    out.instant(value.id())
        .instant(value.start())
        .instant(value.openedAt())
        .flag(value.fromBacklog());
    switch (value.status()) {
      case LedgerEntry.Open() -> out.number(0);
      case LedgerEntry.Held(Instant end, Instant until) ->
          out.number(1).instant(end).instant(until);
      case LedgerEntry.Closed(Instant end, boolean withdrawn) ->
          out.number(2).instant(end).flag(withdrawn);
    }
    out.instant(value.updatedAt());
  }

  private static LedgerEntry.Status status(FieldReader in) {
    long kind = in.number();
    return switch (Math.clamp(kind, -1, 3)) {
      case 0 -> new LedgerEntry.Open();
      case 1 -> new LedgerEntry.Held(in.instant(), in.instant());
      case 2 -> new LedgerEntry.Closed(in.instant(), in.flag());
      default -> throw new IllegalArgumentException("unknown ledger status " + kind);
    };
  }
}
