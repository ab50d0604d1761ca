package tocsin.files;

import java.io.CharConversionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads text files as editors save them: UTF-8, or UTF-16 with a byte order mark.
public final class TextFiles {
    private TextFiles() {}

    /// The text of a file, without a byte order mark.
    ///
    /// @throws CharConversionException with the line of the first invalid byte
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /// The text of a file's bytes, without a byte order mark.
    ///
    /// @throws CharConversionException with the line of the first invalid byte
    public static String decode(byte[] content) throws CharConversionException {
        ByteBuffer bytes = ByteBuffer.wrap(content);
        int mark = content.length < 2 ? 0 : bytes.getChar(0);
        var charset =
                mark == 0xfeff || mark == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        CharBuffer decoded = CharBuffer.allocate(content.length);
        boolean invalid = charset.newDecoder().decode(bytes, decoded, true).isError();
        String text = decoded.flip().toString();
        if (invalid) {
            long line = 1 + text.chars().filter(c -> c == '\n').count();
            throw new CharConversionException(
                    "line %d: byte 0x%02X is not %s text; save the file as UTF-8"
                            .formatted(line, bytes.get(), charset));
        }
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }
}
