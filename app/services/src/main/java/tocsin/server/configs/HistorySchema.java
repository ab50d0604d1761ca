package tocsin.server.configs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `configs`.
public final class HistorySchema implements MapSchema<DocumentKey, History> {
  /// The map's name.
  public static final String NAME = "configs";

  private static final int VERSION = 1;

  /// Longer than `Replication.LONGEST_ABSENCE`, so that a returning member cannot undo a deletion.
  private static final Duration DELETION_RETENTION = Duration.ofDays(30);

  private static final Codec<DocumentKey> KEYS = new Keys();
  private static final Codec<History> VALUES = new Values();

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Codec<DocumentKey> keys() {
    return KEYS;
  }

  @Override
  public Codec<History> values() {
    return VALUES;
  }

  @Override
  public Versioned<History> merge(Versioned<History> a, Versioned<History> b) {
    return new Versioned<>(
        a.value().merge(b.value()), a.stamp().compareTo(b.stamp()) >= 0 ? a.stamp() : b.stamp());
  }

  @Override
  public Instant expiresAt(DocumentKey key, History history) {
    return history.content().isPresent()
        ? Instant.MAX
        : Instant.ofEpochMilli(history.newest().map(Change::sequence).orElse(0L))
            .plus(DELETION_RETENTION);
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public boolean isRefusedWithoutDisk() {
    return true;
  }

  @Override
  public boolean isReadAfterWrite() {
    return true;
  }

  private static final class Keys implements Codec<DocumentKey> {
    @Override
    public byte[] encode(DocumentKey key) {
      return new FieldWriter(VERSION)
          .text(key.tenant().name())
          .text(key.namespace())
          .text(key.group())
          .bytes();
    }

    @Override
    public DocumentKey decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      var key = new DocumentKey(new Tenant(in.text()), in.text(), in.text());
      in.end();
      return key;
    }
  }

  private static final class Values implements Codec<History> {
    @Override
    public byte[] encode(History history) {
      FieldWriter out =
          new FieldWriter(VERSION).number(history.floor()).number(history.versions().size());
      for (Change change : history.versions()) {
        out.text(change.id())
            .number(change.sequence())
            .text(change.replaces())
            .text(change.author())
            .instant(change.at())
            .flag(change.content().isPresent());
        change.content().ifPresent(content -> out.text(content.text()).texts(content.templates()));
      }
      return out.bytes();
    }

    @Override
    public History decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      long floor = in.number();
      var versions = new ArrayList<Change>();
      for (int left = in.count(2); left > 0; left--) {
        versions.add(
            new Change(
                in.text(),
                in.number(),
                in.text(),
                in.text(),
                in.instant(),
                in.flag() ? Optional.of(new Content(in.text(), in.texts())) : Optional.empty()));
      }
      in.end();
      return new History(versions, floor);
    }
  }
}
