package tocsin.replica;

import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.function.Function;
import tocsin.labels.Fingerprint;

/// Encodes and decodes values. The encoding must be canonical, because digests and tie-breaks use
/// the bytes: equal values give equal bytes, and a decoded value encodes to its original bytes.
public interface Codec<T> {
  /// Strings in UTF-8.
  Codec<String> TEXT = asText(text -> text, text -> text);

  /// Fingerprints, after a version.
  Codec<Fingerprint> FINGERPRINT = of(1, FieldWriter::fingerprint, FieldReader::fingerprint);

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

  /// A version byte, and then the fields of a value.
  ///
  /// @param version the one to write. [FieldReader#version] has the one that is being read
  static <T> Codec<T> of(
      int version, BiConsumer<FieldWriter, T> write, Function<FieldReader, T> read) {
    return new Codec<>() {
      @Override
      public byte[] encode(T value) {
        var out = new FieldWriter(version);
        write.accept(out, value);
        return out.bytes();
      }

      @Override
      public void write(T value, FieldWriter into) {
        into.inner(version, out -> write.accept(out, value));
      }

      @Override
      public T decode(byte[] bytes) {
        var in = new FieldReader(bytes, version);
        T value = read.apply(in);
        in.end();
        return value;
      }
    };
  }

  /// A text, after the version of its encoding.
  static Codec<String> text(int version) {
    return of(version, FieldWriter::text, FieldReader::text);
  }

  /// A text in UTF-8, without a version.
  static <T> Codec<T> asText(Function<T, String> format, Function<String, T> parse) {
    return new Codec<>() {
      @Override
      public byte[] encode(T value) {
        return format.apply(value).getBytes(StandardCharsets.UTF_8);
      }

      @Override
      public T decode(byte[] bytes) {
        return parse.apply(new String(bytes, StandardCharsets.UTF_8));
      }
    };
  }
}
