package tocsin.mesh;

import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

/// A record of a map, as it is encoded on disk, on the network and for digests.
///
/// @param <K> the key
/// @param <V> the value
sealed interface Entry<K, V> {
  K key();

  /// A value that was written.
  record Written<K, V>(K key, Versioned<V> value) implements Entry<K, V> {}

  /// A key that was deleted while this member was away. Written only to the local disk.
  ///
  /// @param upTo later writes are not affected
  record Dropped<K, V>(K key, long upTo) implements Entry<K, V> {}

  static <K, V> byte[] encode(MapSchema<K, V> schema, K key, Versioned<V> entry) {
    var encoder = new EntryEncoder<>(schema);
    encoder.begin(key);
    encoder.finish(entry);
    return encoder.bytes();
  }

  /// The hash of an encoded entry's key, which follows the version and its length.
  static long place(byte[] bytes) {
    int length = 0;
    int at = 1;
    int shift = 0;
    while (bytes[at] < 0) {
      length |= (bytes[at++] & 0x7f) << shift;
      shift += 7;
    }
    length |= bytes[at++] << shift;
    return Hash.of(bytes, at, at + length);
  }

  static <K, V> byte[] encodeDropped(MapSchema<K, V> schema, K key, long upTo) {
    return new FieldWriter(1).block(schema.keys().encode(key)).fixed(upTo).bytes();
  }

  /// Decodes an entry.
  ///
  /// @throws IllegalArgumentException if the bytes do not fit the schema
  static <K, V> Entry<K, V> decode(MapSchema<K, V> schema, byte[] bytes) {
    var reader = new FieldReader(bytes, 1);
    K key = schema.keys().decode(reader.block());
    long hlc = reader.fixed();
    if (reader.version() == 1) {
      reader.end();
      return new Dropped<>(key, hlc);
    }
    String member = reader.text();
    byte[] value = reader.block();
    reader.end();
    return new Written<>(
        key, new Versioned<>(schema.values().decode(value), new Stamp(hlc, member)));
  }
}
