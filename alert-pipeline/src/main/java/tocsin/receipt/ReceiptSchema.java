package tocsin.receipt;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tocsin.labels.Fingerprint;
import tocsin.outbox.IntegrationId;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `receipts`. The later [Receipt.State] wins, and then the last write.
public final class ReceiptSchema implements MapSchema<String, Receipt>, Codec<Receipt> {
  private static final int VERSION = 1;

  /// For this long a reply can acknowledge, and a failure brings a person's next step forward.
  private static final Duration RETENTION = Duration.ofDays(1);

  @Override
  public String name() {
    return "receipts";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<Receipt> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Versioned<Receipt> merge(Versioned<Receipt> a, Versioned<Receipt> b) {
    int order = a.value().state().compareTo(b.value().state());
    return order == 0 ? MapSchema.super.merge(a, b) : order > 0 ? a : b;
  }

  @Override
  public boolean outlastsAbsence() {
    return false;
  }

  @Override
  public Instant expiresAt(String key, Receipt receipt) {
    return receipt.at().plus(RETENTION);
  }

  @Override
  @SuppressWarnings("EnumOrdinal")
  public byte[] encode(Receipt receipt) {
    FieldWriter out =
        new FieldWriter(VERSION)
            .text(receipt.place().receiver())
            .text(receipt.place().integration())
            .number(receipt.place().index())
            .text(receipt.ticket().id())
            .text(receipt.ticket().replyKey())
            .text(receipt.sender())
            .instant(receipt.at())
            .number(receipt.groups().size());
    new TreeMap<>(receipt.groups())
        .forEach((group, alerts) -> {
          out.text(group).number(alerts.size());
          alerts.stream().sorted().forEach(alert -> out.fixed(alert.bits()));
        });
    return out.instant(receipt.newestStart())
        .number(receipt.state().ordinal())
        .text(receipt.text())
        .bytes();
  }

  @Override
  public Receipt decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var receipt =
        new Receipt(
            new IntegrationId(in.text(), in.text(), (int) in.number()),
            new Ticket(in.text(), in.text()),
            in.text(),
            in.instant(),
            groups(in),
            in.instant(),
            state(in.number()),
            in.text());
    in.end();
    return receipt;
  }

  private static Map<String, Set<Fingerprint>> groups(FieldReader in) {
    var groups = new HashMap<String, Set<Fingerprint>>();
    for (int left = in.count(2); left > 0; left--) {
      String group = in.text();
      var alerts = new Fingerprint[in.count(Long.BYTES)];
      Arrays.setAll(alerts, _ -> new Fingerprint(in.fixed()));
      groups.put(group, Set.copyOf(List.of(alerts)));
    }
    return groups;
  }

  private static Receipt.State state(long number) {
    Receipt.State[] states = Receipt.State.values();
    if (number < 0 || number >= states.length) {
      throw new IllegalArgumentException("unknown state of a receipt: " + number);
    }
    return states[(int) number];
  }
}
