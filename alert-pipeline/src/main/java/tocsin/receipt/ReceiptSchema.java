package tocsin.receipt;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import tocsin.outbox.IntegrationId;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `receipts`. The later [Receipt.State] wins, and then the last write.
public final class ReceiptSchema {
  /// For this long a reply can acknowledge, and a failure brings a person's next step forward.
  private static final Duration RETENTION = Duration.ofDays(1);

  public static final MapSchema<String, Receipt> MAP =
      MapSchema.of(
              "receipts",
              Sync.BACKGROUND,
              Codec.TEXT,
              Codec.of(1, ReceiptSchema::write, ReceiptSchema::read))
          .expiring((_, receipt) -> receipt.at().plus(RETENTION))
          .greatestBy(Comparator.comparing(Receipt::state))
          .with(Trait.PERISHABLE);

  private ReceiptSchema() {}

  @SuppressWarnings("EnumOrdinal")
  private static void write(FieldWriter out, Receipt receipt) {
    IntegrationId id = receipt.place();
    out.text(id.receiver()).text(id.integration()).number(id.index());
    out.text(receipt.ticket().id()).text(receipt.ticket().replyKey());
    out.text(receipt.sender()).instant(receipt.at());
    out.map(receipt.groups(), (group, alerts) -> out.text(group).fingerprints(alerts));
    out.instant(receipt.newestStart()).number(receipt.state().ordinal()).text(receipt.text());
  }

  private static Receipt read(FieldReader in) {
    return new Receipt(
        new IntegrationId(in.text(), in.text(), (int) in.number()),
        new Ticket(in.text(), in.text()),
        in.text(),
        in.instant(),
        in.map(in::text, in::fingerprints),
        in.instant(),
        in.oneOf(List.of(Receipt.State.values())),
        in.text());
  }
}
