package tocsin.storage.head;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// Reads the sections of a head snapshot and verifies their checksums.
final class SnapshotSections {
  private static final int LARGEST_SECTION = 512 << 20;

  private final FileChannel channel;
  private byte[] section = new byte[1 << 21];

  SnapshotSections(FileChannel channel) {
    this.channel = channel;
  }

  /// The next section, valid until the next call; null at the end of the file.
  @Nullable ByteIn next() throws IOException {
    ByteBuffer start = ByteBuffer.allocate(8);
    if (!fill(channel, start)) {
      return null;
    }
    int length = start.getInt(0);
    if (length < 0 || length > LARGEST_SECTION) {
      throw new CorruptDataException("a section of " + length + " bytes");
    }
    if (length > section.length) {
      section = new byte[length];
    }
    if (!fill(channel, ByteBuffer.wrap(section, 0, length))
        || ByteOut.crc(section, 0, length) != start.getInt(4)) {
      throw new CorruptDataException("a section is truncated or has a wrong checksum");
    }
    return new ByteIn(section, 0, length);
  }

  private static boolean fill(FileChannel channel, ByteBuffer bytes) throws IOException {
    int got = 0;
    while (bytes.hasRemaining() && got >= 0) {
      got = channel.read(bytes);
    }
    return !bytes.hasRemaining();
  }
}
