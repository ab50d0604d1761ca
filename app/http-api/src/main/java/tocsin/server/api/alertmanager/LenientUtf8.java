package tocsin.server.api.alertmanager;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;

/// Replaces each byte that is not valid UTF-8 with U+FFFD, as Go's JSON decoder does. A log line in
/// Latin-1, or cut inside a character, must not cost a batch of alerts.
final class LenientUtf8 extends InputStream {
  private final InputStream in;
  private ByteBuffer repaired = ByteBuffer.allocate(0);

  /// The start of a character whose other bytes have not arrived.
  private ByteBuffer incomplete = ByteBuffer.allocate(0);

  LenientUtf8(InputStream in) {
    this.in = in;
  }

  @Override
  public int read() throws IOException {
    var one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (!repaired.hasRemaining()) {
      int count = in.read(into, offset, length);
      if (!incomplete.hasRemaining() && isAscii(into, offset, count)) {
        return count;
      }
      repair(ByteBuffer.wrap(into, offset, Math.max(0, count)), count < 0);
    }
    int count = Math.min(length, repaired.remaining());
    repaired.get(into, offset, count);
    return count;
  }

  private static boolean isAscii(byte[] bytes, int offset, int count) {
    int bits = 0;
    for (int i = offset; i < offset + count; i++) {
      bits |= bytes[i];
    }
    return bits >= 0;
  }

  private void repair(ByteBuffer chunk, boolean isLast) {
    ByteBuffer bytes =
        ByteBuffer.allocate(incomplete.remaining() + chunk.remaining())
            .put(incomplete)
            .put(chunk)
            .flip();
    CharBuffer text = CharBuffer.allocate(bytes.remaining());
    var decoder = UTF_8.newDecoder();
    while (decoder.decode(bytes, text, isLast).isError()) {
      bytes.get();
      text.put('\ufffd');
    }
    incomplete = bytes;
    repaired = UTF_8.encode(text.flip());
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
