package tocsin.server.configs;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `configs`.
public final class HistorySchema {
  /// Longer than `Replication.LONGEST_ABSENCE`, so that a returning member cannot undo a deletion.
  private static final Duration DELETION_RETENTION = Duration.ofDays(30);

  private static final Codec<DocumentKey> KEYS =
      Codec.of(
          1,
          (out, key) -> out.text(key.tenant().name()).text(key.namespace()).text(key.group()),
          in -> new DocumentKey(new Tenant(in.text()), in.text(), in.text()));

  private static final Codec<History> VALUES =
      Codec.of(
          1,
          (out, history) ->
              out.number(history.floor()).list(history.versions(), each -> write(out, each)),
          in -> {
            long floor = in.number();
            return new History(in.list(() -> read(in)), floor);
          });

  public static final MapSchema<DocumentKey, History> MAP =
      MapSchema.of("configs", Sync.BACKGROUND, KEYS, VALUES)
          .expiring((_, history) -> expiry(history))
          .joinedBy(History::merge)
          .with(Trait.REFUSED_WITHOUT_DISK, Trait.READ_AFTER_WRITE);

  private HistorySchema() {}

  private static Instant expiry(History history) {
    return history.content().isPresent()
        ? Instant.MAX
        : Instant.ofEpochMilli(history.newest().map(Change::sequence).orElse(0L))
            .plus(DELETION_RETENTION);
  }

  private static void write(FieldWriter out, Change change) {
    out.text(change.id()).number(change.sequence()).text(change.replaces());
    out.text(change.author()).instant(change.at());
    out.optional(change.content(), content -> out.text(content.text()).texts(content.templates()));
  }

  private static Change read(FieldReader in) {
    return new Change(
        in.text(),
        in.number(),
        in.text(),
        in.text(),
        in.instant(),
        in.optional(() -> new Content(in.text(), in.texts())));
  }
}
