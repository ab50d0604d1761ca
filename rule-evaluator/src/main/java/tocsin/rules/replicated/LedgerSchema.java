package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleStateSchema;

/// The replicated map `rule-ledger`. A closed entry wins against an open one, and otherwise the
/// last write does. If both sides of a partition have resolved an entry, the first resolution wins:
/// it has ended the incident for the receivers, so the second covers no later one.
public final class LedgerSchema
    implements MapSchema<LedgerSchema.Key, LedgerEntry>, Codec<LedgerEntry> {
  private static final int VERSION = 1;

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

  public record Key(RuleAlertKey alert, Instant id) {}

  @Override
  public String name() {
    return "rule-ledger";
  }

  @Override
  public Codec<Key> keys() {
    return new Keys();
  }

  @Override
  public Codec<LedgerEntry> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Versioned<LedgerEntry> merge(Versioned<LedgerEntry> a, Versioned<LedgerEntry> b) {
    int order = PRECEDENCE.compare(a.value(), b.value());
    if (order == 0) {
      return MapSchema.super.merge(a, b);
    }
    return order > 0 ? a : b;
  }

  @Override
  public Instant expiresAt(Key key, LedgerEntry value) {
    return value.updatedAt().plus(value.isOpen() ? OPEN_RETENTION : CLOSED_RETENTION);
  }

  @Override
  public byte[] encode(LedgerEntry value) {
    FieldWriter out =
        new FieldWriter(VERSION)
            .instant(value.id())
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
    return out.instant(value.updatedAt()).bytes();
  }

  @Override
  public LedgerEntry decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value =
        new LedgerEntry(
            in.instant(), in.instant(), in.instant(), in.flag(), status(in), in.instant());
    in.end();
    return value;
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

  private static final class Keys implements Codec<Key> {
    private final Codec<RuleAlertKey> alerts = new RuleStateSchema().keys();

    @Override
    public byte[] encode(Key key) {
      return new FieldWriter(VERSION).block(alerts.encode(key.alert())).instant(key.id()).bytes();
    }

    @Override
    public Key decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      var key = new Key(alerts.decode(in.block()), in.instant());
      in.end();
      return key;
    }
  }
}
