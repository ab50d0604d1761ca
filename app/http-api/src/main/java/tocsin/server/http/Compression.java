package tocsin.server.http;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;

/// Compresses responses at zlib's fastest level. Its default level would take a third of the CPU
/// time of a large listing.
public final class Compression {
  private static final int BUFFER_BYTES = 16 * 1024;

  private Compression() {}

  /// Wraps the stream of a response.
  ///
  /// @param encoding `gzip` or `deflate`
  public static DeflaterOutputStream of(String encoding, OutputStream out) throws IOException {
    if (encoding.equals("gzip")) {
      return new GZIPOutputStream(out, BUFFER_BYTES) {
        {
          def.setLevel(Deflater.BEST_SPEED);
        }
      };
    }
    return new DeflaterOutputStream(out) {
      {
        def.setLevel(Deflater.BEST_SPEED);
      }
    };
  }
}
