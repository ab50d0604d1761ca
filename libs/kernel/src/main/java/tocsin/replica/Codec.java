package tocsin.replica;

import java.nio.charset.StandardCharsets;

/// Encodes and decodes values. The encoding must be canonical, because digests and tie-breaks use
/// the bytes: equal values give equal bytes, and a decoded value encodes to its original bytes.
public interface Codec<T> {
  /// Strings in UTF-8.
  Codec<String> TEXT =
      new Codec<>() {
        @Override
        public byte[] encode(String text) {
          return text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
          return new String(bytes, StandardCharsets.UTF_8);
        }
      };

  /// The bytes of a value.
  byte[] encode(T value);

  /// Appends a value as a length-prefixed block. Override it to avoid the intermediate array.
  default void write(T value, FieldWriter into) {
    into.block(encode(value));
  }

  /// The value of these bytes.
  ///
  /// @throws NewerVersionException if a later release encoded them
  /// @throws IllegalArgumentException when they are none; nothing may be allocated in proportion to
  ///   a length that the bytes merely claim
  T decode(byte[] bytes);

  /// A text, after the version of its encoding.
  static Codec<String> text(int version) {
    return new Codec<>() {
      @Override
      public byte[] encode(String text) {
        return new FieldWriter(version).text(text).bytes();
      }

      @Override
      public String decode(byte[] bytes) {
        var in = new FieldReader(bytes, version);
        String text = in.text();
        in.end();
        return text;
      }
    };
  }
}
