package tocsin.replica;

import java.nio.charset.StandardCharsets;

/// Turns a value into bytes and back. Equal values must give equal bytes on every member, for ties
/// and digests go by content; and a value that is read and written again must give the bytes that
/// it was read from, for an entry's place in a digest is taken from either.
public interface Codec<T> {
    /// Texts as their UTF-8, for keys that are names.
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

    /// Writes the bytes of a value as a block behind what is there. For values that come by the
    /// hundred thousand it is worth the while not to make them first.
    default void write(T value, FieldWriter into) {
        into.block(encode(value));
    }

    /// The value of these bytes.
    ///
    /// @throws NewerVersionException if a later release encoded them
    /// @throws IllegalArgumentException when they are none; nothing may be allocated in proportion
    ///   to a length that the bytes merely claim
    T decode(byte[] bytes);
}
