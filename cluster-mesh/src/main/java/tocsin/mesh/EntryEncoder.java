package tocsin.mesh;

import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// Encodes entries into a reused buffer, in the format of [Entry]. The key comes first, because its
/// hash is needed to look up the previous entry. Not thread-safe.
///
/// @param <K> the keys
/// @param <V> the values
final class EntryEncoder<K, V> {
  /// The initial capacity, enough for most entries.
  private static final int EXPECTED = 640;

  private static final int VERSION = 0;

  private final MapSchema<K, V> schema;
  private final FieldWriter fields = new FieldWriter(VERSION, EXPECTED);

  EntryEncoder(MapSchema<K, V> schema) {
    this.schema = schema;
  }

  /// Encodes a key and returns its hash.
  long begin(K key) {
    fields.restart(VERSION);
    schema.keys().write(key, fields);
    return Entry.place(fields.array());
  }

  /// Encodes the value and returns the hash of the whole entry.
  long finish(Versioned<V> entry) {
    fields.fixed(entry.stamp().hlc()).text(entry.stamp().member());
    schema.values().write(entry.value(), fields);
    return Hash.of(fields.array(), 0, fields.length());
  }

  /// The whole entry, once it is finished.
  byte[] bytes() {
    return fields.bytes();
  }
}
