package tocsin.files;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/// Reads text files as editors save them: UTF-8, or UTF-16 with a byte order mark.
public final class TextFiles {
  /// Decoding takes four times the size, which a small heap does not have to spare.
  private static final int MAX_BYTES =
      (int) Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);

  private TextFiles() {}

  /// The text of a file, without a byte order mark.
  ///
  /// @throws CharConversionException with the line of the first invalid byte
  public static String read(Path file) throws IOException {
    return decode(bytes(file));
  }

  /// The content of a file that is read whole.
  ///
  /// @throws IOException if it has more than 64 MiB, or more than a sixteenth of the heap
  public static byte[] bytes(Path file) throws IOException {
    return FileSnapshot.content(file, () -> fromDisk(file));
  }

  private static byte[] fromDisk(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return bytes(in);
    }
  }

  /// The content of a stream, with the same limit.
  public static byte[] bytes(InputStream in) throws IOException {
    byte[] content = in.readNBytes(MAX_BYTES + 1);
    if (content.length > MAX_BYTES) {
      throw new IOException(
          "the file has more than "
              + MAX_BYTES
              + " bytes; the limit is a sixteenth of the heap, and at most 64 MiB");
    }
    return content;
  }

  /// The text of a file's bytes, without a byte order mark.
  ///
  /// @throws CharConversionException with the line of the first invalid byte
  public static String decode(byte[] content) throws CharConversionException {
    var reader = new YamlUnicodeReader(new ByteArrayInputStream(content));
    try {
      return reader.readAllAsString();
    } catch (IOException _) {
      Charset charset = reader.getEncoding();
      String valid = new String(content, charset).split("\ufffd", 2)[0];
      throw new CharConversionException(
          "line %d is not %s text; save the file as UTF-8"
              .formatted(valid.split("\n", -1).length, charset));
    }
  }
}
