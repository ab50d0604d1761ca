package tocsin.server.api.prometheus;

import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/// The Snappy block format of remote write and remote read.
final class Snappy {
  private Snappy() {}

  /// Decompresses a body, or throws IllegalArgumentException.
  static byte[] read(InputStream body, MessageMemory.Lease memory) throws IOException {
    byte[] packed = memory.read(body);
    if (packed.length == 0) {
      throw new IllegalArgumentException("snappy: corrupt input");
    }
    try {
      return unpacked(packed, memory);
    } catch (MalformedInputException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("snappy: corrupt input", e);
    }
  }

  private static byte[] unpacked(byte[] packed, MessageMemory.Lease memory) {
    var snappy = new SnappyJavaDecompressor();
    int length = snappy.getUncompressedLength(packed, 0);
    if (length < 0 || length > MessageMemory.MAX_BYTES) {
      throw new IllegalArgumentException(
          "decoded size exceeds the " + MessageMemory.MAX_BYTES + " bytes limit");
    }
    memory.take(length);
    byte[] message = new byte[length];
    int written = snappy.decompress(packed, 0, packed.length, message, 0, length);
    if (written != length) {
      throw new IllegalArgumentException("snappy: corrupt input");
    }
    return message;
  }

  static byte[] packed(byte[] message) {
    var snappy = new SnappyJavaCompressor();
    byte[] packed = new byte[snappy.maxCompressedLength(message.length)];
    int length = snappy.compress(message, 0, message.length, packed, 0, packed.length);
    return Arrays.copyOf(packed, length);
  }
}
